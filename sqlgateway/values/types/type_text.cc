// Types as text: in the engine's notation, and in the short notation of TypeText.
#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "common/text/ascii.h"
#include "common/text/sql_template.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::sql::types {
namespace {

constexpr int kMaxTypeDepth = 64;
constexpr int kMaxDecimalDigits = 38;

std::string_view TrimTypeText(std::string_view text) {
  while (text.starts_with(' ')) text.remove_prefix(1);
  while (text.ends_with(' ')) text.remove_suffix(1);
  return text;
}

// Splits at the commas that are outside of parentheses and quotes.
std::vector<std::string_view> SplitTypeArguments(std::string_view text) {
  std::vector<std::string_view> parts;
  int depth = 0;
  char quote = 0;
  size_t begin = 0;
  for (size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (quote != 0) {
      if (c == quote) quote = 0;
    } else if (c == '"' || c == '\'') {
      quote = c;
    } else if (c == '(' || c == ')') {
      depth += c == '(' ? 1 : -1;
    } else if (c == ',' && depth == 0) {
      parts.push_back(TrimTypeText(text.substr(begin, i - begin)));
      begin = i + 1;
    }
  }
  if (!text.empty()) parts.push_back(TrimTypeText(text.substr(begin)));
  return parts;
}

// Removes the name from the start of `a int4` or `"a b" int4`, and returns it.
std::string TakeFieldName(std::string_view* text) {
  std::string name;
  size_t at = 0;
  if (text->starts_with('"')) {
    for (at = 1; at < text->size(); ++at) {
      if ((*text)[at] == '"' && (++at == text->size() || (*text)[at] != '"')) break;
      name += (*text)[at];
    }
  } else {
    at = std::min(text->find(' '), text->size());
    name = text->substr(0, at);
  }
  *text = TrimTypeText(text->substr(at));
  return name;
}

// NAME(ARGUMENTS)[][]
struct TypeTextParts {
  std::string_view element, name, arguments;
  int dimensions = 0;
};
TypeTextParts SplitTypeText(std::string_view text) {
  TypeTextParts parts;
  text = TrimTypeText(text);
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
  for (const std::string_view part : SplitTypeArguments(arguments)) {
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

Type EngineTypeAt(std::string_view text, int depth);

Type EngineElementOf(const TypeTextParts& parts, int depth) {
  if (parts.name == "DECIMAL") return DecimalTypeOf(parts.arguments);
  for (const auto& [name, known] : kOtherEngineTypes) {
    if (name == parts.name) return {.oid = known, .engine_type = std::string(parts.element)};
  }
  if (parts.element == "VARCHAR") return {oid::kText};
  for (const BuiltInType& type : BuiltInTypes()) {
    if (type.engine_type == parts.element && !parts.element.empty()) return {type.oid};
  }
  Type type{.oid = oid::kEngine, .engine_type = std::string(parts.element)};
  if ((parts.name != "STRUCT" && parts.name != "MAP") || depth >= kMaxTypeDepth) return type;
  for (std::string_view field : SplitTypeArguments(parts.arguments)) {
    std::string name = parts.name == "STRUCT" ? TakeFieldName(&field) : type.fields.empty() ? "key" : "value";
    type.fields.push_back({std::move(name), EngineTypeAt(field, depth + 1)});
  }
  return type;
}

Type EngineTypeAt(std::string_view text, int depth) {
  const TypeTextParts parts = SplitTypeText(text);
  Type type = EngineElementOf(parts, depth);
  type.dimensions = parts.dimensions;
  return type;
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

std::optional<Type> TypeOfTextAt(std::string_view text, int depth) {
  if (depth > kMaxTypeDepth) return std::nullopt;
  TypeTextParts parts = SplitTypeText(text);
  if (parts.name == "engine") {
    Type type = FromEngineType(parts.arguments);
    type.dimensions += parts.dimensions;
    return type;
  }
  // Tables store these two spellings.
  if (parts.name == "char" && !parts.arguments.empty()) parts.name = "bpchar";
  if (parts.name == "\"char\"") parts.name = "char";
  const BuiltInType* const known = FindBuiltInType(parts.name);
  if (known == nullptr) return std::nullopt;
  Type type{known->oid, -1, parts.dimensions};
  if (type.oid == oid::kRecord) {
    for (std::string_view field : SplitTypeArguments(parts.arguments)) {
      std::string name = TakeFieldName(&field);
      std::optional<Type> inner = TypeOfTextAt(field, depth + 1);
      if (!inner) return std::nullopt;
      type.fields.push_back({std::move(name), std::move(*inner)});
    }
  } else if (!parts.arguments.empty()) {
    const std::optional<int32_t> modifier = ModifierOfText(type.oid, parts.arguments);
    if (!modifier) return std::nullopt;
    type.modifier = *modifier;
  }
  return type;
}

std::string WithDimensions(std::string element, const Type& type) {
  for (int i = 0; i < type.dimensions; ++i) element += "[]";
  return element;
}

}  // namespace

std::string EngineFieldName(const std::vector<Field>& fields, size_t index) {
  const std::string lower = text::ToLower(fields[index].name);
  const auto same = [&](const Field& field) { return text::ToLower(field.name) == lower; };
  const bool repeated = std::any_of(fields.begin(), fields.begin() + static_cast<std::ptrdiff_t>(index), same);
  return repeated ? fields[index].name + ":" + std::to_string(index + 1) : fields[index].name;
}

std::string EngineTypeOf(const Type& type) {
  if (!type.engine_type.empty()) return WithDimensions(type.engine_type, type);
  if (type.oid == oid::kNumeric && type.modifier >= 0) {
    const int precision = NumericPrecision(type.modifier), scale = NumericScale(type.modifier);
    if (precision <= kMaxDecimalDigits && scale >= 0 && scale <= precision)
      return WithDimensions("DECIMAL(" + std::to_string(precision) + "," + std::to_string(scale) + ")", type);
  }
  if (type.oid == oid::kBpchar && type.modifier >= 0) return WithDimensions("VARCHAR", type);
  if (type.oid == oid::kRecord) {
    std::string list;
    for (size_t i = 0; i < type.fields.size(); ++i)
      list += (i == 0 ? "" : ", ") +
              FormatSql("{} {}", SqlName(EngineFieldName(type.fields, i)), RawSql(EngineTypeOf(type.fields[i].type)));
    return WithDimensions(list.empty() ? "VARCHAR" : "STRUCT(" + list + ")", type);
  }
  const BuiltInType* const known = FindBuiltInType(type.oid);
  return WithDimensions(known != nullptr ? std::string(known->engine_type) : "VARCHAR", type);
}

Type FromEngineType(std::string_view engine_type) { return EngineTypeAt(engine_type, 0); }

std::string TypeText(const Type& type) {
  const BuiltInType* const known = FindBuiltInType(type.oid);
  if (known == nullptr) return WithDimensions("engine(" + type.engine_type + ")", type);
  std::string arguments;
  for (const Field& field : type.fields) {
    const bool plain = !field.name.empty() && field.name.find_first_of(" ,()\"'[]") == field.name.npos;
    arguments +=
        (arguments.empty() ? "" : ",") + (plain ? field.name : text::QuoteSqlName(field.name)) + " " + TypeText(field.type);
  }
  if (type.modifier >= 0 && type.oid == oid::kNumeric) {
    arguments = std::to_string(NumericPrecision(type.modifier)) + "," + std::to_string(NumericScale(type.modifier));
  } else if (type.modifier >= 0) {
    arguments = std::to_string(type.oid == oid::kVarchar || type.oid == oid::kBpchar ? type.modifier - 4 : type.modifier);
  }
  return WithDimensions(std::string(known->name) + (arguments.empty() ? "" : "(" + arguments + ")"), type);
}

std::optional<Type> ParseTypeText(std::string_view text) { return TypeOfTextAt(text, 0); }

}  // namespace tusk::sql::types
