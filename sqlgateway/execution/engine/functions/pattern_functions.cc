// The engine's functions for LIKE, SIMILAR TO and regular expressions.
//
// A call with a constant pattern is bound as a call of the engine's own function wherever that gives the same result, because the
// optimizer turns those into searches for prefixes and substrings, and RE2 is faster than strings::Regex.
#include <duckdb/planner/expression.hpp>
#include "sqlgateway/execution/engine/functions/string_calls.h"
#include "sqlgateway/values/strings/patterns.h"
#include "sqlgateway/values/strings/regex_functions.h"
#include "sqlgateway/values/strings/regex_translation.h"

namespace tusk::sql::engine {
namespace {

using duckdb::LogicalType;
using std::string_view;

std::optional<std::string> ConstantTextArgument(const duckdb::FunctionBindExpressionInput& call, size_t argument) {
  const std::optional<duckdb::Value> value = ConstantArgument(call, argument);
  return value && value->type().id() == duckdb::LogicalTypeId::VARCHAR ? std::optional(duckdb::StringValue::Get(*value))
                                                                       : std::nullopt;
}

// The engine's LIKE has no escape character.
template <bool kIgnoresCase>
duckdb::unique_ptr<duckdb::Expression> UseNativeLike(duckdb::FunctionBindExpressionInput& call) {
  const std::optional<std::string> pattern = ConstantTextArgument(call, 1);
  if (!pattern || pattern->find('\\') != pattern->npos) return nullptr;
  return RedirectCall(call, kIgnoresCase ? "~~*" : "~~", {duckdb::Value(*pattern)});
}

duckdb::unique_ptr<duckdb::Expression> UseNativeRegexTest(duckdb::FunctionBindExpressionInput& call) {
  const std::optional<std::string> pattern = ConstantTextArgument(call, 1), flags = ConstantTextArgument(call, 2);
  const std::optional<std::string> translated = pattern && flags ? strings::TranslateRegexTest(*pattern, *flags) : std::nullopt;
  return translated ? RedirectCall(call, "regexp_matches", {duckdb::Value(*translated)}) : nullptr;
}

duckdb::unique_ptr<duckdb::Expression> UseNativeRegexReplace(duckdb::FunctionBindExpressionInput& call) {
  const auto pattern = ConstantTextArgument(call, 1), replacement = ConstantTextArgument(call, 2),
             flags = ConstantTextArgument(call, 3);
  const auto translated =
      pattern && replacement && flags ? strings::TranslateRegexReplacement(*pattern, *replacement, *flags) : std::nullopt;
  if (!translated) return nullptr;
  std::vector<duckdb::Value> constants = {duckdb::Value(translated->pattern), duckdb::Value(translated->replacement)};
  if (translated->is_global) constants.emplace_back("g");
  return RedirectCall(call, "regexp_replace", constants);
}

void AddLikeFunctions(duckdb::DatabaseInstance& database) {
  const LogicalType text = LogicalType::VARCHAR;
  ScalarFunctions functions(database);
  for (const strings::Unit unit : {strings::Unit::kCharacters, strings::Unit::kBytes}) {
    const LogicalType type = unit == strings::Unit::kBytes ? LogicalType::BLOB : text;
    functions.AddStrict("tusk_like", {type, type}, LogicalType::BOOLEAN,
                        [unit](string_view value, string_view pattern) { return strings::Like(value, pattern, unit); });
    functions.AddStrict("tusk_like_escape", {type, type}, type,
                        [unit](string_view pattern, string_view escape) { return strings::LikeEscape(pattern, escape, unit); });
  }
  functions.AddStrict("tusk_ilike", {text, text}, LogicalType::BOOLEAN, [](string_view value, string_view pattern) {
    return strings::Like(strings::Lower(value), strings::Lower(pattern), strings::Unit::kCharacters);
  });
  functions.AddStrict("tusk_similar_to_escape", {text, text}, text, &strings::SimilarToRegex);
  SetCallRewrite(database, "tusk_like", UseNativeLike<false>);
  SetCallRewrite(database, "tusk_ilike", UseNativeLike<true>);
}

strings::RegexSearch RegexSearchOfRow(const CallRow& in) { return {in.Text(0), in.Text(1), in.Text(2)}; }

}  // namespace

void AddPatternFunctions(duckdb::DatabaseInstance& database) {
  const LogicalType text = LogicalType::VARCHAR, integer = LogicalType::INTEGER, texts = LogicalType::LIST(text);
  AddLikeFunctions(database);
  ScalarFunctions functions(database);
  functions.AddStrict("tusk_regexp_like", {text, text, text}, LogicalType::BOOLEAN,
                      [](string_view value, string_view pattern, string_view flags) {
                        return strings::RegexpLike({value, pattern, flags});
                      });
  functions.AddStrict("tusk_regexp_substring", {text, text}, text, [](string_view value, string_view pattern) {
    return strings::RegexpSubstring({value, pattern});
  });
  functions.AddStrict("tusk_regexp_count", {text, text, integer, text}, integer,
                      [](string_view value, string_view pattern, int32_t start, string_view flags) {
                        return strings::RegexpCount({value, pattern, flags, start});
                      });
  functions.AddStrict("tusk_regexp_instr", {text, text, integer, integer, integer, text, integer}, integer,
                      [](string_view value, string_view pattern, int32_t start, int32_t occurrence, int32_t end_option,
                         string_view flags, int32_t group) {
                        return strings::RegexpInstr({value, pattern, flags, start}, occurrence, end_option, group);
                      });
  functions.AddStrict(
      "tusk_regexp_substr", {text, text, integer, integer, text, integer}, text,
      [](string_view value, string_view pattern, int32_t start, int32_t occurrence, string_view flags, int32_t group) {
        return strings::RegexpSubstr({value, pattern, flags, start}, occurrence, group);
      });
  functions.AddStrict("tusk_regexp_replace", {text, text, text, text}, text,
                      [](string_view value, string_view pattern, string_view replacement, string_view flags) {
                        return strings::RegexpReplace({value, pattern, flags}, replacement, std::nullopt);
                      });
  functions.AddStrict(
      "tusk_regexp_replace_nth", {text, text, text, integer, integer, text}, text,
      [](string_view value, string_view pattern, string_view replacement, int32_t start, int32_t occurrence, string_view flags) {
        return strings::RegexpReplace({value, pattern, flags, start}, replacement, occurrence);
      });
  SetCallRewrite(database, "tusk_regexp_like", UseNativeRegexTest);
  SetCallRewrite(database, "tusk_regexp_replace", UseNativeRegexReplace);

  AddRowFunction(database, "tusk_regexp_split", {text, text, text}, texts, [](const CallRow& in, const ValueOut& out) {
    WriteTextList(ValueOrRaise(strings::RegexpSplit(RegexSearchOfRow(in))), out);
  });
  AddRowFunction(database, "tusk_regexp_match", {text, text, text}, texts, [](const CallRow& in, const ValueOut& out) {
    const auto groups = ValueOrRaise(strings::RegexpMatch(RegexSearchOfRow(in)));
    groups ? WriteTextList(*groups, out) : WriteNullValue(out);
  });
  AddRowFunction(database, "tusk_regexp_matches", {text, text, text}, LogicalType::LIST(texts),
                 [](const CallRow& in, const ValueOut& out) {
                   const auto matches = ValueOrRaise(strings::RegexpMatches(RegexSearchOfRow(in)));
                   ValueOut element = WriteListValue(matches.size(), out);
                   for (const strings::MatchedGroups& groups : matches) {
                     WriteTextList(groups, element);
                     ++element.row;
                   }
                 });
}

}  // namespace tusk::sql::engine
