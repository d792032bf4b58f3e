// Scripts and schemas in Pig Latin, and the texts that Pig's functions parse.
#include <glog/logging.h>

#include <algorithm>

#include "common/base/utf8.h"
#include "sqlgateway/tools/pig/functions/datetime.h"
#include "sqlgateway/tools/pig/functions/java_text.h"
#include "sqlgateway/tools/pig/parser/parser.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  return {
      "%default n 3\n%declare p 'a\\'$n'\na = LOAD '${p}' USING PigStorage(',') AS (x:int, b:{t:(y, z:map[long])}, m:[]);\ndump "
      "a",
      "g = COGROUP a BY (x, $1) INNER, (FILTER b BY NOT x IS NULL OR y IN (1, 2L)) ALL USING 'merge' PARALLEL 2;\ndescribe g::h",
      "f = FOREACH @ { s = ORDER a.(x, y) BY x DESC, $1..; l = LIMIT s 2; v = -x % 2; GENERATE FLATTEN(l) AS (p, q:int), *; }",
      "=> FOREACH a GENERATE (x > 1.5e3f ? m#'k' : (chararray)y), CASE x WHEN 1 THEN {(1)} ELSE ['k'#'\\u00e9'] END, ..x;",
      "DEFINE m(r, k) RETURNS o { t = GROUP $r BY $k; $o = JOIN t BY group LEFT, $r BY $k; }; b = m(a, 'x'); c = m(b, $0);",
      "DEFINE c `cut -f1` SHIP('a') INPUT(stdin USING PigStreaming(',')) STDERR('d' LIMIT 1); s = STREAM a THROUGH c AS (x);",
      "SPLIT a INTO b IF x matches 'a.*', c OTHERWISE ALL; r = RANK b BY x DENSE; ASSERT r BY x > 0, 'no'; STORE r INTO 'o';",
      "register 'a/*.py' using jython as f; set job.name 'a b'\nrmf /a/* -- b\n/* c */ fs -ls; u = UNION ONSCHEMA a, b; quit",
      "a:int, b:bag{t:tuple(c:chararray)}",
      "dd/MMM/yyyy:HH:mm:ss.SSS Z|01/Mar/2024:10:11:12.5 +0200",
      "P1Y2M3W4DT5H6M7.5S|2024-02-29T10:11:12.345-05:30",
      "(?i)\\b[a-\\xe9[x]](?u:\\Qa\\E)\\u00e9|a",
      "(a+)(b)?|aa\xF0\x9F\x98\x80"
      "b"};
}

namespace {

namespace pig = sql::pig;

void CheckPigExpression(const pig::syntax::Expression& expression, size_t depth) {
  using Kind = pig::syntax::ExpressionKind;
  CHECK_LE(depth, 400U);
  CHECK(IsUtf8(expression.text) && (expression.kind == Kind::kCast) == expression.type.has_value());
  const size_t count = expression.operands.size();
  switch (expression.kind) {
    case Kind::kCast:
    case Kind::kNegate:
    case Kind::kNot:
    case Kind::kIsNull:
    case Kind::kIsNotNull: CHECK_EQ(count, 1U); break;
    case Kind::kRange:
    case Kind::kLookup:
    case Kind::kArithmetic:
    case Kind::kCompare:
    case Kind::kMatches: CHECK_EQ(count, 2U); break;
    case Kind::kConditional: CHECK_EQ(count, 3U); break;
    default: CHECK(expression.kind > Kind::kStar || count == 0);
  }
  for (const pig::syntax::Expression& operand : expression.operands) CheckPigExpression(operand, depth + 1);
}

void CheckPigScript(std::string_view script) {
  const auto statements = pig::ParseScript(script);
  if (!statements.ok()) {
    const std::string message = statements.status().message();
    CHECK(message.starts_with("line ") || message.starts_with("the script")) << message;
    return;
  }
  for (const pig::syntax::Statement& statement : *statements) {
    CHECK(statement.at.line >= 1 && statement.at.line <= script.size() && statement.at.column >= 1);
    if (statement.expression) CheckPigExpression(*statement.expression, 0);
    for (const pig::syntax::GeneratedItem& item : statement.generate) CheckPigExpression(item.value, 0);
    for (const pig::syntax::Input& input : statement.inputs)
      CHECK(!input.alias.empty() || statement.kind >= pig::syntax::StatementKind::kDump);
  }
}

void CheckPigFunctions(std::string_view pattern, std::string_view text) {
  for (const auto& time : {pig::ParseDatetime(text), pig::ParseDatetime(text, pattern, "UTC")}) {
    if (!time.ok()) continue;
    if (const auto written = pig::DatetimeText(*time); written.ok()) CHECK_EQ(pig::ParseDatetime(*written)->millis, time->millis);
    if (const auto written = pig::FormatDatetime(*time, pattern); written.ok()) CHECK(IsUtf8(*written));
    if (const auto moved = pig::AddPeriod(*time, pattern, false); moved.ok()) CHECK_EQ(moved->zone, time->zone);
  }
  const auto position = static_cast<int32_t>(pattern.size());
  CHECK(IsUtf8(pig::java::Substring(text, position / 2, position).value_or("")) && IsUtf8(pig::java::ToLowerCase(text)));
  if (const auto regex = pig::java::CompilePattern(pattern, pig::java::PatternUse::kConstantOfMatches); regex.ok())
    CHECK_GE((*regex)->group_count(), 0);
  std::vector<std::string_view> tokens;
  pig::java::Tokenize(text, pattern, &tokens);
  CHECK(std::ranges::all_of(tokens, [](std::string_view token) { return !token.empty() && IsUtf8(token); }));
}

}  // namespace
}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::string_view text = tusk::fuzz::View(data, size);
  tusk::fuzz::CheckPigScript(text);
  if (const auto fields = tusk::sql::pig::ParseSchema(text); fields.ok()) CHECK(!fields->empty());
  const size_t bar = text.find('|');
  if (bar != text.npos && tusk::IsUtf8(text)) tusk::fuzz::CheckPigFunctions(text.substr(0, bar), text.substr(bar + 1));
  return 0;
}
