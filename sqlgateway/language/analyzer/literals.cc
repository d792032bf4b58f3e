// Literals and parameters, whose type is unknown until their use decides it.
#include <algorithm>
#include <charconv>
#include <utility>

#include "common/text/sql_template.h"
#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/numeric_rules.h"
#include "sqlgateway/language/analyzer/templates.h"
#include "sqlgateway/language/dialect/writer.h"
#include "sqlgateway/values/types/array_text.h"

namespace tusk::sql::analyzer {
namespace {

Value TypedParameter(const Value& parameter, const types::Type& type) {
  Value value{.sql = "CAST($" + parameter.literal + " AS " + types::EngineTypeOf(type) + ")",
              .type = type,
              .form = Value::Form::kParameter,
              .literal = parameter.literal,
              .location = parameter.location};
  if (type.Is(types::oid::kNumeric)) value.sql = "tusk_number(" + value.sql + ")";
  return value;
}

Value CheckedLabel(const Value& text, const types::Type& enumeration) {
  const std::string before = "invalid input value for enum " + types::EnumOf(enumeration)->name + ": \"";
  return Computed("CASE WHEN NOT list_contains(" + LabelsOf(*types::EnumOf(enumeration)) + ", " + text.sql + ") THEN " +
                      ErrorExpression(sqlstate::kInvalidText, before, text.sql, "\"") + " ELSE " + text.sql + " END",
                  enumeration);
}

// The value is the name of an object, or its oid in digits.
Value ObjectOfName(const Value& text, const types::Type& target) {
  const functions::Signature* const cast = functions::BuiltIns().FindCast({types::oid::kText}, target);
  if (cast == nullptr || !cast->is_supported()) return {"CAST(" + text.sql + " AS UINTEGER)", target};
  return Computed(ExpandTemplate(*cast, "", {&text, 1}, target), target);
}

// Enums and object identifiers are read as text first.
bool NeedsLookup(const types::Type& type) { return types::EnumOf(type) != nullptr || IsObjectIdentifier(types::ElementOf(type)); }

Value LookedUp(const Value& texts, const types::Type& target) {
  const types::Type element = types::ElementOf(target);
  const auto look_up = [&](const Value& text) {
    return element.user ? CheckedLabel(text, element) : ObjectOfName(text, element);
  };
  if (texts.type.is_array()) return MapElements(texts, look_up);
  return *Reusing({texts}, [&](std::vector<Value>& text) -> Result<Value> { return look_up(text[0]); });
}

Result<Value> ReadParameter(Scope& scope, const Value& value, types::Type target, CastContext context) {
  types::Type& type = scope.analysis.parameters[static_cast<size_t>(std::stoi(value.literal)) - 1];
  target.modifier = -1;
  if (!type.Is(types::oid::kUnknown)) {
    TUSK_ASSIGN(Value typed, ParameterOf(scope, std::stoi(value.literal), value.location));
    return Coerce(scope, std::move(typed), target, context);
  }
  const bool is_read_as_text = IsObjectIdentifier(types::ElementOf(target)) || target.oid == types::oid::kEngine;
  type = is_read_as_text ? types::Type{types::oid::kText} : target;
  TUSK_ASSIGN(Value typed, ParameterOf(scope, std::stoi(value.literal), value.location));
  return is_read_as_text ? InputOf(typed, target) : typed;
}

Result<Value> ReadLiteral(Scope& scope, const Value& value, types::Type target, CastContext context) {
  const std::string& text = value.literal;
  // An explicit cast may shorten a string, which the input function would refuse.
  if (target.oid != types::oid::kInterval && context == CastContext::kExplicit) target.modifier = -1;
  if (const size_t dimensions = target.is_array() ? types::ArrayDimensions(text) : 0; dimensions > 0)
    target.dimensions = static_cast<int>(dimensions);
  if (const types::UserType* const enumeration = types::EnumOf(target); enumeration != nullptr && !target.is_array()) {
    if (std::ranges::count(enumeration->labels, text) > 0) return StringValue(text, target);
    return Fail(scope, sqlstate::kInvalidText, "invalid input value for enum " + enumeration->name + ": \"" + text + "\"",
                value.location);
  }
  if (target.modifier < 0 && (target.Is(types::oid::kText) || target.Is(types::oid::kVarchar))) return StringValue(text, target);
  if (target.modifier < 0 && target.Is(types::oid::kNumeric)) return NumericLiteral(text);
  uint32_t oid = 0;
  if (IsObjectIdentifier(target) && !text.empty() &&
      std::from_chars(text.data(), text.data() + text.size(), oid).ptr == text.data() + text.size())
    return Value{.sql = "CAST(" + text + " AS UINTEGER)", .type = target, .is_constant = true};
  Value read = InputOf(value, target);
  read.is_constant = true;
  // A function that takes a regclass may prefer the name.
  if (IsObjectIdentifier(target)) read.literal = text;
  return read;
}

}  // namespace

Result<Value> ParameterOf(Scope& scope, int number, int location) {
  for (const Scope* level = &scope; level != nullptr; level = level->parent) {
    if (level->arguments == nullptr) continue;
    if (number >= 1 && static_cast<size_t>(number) <= level->arguments->size())
      return (*level->arguments)[static_cast<size_t>(number) - 1].value;
    return Fail(scope, sqlstate::kUndefinedParameter, "there is no parameter $" + std::to_string(number), location);
  }
  constexpr int kMaxParameters = 65535;
  if (number < 1 || number > kMaxParameters || !scope.analysis.allows_parameters)
    return Fail(scope, sqlstate::kUndefinedParameter, "there is no parameter $" + std::to_string(number), location);
  std::vector<types::Type>& parameters = scope.analysis.parameters;
  parameters.resize(std::max(parameters.size(), static_cast<size_t>(number)));
  const types::Type& type = parameters[static_cast<size_t>(number) - 1];
  const Value open{.sql = "$" + std::to_string(number),
                   .form = Value::Form::kParameter,
                   .literal = std::to_string(number),
                   .location = location};
  if (type.Is(types::oid::kUnknown)) return open;
  const Value typed = TypedParameter(open, type);
  return types::EnumOf(type) != nullptr ? LookedUp(typed, type) : typed;
}

Value InputOf(const Value& text, const types::Type& target) {
  if (target.oid == types::oid::kEngine) return {"CAST(" + text.sql + " AS " + types::EngineTypeOf(target) + ")", target};
  if (NeedsLookup(target))
    return LookedUp(target.is_array() ? InputOf(text, {types::oid::kText, -1, target.dimensions}) : text, target);
  return {FormatSql("tusk_input({}, {})", RawSql(text.sql), SqlString(types::TypeText(target))), target};
}

Result<Value> ReadUnknown(Scope& scope, const Value& value, const types::Type& target, CastContext context) {
  if (target.Is(types::oid::kUnknown)) return value;
  if (value.form == Value::Form::kNull) return NullOf(target);
  if (target.oid == types::oid::kRecord && target.fields.empty())
    return Unsupported(scope, "input of anonymous composite types is not implemented", value.location);
  if (value.form == Value::Form::kParameter) return ReadParameter(scope, value, target, context);
  return ReadLiteral(scope, value, target, context);
}

}  // namespace tusk::sql::analyzer
