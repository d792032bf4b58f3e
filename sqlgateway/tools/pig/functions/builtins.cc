#include "sqlgateway/tools/pig/functions/builtins.h"

#include <algorithm>
#include <span>
#include <utility>

#include "common/text/ascii.h"
#include "common/text/delimited.h"

namespace tusk::sql::pig {
namespace {

using syntax::TypeKind;

// A type is a letter: Bytearray, boolean (Z), Int, Long, Float, Double, Time, Chararray, or ? for any. + repeats the last parameter.
// The results that are not simple are a tuple (u) and a bag (g) of unknown fields, and the bags of TOKENIZE (k) and REGEX_SEARCH (m).
struct Signature {
  std::string_view names, parameters;
  char result;
  // # stands for the function's name in lower case.
  std::string_view sql;
};

constexpr std::string_view kMathNames = "ACOS ASIN ATAN CBRT CEIL COS COSH EXP FLOOR LOG LOG10 SIN SINH SQRT TAN TANH";

constexpr Signature kBuiltinSignatures[] = {
    {"CONCAT", "BB+", 'B', "pig_concat($*)"},
    {"CONCAT StringConcat", "CC+", 'C', "pig_concat($*)"},
    {"LOWER UPPER LCFIRST UCFIRST TRIM", "C", 'C', "pig_#($1)"},
    {"LTRIM", "C", 'C', "ltrim($1, ' ')"},
    {"RTRIM", "C", 'C', "pig_replace($1, ' +' || chr(36), '')"},
    {"SUBSTRING", "CII", 'C', "pig_substring($1, $2, $3)"},
    {"INDEXOF", "CC", 'I', "pig_index_of($1, $2, 0)"},
    {"INDEXOF", "CCI", 'I', "pig_index_of($1, $2, $3)"},
    {"LAST_INDEX_OF", "CC", 'I', "pig_last_index_of($1, $2)"},
    {"STARTSWITH", "CC", 'Z', "starts_with($1, $2)"},
    {"ENDSWITH", "CC", 'Z', "ends_with($1, $2)"},
    {"EqualsIgnoreCase", "??", 'Z', "pig_equals_ignore_case($1, $2)"},
    {"SPRINTF", "?+", 'C', "pig_sprintf($*)"},
    {"REPLACE", "CCC", 'C', "pig_replace($1, $2, $3)"},
    {"REGEX_EXTRACT", "CCI", 'C', "pig_regex_extract($1, $2, $3, false)"},
    {"REGEX_EXTRACT_ALL", "CC", 'u', "pig_regex_groups($1, $2, true)"},
    {"REGEX_SEARCH", "CC", 'm', "pig_regex_search($1, $2)"},
    {"STRSPLIT", "C", 'u', "pig_split($1, '\\s', 0)"},
    {"STRSPLIT", "CC", 'u', "pig_split($1, $2, 0)"},
    {"STRSPLIT", "CCI", 'u', "pig_split($1, $2, $3)"},
    {"STRSPLITTOBAG", "C", 'g', "list_transform(pig_split($1, '\\s', 0), lambda split_part: [split_part])"},
    {"STRSPLITTOBAG", "CC", 'g', "list_transform(pig_split($1, $2, 0), lambda split_part: [split_part])"},
    {"STRSPLITTOBAG", "CCI", 'g', "list_transform(pig_split($1, $2, $3), lambda split_part: [split_part])"},
    {"TOKENIZE", "C", 'k', "pig_tokenize($1, ' \",()*')"},
    {"TOKENIZE", "CC", 'k', "pig_tokenize($1, $2)"},

    {kMathNames, "D", 'D', "pig_#($1)"},
    {"ABS", "I", 'I', "pig_abs($1)"},
    {"ABS", "L", 'L', "pig_abs($1)"},
    {"ABS", "F", 'F', "abs($1)"},
    {"ABS", "D", 'D', "abs($1)"},
    {"ABS", "B", 'D', "abs(hive_parse_double($1))"},
    {"ROUND", "F", 'I', "CAST(pig_round(CAST($1 AS DOUBLE), 32) AS INTEGER)"},
    {"ROUND", "D", 'L', "pig_round($1, 64)"},
    {"ROUND", "B", 'L', "pig_round(hive_parse_double($1), 64)"},
    {"ROUND_TO", "FI", 'F', "CAST(pig_round_to(CAST($1 AS DOUBLE), $2, 6) AS FLOAT)"},
    {"ROUND_TO", "FII", 'F', "CAST(pig_round_to(CAST($1 AS DOUBLE), $2, $3) AS FLOAT)"},
    {"ROUND_TO", "DI", 'D', "pig_round_to($1, $2, 6)"},
    {"ROUND_TO", "DII", 'D', "pig_round_to($1, $2, $3)"},
    {"RANDOM", "", 'D', "random()"},

    {"CurrentTime", "", 'T', "pig_from_millis(epoch_ms(now()))"},
    {"ToDate", "L", 'T', "pig_from_millis($1)"},
    {"ToDate", "C", 'T', "pig_to_date($1)"},
    {"ToDate", "CC", 'T', "pig_to_date($1, $2, '')"},
    {"ToDate", "CCC", 'T', "pig_to_date($1, $2, $3)"},
    {"ToString", "T", 'C', "pig_to_string($1)"},
    {"ToString", "TC", 'C', "pig_to_string($1, $2)"},
    {"ToMilliSeconds", "T", 'L', "struct_extract($1, 'millis')"},
    {"ToUnixTime", "T", 'L', "(struct_extract($1, 'millis') // 1000)"},
    {"GetYear", "T", 'I', "pig_date_field($1, 'y')"},
    {"GetMonth", "T", 'I', "pig_date_field($1, 'M')"},
    {"GetDay", "T", 'I', "pig_date_field($1, 'd')"},
    {"GetHour", "T", 'I', "pig_date_field($1, 'H')"},
    {"GetMinute", "T", 'I', "pig_date_field($1, 'm')"},
    {"GetSecond", "T", 'I', "pig_date_field($1, 's')"},
    {"GetMilliSecond", "T", 'I', "pig_date_field($1, 'S')"},
    {"GetWeek", "T", 'I', "pig_date_field($1, 'w')"},
    {"GetWeekYear", "T", 'I', "pig_date_field($1, 'x')"},
    {"AddDuration", "TC", 'T', "pig_add_period($1, $2, false)"},
    {"SubtractDuration", "TC", 'T', "pig_add_period($1, $2, true)"},
    {"YearsBetween", "TT", 'L', "(pig_months_between($1, $2) // 12)"},
    {"MonthsBetween", "TT", 'L', "pig_months_between($1, $2)"},
    {"WeeksBetween", "TT", 'L', "(pig_millis_between($1, $2) // 604800000)"},
    {"DaysBetween", "TT", 'L', "(pig_millis_between($1, $2) // 86400000)"},
    {"HoursBetween", "TT", 'L', "(pig_millis_between($1, $2) // 3600000)"},
    {"MinutesBetween", "TT", 'L', "(pig_millis_between($1, $2) // 60000)"},
    {"SecondsBetween", "TT", 'L', "(pig_millis_between($1, $2) // 1000)"},
    {"MilliSecondsBetween", "TT", 'L', "pig_millis_between($1, $2)"},
};

// The names follow org.apache.pig.piggybank.evaluation.
constexpr Signature kPiggybankSignatures[] = {
    {"string.LENGTH", "C", 'I', "pig_length($1)"},
    {"string.Reverse", "C", 'C', "pig_reverse($1)"},
    {"math.POW math.ATAN2 math.HYPOT", "DD", 'D', "pig_#($1, $2)"},
    {"math.EXPM1 math.LOG1P math.RINT", "D", 'D', "pig_#($1)"},
    {"datetime.convert.ISOToUnix", "C", 'L', "struct_extract(pig_to_date($1), 'millis')"},
    {"datetime.convert.UnixToISO", "L", 'C', "pig_to_string(pig_from_millis($1))"},
    {"datetime.truncate.ISOToYear", "C", 'C', "pig_truncate_date($1, 'y')"},
    {"datetime.truncate.ISOToMonth", "C", 'C', "pig_truncate_date($1, 'M')"},
    {"datetime.truncate.ISOToWeek", "C", 'C', "pig_truncate_date($1, 'w')"},
    {"datetime.truncate.ISOToDay", "C", 'C', "pig_truncate_date($1, 'd')"},
    {"datetime.truncate.ISOToHour", "C", 'C', "pig_truncate_date($1, 'H')"},
    {"datetime.truncate.ISOToMinute", "C", 'C', "pig_truncate_date($1, 'm')"},
    {"datetime.truncate.ISOToSecond", "C", 'C', "pig_truncate_date($1, 's')"},
    {"datetime.diff.ISODaysBetween", "CC", 'L', "(pig_millis_between(pig_to_date($1), pig_to_date($2)) // 86400000)"},
    {"datetime.diff.ISOHoursBetween", "CC", 'L', "(pig_millis_between(pig_to_date($1), pig_to_date($2)) // 3600000)"},
    {"datetime.diff.ISOMinutesBetween", "CC", 'L', "(pig_millis_between(pig_to_date($1), pig_to_date($2)) // 60000)"},
    {"datetime.diff.ISOSecondsBetween", "CC", 'L', "(pig_millis_between(pig_to_date($1), pig_to_date($2)) // 1000)"},
};

// Returns the built-in function of which a function of Piggybank is a copy, or nothing.
std::string_view BuiltinOfPiggybank(std::string_view name) {
  constexpr std::pair<std::string_view, std::string_view> kCopies[] = {{"string.INDEXOF", "INDEXOF"},
                                                                       {"string.LASTINDEXOF", "LAST_INDEX_OF"},
                                                                       {"string.LOWER", "LOWER"},
                                                                       {"string.UPPER", "UPPER"},
                                                                       {"string.LcFirst", "LCFIRST"},
                                                                       {"string.UcFirst", "UCFIRST"},
                                                                       {"string.REPLACE", "REPLACE"},
                                                                       {"string.SUBSTRING", "SUBSTRING"},
                                                                       {"string.Split", "STRSPLIT"},
                                                                       {"string.Trim", "TRIM"},
                                                                       {"string.RegexExtract", "REGEX_EXTRACT"},
                                                                       {"string.RegexExtractAll", "REGEX_EXTRACT_ALL"},
                                                                       {"math.ABS", "ABS"},
                                                                       {"math.ROUND", "ROUND"},
                                                                       {"math.RANDOM", "RANDOM"}};
  for (const auto& [copy, builtin] : kCopies) {
    if (name == copy) return builtin;
  }
  return name.starts_with("math.") && std::ranges::count(text::SplitNonEmpty(kMathNames, " "), name.substr(5)) > 0
             ? name.substr(5)
             : "";
}

TypeKind KindOfLetter(char letter) {
  // These are in the order of TypeKind.
  return static_cast<TypeKind>(std::string_view("?BZILFD  TCug").find(letter));
}

syntax::Field ResultOfLetter(char letter) {
  if (letter != 'k' && letter != 'm') return {.type = KindOfLetter(letter)};
  const syntax::Field word{.name = letter == 'k' ? "token" : "match", .type = TypeKind::kChararray};
  const syntax::Field tuple{.name = letter == 'k' ? "tuple_of_tokens" : "", .type = TypeKind::kTuple, .children = {word}};
  return {.name = letter == 'k' ? "bag_of_tokenTuples_from_" : "", .type = TypeKind::kBag, .children = {tuple}};
}

std::vector<ScalarOverload> OverloadsIn(std::span<const Signature> signatures, std::string_view name) {
  std::vector<ScalarOverload> overloads;
  for (const Signature& signature : signatures) {
    if (std::ranges::count(text::SplitNonEmpty(signature.names, " "), name) == 0) continue;
    ScalarOverload overload{
        {}, signature.parameters.ends_with('+'), ResultOfLetter(signature.result), std::string(signature.sql)};
    for (const char letter : signature.parameters) {
      if (letter != '+') overload.parameters.push_back(KindOfLetter(letter));
    }
    if (const size_t mark = overload.sql.find('#'); mark != std::string::npos)
      overload.sql.replace(mark, 1, text::ToLower(name.substr(name.rfind('.') + 1)));
    overloads.push_back(std::move(overload));
  }
  return overloads;
}

}  // namespace

std::vector<ScalarOverload> FindScalarFunction(std::string_view name, const std::vector<std::string>& constructor_arguments) {
  constexpr std::string_view kBuiltinPackage = "org.apache.pig.builtin.",
                             kPiggybankPackage = "org.apache.pig.piggybank.evaluation.";
  if (name.starts_with(kBuiltinPackage)) {
    name.remove_prefix(kBuiltinPackage.size());
  } else if (name.starts_with(kPiggybankPackage)) {
    name.remove_prefix(kPiggybankPackage.size());
    if (BuiltinOfPiggybank(name).empty())
      return constructor_arguments.empty() ? OverloadsIn(kPiggybankSignatures, name) : std::vector<ScalarOverload>();
    name = BuiltinOfPiggybank(name);
  }
  std::vector<ScalarOverload> overloads = OverloadsIn(kBuiltinSignatures, name);
  if (constructor_arguments.empty()) return overloads;
  if (!name.starts_with("REGEX_EXTRACT") || constructor_arguments.size() > 1 || overloads.empty()) return {};
  // The argument says whether the pattern must match the whole text.
  std::string& sql = overloads[0].sql;
  sql = sql.substr(0, sql.rfind(' ')) + (text::EqualsIgnoreCase(constructor_arguments[0], "true") ? " true)" : " false)");
  return overloads;
}

std::vector<std::string> ScalarFunctionNames() {
  std::vector<std::string> names;
  for (const Signature& signature : kBuiltinSignatures) {
    for (const std::string_view name : text::SplitNonEmpty(signature.names, " ")) names.emplace_back(name);
  }
  return names;
}

}  // namespace tusk::sql::pig
