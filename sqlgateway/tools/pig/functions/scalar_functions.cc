#include "sqlgateway/tools/pig/functions/scalar_functions.h"

#include <algorithm>
#include <cmath>

#include <duckdb/common/vector/struct_vector.hpp>
#include "common/java/float_text.h"
#include "sqlgateway/execution/engine/functions/string_calls.h"
#include "sqlgateway/language/hive/number_functions.h"
#include "sqlgateway/language/hive/string_functions.h"
#include "sqlgateway/tools/pig/functions/datetime.h"
#include "sqlgateway/tools/pig/functions/java_text.h"
#include "sqlgateway/values/strings/utf8.h"
#include "sqlgateway/values/types/number_text.h"

namespace tusk::sql::pig {
namespace {

using duckdb::LogicalType;
using engine::ValueIn;
using engine::ValueOrRaise;
using engine::ValueOut;
using engine::WriteTextValue;

// One call, in which no argument is NULL.
struct ScalarCall {
  const duckdb::DataChunk& in;
  const ValueOut& out;

  template <class T>
  T Get(size_t argument) const {
    return ValueIn(in.data[argument], out.row).Get<T>();
  }
  std::string_view Text(size_t argument) const { return ValueIn(in.data[argument], out.row).Bytes(); }
  Datetime Time(size_t argument) const {
    const auto& fields = duckdb::StructVector::GetEntries(in.data[argument]);
    return {ValueIn(fields[0], out.row).Get<int64_t>(), std::string(ValueIn(fields[1], out.row).Bytes())};
  }

