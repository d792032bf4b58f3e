#include "workflow/oozie/value.h"

#include <charconv>
#include <cmath>

#include "common/base/try.h"
#include "common/java/float_text.h"
#include "common/text/ascii.h"

namespace tusk::flow::oozie {
namespace {

template <class Number>
Result<Number> ParseNumberOf(const Value& value, const char* expected) {
  const std::string text = ToText(value);
  Number number = 0;
  if (text.empty()) return number;
  const auto [end, error] = std::from_chars(text.data() + (text[0] == '+' ? 1 : 0), text.data() + text.size(), number);
  if (error != std::errc() || end != text.data() + text.size()) return InvalidArgument("\"" + text + "\" is not " + expected);
  return number;
}

Result<double> ToDouble(const Value& value) {
  if (const auto* const number = std::get_if<double>(&value)) return *number;
  return ParseNumberOf<double>(value, "a number");
}

bool LooksFractional(const Value& value) {
  const auto* const text = std::get_if<std::string>(&value);
  return text != nullptr ? text->find_first_of(".eE") != text->npos : std::holds_alternative<double>(value);
}

Result<Value> Calculate(char operation, const Value& left, const Value& right) {
  if (IsNull(left) && IsNull(right)) return Value(int64_t{0});
  if (operation == '/' || LooksFractional(left) || LooksFractional(right)) {
    TUSK_ASSIGN(const double x, ToDouble(left));
    TUSK_ASSIGN(const double y, ToDouble(right));
    if (operation == '/') return Value(x / y);
    return Value(operation == '+' ? x + y : operation == '-' ? x - y : operation == '*' ? x * y : std::fmod(x, y));
  }
  TUSK_ASSIGN(const int64_t a, ToInteger(left));
  TUSK_ASSIGN(const int64_t b, ToInteger(right));
  if (operation == '%' && b == 0) return InvalidArgument("division by zero");
  if (operation == '%') return Value(b == -1 ? int64_t{0} : a % b);
  // Java's integers wrap around.
  const auto u = static_cast<uint64_t>(a), v = static_cast<uint64_t>(b);
  return Value(static_cast<int64_t>(operation == '+' ? u + v : operation == '-' ? u - v : u * v));
}

template <class T>
Result<Value> CompareAs(std::string_view operation, const Result<T>& a, const Result<T>& b) {
  if (!a.ok() || !b.ok()) return a.ok() ? b.status() : a.status();
  if (operation == "!=") return Value(*a != *b);
  return Value((operation.ends_with('=') && *a == *b) || (operation[0] == '<' && *a < *b) || (operation[0] == '>' && *a > *b));
}

}  // namespace

bool HasUnknown(const Value& value) {
  const auto* const text = std::get_if<std::string>(&value);
  return text != nullptr && IsUnknown(*text);
}

std::string ToText(const Value& value) {
  if (const auto* const text = std::get_if<std::string>(&value)) return *text;
  if (const auto* const truth = std::get_if<bool>(&value)) return *truth ? "true" : "false";
  if (const auto* const integer = std::get_if<int64_t>(&value)) return std::to_string(*integer);
  if (const auto* const number = std::get_if<double>(&value)) return java::FloatText(*number);
  if (IsNull(value)) return "";
  if (std::holds_alternative<Counters>(value)) return "the counters";
  std::string entries;
  for (const auto& [name, entry] : std::get<Properties>(value)) entries += (entries.empty() ? "" : ", ") + name + "=" + entry;
  return "{" + entries + "}";
}

Result<bool> ToBoolean(const Value& value) {
  if (IsNull(value) || std::holds_alternative<bool>(value) || std::holds_alternative<std::string>(value))
    return text::EqualsIgnoreCase(ToText(value), "true");
  return InvalidArgument(ToText(value) + " is neither true nor false");
}

Result<int64_t> ToInteger(const Value& value) {
  const auto* const number = std::get_if<double>(&value);
  if (number != nullptr && std::abs(*number) < 9e18) return static_cast<int64_t>(*number);
  return ParseNumberOf<int64_t>(value, "a whole number");
}

Result<Value> Operate(std::string_view operation, const Value& left, const Value& right) {
  if (HasUnknown(left) || HasUnknown(right)) return Value(std::string(kUnknown));
  if (operation.find_first_of("+-*/%") == 0) return Calculate(operation[0], left, right);
  if (IsNull(left) && IsNull(right)) return CompareAs<bool>(operation, true, true);
  if (IsNull(left) || IsNull(right)) return Value(operation == "!=");
  const auto either_is = [&](auto type) {
    return std::holds_alternative<decltype(type)>(left) || std::holds_alternative<decltype(type)>(right);
  };
  if (either_is(0.0)) return CompareAs(operation, ToDouble(left), ToDouble(right));
  if (either_is(int64_t{0})) return CompareAs(operation, ToInteger(left), ToInteger(right));
  if (either_is(false) && (operation == "==" || operation == "!="))
    return CompareAs(operation, ToBoolean(left), ToBoolean(right));
  return CompareAs<std::string>(operation, ToText(left), ToText(right));
}

}  // namespace tusk::flow::oozie
