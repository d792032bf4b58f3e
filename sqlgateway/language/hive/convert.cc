// Hive's conversions between types.
#include <algorithm>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/language/hive/translator.h"

namespace tusk::sql::hive {
namespace {

std::string TryCastText(const std::string& sql, const Type& type) { return "TRY_CAST(" + sql + " AS " + EngineName(type) + ")"; }

std::string BitsOf(const Type& type) { return type.Is(kTinyint) ? "8" : type.Is(kSmallint) ? "16" : type.Is(kInt) ? "32" : "64"; }

// Each of the following returns an empty text if there is no conversion.
std::string ConversionToText(const Value& value) {
  const Type& from = value.type;
  if (from.IsText()) return value.sql;
  if (from.IsFloating()) return "hive_text(" + value.sql + ")";
  if (from.Is(kBinary)) return "decode(" + value.sql + ")";
  if (from.Is(kBoolean)) return "upper(" + CastText(value.sql, {kString}) + ")";
  if (from.IsComplex() || from.IsInterval()) return {};
  return from.Is(kDecimal) ? "hive_decimal_text(" + value.sql + ")" : CastText(value.sql, {kString});
}

std::string ConversionToInteger(const Value& value, const Type& to) {
  const Type& from = value.type;
  if (from.IsText()) return TryCastText("hive_parse_integer(" + value.sql + ")", to);
  if (from.Is(kDecimal)) return TryCastText("trunc(" + value.sql + ")", to);
  if (from.IsFloating()) return CastText("hive_truncate(" + CastText(value.sql, {kDouble}) + ", " + BitsOf(to) + ")", to);
  if (from.IsInteger() && from.kind > to.kind) return CastText("hive_wrap(" + value.sql + ", " + BitsOf(to) + ")", to);
  return from.IsInteger() || from.Is(kBoolean) ? CastText(value.sql, to) : "";
}

std::string ConversionToFraction(const Value& value, const Type& to) {
  const Type& from = value.type;
  const bool is_text = from.IsText() || from.Is(kOther);
  if (to.Is(kDecimal) && (is_text || from.IsFloating()))
    return TryCastText("hive_round_text(" + ConversionToText(value) + ", " + std::to_string(to.scale) + ", 'round')", to);
  if (!is_text && !from.IsNumber() && !from.Is(kBoolean)) return {};
  if (to.Is(kDecimal)) return TryCastText(value.sql, to);
  // A literal is read from its digits, since the engine's division by a power of ten can miss the nearest double.
  if (from.Is(kDecimal) && value.constant) return CastText(text::QuoteSqlString(*value.constant, text::SqlDialect::kDuckDb), to);
  return CastText(is_text ? "hive_parse_double(" + ConversionToText(value) + ")" : value.sql, to);
}

Result<std::string> ConversionOfComplex(const Value& value, const Type& to) {
  const Type& from = value.type;
  if (from.kind != to.kind || from.children.size() != to.children.size()) return std::string();
  if (to.Is(kArray)) {
    TUSK_ASSIGN(const Value element, Convert({"element", from.children[0]}, to.children[0]));
    return element.sql == "element" ? value.sql : "list_transform(" + value.sql + ", lambda element: " + element.sql + ")";
  }
  if (to.Is(kMap)) {
    if (EngineName(from) == EngineName(to) && to.children[0].precision + to.children[1].precision == 0) return value.sql;
    TUSK_ASSIGN(const Value keys, Convert({"map_keys(" + value.sql + ")", ArrayOf(from.children[0])}, ArrayOf(to.children[0])));
    TUSK_ASSIGN(const Value values,
                Convert({"map_values(" + value.sql + ")", ArrayOf(from.children[1])}, ArrayOf(to.children[1])));
    return "hive_map(" + keys.sql + ", " + values.sql + ")";
  }
  std::vector<std::string> fields;
  for (size_t i = 0; i < to.children.size(); ++i) {
    const Value field{FormatSql("struct_extract({}, {})", RawSql(value.sql), SqlString(from.names[i], text::SqlDialect::kDuckDb)),
                      from.children[i]};
    TUSK_ASSIGN(const Value converted, Convert(field, to.children[i]));
    fields.push_back(FormatSql("{} := {}", SqlName(to.names[i]), RawSql(converted.sql)));
  }
  return "CASE WHEN " + value.sql + " IS NOT NULL THEN struct_pack(" + text::Join(fields) + ") END";
}

std::string ConversionOfPrimitive(const Value& value, const Type& to) {
  const Type& from = value.type;
  if (to.IsText()) {
    std::string sql = ConversionToText(value);
    if (sql.empty() || to.Is(kString)) return sql;
    sql = "substring(" + sql + ", 1, " + std::to_string(to.precision) + ")";
    // A char is held without its padding.
    return to.Is(kChar) ? "rtrim(" + sql + ", ' ')" : sql;
  }
  if (to.IsInteger()) return ConversionToInteger(value, to);
  if (to.IsNumber()) return ConversionToFraction(value, to);
  if (to.Is(kBoolean) && from.IsText()) return "(lower(" + value.sql + ") NOT IN ('', 'false', 'no', 'off', '0'))";
  if (to.Is(kBoolean) && from.IsNumber()) return "(" + value.sql + " <> 0)";
  if (to.Is(kBinary) && from.IsText()) return "encode(" + value.sql + ")";
  if (to.IsTime() && from.IsTime()) return CastText(value.sql, to);
  if (to.IsTime() && from.IsText()) return CastText("make_timestamp(hive_parse_timestamp(" + value.sql + "))", to);
  return {};
}

}  // namespace

std::string CastText(const std::string& sql, const Type& type) { return "CAST(" + sql + " AS " + EngineName(type) + ")"; }

Result<Value> Convert(const Value& value, const Type& type) {
  if (value.type == type || type.Is(kNull)) return value;
  if (value.type.Is(kNull)) return Value{CastText("NULL", type), type};
  TUSK_ASSIGN(std::string sql,
              type.IsComplex() ? ConversionOfComplex(value, type) : Result<std::string>(ConversionOfPrimitive(value, type)));
  if (!sql.empty()) return Value{std::move(sql), type};
  const bool is_epoch = (value.type.IsTime() && type.IsNumber()) || (value.type.IsNumber() && type.IsTime());
  return Refuse(sqlstate::kCannotCoerce, "cannot convert " + HiveName(value.type) + " to " + HiveName(type),
                is_epoch ? "Use unix_timestamp or from_unixtime." : "");
}

}  // namespace tusk::sql::hive
