// Scripts in Hive's language, and the texts that its functions parse.
#include <glog/logging.h>

#include <re2/re2.h>
#include <algorithm>
#include "common/base/utf8.h"
#include "common/java/date_pattern.h"
#include "common/java/float_text.h"
#include "common/java/regex.h"
#include "sqlgateway/language/hive/field_text.h"
#include "sqlgateway/language/hive/json_path.h"
#include "sqlgateway/language/hive/number_functions.h"
#include "sqlgateway/language/hive/parse.h"
#include "sqlgateway/language/hive/partition_value.h"
#include "sqlgateway/language/hive/regex.h"
#include "sqlgateway/language/hive/script.h"
#include "sqlgateway/language/hive/storage.h"
#include "sqlgateway/language/hive/string_functions.h"
#include "sqlgateway/language/hive/time_text.h"
#include "sqlgateway/language/hive/translate.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  return {
      "CREATE EXTERNAL TABLE t (a INT, m MAP<STRING,ARRAY<STRUCT<x:DECIMAL(5,2)>>>) PARTITIONED BY (d STRING) ROW FORMAT "
      "DELIMITED "
      "FIELDS TERMINATED BY '\\001' STORED AS TEXTFILE LOCATION '/a' TBLPROPERTIES ('k'='v'); SET a=${b}; !ls",
      "WITH w AS (SELECT n, s FROM t) SELECT x, sum(n / 2.5) OVER (PARTITION BY s ORDER BY n ROWS 1 PRECEDING), l[0] FROM t "
      "LATERAL VIEW "
      "OUTER explode(l) v AS x WHERE s RLIKE 'a' AND n IN (SELECT n FROM w) ORDER BY 1 LIMIT 1, 2",
      "FROM t a JOIN t b USING (n) INSERT OVERWRITE TABLE u PARTITION (d='1', e) SELECT CASE n WHEN 1 THEN map('a', 1) END, "
      "count(*) "
      "GROUP BY n WITH ROLLUP",
      "SELECT round(n, 1), printf('%d', n), stack(2, 1, 2), named_struct('a', s).a, date_format(s, 'yyyy') FROM t UNION SELECT 1",
      "ALTER TABLE t DROP PARTITION (d < '2'), PARTITION (e = 1); LOAD DATA LOCAL INPATH 'a' INTO TABLE t; SHOW PARTITIONS t",
      "$.a[*].b|{\"a\":[{\"b\":1.5e3},{\"b\":\"\\u00e9\"}]} x",
      "[\\p{Alpha}[0-9]]+(?<=a)\\u00e9|aaé",
      "(?i)^(?<n>[^\\W\\x41]+?)\\b\\Q.\\E.{1,2}$|bc.d\r\n",
      "dd/MMM/yyyy:HH:mm:ss Z|01/Mar/2024:10:11:12 +0200",
      "%-+8.2f %s|-12.50",
      "QUERY:a|http://u@h.example:80/p?a=1#r"};
}

