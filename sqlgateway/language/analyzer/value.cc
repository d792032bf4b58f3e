#include "sqlgateway/language/analyzer/value.h"

#include <algorithm>
#include <array>
#include <utility>

#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/language/analyzer/padding.h"
#include "sqlgateway/language/dialect/writer.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::analyzer {
namespace {

// Whether the text is a name, a literal, a call, or something in parentheses.
bool IsOperand(std::string_view sql) {
  int depth = 0;
  char quote = 0;
  for (const char c : sql) {
    if (quote != 0) {
      if (c == quote) quote = 0;
    } else if (c == '\'' || c == '"') {
      quote = c;
    } else if (c == '(' || c == '[') {
      ++depth;
    } else if (c == ')' || c == ']') {
      --depth;
    } else if (depth == 0 && std::isalnum(static_cast<unsigned char>(c)) == 0 && c != '_' && c != '.' && c != '$') {
      return false;
    }
  }
  return true;
}

bool HasEnumInside(const types::Type& type) {
  return types::EnumOf(type) != nullptr ||
         std::ranges::any_of(type.fields, [](const types::Field& field) { return HasEnumInside(field.type); });
}

bool HasCollationInside(const types::Type& type) {
  if (type.oid != types::oid::kRecord)
    return type.oid == types::oid::kNumeric || type.oid == types::oid::kJsonb || HasOwnPadding(type);
  return std::ranges::any_of(type.fields, [](const types::Field& field) { return HasCollationInside(field.type); });
}

Value MapFields(const Value& value, Value (*convert)(const Value&)) {
  std::vector<Value> fields;
  for (size_t i = 0; i < value.type.fields.size(); ++i) fields.push_back(convert(FieldOf(value, i)));
  const Value row = RowOf(std::move(fields));
  return Computed(value.form == Value::Form::kRow ? row.sql : "CASE WHEN " + value.sql + " IS NOT NULL THEN " + row.sql + " END",
                  row.type);
}

}  // namespace

Value Computed(std::string sql, types::Type type) { return {IsOperand(sql) ? std::move(sql) : "(" + sql + ")", std::move(type)}; }

Value Renamed(const Value& value, std::string sql) {
  return {.sql = std::move(sql),
          .type = value.is_unknown() ? types::Type{types::oid::kText} : value.type,
          .scale = value.scale,
          .is_file_text = value.is_file_text};
}

Value FromEngine(std::string sql, types::Type type) {
  const bool is_long_numeric = type.engine_type == types::EngineTypeOf({types::oid::kNumeric});
  if (type.oid == types::oid::kEngine || type.engine_type.empty() || is_long_numeric)
    return Computed(std::move(sql), std::move(type));
  type.engine_type.clear();
  return {"CAST(" + sql + " AS " + types::EngineTypeOf(type) + ")", type};
}

Value BooleanValue(std::string sql) { return Computed(std::move(sql), {types::oid::kBool}); }

Value StringValue(std::string_view text, types::Type type) {
  return {.sql = text::QuoteSqlString(text),
          .type = std::move(type),
          .form = Value::Form::kString,
          .literal = std::string(text),
          .is_constant = true};
}

Value IntegerValue(int number) {
  // Without the cast, the engine would adapt the literal to the type beside it.
  return {.sql = "CAST(" + std::to_string(number) + " AS INTEGER)",
          .type = {types::oid::kInt4},
          .form = Value::Form::kInteger,
          .literal = std::to_string(number),
          .is_constant = true};
}

Value NullOf(types::Type type) {
  // The narrowest decimal combines with every other representation of numeric without changing it.
  const bool is_bare_numeric = type.Is(types::oid::kNumeric) && type.modifier < 0;
  std::string sql = "CAST(NULL AS " + (is_bare_numeric ? "DECIMAL(1,0)" : types::EngineTypeOf(type)) + ")";
  return {.sql = std::move(sql), .type = std::move(type), .form = Value::Form::kNull, .is_constant = true};
}

Value RowOf(std::vector<Value> fields, const std::vector<std::string>& names) {
  Value row{.type = {types::oid::kRecord}, .form = Value::Form::kRow};
  for (size_t i = 0; i < fields.size(); ++i) {
    row.type.fields.push_back({i < names.size() ? names[i] : "f" + std::to_string(i + 1),
                               fields[i].is_unknown() ? types::Type{types::oid::kText} : fields[i].type});
    if (fields[i].is_unknown() && fields[i].form == Value::Form::kNull) fields[i].sql = "CAST(NULL AS VARCHAR)";
    row.sql +=
        (i == 0 ? "" : ", ") + FormatSql("{} := {}", SqlName(types::EngineFieldName(row.type.fields, i)), RawSql(fields[i].sql));
  }
  row.sql = "struct_pack(" + row.sql + ")";
  row.items = std::move(fields);
  return row;
}

std::string ComparedText(const Value& value) { return value.form == Value::Form::kInteger ? value.literal : value.sql; }

bool HasFields(const types::Type& type) {
  return !type.is_array() && !type.fields.empty() && !type.engine_type.starts_with("MAP");
}

