#include "sqlgateway/language/analyzer/casts.h"

#include <algorithm>
#include <utility>

#include "common/text/sql_template.h"
#include "sqlgateway/language/analyzer/expressions.h"
#include "sqlgateway/language/analyzer/numeric_rules.h"
#include "sqlgateway/language/analyzer/padding.h"
#include "sqlgateway/language/analyzer/sql_functions.h"
#include "sqlgateway/language/analyzer/templates.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::analyzer {
namespace {

Result<Value> ConvertFields(Scope& scope, Value record, const types::Type& target, CastContext context) {
  const auto convert = [&](std::vector<Value>& source) -> Result<Value> {
    std::vector<Value> fields;
    std::vector<std::string> names;
    for (size_t i = 0; i < target.fields.size(); ++i) {
      TUSK_ASSIGN(Value field, Coerce(scope, FieldOf(source[0], i), target.fields[i].type, context));
      fields.push_back(field.type.modifier < 0 ? UnboundedNumeric(std::move(field)) : std::move(field));
      names.push_back(target.fields[i].name);
    }
    const Value row = RowOf(std::move(fields), names);
    if (source[0].form == Value::Form::kRow) return row;
    return Computed("CASE WHEN " + source[0].sql + " IS NOT NULL THEN " + row.sql + " END", row.type);
  };
  std::vector<Value> source{std::move(record)};
  return source[0].form == Value::Form::kRow ? convert(source) : Reusing(std::move(source), convert);
}

Result<Value> ConvertElements(Scope& scope, Value array, const types::Type& element, CastContext context) {
  array.type = VectorAsArray(array.type);
  Status status;
  Value converted = MapElements(array, [&](const Value& one) {
    Result<Value> result = Coerce(scope, one, element, context);
    if (!result.ok()) status = result.status();
    return result.ok() ? *result : one;
  });
  TUSK_TRY(status);
  return converted;
}

// Changes the type, but not the modifier. The target is no domain.
Result<Value> Convert(Scope& scope, Value value, const types::Type& target, CastContext context) {
  if (value.is_unknown()) return ReadUnknown(scope, value, target, context);
  value.type = types::BaseOf(value.type);
  if (target.Is(types::oid::kRecord) && HasFields(value.type))
    return target.fields.empty() ? value : ConvertFields(scope, std::move(value), target, context);
  const bool has_other_fields = target.oid == types::oid::kRecord && types::TypeText(target) != types::TypeText(value.type);
  if (types::IsSameType(value.type, target) && (!has_other_fields || target.fields.empty())) return value;
  types::Type bare = target;
  bare.modifier = -1;
  if (value.form == Value::Form::kNull) return NullOf(bare);
  if (value.form == Value::Form::kInteger && bare.Is(types::oid::kNumeric)) return NumericLiteral(value.literal);
  if (value.form == Value::Form::kInteger && (bare.Is(types::oid::kInt8) || bare.Is(types::oid::kFloat8)))
    return Value{"CAST(" + value.literal + " AS " + types::EngineTypeOf(bare) + ")", bare};
  if (value.form == Value::Form::kTypeName && IsString(bare))
    return Convert(scope, OutputOf(value), bare, CastContext::kExplicit);
  if (const auto* const cast = value.type.user || bare.user ? nullptr : functions::BuiltIns().FindCast(value.type, bare)) {
    if (!cast->is_supported()) {
      return Unsupported(scope,
                         "casting " + types::DisplayName(value.type) + " to " + types::DisplayName(bare) + " is not supported",
                         value.location);
    }
    Value result = Computed(ExpandTemplate(*cast, "", {&value, 1}, bare), bare);
    result.scale = IsInteger(value.type) ? 0 : -1;
    return result;
  }
  if (VectorAsArray(value.type).is_array() && bare.is_array())
    return ConvertElements(scope, std::move(value), types::ElementOf(bare), context);
  if (IsString(bare)) return Convert(scope, OutputOf(value), bare, CastContext::kExplicit);
  if (bare.oid == types::oid::kEngine || value.type.oid == types::oid::kEngine)
    return Value{"CAST(" + value.sql + " AS " + types::EngineTypeOf(bare) + ")", bare};
  return InputOf(value, target.oid == types::oid::kInterval ? target : bare);
}

Value Fitted(Value value, int32_t modifier, CastContext context) {
  if (modifier < 0 && HasPaddingByType(value.type)) return Padded(std::move(value));
  if (modifier < 0) {
    value.scale = ScaleOf(value);
    value.type.modifier = -1;
  }
  if (modifier < 0 || modifier == value.type.modifier) return value;
  value.type.modifier = modifier;
  if (value.form == Value::Form::kNull) return NullOf(value.type);
  const char* const is_explicit = context == CastContext::kExplicit ? "true" : "false";
  return {FormatSql("tusk_fit({}, {}, {})", RawSql(value.sql), SqlString(types::TypeText(value.type)), RawSql(is_explicit)),
          value.type};
}

Result<Value> CoerceToDomain(Scope& scope, Value value, const types::Type& target, CastContext context) {
  if (types::IsSameType(value.type, target)) return value;
  const types::UserType& domain = *target.user;
  if (!types::IsDomain(target)) {
    TUSK_ASSIGN(Value array, Coerce(scope, std::move(value), types::BaseOf(target), context));
    return ConvertElements(scope, std::move(array), types::TypeOf(target.user), context);
  }
  TUSK_ASSIGN(Value base, Coerce(scope, std::move(value), domain.base, context));
  TUSK_ASSIGN(Value checked, Reusing({std::move(base)}, [&](std::vector<Value>& one) -> Result<Value> {
                std::string cases;
                if (domain.not_null) {
                  cases += " WHEN " + one[0].sql + " IS NULL THEN " +
                           ErrorExpression(sqlstate::kNotNull, "domain " + domain.name + " does not allow null values");
                }
                for (const types::DomainCheck& check : domain.checks) {
                  TUSK_ASSIGN(const Value holds, AnalyzeStoredExpression(scope, check.text, {{"value", one[0]}}));
                  cases += " WHEN NOT " + holds.sql + " THEN " +
                           ErrorExpression(sqlstate::kCheck, "value for domain " + domain.name + " violates check constraint \"" +
                                                                 check.name + "\"");
                }
                return Renamed(one[0], cases.empty() ? one[0].sql : "(CASE" + cases + " ELSE " + one[0].sql + " END)");
              }));
  checked.type.user = target.user;
  return checked;
}

CastContext LoosenedContext(const Scope& scope, CastContext context) {
  return scope.analysis.has_loose_types ? CastContext::kExplicit : context;
}

// Converts by any cast that there is, but applies the modifier as an assignment does.
Result<Value> Assign(Scope& scope, Value value, const types::Type& target) {
  if (!CanCoerce(value.type, target, CastContext::kAssignment)) {
    types::Type bare = types::BaseOf(target);
    bare.modifier = -1;
    TUSK_ASSIGN(value, Coerce(scope, std::move(value), bare, CastContext::kExplicit));
  }
  return Coerce(scope, std::move(value), target, CastContext::kAssignment);
}

// A NULL in a row constructor takes the type of the other rows' field.
types::Type CandidateTypeOf(const Value& value) {
  types::Type type = value.type;
  for (size_t i = 0; value.form == Value::Form::kRow && i < value.items.size(); ++i) {
    if (value.items[i].form == Value::Form::kNull || value.items[i].form == Value::Form::kRow)
      type.fields[i].type = CandidateTypeOf(value.items[i]);
  }
  return type;
}

// The engine has a type for each number of dimensions. Only NULL and the empty array are in all of them, and others fail.
Value WithDimensions(Value array, int dimensions) {
  if (!array.type.is_array() || array.type.dimensions == dimensions) return array;
  array.type.dimensions = dimensions;
  return Renamed(array, "tusk_array_dimensions(" + array.sql + ", " + std::to_string(dimensions) + ")");
}

}  // namespace