  void ReturnTime(const Result<Datetime>& time) const {
    engine::RaiseIfError(time.status());
    auto& fields = duckdb::StructVector::GetEntries(out.vector);
    ValueOut(fields[0], out.row).Set(time->millis);
    ValueOut(fields[1], out.row).SetBytes(time->zone);
  }
  // Returns a bag whose tuples have one text each.
  template <class Texts>
  void ReturnBag(const Texts& texts) const {
    const ValueOut tuples = engine::WriteListValue(texts.size(), out);
    ValueOut field(duckdb::StructVector::GetEntries(tuples.vector)[0], tuples.row);
    for (const auto& text : texts) {
      WriteTextValue(text, field);
      ++field.row;
    }
  }
};

// The letters are those of builtins.cc.
LogicalType TypeOfLetter(char letter) {
  switch (letter) {
    case 'Z': return LogicalType::BOOLEAN;
    case 'I': return LogicalType::INTEGER;
    case 'L': return LogicalType::BIGINT;
    case 'D': return LogicalType::DOUBLE;
    case 'T': return LogicalType::STRUCT({{"millis", LogicalType::BIGINT}, {"zone", LogicalType::VARCHAR}});
    case 'u': return LogicalType::LIST(LogicalType::VARCHAR);
    case 'k': return LogicalType::LIST(LogicalType::STRUCT({{"f0", LogicalType::VARCHAR}}));
    default: return LogicalType::VARCHAR;
  }
}

// Adds the function pig_`name`, which returns NULL if an argument is NULL.
void AddCall(duckdb::DatabaseInstance& database, const std::string& name, std::string_view parameters, char result,
             std::function<void(const ScalarCall&)> body) {
  duckdb::vector<LogicalType> types;
  engine::FunctionOptions options;
  for (const char letter : parameters) {
    if (letter == '+') {
      options.variadic = types.back();
    } else {
      types.push_back(TypeOfLetter(letter));
    }
  }
  const auto call = [body = std::move(body)](duckdb::DataChunk& in, duckdb::ExpressionState&, duckdb::Vector& out) {
    engine::MapCallRows(in, out, false, [&](const engine::CallRow&, const ValueOut& value) { body({in, value}); });
  };
  engine::ScalarFunctions(database).Add("pig_" + name, std::move(types), TypeOfLetter(result), call, options);
}

using Call = const ScalarCall&;

void AddTextCalls(duckdb::DatabaseInstance& to) {
  AddCall(to, "concat", "C+", 'C', [](Call c) {
    std::string joined;
    for (size_t i = 0; i < c.in.ColumnCount(); ++i) joined += c.Text(i);
    engine::RaiseIfError(strings::CheckValueSize(joined.size()));
    c.out.SetBytes(joined);
  });
  AddCall(to, "sprintf", "C+", 'C', [](Call c) {
    std::vector<std::optional<std::string_view>> arguments;
    for (size_t i = 1; i < c.in.ColumnCount(); ++i) arguments.emplace_back(c.Text(i));
    WriteTextValue(hive::FormatArguments(c.Text(0), arguments), c.out);
  });
  AddCall(to, "lower", "C", 'C', [](Call c) { c.out.SetBytes(java::ToLowerCase(c.Text(0))); });
  AddCall(to, "upper", "C", 'C', [](Call c) { c.out.SetBytes(java::ToUpperCase(c.Text(0))); });
  AddCall(to, "lcfirst", "C", 'C', [](Call c) { c.out.SetBytes(java::ChangeFirstLetter(c.Text(0), false)); });
  AddCall(to, "ucfirst", "C", 'C', [](Call c) { c.out.SetBytes(java::ChangeFirstLetter(c.Text(0), true)); });
  AddCall(to, "trim", "C", 'C', [](Call c) { c.out.SetBytes(java::Trim(c.Text(0))); });
  AddCall(to, "reverse", "C", 'C', [](Call c) { c.out.SetBytes(hive::ReverseCharacters(c.Text(0))); });
  AddCall(to, "length", "C", 'I', [](Call c) { c.out.Set(java::Length(c.Text(0))); });
  AddCall(to, "substring", "CII", 'C',
          [](Call c) { WriteTextValue(java::Substring(c.Text(0), c.Get<int32_t>(1), c.Get<int32_t>(2)), c.out); });
  AddCall(to, "index_of", "CCI", 'I', [](Call c) { c.out.Set(java::IndexOf(c.Text(0), c.Text(1), c.Get<int32_t>(2))); });
  AddCall(to, "last_index_of", "CC", 'I', [](Call c) { c.out.Set(java::LastIndexOf(c.Text(0), c.Text(1))); });
  AddCall(to, "equals_ignore_case", "CC", 'Z', [](Call c) { c.out.Set(java::EqualsIgnoreCase(c.Text(0), c.Text(1))); });
  AddCall(to, "tokenize", "CC", 'k', [](Call c) {
    thread_local std::vector<std::string_view> tokens;
    java::Tokenize(c.Text(0), c.Text(1), &tokens);
    c.ReturnBag(tokens);
  });
}

java::PatternUse UseOfPattern(bool whole) { return whole ? java::PatternUse::kWholeText : java::PatternUse::kSearch; }

void AddRegexCalls(duckdb::DatabaseInstance& to) {
  AddCall(to, "matches", "CCZ", 'Z', [](Call c) {
    const auto use = c.Get<bool>(2) ? java::PatternUse::kConstantOfMatches : java::PatternUse::kWholeText;
    c.out.Set(!ValueOrRaise(java::MatchGroups(c.Text(0), c.Text(1), use)).empty());
  });
  AddCall(to, "replace", "CCC", 'C', [](Call c) { WriteTextValue(java::ReplaceAll(c.Text(0), c.Text(1), c.Text(2)), c.out); });
  AddCall(to, "split", "CCI", 'u',
          [](Call c) { engine::WriteTextList(ValueOrRaise(java::Split(c.Text(0), c.Text(1), c.Get<int32_t>(2))), c.out); });
  AddCall(to, "regex_extract", "CCIZ", 'C', [](Call c) {
    const java::Groups groups = ValueOrRaise(java::MatchGroups(c.Text(0), c.Text(1), UseOfPattern(c.Get<bool>(3))));
    const auto index = c.Get<int32_t>(2);
    if (index < 0) engine::Raise(InvalidArgument("REGEX_EXTRACT has no group " + std::to_string(index)));
    WriteTextValue(static_cast<size_t>(index) < groups.size() ? groups[static_cast<size_t>(index)] : std::nullopt, c.out);
  });
  AddCall(to, "regex_groups", "CCZ", 'u', [](Call c) {
    const java::Groups groups = ValueOrRaise(java::MatchGroups(c.Text(0), c.Text(1), UseOfPattern(c.Get<bool>(2))));
    groups.empty() ? engine::WriteNullValue(c.out) : engine::WriteTextList(java::Groups(groups.begin() + 1, groups.end()), c.out);
  });
  AddCall(to, "regex_search", "CC", 'k', [](Call c) {
    const java::Groups groups = ValueOrRaise(java::FirstGroups(c.Text(0), c.Text(1)));
    groups.empty() ? engine::WriteNullValue(c.out) : c.ReturnBag(groups);
  });
}

// The modes are those of Java's RoundingMode: up, down, ceiling, floor, half up, half down and half even.
std::optional<double> RoundInMode(double value, int32_t digits, int32_t mode) {
  using types::Rounding;
  if (mode < 0 || mode > 6) engine::Raise(InvalidArgument("ROUND_TO has the rounding modes 0 to 6, not " + std::to_string(mode)));
  if (!std::isfinite(value)) return std::nullopt;
  const types::Numeric exact = *hive::ParseDecimal(tusk::java::FloatText(value));
  if (exact.scale() <= digits) return value + 0.0;
  digits = std::max(digits, -400);
  const auto as_double = [](const types::Numeric& number) { return *hive::ParseDouble(types::NumericToText(number)); };
  const auto rounded = [&](Rounding rounding) { return types::Rescale(exact, digits, rounding); };
  const types::Numeric down = rounded(Rounding::kTowardZero), up = rounded(value < 0 ? Rounding::kFloor : Rounding::kCeiling);
  if (mode <= 3) return as_double(mode == 0 || mode == (value < 0 ? 3 : 2) ? up : down);
  if (mode == 4 || types::Compare(types::Add(exact, exact), types::Add(up, down)) != 0)
    return as_double(rounded(Rounding::kHalfAwayFromZero));
  return mode == 5 ? as_double(down) : hive::RoundDouble(value, digits, "bround");
}

void AddMathCalls(duckdb::DatabaseInstance& to) {
  const std::pair<const char*, double (*)(double)> unary[] = {
      {"acos", std::acos},   {"asin", std::asin},   {"atan", std::atan},   {"ceil", std::ceil}, {"cos", std::cos},
      {"cosh", std::cosh},   {"exp", std::exp},     {"floor", std::floor}, {"log", std::log},   {"log10", std::log10},
      {"sin", std::sin},     {"sinh", std::sinh},   {"sqrt", std::sqrt},   {"tan", std::tan},   {"tanh", std::tanh},
      {"expm1", std::expm1}, {"log1p", std::log1p}, {"rint", std::rint}};
  for (const auto& entry : unary)
    AddCall(to, entry.first, "D", 'D', [compute = entry.second](Call c) { c.out.Set(compute(c.Get<double>(0))); });
  const std::pair<const char*, double (*)(double, double)> binary[] = {
      {"pow", std::pow}, {"atan2", std::atan2}, {"hypot", std::hypot}};
  for (const auto& entry : binary)
    AddCall(to, entry.first, "DD", 'D',
            [compute = entry.second](Call c) { c.out.Set(compute(c.Get<double>(0), c.Get<double>(1))); });
  AddCall(to, "cbrt", "D", 'D', [](Call c) { c.out.Set(*hive::ApplyMathFunction("cbrt", c.Get<double>(0))); });
  // In Java the absolute value of the smallest integer is that integer.
  AddCall(to, "abs", "I", 'I', [](Call c) { c.out.Set(static_cast<int32_t>(std::abs(int64_t{c.Get<int32_t>(0)}))); });
  AddCall(to, "abs", "L", 'L',
          [](Call c) { c.out.Set(c.Get<int64_t>(0) == INT64_MIN ? INT64_MIN : std::abs(c.Get<int64_t>(0))); });
  AddCall(to, "round", "DI", 'L', [](Call c) {
    const double value = c.Get<double>(0), floor = std::floor(value);
    c.out.Set(hive::TruncateDouble(value - floor >= 0.5 ? floor + 1 : floor, c.Get<int32_t>(1)));
  });
  AddCall(to, "round_to", "DII", 'D', [](Call c) {
    const std::optional<double> rounded = RoundInMode(c.Get<double>(0), c.Get<int32_t>(1), c.Get<int32_t>(2));
    rounded ? c.out.Set(*rounded) : engine::WriteNullValue(c.out);
  });
}

void AddTimeCalls(duckdb::DatabaseInstance& to) {
  AddCall(to, "from_millis", "L", 'T', [](Call c) { c.ReturnTime(Datetime{c.Get<int64_t>(0)}); });
  AddCall(to, "to_date", "C", 'T', [](Call c) { c.ReturnTime(ParseDatetime(c.Text(0))); });
  AddCall(to, "to_date", "CCC", 'T', [](Call c) { c.ReturnTime(ParseDatetime(c.Text(0), c.Text(1), c.Text(2))); });
  AddCall(to, "to_string", "T", 'C', [](Call c) { WriteTextValue(DatetimeText(c.Time(0)), c.out); });
  AddCall(to, "to_string", "TC", 'C', [](Call c) { WriteTextValue(FormatDatetime(c.Time(0), c.Text(1)), c.out); });
  AddCall(to, "date_field", "TC", 'I',
          [](Call c) { c.out.Set(static_cast<int32_t>(ValueOrRaise(DatetimeField(c.Time(0), c.Text(1).at(0))))); });
  AddCall(to, "add_period", "TCZ", 'T', [](Call c) { c.ReturnTime(AddPeriod(c.Time(0), c.Text(1), c.Get<bool>(2))); });
  AddCall(to, "months_between", "TT", 'L', [](Call c) { c.out.Set(ValueOrRaise(WholeMonthsBetween(c.Time(0), c.Time(1)))); });
  AddCall(to, "millis_between", "TT", 'L', [](Call c) {
    c.out.Set(static_cast<int64_t>(static_cast<uint64_t>(c.Time(0).millis) - static_cast<uint64_t>(c.Time(1).millis)));
  });
  AddCall(to, "truncate_date", "CC", 'C', [](Call c) {
    WriteTextValue(DatetimeText(ValueOrRaise(TruncateDatetime(ValueOrRaise(ParseDatetime(c.Text(0))), c.Text(1).at(0)))), c.out);
  });
}

}  // namespace

void AddPigScalarFunctions(duckdb::DatabaseInstance& database) {
  AddTextCalls(database);
  AddRegexCalls(database);
  AddMathCalls(database);
  AddTimeCalls(database);
}

}  // namespace tusk::sql::pig
