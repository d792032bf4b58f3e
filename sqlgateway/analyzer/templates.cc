#include "sqlgateway/analyzer/templates.h"

#include <functional>
#include <vector>

#include "sqlgateway/analyzer/coercion.h"
#include "sqlgateway/dialect/writer.h"

namespace tusk::sql::analyzer {
namespace {

Value OutputBy(const std::string& function, const Value& value) {
  const types::Type text{types::oid::kText};
  const types::Type& type = value.type;
  if (value.form == Value::Form::kTypeName) return StringValue(value.literal, text);
  if (type.Is(types::oid::kText) || type.Is(types::oid::kVarchar) || type.Is(types::oid::kName) || value.is_unknown())
    return {value.sql, text};
  if (type.Is(types::oid::kInt2Vector) || type.Is(types::oid::kOidVector))
    return {"coalesce(list_aggregate(" + value.sql + ", 'string_agg', ' '), CASE WHEN " + value.sql + " IS NOT NULL THEN '' END)",
            text};
  const types::Type element = types::ElementOf(type);
  if (const auto* const cast = IsObjectIdentifier(element) ? functions::BuiltIns().FindCast(element, text) : nullptr) {
    const auto name_of = [&](const Value& one) { return Computed(ExpandTemplate(*cast, "", {&one, 1}, text), text); };
    return OutputBy(function, MapElements(value, name_of));
  }
  return {function + "(" + value.sql + ", " + dialect::Quoted(types::TypeText(type)) + ")", text};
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
  const auto type_text = [](const Value& value) { return dialect::Quoted(types::TypeText(value.type)); };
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

}  // namespace tusk::sql::analyzer
