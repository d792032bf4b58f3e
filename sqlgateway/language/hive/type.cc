#include "sqlgateway/language/hive/type.h"

#include <algorithm>
#include <cstdio>
#include <utility>

#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"

namespace tusk::sql::hive {
namespace {

struct PrimitiveNames {
  TypeKind kind;
  std::string_view hive, engine, postgres;
};
// Where a name occurs twice, the first row counts.
constexpr PrimitiveNames kPrimitives[] = {{kBoolean, "boolean", "BOOLEAN", "boolean"},
                                          {kTinyint, "tinyint", "TINYINT", ""},
                                          {kSmallint, "smallint", "SMALLINT", "smallint"},
                                          {kInt, "int", "INTEGER", "integer"},
                                          {kBigint, "bigint", "BIGINT", "bigint"},
                                          {kDecimal, "decimal", "DECIMAL", "numeric"},
                                          {kFloat, "float", "FLOAT", "real"},
                                          {kDouble, "double", "DOUBLE", "double precision"},
                                          {kString, "string", "VARCHAR", "text"},
                                          {kVarchar, "varchar", "VARCHAR", "varchar"},
                                          {kChar, "char", "VARCHAR", "char"},
                                          {kBinary, "binary", "BLOB", "bytea"},
                                          {kDate, "date", "DATE", "date"},
                                          {kTimestamp, "timestamp", "TIMESTAMP", "timestamp"},
                                          {kInt, "integer", "USMALLINT", ""},
                                          {kBigint, "long", "UINTEGER", ""},
                                          {kFloat, "real", "REAL", ""},
                                          {kDecimal, "numeric", "", ""},
                                          {kDecimal, "dec", "", ""},
                                          {kNull, "void", "VARCHAR", "text"},
                                          {kMonthInterval, "interval_year_month", "", ""},
                                          {kDayInterval, "interval_day_time", "", ""}};

const PrimitiveNames& NamesOfKind(TypeKind kind) { return *std::ranges::find(kPrimitives, kind, &PrimitiveNames::kind); }

std::string TypeModifiers(const Type& type) {
  if (type.Is(kDecimal)) return "(" + std::to_string(type.precision) + "," + std::to_string(type.scale) + ")";
  return type.Is(kVarchar) || type.Is(kChar) ? "(" + std::to_string(type.precision) + ")" : "";
}

// Splits at the commas outside of parentheses and quotes.
std::vector<std::string_view> SplitEngineList(std::string_view list) {
  std::vector<std::string_view> parts;
  size_t begin = 0;
  int depth = 0;
  bool quoted = false;
  for (size_t at = 0; at <= list.size(); ++at) {
    const char c = at < list.size() ? list[at] : ',';
    if (c == '"') quoted = !quoted;
    if (quoted) continue;
    depth += c == '(' ? 1 : c == ')' ? -1 : 0;
    if (c != ',' || depth != 0) continue;
    parts.push_back(text::Trim(list.substr(begin, at - begin)));
    begin = at + 1;
  }
  return parts;
}

std::string TakeFieldName(std::string_view* field) {
  std::string name;
  bool quoted = false;
  size_t at = 0;
  for (; at < field->size() && (quoted || (*field)[at] != ' '); ++at) {
    if ((*field)[at] != '"') {
      name += (*field)[at];
      continue;
    }
    if (!quoted && at > 0) name += '"';
    quoted = !quoted;
  }
  *field = text::Trim(field->substr(at));
  return name;
}

// A precision above 38 is cut by giving up decimals, of which six are kept if there are as many.
Type AdjustedDecimal(int precision, int scale) {
  if (precision <= kMaxPrecision) return {kDecimal, std::max(precision, 1), scale};
  return {kDecimal, kMaxPrecision, std::max(kMaxPrecision - (precision - scale), std::min(scale, 6))};
}

Type CommonNumber(const Type& left, const Type& right) {
  const TypeKind kind = std::max(left.kind, right.kind);
  if (kind != kDecimal) return {kind};
  const Type a = AsDecimal(left), b = AsDecimal(right);
  const int whole = std::max(a.precision - a.scale, b.precision - b.scale);
  const int scale = std::min(std::max(a.scale, b.scale), kMaxPrecision - whole);
  return {kDecimal, whole + scale, scale};
}

}  // namespace

std::optional<TypeKind> KindNamed(std::string_view name) {
  const auto* const found = std::ranges::find(kPrimitives, name, &PrimitiveNames::hive);
  if (found == std::end(kPrimitives) || found->kind == kNull || Type{found->kind}.IsInterval()) return std::nullopt;
  return found->kind;
}

std::string HiveName(const Type& type) {
  if (type.Is(kOther)) return text::ToLower(type.names.at(0));
  if (!type.IsComplex()) return std::string(NamesOfKind(type.kind).hive) + TypeModifiers(type);
  std::vector<std::string> parts;
  for (size_t i = 0; i < type.children.size(); ++i)
    parts.push_back((type.Is(kStruct) ? type.names[i] + ":" : "") + HiveName(type.children[i]));
  return (type.Is(kArray) ? "array<" : type.Is(kMap) ? "map<" : "struct<") + text::Join(parts, ",") + ">";
}

std::string EngineName(const Type& type) {
  if (type.Is(kOther)) return type.names.at(0);
  if (type.IsInterval()) return "INTERVAL";
  if (type.Is(kArray)) return EngineName(type.children[0]) + "[]";
  if (!type.IsComplex()) return std::string(NamesOfKind(type.kind).engine) + (type.Is(kDecimal) ? TypeModifiers(type) : "");
  std::vector<std::string> parts;
  for (size_t i = 0; i < type.children.size(); ++i)
    parts.push_back((type.Is(kStruct) ? FormatSql("{} ", SqlName(type.names[i])) : "") + EngineName(type.children[i]));
  return (type.Is(kMap) ? "MAP(" : "STRUCT(") + text::Join(parts) + ")";
}

std::string PostgresName(const Type& type) {
  const Type& element = type.Is(kArray) ? type.children[0] : type;
  if (element.IsComplex() || element.Is(kOther) || NamesOfKind(element.kind).postgres.empty()) return {};
  return std::string(NamesOfKind(element.kind).postgres) + TypeModifiers(element) + (type.Is(kArray) ? "[]" : "");
}

Type FromEngineName(std::string_view name) {
  if (name.ends_with("[]")) return ArrayOf(FromEngineName(name.substr(0, name.size() - 2)));
  const bool is_map = name.starts_with("MAP(");
  if ((is_map || name.starts_with("STRUCT(")) && name.ends_with(')')) {
    Type type{is_map ? kMap : kStruct};
    const size_t begin = name.find('(') + 1;
    for (std::string_view part : SplitEngineList(name.substr(begin, name.size() - begin - 1))) {
      if (!is_map) type.names.push_back(TakeFieldName(&part));
      type.children.push_back(FromEngineName(part));
    }
    if (!is_map || type.children.size() == 2) return type;
  }
  Type decimal{kDecimal};
  if (std::sscanf(std::string(name).c_str(), "DECIMAL(%d,%d)", &decimal.precision, &decimal.scale) == 2) return decimal;
  if (name == "TIMESTAMP WITH TIME ZONE" || name.starts_with("TIMESTAMP_")) return {kTimestamp};
  if (name == "UUID" || name == "JSON" || name == "JSONB") return {kString};
  const auto* const found = std::ranges::find(kPrimitives, name, &PrimitiveNames::engine);
  if (found != std::end(kPrimitives) && !name.empty()) return {found->kind};
  return {kOther, 0, 0, {}, {std::string(name)}};
}

Type AsDecimal(const Type& type) {
  if (type.Is(kDecimal)) return type;
  return {kDecimal, type.Is(kTinyint) ? 3 : type.Is(kSmallint) ? 5 : type.Is(kInt) ? 10 : 19, 0};
}

Type DecimalResult(char operation, const Type& left, const Type& right) {
  const int whole_left = left.precision - left.scale, whole_right = right.precision - right.scale;
  if (operation == '*') return AdjustedDecimal(left.precision + right.precision + 1, left.scale + right.scale);
  if (operation == '/') {
    const int scale = std::max(6, left.scale + right.precision + 1);
    return AdjustedDecimal(whole_left + right.scale + scale, scale);
  }
  const int scale = std::max(left.scale, right.scale);
  if (operation == '%') return AdjustedDecimal(std::min(whole_left, whole_right) + scale, scale);
  return AdjustedDecimal(std::max(whole_left, whole_right) + scale + 1, scale);
}

std::optional<Type> CommonType(const Type& left, const Type& right) {
  if (left == right || right.Is(kNull)) return left;
  if (left.Is(kNull)) return right;
  if (left.IsNumber() && right.IsNumber()) return CommonNumber(left, right);
  if (left.IsTime() && right.IsTime()) return Type{kTimestamp};
  if (left.IsText() && left.kind == right.kind) return Type{left.kind, std::max(left.precision, right.precision)};
  const auto has_text = [](const Type& type) { return type.IsText() || type.IsNumber() || type.IsTime() || type.Is(kBoolean); };
  if ((left.IsText() || right.IsText()) && has_text(left) && has_text(right)) return Type{kString};
  if (!left.IsComplex() || left.kind != right.kind || left.children.size() != right.children.size()) return std::nullopt;
  Type common = left;
  for (size_t i = 0; i < left.children.size(); ++i) {
    auto child = CommonType(left.children[i], right.children[i]);
    if (!child || (left.Is(kStruct) && !text::EqualsIgnoreCase(left.names[i], right.names[i]))) return std::nullopt;
    common.children[i] = std::move(*child);
  }
  return common;
}

std::optional<Type> ComparisonType(const Type& left, const Type& right) {
  if (left.IsText() == right.IsText()) return CommonType(left, right);
  const Type& other = left.IsText() ? right : left;
  if (other.IsNumber()) return Type{kDouble};
  if (other.IsTime() || other.Is(kBoolean)) return other;
  return CommonType(left, right);
}

bool KeepsAllValues(const Type& from, const Type& to) {
  if (to.Is(kString)) return from.IsText() || from.IsInteger() || from.Is(kDate);
  if (to.IsText()) return from.kind == to.kind && from.precision <= to.precision;
  if (to.IsInteger()) return from.IsInteger() && from.kind <= to.kind;
  if (to.Is(kDouble)) return from.IsFloating() || (from.IsInteger() && !from.Is(kBigint));
  if (to.Is(kDecimal) && (from.IsInteger() || from.Is(kDecimal))) {
    const Type narrow = AsDecimal(from);
    return narrow.scale <= to.scale && narrow.precision - narrow.scale <= to.precision - to.scale;
  }
  return from == to;
}

}  // namespace tusk::sql::hive
