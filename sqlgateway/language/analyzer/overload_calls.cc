// Prints the call of a chosen signature.
#include <algorithm>
#include <utility>

#include "common/text/sql_template.h"
#include "sqlgateway/language/analyzer/calls.h"
#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/numeric_rules.h"
#include "sqlgateway/language/analyzer/padding.h"

namespace tusk::sql::analyzer {
namespace {

using functions::Polymorphism;

// Returns the arguments in the order of the parameters, with the defaults of those that the call leaves out.
std::vector<Value> InParameterOrder(const Overload& overload, std::vector<Value> arguments) {
  const std::vector<functions::Parameter>& parameters = overload.signature->parameters;
  if (overload.signature->is_variadic) return arguments;
  std::vector<Value> ordered;
  for (const functions::Parameter& parameter : parameters) ordered.push_back({parameter.default_sql, parameter.type});
  for (size_t i = 0; i < arguments.size(); ++i) ordered[overload.parameters[i]] = std::move(arguments[i]);
  return ordered;
}

types::Type ResultTypeOf(const Overload& overload, std::span<const Value> arguments, const types::Type* record) {
  const functions::Signature& signature = *overload.signature;
  const auto type_of = [&](const functions::Parameter& declared) {
    return overload.bindings.TypeOf(declared).value_or(types::Type{types::oid::kText});
  };
  types::Type type = type_of(signature.result);
  if (signature.columns.size() > 1) {
    for (const functions::Parameter& column : signature.columns) type.fields.push_back({column.name, type_of(column)});
  }
  if (record != nullptr && type.Is(types::oid::kRecord) && type.fields.empty()) return *record;
  type.modifier = -1;
  for (const Value& argument : arguments) {
    // The modifier says how a bpchar is padded. All polymorphic arguments have the same.
    if (type.oid == types::oid::kBpchar && argument.type.oid == type.oid) type.modifier = argument.type.modifier;
    if (type.is_array() && argument.type.oid == type.oid && signature.result.polymorphism != Polymorphism::kNone) {
      const bool adds_dimension =
          signature.kind == functions::Signature::Kind::kAggregate && signature.body.find("array_agg") != std::string::npos;
      type.dimensions = std::max(type.dimensions, argument.type.dimensions + (adds_dimension ? 1 : 0));
    }
  }
  return type;
}

// PostgreSQL finds distinct values by sorting them, and queries rely on array_agg(DISTINCT x) being in order.
CallClauses WithOrderOfDistinct(CallClauses clauses, const functions::Signature& signature, std::string_view name,
                                std::span<const Value> arguments) {
  if (!clauses.distinct || !clauses.order.empty() || !name.ends_with("_agg") || arguments[0].is_constant) return clauses;
  const bool collects_argument =
      signature.body.find("$^$1") != std::string::npos || signature.body.find("$^$n1") != std::string::npos;
  if (collects_argument && clauses.tail.find(" OVER (") == std::string::npos)
    clauses.order = " ORDER BY " + SortKeyOf(arguments[0]).sql;
  return clauses;
}

bool HoldsUserType(const types::Type& type) {
  return type.user || std::ranges::any_of(type.fields, [](const types::Field& field) { return HoldsUserType(field.type); });
}

// Refuses calls that Tusk has signatures for, and PostgreSQL does not take.
Status CheckStrictCall(Scope& scope, const functions::Signature& signature, std::string_view name,
                       std::span<const Value> arguments, int location) {
  if (scope.analysis.has_loose_types || arguments.empty() || signature.parameters.empty()) return OkStatus();
  const functions::Parameter& first = signature.parameters[0];
  if (signature.kind == functions::Signature::Kind::kWindow && first.polymorphism == Polymorphism::kElement &&
      arguments[0].type.Is(types::oid::kUnknown))
    return Fail(scope, sqlstate::kDatatypeMismatch, "could not determine polymorphic type because input has type unknown",
                location, kLooseTypesHint);
  const bool has_no_extremes =
      first.type.Is(types::oid::kBool) || first.type.Is(types::oid::kUuid) || first.type.Is(types::oid::kBytea);
  if (!has_no_extremes || signature.kind != functions::Signature::Kind::kAggregate || (name != "min" && name != "max"))
    return OkStatus();
  return Fail(scope, sqlstate::kUndefinedFunction,
              "function " + std::string(name) + "(" + types::DisplayName(first.type) + ") does not exist", location,
              kLooseTypesHint);
}

}  // namespace

Status CoerceArguments(Scope& scope, const Overload& overload, std::vector<Value>* arguments) {
  std::vector<Value*> polymorphic;
  for (size_t i = 0; i < arguments->size(); ++i) {
    Value& argument = (*arguments)[i];
    const functions::Parameter& parameter = overload.signature->parameters[overload.parameters[i]];
    std::optional<types::Type> type = overload.bindings.TypeOf(parameter);
    if (!type && parameter.polymorphism == Polymorphism::kArray)
      return Fail(scope, sqlstate::kDatatypeMismatch, "could not determine polymorphic type because input has type unknown",
                  argument.location);
    if (parameter.polymorphism != Polymorphism::kNone && parameter.polymorphism != Polymorphism::kAny)
      polymorphic.push_back(&argument);
    // A signature sees the first subscript of an int2vector in its type.
    if (parameter.polymorphism == Polymorphism::kArray && VectorAsArray(argument.type).is_array() && !argument.type.is_array())
      continue;
    // A char(n) keeps its length, which says how it is padded.
    if (type) type->modifier = type->oid == argument.type.oid && HasPaddingByType(argument.type) ? argument.type.modifier : -1;
    TUSK_ASSIGN(argument, type ? Coerce(scope, std::move(argument), *type) : Resolved(scope, std::move(argument)));
  }
  if (polymorphic.size() > 1) UnifyNumerics(polymorphic);
  UnifyPaddings(polymorphic);
  return OkStatus();
}

Result<Value> ApplyOverload(Scope& scope, const Overload& overload, std::string_view name, std::vector<Value> arguments,
                            const CallClauses& clauses, int location, const types::Type* record) {
  const functions::Signature& signature = *overload.signature;
  if (!signature.is_supported()) {
    const bool is_operator = signature.kind == functions::Signature::Kind::kOperator;
    return Unsupported(
        scope, (is_operator ? "the operator " : "the function ") + std::string(name) + " is not supported for these arguments",
        location);
  }
  TUSK_TRY(CheckStrictCall(scope, signature, name, arguments, location));
  TUSK_TRY(CoerceArguments(scope, overload, &arguments));
  // The engine would not find the sort key among the arguments, since it gets the value as text.
  if (name == "string_agg" && clauses.distinct && !clauses.order.empty() &&
      signature.parameters[0].polymorphism != Polymorphism::kNone) {
    return Unsupported(scope, "string_agg with DISTINCT and ORDER BY takes only strings", location,
                       "Cast the value to text, in the argument and in ORDER BY.");
  }
  arguments = InParameterOrder(overload, std::move(arguments));
  const types::Type type = ResultTypeOf(overload, arguments, record);
  if (type.Is(types::oid::kRecord) && type.fields.empty())
    return Fail(scope, sqlstate::kSyntaxError, "a column definition list is required for functions returning \"record\"",
                location);
  // An input function knows only the base types, so it would let any value pass.
  if (signature.body.find("tusk_json_record_text") != std::string::npos && HoldsUserType(type)) {
    return Unsupported(scope, std::string(name) + " cannot return a field whose type is an enum or a domain", location,
                       "Declare the field with its base type, and cast it.");
  }
  // The elements of an array of int2vector are lists themselves, which the signature would flatten.
  if (name == "unnest" && arguments[0].type.dimensions == 1 && VectorAsArray(type).is_array())
    return Computed(arguments[0].sql, type);
  // The engine's min and max would compare the trailing spaces.
  if ((name == "min" || name == "max") && HasOwnPadding(type)) {
    return Computed(FormatSql("arg_{}({}, {}){}", RawSql(std::string(name)), RawSql(arguments[0].sql),
                              RawSql(Unpadded(arguments[0]).sql), RawSql(clauses.tail)),
                    type);
  }
  Value result =
      Computed(ExpandTemplate(signature, name, arguments, type, WithOrderOfDistinct(clauses, signature, name, arguments)), type);
  // DISTINCT compares values without their scales and exactness, which a sum of zeros brings back.
  if (name == "sum" && clauses.distinct && arguments[0].type.Is(types::oid::kNumeric) && !IsVolatile(arguments[0])) {
    result.sql = FormatSql("tusk_plus({}, sum(tusk_numeric_zero({})){})", RawSql(result.sql), RawSql(arguments[0].sql),
                           RawSql(clauses.tail));
  }
  result.location = location;
  if (type.oid == types::oid::kNumeric) result.scale = ScaleOfCall(name, arguments);
  const bool is_scalar =
      signature.kind == functions::Signature::Kind::kFunction || signature.kind == functions::Signature::Kind::kOperator;
  result.is_constant =
      is_scalar && !arguments.empty() && std::ranges::all_of(arguments, &Value::is_constant) && !IsVolatile(result);
  return result;
}

}  // namespace tusk::sql::analyzer