Value FieldOf(const Value& record, size_t index) {
  if (record.form == Value::Form::kRow) return record.items[index];
  const std::string name = types::EngineFieldName(record.type.fields, index);
  return FromEngine(FormatSql("struct_extract({}, {})", RawSql(record.sql), SqlString(name)), record.type.fields[index].type);
}

bool IsVolatile(const Value& value) {
  constexpr auto kNames = std::to_array<std::string_view>(
      {"random(", "nextval(", "setval(", "uuid(", "uuidv4", "uuidv7", "clock_timestamp(", "tusk_advisory("});
  return std::ranges::any_of(kNames, [&](std::string_view name) { return value.sql.find(name) != std::string::npos; });
}

bool HasSubquery(const Value& value) { return value.sql.find("SELECT ") != std::string::npos; }

Result<Value> Let(std::vector<Value> values, const LetBody& body) {
  std::string fields;
  // The name differs from those of the variables that the values use themselves.
  size_t length = 0;
  for (const Value& value : values) length += value.sql.size();
  const std::string variable = "k_let" + std::to_string(length);
  for (size_t i = 0; i < values.size(); ++i) {
    if (values[i].is_unknown() || values[i].form == Value::Form::kString || values[i].form == Value::Form::kInteger) continue;
    const std::string field = "v" + std::to_string(i);
    fields += (fields.empty() ? "" : ", ") + field + " := " + values[i].sql;
    values[i] = Renamed(values[i], "struct_extract(" + variable + ", '" + field + "')");
  }
  Result<Value> result = body(values);
  if (!result.ok() || fields.empty()) return result;
  return Renamed(*result, "list_transform([struct_pack(" + fields + ")], lambda " + variable + ": " + result->sql + ")[1]");
}

Result<Value> Reusing(std::vector<Value> values, const LetBody& body) {
  // Without this limit, the text of nested expressions would grow exponentially.
  constexpr size_t kLongestRepeated = 2000;
  const auto needs_variable = [](const Value& value) { return IsVolatile(value) || value.sql.size() > kLongestRepeated; };
  return std::ranges::any_of(values, needs_variable) ? Let(std::move(values), body) : body(values);
}

Value MapElements(const Value& value, const std::function<Value(const Value&)>& convert) {
  if (!value.type.is_array()) return convert(value);
  const auto variable = [](int level) { return "k_element" + std::to_string(level); };
  Value mapped = convert({variable(1), types::ElementOf(value.type)});
  const bool is_unchanged = mapped.sql == variable(1);
  for (int level = 1; level <= value.type.dimensions; ++level) {
    const std::string list = level == value.type.dimensions ? value.sql : variable(level + 1);
    mapped.sql = "list_transform(" + list + ", lambda " + variable(level) + ": " + mapped.sql + ")";
  }
  mapped.type.dimensions += value.type.dimensions;
  return {is_unchanged ? value.sql : mapped.sql, std::move(mapped.type)};
}

std::string LabelsOf(const types::UserType& enumeration) {
  std::vector<std::string> labels;
  for (const std::string& label : enumeration.labels) labels.push_back(text::QuoteSqlString(label));
  return "CAST([" + text::Join(labels) + "] AS VARCHAR[])";
}

Value SortKeyOf(const Value& value) {
  if (!HasEnumInside(value.type)) return value;
  if (value.type.is_array()) return MapElements(value, SortKeyOf);
  if (const types::UserType* const enumeration = types::EnumOf(value.type))
    return {"list_position(" + LabelsOf(*enumeration) + ", " + value.sql + ")", {types::oid::kInt4}};
  return MapFields(value, SortKeyOf);
}

Value CollationKeyOf(const Value& value) {
  if (!HasCollationInside(value.type)) return value;
  if (value.type.is_array()) return MapElements(value, CollationKeyOf);
  if (value.type.oid == types::oid::kNumeric)
    return {"tusk_numeric_key(CAST(" + value.sql + " AS TUSK_NUMERIC))", {types::oid::kBytea}};
  if (value.type.oid == types::oid::kJsonb) return {"tusk_jsonb_sort_key(" + value.sql + ")", {types::oid::kBytea}};
  return HasOwnPadding(value.type) ? Unpadded(value) : MapFields(value, CollationKeyOf);
}

std::string ErrorExpression(std::string_view code, const std::string& message) {
  return FormatSql("error({})", SqlString(EncodeSqlError({std::string(code), message})));
}

std::string ErrorExpression(std::string_view code, const std::string& before, const std::string& text_sql,
                            const std::string& after) {
  const std::string encoded = EncodeSqlError({std::string(code), before + '\0' + after});
  const size_t gap = encoded.find('\0');
  return FormatSql("error(concat({}, {}, {}))", SqlString(encoded.substr(0, gap)), RawSql(text_sql),
                   SqlString(encoded.substr(gap + 1)));
}

std::string Joined(std::span<const Value> values, std::string_view separator) {
  std::string text;
  for (size_t i = 0; i < values.size(); ++i) text.append(i == 0 ? "" : separator).append(values[i].sql);
  return text;
}

}  // namespace tusk::sql::analyzer