Result<Value> Coerce(Scope& scope, Value value, const types::Type& target, CastContext context) {
  const int location = value.location;
  const bool is_constant = value.is_constant;
  if (!CanCoerce(value.type, target, context)) {
    return Fail(scope, sqlstate::kCannotCoerce,
                "cannot cast type " + types::DisplayName(value.type) + " to " + types::DisplayName(target), location);
  }
  if (target.user && target.user->kind == types::UserType::Kind::kDomain)
    return CoerceToDomain(scope, std::move(value), target, context);
  // A type of the engine such as TINYINT limits the values of the PostgreSQL type that stands for it.
  const bool is_narrower = target.oid != types::oid::kEngine && !target.engine_type.empty();
  types::Type wide = target;
  if (is_narrower) wide.engine_type.clear();
  TUSK_ASSIGN(Value result, Convert(scope, std::move(value), wide, context));
  result = Fitted(std::move(result), target.modifier, context);
  if (is_narrower) result = FromEngine("CAST(" + result.sql + " AS " + types::EngineTypeOf(target) + ")", target);
  result.location = location;
  result.is_constant = is_constant;
  return result;
}

Result<Value> Resolved(Scope& scope, Value value) {
  if (!value.is_unknown()) return value;
  const bool is_typed_since = value.form == Value::Form::kParameter;
  if (is_typed_since) {
    TUSK_ASSIGN(value, ParameterOf(scope, std::stoi(value.literal), value.location));
  }
  return value.is_unknown() ? Coerce(scope, std::move(value), {types::oid::kText}) : value;
}

