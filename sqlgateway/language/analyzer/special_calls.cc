// Functions whose meaning depends on more than the built-in types of their arguments.
#include <algorithm>
#include <utility>

#include "common/text/delimited.h"
#include "sqlgateway/language/analyzer/calls.h"
#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::analyzer {
namespace {

Value TypeNameValue(const Value& argument) {
  const types::Type& type = argument.type;
  const bool is_domain = type.user && type.user->kind == types::UserType::Kind::kDomain;
  const uint32_t oid = !is_domain ? types::ClientOid(type) : types::IsDomain(type) ? type.user->oid : type.user->array_oid;
  const std::string number = "CAST(" + std::to_string(oid) + " AS UINTEGER)";
  // An aggregate or a set-returning function in the argument decides the number of rows, so the engine must see it.
  const bool is_constant = argument.is_constant || argument.is_unknown() || argument.sql.find('(') == std::string::npos;
  return {.sql = is_constant ? number : "(CASE WHEN " + argument.sql + " IS NULL THEN " + number + " ELSE " + number + " END)",
          .type = {types::oid::kRegType},
          .form = Value::Form::kTypeName,
          .literal = types::DisplayName(type),
          .is_constant = is_constant};
}

Value CountOfNulls(const std::vector<Value>& arguments, const char* test) {
  std::vector<std::string> terms;
  for (const Value& argument : arguments) terms.push_back("CAST(" + argument.sql + test + " AS INTEGER)");
  return Computed(text::Join(terms, " + "), {types::oid::kInt4});
}

Result<std::optional<Value>> CallOnEnum(Scope& scope, const Call& call, const types::Type& type) {
  const std::string_view name = call.name.name;
  const std::string labels = LabelsOf(*types::EnumOf(type));
  std::vector<Value> arguments = call.arguments;
  if (name == "width_bucket" && arguments.size() == 2) {
    TUSK_ASSIGN(const Value operand, Coerce(scope, arguments[0], type));
    TUSK_ASSIGN(const Value bounds, Coerce(scope, arguments[1], types::ArrayOf(type)));
    TUSK_ASSIGN(Value bucket, CallBuiltIn(scope, name, {SortKeyOf(operand), SortKeyOf(bounds)}, call.syntax.location));
    return std::optional(std::move(bucket));
  }
  const bool is_extreme = (name == "min" || name == "max") && arguments.size() == 1;
  if (!is_extreme && !name.starts_with("enum_")) return std::optional<Value>();
  for (Value& argument : arguments) {
    TUSK_ASSIGN(argument, Coerce(scope, std::move(argument), type));
  }
  const std::string first = SortKeyOf(arguments.front()).sql, last = SortKeyOf(arguments.back()).sql;
  if (is_extreme)
    return std::optional(
        Value{"list_extract(" + labels + ", " + std::string(name) + "(" + first + ")" + call.clauses.tail + ")", type});
  if (arguments.size() == 1 && (name == "enum_first" || name == "enum_last"))
    return std::optional(Value{"list_extract(" + labels + (name == "enum_first" ? ", 1)" : ", -1)"), type});
  if (name != "enum_range" || arguments.size() > 2) return std::optional<Value>();
  const std::string range =
      arguments.size() == 1 ? labels : "list_slice(" + labels + ", coalesce(" + first + ", 1), coalesce(" + last + ", -1))";
  return std::optional(Value{range, types::ArrayOf(type)});
}

}  // namespace

Result<std::optional<Value>> CallSpecial(Scope& scope, const Call& call) {
  const std::string_view name = call.name.name;
  const std::vector<Value>& arguments = call.arguments;
  if (arguments.empty()) return std::optional<Value>();
  if (name == "pg_typeof" && arguments.size() == 1) return std::optional(TypeNameValue(arguments[0]));
  if (name == "num_nulls" || name == "num_nonnulls")
    return std::optional(CountOfNulls(arguments, name == "num_nulls" ? " IS NULL" : " IS NOT NULL"));
  // PostgreSQL has no aggregates of these names, so it reads last(person) as person.last.
  if ((name == "first" || name == "last") && arguments.size() == 1 && HasFields(arguments[0].type) && call.clauses.tail.empty() &&
      call.clauses.order.empty()) {
    const std::vector<types::Field>& fields = arguments[0].type.fields;
    if (const auto field = std::ranges::find(fields, name, &types::Field::name); field != fields.end())
      return std::optional(FieldOf(arguments[0], static_cast<size_t>(field - fields.begin())));
  }
  // With the name itself, a default needs no lookup in the system catalog.
  if ((name == "nextval" || name == "currval" || name == "setval") && arguments[0].type.Is(types::oid::kRegClass) &&
      arguments[0].is_constant && !arguments[0].literal.empty()) {
    std::vector<Value> by_name = arguments;
    by_name[0] = StringValue(arguments[0].literal, {types::oid::kText});
    TUSK_ASSIGN(Value value, CallBuiltIn(scope, name, std::move(by_name), call.syntax.location));
    return std::optional(std::move(value));
  }
  if ((name == "min" || name == "max") && arguments.size() == 1 && arguments[0].type.is_array()) {
    if (const std::string key = SortKeyOf(arguments[0]).sql; key != arguments[0].sql)
      return std::optional(
          Renamed(arguments[0], "arg_" + std::string(name) + "(" + arguments[0].sql + ", " + key + ")" + call.clauses.tail));
  }
  const Value& typed = arguments[0].is_unknown() ? arguments.back() : arguments[0];
  if (types::EnumOf(typed.type) != nullptr && !typed.type.is_array()) return CallOnEnum(scope, call, types::BaseOf(typed.type));
  return std::optional<Value>();
}

}  // namespace tusk::sql::analyzer