namespace {

namespace hive = sql::hive;

void CheckHiveQuery(const hive::Query& query) {
  const auto find_table = [](const hive::TableName& name) {
    return hive::SourceTable{name,
                             {{"n", {hive::kInt}}, {"s", {hive::kString}}, {"l", hive::ArrayOf({hive::kString})}},
                             {"INTEGER", "VARCHAR", "VARCHAR[]"}};
  };
  const auto translated = hive::Translate(query, {find_table});
  if (!translated.ok()) return;
  CHECK(!translated->values.empty() && translated->names.size() == translated->values.size());
  // No name or string can end its quotes early.
  char quote = 0;
  int64_t depth = 0;
  for (const char c : hive::TextForClient(*translated)) {
    if (quote != 0 || c == '"' || c == '\'') {
      quote = quote == 0 ? c : quote == c ? '\0' : quote;
      continue;
    }
    depth += c == '(' ? 1 : c == ')' ? -1 : 0;
    CHECK(depth >= 0 && c != ';');
  }
  CHECK(depth == 0 && quote == 0);
}

void CheckHiveScript(std::string_view script) {
  for (const hive::ScriptStatement& part : hive::SplitScript(script)) {
    const auto parsed = hive::Parse(part.text);
    if (!parsed.ok()) {
      CHECK_LE(sql::FromStatus(parsed.status()).position, part.text.size() + 1);
    } else if (const auto* query = std::get_if<hive::Query>(&*parsed)) {
      CheckHiveQuery(*query);
    } else if (const auto* all = std::get_if<hive::Inserts>(&*parsed)) {
      for (const hive::Insert& insert : all->inserts) CheckHiveQuery(insert.query);
    }
  }
}

// Whatever the translation for RE2 does not refuse, it finds where the one for PCRE2 does.
void CheckRegexEnginesAgree(std::string_view pattern, std::string_view text) {
  const auto regex = hive::Regex::Of(pattern);
  const auto translated = java::TranslateRegex(pattern, {.engine = java::RegexEngine::kRe2,
                                                         .use = java::RegexUse::kContains,
                                                         .only_text = text,
                                                         .text_ends_with_crlf = text.ends_with("\r\n")});
  // The engines can have the tables of different versions of Unicode, which agree on the characters below U+0340.
  if (!regex.ok() || !translated.ok() || std::ranges::any_of(text, [](unsigned char c) { return c > 0xCC; })) return;
  const RE2 linear(*translated, RE2::Quiet);
  const auto is_found = (*regex)->Finds(text);
  if (linear.ok() && is_found.ok()) CHECK_EQ(RE2::PartialMatch(std::string(text), linear), *is_found) << pattern;
}

void CheckHiveFunctions(std::string_view pattern, std::string_view text) {
  CheckRegexEnginesAgree(pattern, text);
  if (const auto regex = hive::Regex::Of(pattern); regex.ok()) {
    const auto same = (*regex)->Replace(text, "$0");
    CHECK(!same.ok() || *same == text);
  }
  for (const bool is_simple : {false, true}) {
    const auto date_dialect =
        is_simple ? tusk::java::DateDialect::kSimpleDateFormat : tusk::java::DateDialect::kDateTimeFormatter;
    const auto compiled = tusk::java::DatePattern::Compile(pattern, date_dialect, true);
    if (const auto time = compiled.ok() ? compiled->Parse(text) : std::nullopt) CHECK(IsUtf8(compiled->Format(*time, 0)));
  }
  if (const auto number = hive::ParseDouble(text); number && *number == *number)
    CHECK_EQ(*hive::ParseDouble(tusk::java::FloatText(*number)), *number);
  for (const hive::Type& type : {hive::Type{hive::kDecimal, 10, 2}, {hive::kDouble}, {hive::kDate}, {hive::kTimestamp}}) {
    if (const auto canonical = hive::CanonicalPartitionText(type, text))
      CHECK(hive::CanonicalPartitionText(type, *canonical) == canonical);
  }
  CHECK_LE(hive::BytesOfField(text).size(), text.size());
  const std::string directory = hive::PartitionDirectory("c", std::string(text));
  CHECK(directory.find('/') == std::string::npos && hive::PartitionValueOf(directory).value_or(std::string(text)) == text);
  CHECK(IsUtf8(hive::JsonAtPath(text, pattern).value_or("")) && IsUtf8(hive::UrlPart(text, pattern).value_or("")));
  if (const auto written = hive::FormatArguments(pattern, {text, text}); written.ok()) CHECK(IsUtf8(*written));
}

}  // namespace
}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::string_view text = tusk::fuzz::View(data, size);
  tusk::fuzz::CheckHiveScript(text);
  const size_t bar = text.find('|');
  if (bar != text.npos && tusk::IsUtf8(text)) tusk::fuzz::CheckHiveFunctions(text.substr(0, bar), text.substr(bar + 1));
  return 0;
}
