#include "sqlgateway/language/analyzer/templates.h"

#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

#include "common/text/sql_template.h"
#include "sqlgateway/language/analyzer/coercion.h"
#include "sqlgateway/language/analyzer/padding.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::analyzer {
namespace {

Value OutputBy(const std::string& function, const Value& value) {
  const types::Type text{types::oid::kText};
  const types::Type& type = value.type;
  if (value.form == Value::Form::kTypeName) {
    return value.is_constant
               ? StringValue(value.literal, text)
               : Computed(FormatSql("CASE WHEN {} IS NOT NULL THEN {} END", RawSql(value.sql), SqlString(value.literal)), text);
  }
  if (type.Is(types::oid::kText) || type.Is(types::oid::kVarchar) || type.Is(types::oid::kName) || value.is_unknown())
    return {value.sql, text};
  if (type.Is(types::oid::kInt2Vector) || type.Is(types::oid::kOidVector))
    return {"coalesce(list_aggregate(" + value.sql + ", 'string_agg', ' '), CASE WHEN " + value.sql + " IS NOT NULL THEN '' END)",
            text};
  if (const auto* const cast = IsObjectIdentifier(type) ? functions::BuiltIns().FindCast(type, text) : nullptr)
    return Computed(ExpandTemplate(*cast, "", {&value, 1}, text), text);
  const std::string sql = IsObjectIdentifier(type) ? value.sql : WithObjectNames(value).sql;
  return {FormatSql("{}({}, {})", RawSql(function), RawSql(sql), SqlString(types::TypeText(type))), text};
}

}  // namespace

std::string ExpandTemplate(const functions::Signature& signature, std::string_view name, std::span<const Value> arguments,
                           const types::Type& result, const CallClauses& clauses) {
  const std::string_view body = signature.body;
  std::string sql;
  const auto append_arguments = [&](char which, const std::function<std::string(const Value&)>& text_of) {
    const size_t first = which != '*'            ? static_cast<size_t>(which - '1')
                         : signature.is_variadic ? signature.parameters.size() - 1
                                                 : 0;
    const size_t end = which != '*' ? std::min(first + 1, arguments.size()) : arguments.size();
    for (size_t i = first; i < end; ++i) sql.append(i == first ? "" : ", ").append(text_of(arguments[i]));
  };
  const auto type_text = [](const Value& value) { return text::QuoteSqlString(types::TypeText(value.type)); };
  for (size_t i = 0; i < body.size(); ++i) {
    if (body[i] != '$' || i + 1 == body.size()) {
      sql += body[i];
      continue;
    }
    const char placeholder = body[++i];
    const char next = i + 1 < body.size() ? body[i + 1] : '\0';
    switch (placeholder) {
      case '$': sql += '$'; break;
      case '^': sql += clauses.distinct ? "DISTINCT " : ""; break;
      case '<': sql += clauses.order; break;
      case '!': sql += clauses.tail; break;
      case 'd': sql += clauses.descending ? "true" : "false"; break;
      case 'R': sql += types::EngineTypeOf(result); break;
      case 'o':
        sql += name;
        ++i;
        break;
      case 't':
        append_arguments(next, [](const Value& value) { return OutputOf(value).sql; });
        ++i;
        break;
      case 'i':
        append_arguments(next, [](const Value& value) { return OutputBy("tusk_iso_output", value).sql; });
        ++i;
        break;
      case 'n':
        append_arguments(next, [](const Value& value) { return WithObjectNames(value).sql; });
        ++i;
        break;
      case 'u':
        append_arguments(next, [](const Value& value) { return Unpadded(value).sql; });
        ++i;
        break;
      case 'T':
        if (next == '0') sql += type_text({"", result});
        if (next == '*') sql += '[';
        if (next != '0') append_arguments(next, type_text);
        if (next == '*') sql += ']';
        ++i;
        break;
      default: append_arguments(placeholder, [](const Value& value) { return value.sql; });
    }
  }
  return sql;
}

Value OutputOf(const Value& value) { return OutputBy("tusk_output", value); }

bool HasObjectIdentifiers(const types::Type& type) {
  return IsObjectIdentifier(types::ElementOf(type)) ||
         std::ranges::any_of(type.fields, [](const types::Field& field) { return HasObjectIdentifiers(field.type); });
}

Value WithObjectNames(const Value& value) {
  if (!HasObjectIdentifiers(value.type)) return value;
  if (value.type.is_array()) return MapElements(value, WithObjectNames);
  const auto add_names = [](std::vector<Value>& reused) -> Result<Value> {
    const Value& one = reused[0];
    if (IsObjectIdentifier(one.type))
      return Computed("CAST(" + one.sql + " AS VARCHAR) || ' ' || " + OutputOf(one).sql, one.type);
    std::vector<Value> fields;
    for (size_t i = 0; i < one.type.fields.size(); ++i) fields.push_back(WithObjectNames(FieldOf(one, i)));
    return Computed("CASE WHEN " + one.sql + " IS NOT NULL THEN " + RowOf(std::move(fields)).sql + " END", one.type);
  };
  return *Reusing({value}, add_names);
}

}  // namespace tusk::sql::analyzer
