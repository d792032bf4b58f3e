// Types as text: in the engine's notation, and in the names of pg_type.
#include <algorithm>
#include <array>
#include <charconv>
#include <utility>
#include <vector>

#include "common/text/ascii.h"
#include "sqlgateway/types/type.h"

namespace tusk::sql::types {
namespace {

constexpr int kMaxDecimalDigits = 38;

// NAME(ARGUMENTS)[][]
struct TypeTextParts {
  std::string_view element, name, arguments;
  int dimensions = 0;
};
TypeTextParts SplitTypeText(std::string_view text) {
  TypeTextParts parts;
  text = text::TrimSpaces(text);
  for (; text.ends_with("[]"); ++parts.dimensions) text.remove_suffix(2);
  parts.element = parts.name = text;
  if (const size_t open = text.find('('); open != text.npos && text.ends_with(')')) {
    parts.name = text.substr(0, open);
    parts.arguments = text.substr(open + 1, text.size() - open - 2);
  }
  return parts;
}

std::vector<int> TypeNumbers(std::string_view arguments) {
  std::vector<int> numbers;
  while (!arguments.empty()) {
    const size_t comma = std::min(arguments.find(','), arguments.size());
    const std::string_view part = text::TrimSpaces(arguments.substr(0, comma));
    arguments.remove_prefix(std::min(comma + 1, arguments.size()));
    int number = 0;
    const auto [end, error] = std::from_chars(part.data(), part.data() + part.size(), number);
    if (error != std::errc() || end != part.data() + part.size()) return {};
    numbers.push_back(number);
  }
  return numbers;
}

// Engine types that clients see as a wider type of PostgreSQL.
constexpr auto kOtherEngineTypes = std::to_array<std::pair<std::string_view, uint32_t>>({{"TINYINT", oid::kInt2},
                                                                                         {"UTINYINT", oid::kInt2},
                                                                                         {"USMALLINT", oid::kInt4},
                                                                                         {"UBIGINT", oid::kNumeric},
                                                                                         {"HUGEINT", oid::kNumeric},
                                                                                         {"UHUGEINT", oid::kNumeric},
                                                                                         {"BIGNUM", oid::kNumeric},
                                                                                         {"TIMESTAMP_S", oid::kTimestamp},
                                                                                         {"TIMESTAMP_MS", oid::kTimestamp},
                                                                                         {"TIMESTAMP_NS", oid::kTimestamp},
                                                                                         {"TIMESTAMPTZ_NS", oid::kTimestampTz},
                                                                                         {"TIME_NS", oid::kTime},
                                                                                         {"ENUM", oid::kText},
                                                                                         {"\"NULL\"", oid::kText},
                                                                                         {"NULL", oid::kText}});

Type DecimalTypeOf(std::string_view arguments) {
  const std::vector<int> numbers = TypeNumbers(arguments);
  if (numbers.size() != 2 || numbers[0] < 1 || numbers[0] > kMaxDecimalDigits) return {oid::kNumeric};
  // This is how tables store a numeric without a precision.
  if (numbers[0] == kMaxDecimalDigits && numbers[1] == 17) return {oid::kNumeric};
  return {oid::kNumeric, NumericModifier(numbers[0], numbers[1])};
}

Type EngineElementOf(const TypeTextParts& parts) {
  if (parts.name == "DECIMAL") return DecimalTypeOf(parts.arguments);
  for (const auto& [name, known] : kOtherEngineTypes) {
    if (name == parts.name) return {.oid = known, .engine_type = std::string(parts.element)};
  }
  if (parts.element == "VARCHAR") return {oid::kText};
  for (const BuiltInType& type : BuiltInTypes()) {
    if (type.engine_type == parts.element && !parts.element.empty()) return {type.oid};
  }
  return {.oid = oid::kEngine, .engine_type = std::string(parts.element)};
}

std::optional<int32_t> ModifierOfText(uint32_t type, std::string_view arguments) {
  constexpr int kMaxLength = 10'485'760, kMaxPrecision = 1000;
  const std::vector<int> numbers = TypeNumbers(arguments);
  if (numbers.empty() || numbers[0] < 0 || numbers.size() > (type == oid::kNumeric ? 2U : 1U)) return std::nullopt;
  if (type == oid::kInterval) return numbers[0];
  if (numbers[0] > (type == oid::kNumeric ? kMaxPrecision : kMaxLength)) return std::nullopt;
  if (type == oid::kNumeric) return NumericModifier(numbers[0], numbers.size() == 2 ? numbers[1] : 0);
  return type == oid::kVarchar || type == oid::kBpchar ? LengthModifier(numbers[0]) : numbers[0];
}

}  // namespace

Type FromEngineType(std::string_view engine_type) {
  const TypeTextParts parts = SplitTypeText(engine_type);
  Type type = EngineElementOf(parts);
  type.dimensions = parts.dimensions;
  return type;
}

std::optional<Type> ParseTypeText(std::string_view text) {
  TypeTextParts parts = SplitTypeText(text);
  // Tables store these two spellings.
  if (parts.name == "char" && !parts.arguments.empty()) parts.name = "bpchar";
  if (parts.name == "\"char\"") parts.name = "char";
  const BuiltInType* const known = FindBuiltInType(parts.name);
  if (known == nullptr) return std::nullopt;
  Type type{known->oid, -1, parts.dimensions};
  if (!parts.arguments.empty()) {
    const std::optional<int32_t> modifier = ModifierOfText(type.oid, parts.arguments);
    if (!modifier) return std::nullopt;
    type.modifier = *modifier;
  }
  return type;
}

}  // namespace tusk::sql::types
