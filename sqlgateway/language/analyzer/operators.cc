#include "sqlgateway/language/analyzer/operators.h"

#include <algorithm>
#include <array>
#include <utility>

#include "common/text/delimited.h"
#include "sqlgateway/language/analyzer/calls.h"
#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/numeric_rules.h"
#include "sqlgateway/language/analyzer/overloads.h"
#include "sqlgateway/language/analyzer/padding.h"

namespace tusk::sql::analyzer {
namespace {

bool IsComparison(std::string_view name) {
  return name == "=" || name == "<>" || name == "<" || name == "<=" || name == ">" || name == ">=";
}

std::vector<Overload> OperatorOverloads(std::string_view name, std::span<const Value> operands) {
  std::vector<CallArgument> arguments;
  for (const Value& operand : operands) arguments.push_back({operand.type});
  return ResolveOverload(functions::BuiltIns().Find(name), arguments);
}

// Enums, records, identifiers and the engine's own types have no signatures. Their values are compared within their type.
bool IsComparedWithinType(const Value& left, const Value& right) {
  const types::Type &a = left.is_unknown() ? right.type : left.type, &b = right.is_unknown() ? left.type : right.type;
  if (a.oid == types::oid::kRecord && b.oid == types::oid::kRecord) return a.is_array() == b.is_array();
  if (a.oid == types::oid::kEngine && b.oid == types::oid::kEngine) return true;
  const bool is_identifier =
      a.Is(28) || a.Is(29) || a.Is(5069) || a.Is(1033) || a.Is(types::oid::kOidVector) || a.Is(types::oid::kInt2Vector);
  return (types::EnumOf(a) != nullptr || is_identifier) && types::IsSameType(types::BaseOf(a), types::BaseOf(b));
}

Result<Value> UndeclaredOperator(Scope& scope, std::string_view name, std::vector<Value> operands, bool is_ambiguous,
                                 int location) {
  const std::string last = types::DisplayName(operands.back().type);
  const std::string call =
      (operands.size() == 2 ? types::DisplayName(operands[0].type) + " " : "") + std::string(name) + " " + last;
  if (is_ambiguous) {
    return Fail(scope, sqlstate::kAmbiguousFunction, "operator is not unique: " + call, location,
                "Could not choose a best candidate operator. You might need to add explicit type casts.");
  }
  // The engine has operators that PostgreSQL lacks, such as % of floating-point numbers. It would also compare or concatenate
  // anything, so those are left to it only on request.
  const bool has_engine_type =
      std::ranges::any_of(operands, [](const Value& operand) { return operand.type.oid == types::oid::kEngine; });
  const bool is_arithmetic =
      name.find_first_not_of("+-*/%") == name.npos && std::ranges::none_of(operands, [](const Value& operand) {
        return operand.is_unknown() || operand.type.Is(types::oid::kBool);
      });
  if (has_engine_type || is_arithmetic || scope.analysis.has_loose_types) {
    const auto print = [name](const std::vector<std::string>& texts) {
      return (texts.size() == 2 ? "(" + texts[0] + ") " : "") + std::string(name) + " (" + texts.back() + ")";
    };
    if (Result<Value> value = EngineExpression(scope, std::move(operands), print); value.ok()) return value;
  }
  return Fail(scope, sqlstate::kUndefinedFunction, "operator does not exist: " + call, location,
              IsComparison(name)
                  ? kLooseTypesHint
                  : "No operator matches the given name and argument types. You might need to add explicit type casts.");
}

Result<Value> OperatorOn(Scope& scope, std::string_view name, std::vector<Value> operands, int location) {
  const std::vector<Overload> overloads = OperatorOverloads(name, operands);
  if (overloads.size() != 1) return UndeclaredOperator(scope, name, std::move(operands), !overloads.empty(), location);
  return ApplyOverload(scope, overloads[0], name, std::move(operands), {}, location);
}

Result<Value> CompareRows(Scope& scope, std::string_view name, const Value& left, const Value& right, int location) {
  if (left.items.size() != right.items.size())
    return Fail(scope, sqlstate::kSyntaxError, "unequal number of entries in row expressions", location);
  if (!IsComparison(name))
    return Unsupported(scope, "could not determine interpretation of row comparison operator " + std::string(name), location);
  TUSK_ASSIGN(Value result, ApplyOperator(scope, name, left.items.back(), right.items.back(), location));
  for (size_t i = left.items.size() - 1; i-- > 0;) {
    const bool is_ordering = name != "=" && name != "<>";
    TUSK_ASSIGN(const Value here,
                ApplyOperator(scope, is_ordering ? name.substr(0, 1) : name, left.items[i], right.items[i], location));
    if (is_ordering) {
      TUSK_ASSIGN(const Value equal, ApplyOperator(scope, "=", left.items[i], right.items[i], location));
      result = BooleanValue(here.sql + " OR (" + equal.sql + " AND " + result.sql + ")");
    } else {
      result.sql = here.sql + (name == "=" ? " AND " : " OR ") + result.sql;
    }
  }
  return BooleanValue(std::move(result.sql));
}

Result<Value> IsDistinct(Scope& scope, Value left, Value right, bool is_negated, int location) {
  if (left.form == Value::Form::kNull || right.form == Value::Form::kNull)
    return BooleanValue((left.form == Value::Form::kNull ? right : left).sql + (is_negated ? " IS NULL" : " IS NOT NULL"));
  if (left.form == Value::Form::kRow && right.form == Value::Form::kRow && left.items.size() == right.items.size()) {
    for (size_t i = 0; i < left.items.size(); ++i) {
      TUSK_ASSIGN(left.items[i], IsDistinct(scope, left.items[i], right.items[i], is_negated, location));
    }
    return BooleanValue(Joined(left.items, is_negated ? " AND " : " OR "));
  }
  TUSK_ASSIGN(const auto native, AsNativeComparison(scope, "=", left, right));
  if (native)
    return BooleanValue(native->left.sql + (is_negated ? " IS NOT DISTINCT FROM " : " IS DISTINCT FROM ") + native->right.sql);
  return Reusing({std::move(left), std::move(right)}, [&](std::vector<Value>& pair) -> Result<Value> {
    TUSK_ASSIGN(const Value equal, ApplyOperator(scope, "=", pair[0], pair[1], location));
    return BooleanValue((is_negated ? "coalesce(" : "NOT coalesce(") + equal.sql + ", " + pair[0].sql + " IS NULL AND " +
                        pair[1].sql + " IS NULL)");
  });
}

// The result has the type of the operator's left operand.
Result<Value> NullIf(Scope& scope, Value left, Value right, int location) {
  return Reusing({std::move(left), std::move(right)}, [&](std::vector<Value>& pair) -> Result<Value> {
    TUSK_ASSIGN(const Value equal, ApplyOperator(scope, "=", pair[0], pair[1], location));
    TUSK_ASSIGN(const auto native, AsNativeComparison(scope, "=", pair[0], pair[1]));
    const bool keeps_type = !native || types::IsSameType(native->left.type, pair[0].type);
    // The compared form of a bpchar has lost its trailing spaces.
    const bool becomes_bpchar = !keeps_type && native->left.type.Is(types::oid::kBpchar);
    TUSK_ASSIGN(const Value value, becomes_bpchar ? Coerce(scope, pair[0], {types::oid::kBpchar})
                                                  : Resolved(scope, keeps_type ? pair[0] : native->left));
    return Renamed(value, "(CASE WHEN " + equal.sql + " THEN NULL ELSE " + value.sql + " END)");
  });
}

Result<Value> AnalyzeBetween(Scope& scope, const PgQuery__AExpr& expression) {
  const Node* const nodes[] = {expression.lexpr, expression.rexpr->list->items[0], expression.rexpr->list->items[1]};
  TUSK_ASSIGN(const std::vector<Value> values, AnalyzeValues(scope, nodes));
  const auto kind = expression.kind;
  const bool is_symmetric =
      kind == PG_QUERY__A__EXPR__KIND__AEXPR_BETWEEN_SYM || kind == PG_QUERY__A__EXPR__KIND__AEXPR_NOT_BETWEEN_SYM;
  std::vector<std::string> ranges;
  for (size_t low = 1; low <= (is_symmetric ? 2U : 1U); ++low) {
    TUSK_ASSIGN(const Value above, ApplyOperator(scope, ">=", values[0], values[low], expression.location));
    TUSK_ASSIGN(const Value below, ApplyOperator(scope, "<=", values[0], values[3 - low], expression.location));
    ranges.push_back("(" + above.sql + " AND " + below.sql + ")");
  }
  const Value within = BooleanValue(text::Join(ranges, " OR "));
  const bool is_negated =
      kind == PG_QUERY__A__EXPR__KIND__AEXPR_NOT_BETWEEN || kind == PG_QUERY__A__EXPR__KIND__AEXPR_NOT_BETWEEN_SYM;
  return is_negated ? BooleanValue("NOT " + within.sql) : within;
}

Result<Value> BinaryConstruct(Scope& scope, const PgQuery__AExpr& expression, std::string_view name, Value left, Value right) {
  switch (expression.kind) {
    case PG_QUERY__A__EXPR__KIND__AEXPR_NULLIF: return NullIf(scope, std::move(left), std::move(right), expression.location);
    case PG_QUERY__A__EXPR__KIND__AEXPR_DISTINCT:
    case PG_QUERY__A__EXPR__KIND__AEXPR_NOT_DISTINCT: {
      const bool is_negated = expression.kind == PG_QUERY__A__EXPR__KIND__AEXPR_NOT_DISTINCT;
      return IsDistinct(scope, std::move(left), std::move(right), is_negated, expression.location);
    }
    default: return ApplyOperator(scope, name, std::move(left), std::move(right), expression.location);
  }
}

}  // namespace

Result<std::optional<NativeOperands>> AsNativeComparison(Scope& scope, std::string_view name, const Value& left,
                                                         const Value& right) {
  if (!IsComparison(name)) return std::optional<NativeOperands>();
  std::vector<Value> operands{left, right};
  const bool is_within_type = IsComparedWithinType(left, right);
  const std::vector<Overload> overloads = is_within_type ? std::vector<Overload>() : OperatorOverloads(name, operands);
  if (overloads.size() == 1 && overloads[0].signature->is_native_comparison) {
    TUSK_TRY(CoerceArguments(scope, overloads[0], &operands));
    if (left.type.Is(types::oid::kNumeric) && operands[0].sql == left.sql) operands[0].type.modifier = left.type.modifier;
    if (right.type.Is(types::oid::kNumeric) && operands[1].sql == right.sql) operands[1].type.modifier = right.type.modifier;
    const Value first = operands[0];
    WidenIfIncomparable(&operands[0], {&operands[1], 1});
    WidenIfIncomparable(&operands[1], {&first, 1});
    if (operands[0].type.is_array() && operands[1].type.is_array() && operands[0].type.dimensions != operands[1].type.dimensions)
      TUSK_TRY(Unify(scope, &operands, "the compared").status());
  } else if (is_within_type && left.type.oid != types::oid::kEngine) {
    TUSK_TRY(Unify(scope, &operands, "the compared").status());
    if (name != "=" && name != "<>") operands = {SortKeyOf(operands[0]), SortKeyOf(operands[1])};
  } else if (overloads.empty() && scope.analysis.has_loose_types && (IsString(left.type) || IsString(right.type))) {
    const size_t text = IsString(left.type) ? 0 : 1;
    TUSK_ASSIGN(operands[text], Coerce(scope, operands[text], {operands[1 - text].type.oid}, CastContext::kExplicit));
  } else {
    return std::optional<NativeOperands>();
  }
  return std::optional(NativeOperands{Unpadded(std::move(operands[0])), Unpadded(std::move(operands[1]))});
}

Result<Value> ApplyOperator(Scope& scope, std::string_view name, Value left, Value right, int location) {
  if (left.form == Value::Form::kRow && right.form == Value::Form::kRow) return CompareRows(scope, name, left, right, location);
  TUSK_ASSIGN(const auto native, AsNativeComparison(scope, name, left, right));
  if (native) return BooleanValue(ComparedText(native->left) + " " + std::string(name) + " " + ComparedText(native->right));
  std::vector<Value> operands;
  operands.push_back(std::move(left));
  operands.push_back(std::move(right));
  return OperatorOn(scope, name, std::move(operands), location);
}

Result<Value> AnalyzeOperator(Scope& scope, const PgQuery__AExpr& expression, Use use) {
  const dialect::SystemName name = dialect::SystemNameOf(List(expression.n_name, expression.name));
  if (!name.MayBeBuiltIn()) {
    return Fail(scope, sqlstate::kUndefinedFunction,
                "operator does not exist: " + std::string(name.schema) + "." + std::string(name.name), expression.location);
  }
  switch (expression.kind) {
    case PG_QUERY__A__EXPR__KIND__AEXPR_BETWEEN:
    case PG_QUERY__A__EXPR__KIND__AEXPR_NOT_BETWEEN:
    case PG_QUERY__A__EXPR__KIND__AEXPR_BETWEEN_SYM:
    case PG_QUERY__A__EXPR__KIND__AEXPR_NOT_BETWEEN_SYM: return AnalyzeBetween(scope, expression);
    case PG_QUERY__A__EXPR__KIND__AEXPR_IN: return AnalyzeInList(scope, expression, name.name);
    case PG_QUERY__A__EXPR__KIND__AEXPR_OP_ANY:
    case PG_QUERY__A__EXPR__KIND__AEXPR_OP_ALL: return AnalyzeAnyOrAll(scope, expression, name.name, use);
    default: break;
  }
  if (expression.kind == PG_QUERY__A__EXPR__KIND__AEXPR_OP && Is(expression.lexpr, PG_QUERY__NODE__NODE_ROW_EXPR) &&
      Is(expression.rexpr, PG_QUERY__NODE__NODE_SUB_LINK) &&
      expression.rexpr->sub_link->sub_link_type == PG_QUERY__SUB_LINK_TYPE__EXPR_SUBLINK) {
    PgQuery__SubLink link = *expression.rexpr->sub_link;
    link.sub_link_type = PG_QUERY__SUB_LINK_TYPE__ROWCOMPARE_SUBLINK;
    link.testexpr = expression.lexpr;
    link.n_oper_name = expression.n_name;
    link.oper_name = expression.name;
    return AnalyzeSubquery(scope, link, use);
  }
  const Node* const nodes[] = {expression.lexpr, expression.rexpr};
  TUSK_ASSIGN(std::vector<Value> operands, AnalyzeValues(scope, Nodes(nodes).subspan(expression.lexpr == nullptr ? 1 : 0)));
  if (operands.size() == 1) return OperatorOn(scope, name.name, std::move(operands), expression.location);
  return BinaryConstruct(scope, expression, name.name, std::move(operands[0]), std::move(operands[1]));
}

}  // namespace tusk::sql::analyzer