Result<Value> CoerceArgument(Scope& scope, Value value, uint32_t type, std::string_view construct) {
  if (CanCoerce(value.type, {type}, LoosenedContext(scope, CastContext::kAssignment)))
    return Assign(scope, std::move(value), {type});
  return Fail(scope, sqlstate::kDatatypeMismatch,
              "argument of " + std::string(construct) + " must be type " + types::DisplayName({type}) + ", not type " +
                  types::DisplayName(value.type),
              value.location, kLooseTypesHint);
}

Result<Value> CoerceForColumn(Scope& scope, Value value, const types::Field& column) {
  const int location = value.location;
  if (!CanCoerce(value.type, column.type,
                 value.is_file_text ? CastContext::kExplicit : LoosenedContext(scope, CastContext::kAssignment))) {
    return Fail(scope, sqlstate::kDatatypeMismatch,
                "column \"" + column.name + "\" is of type " + types::DisplayName(column.type) + " but expression is of type " +
                    types::DisplayName(value.type),
                location, kLooseTypesHint);
  }
  const bool is_parameter = value.form == Value::Form::kParameter;
  TUSK_ASSIGN(Value result, Assign(scope, std::move(value), column.type));
  if (is_parameter) result = WithDimensions(std::move(result), column.type.dimensions);
  if (result.type.dimensions != column.type.dimensions) {
    return Unsupported(scope,
                       "column \"" + column.name + "\" holds arrays with " + std::to_string(column.type.dimensions) +
                           " dimensions, but the value has " + std::to_string(result.type.dimensions),
                       location, "Declare the column with one pair of brackets for each dimension.");
  }
  return column.type.modifier < 0 && column.type.engine_type.empty() ? StoredNumeric(std::move(result)) : result;
}

Result<Value> Unify(Scope& scope, std::span<Value* const> values, std::string_view construct) {
  std::vector<types::Type> candidates;
  for (const Value* value : values) candidates.push_back(CandidateTypeOf(*value));
  CommonType common = CommonTypeOf(candidates);
  if (common.mismatch >= 0) {
    const Value& other = *values[static_cast<size_t>(common.mismatch)];
    if (!scope.analysis.has_loose_types) {
      return Fail(scope, sqlstate::kDatatypeMismatch,
                  std::string(construct) + " types " + types::DisplayName(common.type) + " and " +
                      types::DisplayName(other.type) + " cannot be matched",
                  other.location, kLooseTypesHint);
    }
    if (std::ranges::any_of(candidates, IsString)) common.type = {types::oid::kText};
  }
  // A literal may be longer or more precise than the modifier of the other values allows.
  types::Type target = common.type;
  const auto is_unknown_text = [](const Value* value) { return value->is_unknown() && value->form != Value::Form::kNull; };
  if (!target.user && std::ranges::any_of(values, is_unknown_text)) common.type.modifier = -1;
  // Values of one char(n) need no padding of their own.
  if (!target.user && !HasPaddingByType(common.type)) target.modifier = -1;
  for (Value* value : values) {
    if (!CanCoerce(CandidateTypeOf(*value), target, LoosenedContext(scope, CastContext::kImplicit))) {
      return Fail(scope, sqlstate::kCannotCoerce,
                  std::string(construct) + " could not convert type " + types::DisplayName(value->type) + " to " +
                      types::DisplayName(target),
                  value->location);
    }
    TUSK_ASSIGN(*value, Assign(scope, std::move(*value), target));
    common.type.dimensions = std::max(common.type.dimensions, value->type.dimensions);
  }
  for (Value* value : values) *value = WithDimensions(std::move(*value), common.type.dimensions);
  UnifyNumerics(values);
  Value result{.type = std::move(common.type), .scale = values.empty() ? -1 : values[0]->scale};
  if (result.type.oid == types::oid::kNumeric && result.scale < 0 && !result.type.user) result.type.modifier = -1;
  result.is_file_text = std::ranges::any_of(values, &Value::is_file_text);
  return result;
}

Result<Value> Unify(Scope& scope, std::vector<Value>* values, std::string_view construct) {
  std::vector<Value*> pointers;
  for (Value& value : *values) pointers.push_back(&value);
  return Unify(scope, pointers, construct);
}

}  // namespace tusk::sql::analyzer
