// Comparisons with each value of a list or an array: IN, ANY and ALL.
#include <algorithm>
#include <utility>

#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/numeric_rules.h"
#include "sqlgateway/language/analyzer/operators.h"
#include "sqlgateway/language/analyzer/overloads.h"
#include "sqlgateway/language/analyzer/padding.h"

namespace tusk::sql::analyzer {
namespace {

Result<Value> CompareWithEach(Scope& scope, std::string_view name, const Value& left, std::vector<Value> items, bool is_any,
                              int location) {
  for (Value& item : items) {
    TUSK_ASSIGN(item, ApplyOperator(scope, name, left, std::move(item), location));
  }
  return BooleanValue(Joined(items, is_any ? " OR " : " AND "));
}

// `name` is = for IN, and <> for NOT IN. The items have one type.
Result<Value> InItems(Scope& scope, std::string_view name, const Value& left, std::vector<Value> items, int location) {
  TUSK_ASSIGN(auto native, AsNativeComparison(scope, name, left, items[0]));
  if (!native || left.form == Value::Form::kRow)
    return CompareWithEach(scope, name, left, std::move(items), name == "=", location);
  types::Type type = native->right.type;
  type.modifier = -1;
  std::string list;
  for (Value& item : items) {
    TUSK_ASSIGN(item, Coerce(scope, std::move(item), type, CastContext::kExplicit));
    WidenIfIncomparable(&item, {&left, 1});
    list.append(list.empty() ? "" : ", ").append(ComparedText(Unpadded(item)));
  }
  WidenIfIncomparable(&native->left, items);
  return BooleanValue(native->left.sql + (name == "=" ? " IN (" : " NOT IN (") + list + ")");
}

// Returns the type that the operator takes on its right if the operand's own is unknown.
types::Type RightOperandType(std::string_view name, const types::Type& left) {
  const CallArgument arguments[] = {{left}, {}};
  const std::vector<Overload> overloads = ResolveOverload(functions::BuiltIns().Find(name), arguments);
  std::optional<types::Type> type =
      overloads.size() == 1 ? overloads[0].bindings.TypeOf(overloads[0].signature->parameters[1]) : std::nullopt;
  if (!type) type = left.Is(types::oid::kUnknown) ? types::Type{types::oid::kText} : types::BaseOf(left);
  type->modifier = -1;
  return *type;
}

Result<Value> CompareWithElements(Scope& scope, std::string_view name, Value left, Value array, bool is_any, int location) {
  const auto over_elements = [&](std::vector<Value>& pair) -> Result<Value> {
    const std::string variable = "k_each" + std::to_string(pair[0].sql.size());
    TUSK_ASSIGN(Value one, ApplyOperator(scope, name, pair[0], {variable, types::ElementOf(pair[1].type)}, location));
    TUSK_ASSIGN(one, CoerceArgument(scope, std::move(one), types::oid::kBool, "ANY or ALL"));
    return Value{"list_transform(" + pair[1].sql + ", lambda " + variable + ": " + one.sql + ")", {types::oid::kBool, -1, 1}};
  };
  const bool needs_variable = HasSubquery(left) || IsVolatile(left);
  std::vector<Value> operands{std::move(left), std::move(array)};
  TUSK_ASSIGN(const Value results, needs_variable ? Let(std::move(operands), over_elements) : over_elements(operands));
  const std::string decides = is_any ? "true" : "false";
  return BooleanValue("list_transform([" + results.sql + "], lambda k_results: CASE WHEN list_contains(k_results, " + decides +
                      ") THEN " + decides + " WHEN list_count(k_results) = len(k_results) THEN NOT " + decides + " END)[1]");
}

}  // namespace

Result<Value> AnalyzeInList(Scope& scope, const PgQuery__AExpr& expression, std::string_view name) {
  TUSK_ASSIGN(Value left, AnalyzeValue(scope, *expression.lexpr));
  TUSK_ASSIGN(std::vector<Value> items,
              AnalyzeValues(scope, List(expression.rexpr->list->n_items, expression.rexpr->list->items)));
  std::vector<types::Type> candidates{left.type};
  for (const Value& item : items) candidates.push_back(item.type);
  CommonType common = CommonTypeOf(candidates);
  common.type = types::BaseOf(common.type);
  common.type.modifier = -1;
  const auto fits = [&](const types::Type& type) { return CanCoerce(type, common.type, CastContext::kImplicit); };
  if (items.size() == 1 || common.mismatch >= 0 || common.type.oid == types::oid::kRecord ||
      !std::ranges::all_of(candidates, fits))
    return CompareWithEach(scope, name, left, std::move(items), name == "=", expression.location);
  for (Value& item : items) {
    TUSK_ASSIGN(item, Coerce(scope, std::move(item), common.type));
  }
  return InItems(scope, name, left, std::move(items), expression.location);
}

Result<Value> AnalyzeAnyOrAll(Scope& scope, const PgQuery__AExpr& expression, std::string_view name, Use use) {
  const bool is_any = expression.kind == PG_QUERY__A__EXPR__KIND__AEXPR_OP_ANY;
  TUSK_ASSIGN(Value left, AnalyzeValue(scope, *expression.lexpr));
  TUSK_ASSIGN(Value array, AnalyzeValue(scope, *expression.rexpr));
  if (array.is_unknown()) {
    TUSK_ASSIGN(array, Coerce(scope, std::move(array), types::ArrayOf(RightOperandType(name, left.type))));
  }
  array.type = VectorAsArray(types::BaseOf(array.type));
  if (!array.type.is_array())
    return Fail(scope, sqlstate::kWrongObjectType, "op ANY/ALL (array) requires array on right side", expression.location);
  if (array.form == Value::Form::kArray && name == (is_any ? "=" : "<>"))
    return InItems(scope, name, left, std::move(array.items), expression.location);
  if (array.type.dimensions > 1) array = {"tusk_array_elements(" + array.sql + ")", types::ArrayOf(types::ElementOf(array.type))};
  if (use == Use::kFilter && is_any && name == "=") {
    array = Unpadded(std::move(array));
    TUSK_ASSIGN(const auto native, AsNativeComparison(scope, name, left, {"k_each", types::ElementOf(array.type)}));
    // list_contains compares the texts of jsonb values.
    if (native && native->right.sql == "k_each" && array.type.oid != types::oid::kJsonb && array.type.oid != types::oid::kRecord)
      return BooleanValue("list_contains(" + array.sql + ", " + native->left.sql + ")");
  }
  return CompareWithElements(scope, name, std::move(left), std::move(array), is_any, expression.location);
}

}  // namespace tusk::sql::analyzer
