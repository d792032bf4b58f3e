#include "sqlgateway/language/analyzer/expressions.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "common/text/delimited.h"
#include "sqlgateway/language/analyzer/calls.h"
#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/numeric_rules.h"
#include "sqlgateway/language/analyzer/operators.h"
#include "sqlgateway/language/dialect/limits.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::analyzer {
namespace {

Result<Value> LiteralValue(Scope& scope, const PgQuery__AConst& constant) {
  Value value{.sql = "NULL", .form = Value::Form::kNull, .is_constant = true};
  switch (constant.isnull ? PG_QUERY__A__CONST__VAL__NOT_SET : constant.val_case) {
    case PG_QUERY__A__CONST__VAL_IVAL: value = IntegerValue(constant.ival->ival); break;
    case PG_QUERY__A__CONST__VAL_FVAL: value = NumberValue(constant.fval->fval); break;
    case PG_QUERY__A__CONST__VAL_SVAL: value = StringValue(constant.sval->sval, {}); break;
    case PG_QUERY__A__CONST__VAL_BOOLVAL:
      value = {.sql = constant.boolval->boolval ? "true" : "false", .type = {types::oid::kBool}, .is_constant = true};
      break;
    case PG_QUERY__A__CONST__VAL_BSVAL:
      return Unsupported(scope, "the type bit is not supported", constant.location, "Use an integer or bytea.");
    default: break;
  }
  value.location = constant.location;
  return value;
}

// The name of a table or view also stands for the type of its rows. `no_such_type` is the error if the name is neither.
Result<Value> CastToRowType(Scope& scope, const PgQuery__TypeCast& cast, const Status& no_such_type) {
  const PgQuery__TypeName& type = *cast.type_name;
  const dialect::SystemName name = dialect::SystemNameOf(List(type.n_names, type.names));
  if (type.n_typmods > 0 || type.n_array_bounds > 0 || name.name.find_first_of("/@") != name.name.npos) return no_such_type;
  const Result<Relation> relation = scope.analysis.catalog.FindRelation({std::string(name.schema), std::string(name.name)});
  if (!relation.ok()) return FromStatus(relation.status()).code == sqlstate::kUndefinedTable ? no_such_type : relation.status();
  types::Type row{types::oid::kRecord};
  for (const RelationColumn& column : relation->columns) row.fields.push_back({column.name, column.type});
  TUSK_ASSIGN(Value value, AnalyzeValue(scope, *cast.arg));
  if (value.form != Value::Form::kNull && !HasFields(value.type))
    return Unsupported(scope, "only NULL and rows can be cast to the row type of a table", cast.location, "Write ROW(...).");
  return Coerce(scope, std::move(value), row, CastContext::kExplicit);
}

Result<Value> CastValue(Scope& scope, const PgQuery__TypeCast& cast) {
  Result<types::Type> named = TypeOfName(scope, *cast.type_name);
  const std::string code = named.ok() ? "" : FromStatus(named.status()).code;
  if (code == sqlstate::kUndefinedObject || code == sqlstate::kNotSupported) return CastToRowType(scope, cast, named.status());
  TUSK_ASSIGN(const types::Type target, std::move(named));
  const bool is_array = Is(cast.arg, PG_QUERY__NODE__NODE_A_ARRAY_EXPR) && target.is_array();
  TUSK_ASSIGN(Value value, is_array ? AnalyzeArray(scope, *cast.arg->a_array_expr, &target) : AnalyzeValue(scope, *cast.arg));
  if (!value.is_unknown()) value.location = cast.location;
  return Coerce(scope, std::move(value), target, CastContext::kExplicit);
}

Result<Value> BooleanOperand(Scope& scope, const Node& node, std::string_view construct, Use use) {
  TUSK_ASSIGN(Value value, AnalyzeValue(scope, node, use));
  return CoerceArgument(scope, std::move(value), types::oid::kBool, construct);
}

Result<Value> LogicalValue(Scope& scope, const PgQuery__BoolExpr& expression, Use use) {
  if (expression.boolop == PG_QUERY__BOOL_EXPR_TYPE__NOT_EXPR) {
    TUSK_ASSIGN(const Value operand, BooleanOperand(scope, *expression.args[0], "NOT", Use::kValue));
    return BooleanValue("NOT " + operand.sql);
  }
  const bool is_and = expression.boolop == PG_QUERY__BOOL_EXPR_TYPE__AND_EXPR;
  std::string sql;
  for (const Node* node : List(expression.n_args, expression.args)) {
    TUSK_ASSIGN(const Value operand, BooleanOperand(scope, *node, is_and ? "AND" : "OR", use));
    sql.append(sql.empty() ? "" : is_and ? " AND " : " OR ").append(operand.sql);
  }
  return BooleanValue(std::move(sql));
}

Result<Value> BooleanTestValue(Scope& scope, const PgQuery__BooleanTest& test) {
  std::string words = "IS NOT UNKNOWN";
  switch (test.booltesttype) {
    case PG_QUERY__BOOL_TEST_TYPE__IS_TRUE: words = "IS TRUE"; break;
    case PG_QUERY__BOOL_TEST_TYPE__IS_NOT_TRUE: words = "IS NOT TRUE"; break;
    case PG_QUERY__BOOL_TEST_TYPE__IS_FALSE: words = "IS FALSE"; break;
    case PG_QUERY__BOOL_TEST_TYPE__IS_NOT_FALSE: words = "IS NOT FALSE"; break;
    case PG_QUERY__BOOL_TEST_TYPE__IS_UNKNOWN: words = "IS UNKNOWN"; break;
    default: break;
  }
  TUSK_ASSIGN(const Value operand, BooleanOperand(scope, *test.arg, words, Use::kValue));
  return BooleanValue(operand.sql + " " + words);
}

// A record is NULL if all its fields are, and not NULL if none is.
Result<Value> NullTestValue(Scope& scope, const PgQuery__NullTest& test) {
  TUSK_ASSIGN(Value operand, AnalyzeValue(scope, *test.arg));
  const char* const words = test.nulltesttype == PG_QUERY__NULL_TEST_TYPE__IS_NULL ? " IS NULL" : " IS NOT NULL";
  if (!operand.type.Is(types::oid::kRecord) || operand.type.fields.empty()) return BooleanValue(operand.sql + words);
  std::vector<std::string> tests;
  for (size_t i = 0; i < operand.type.fields.size(); ++i) tests.push_back(FieldOf(operand, i).sql + words);
  return BooleanValue(text::Join(tests, " AND "));
}

Result<Value> CollatedValue(Scope& scope, const PgQuery__CollateClause& clause) {
  const std::string name(dialect::SystemNameOf(List(clause.n_collname, clause.collname)).name);
  if (name != "default" && name != "C" && name != "POSIX" && name != "ucs_basic") {
    return Unsupported(scope, "the collation " + name + " is not supported", clause.location,
                       "Strings are compared by their bytes, as with COLLATE \"C\".");
  }
  return AnalyzeValue(scope, *clause.arg);
}

Result<Value> SessionValue(Scope& scope, const Node& node) {
  const PgQuery__SQLValueFunction& function = *node.sqlvalue_function;
  TUSK_ASSIGN(Value value, CallBuiltIn(scope, dialect::ColumnNameOf(node), {}, function.location));
  types::Type type = value.type;
  if (CategoryOf(type) == 'D' && !type.Is(types::oid::kDate)) type.modifier = std::min(function.typmod, 6);
  return Coerce(scope, std::move(value), type);
}

Result<Value> GroupingValue(Scope& scope, const PgQuery__GroupingFunc& grouping) {
  TUSK_ASSIGN(const std::vector<Value> keys, AnalyzeValues(scope, List(grouping.n_args, grouping.args)));
  return Value{"CAST(GROUPING(" + Joined(keys) + ") AS INTEGER)", {types::oid::kInt4}};
}

Result<Value> IndirectValue(Scope& scope, const PgQuery__AIndirection& indirection) {
  TUSK_ASSIGN(Value value, AnalyzeValue(scope, *indirection.arg));
  return ApplyIndirection(scope, std::move(value), List(indirection.n_indirection, indirection.indirection));
}

Status UnsupportedExpression(Scope& scope, const Node& node) {
  switch (node.node_case) {
    case PG_QUERY__NODE__NODE_SET_TO_DEFAULT:
      return Fail(scope, sqlstate::kSyntaxError, "DEFAULT is not allowed in this context", node.set_to_default->location);
    case PG_QUERY__NODE__NODE_CURRENT_OF_EXPR:
      return Unsupported(scope, "WHERE CURRENT OF is not supported", -1, "Name the rows by their key.");
    case PG_QUERY__NODE__NODE_XML_EXPR:
    case PG_QUERY__NODE__NODE_XML_SERIALIZE: return Unsupported(scope, "the type xml is not supported", -1, "Use text or json.");
    default: return Unsupported(scope, "this expression is not supported");
  }
}

Result<Value> ValueOfNode(Scope& scope, const Node& node, Use use) {
  switch (node.node_case) {
    case PG_QUERY__NODE__NODE_A_CONST: return LiteralValue(scope, *node.a_const);
    case PG_QUERY__NODE__NODE_COLUMN_REF: return ColumnValue(scope, *node.column_ref);
    case PG_QUERY__NODE__NODE_PARAM_REF: return ParameterOf(scope, node.param_ref->number, node.param_ref->location);
    case PG_QUERY__NODE__NODE_A_EXPR: return AnalyzeOperator(scope, *node.a_expr, use);
    case PG_QUERY__NODE__NODE_FUNC_CALL: return AnalyzeCall(scope, *node.func_call);
    case PG_QUERY__NODE__NODE_TYPE_CAST: return CastValue(scope, *node.type_cast);
    case PG_QUERY__NODE__NODE_SUB_LINK: return AnalyzeSubquery(scope, *node.sub_link, use);
    case PG_QUERY__NODE__NODE_CASE_EXPR: return AnalyzeCase(scope, *node.case_expr);
    case PG_QUERY__NODE__NODE_COALESCE_EXPR: return AnalyzeCoalesce(scope, *node.coalesce_expr);
    case PG_QUERY__NODE__NODE_MIN_MAX_EXPR: return AnalyzeMinMax(scope, *node.min_max_expr);
    case PG_QUERY__NODE__NODE_A_INDIRECTION: return IndirectValue(scope, *node.a_indirection);
    case PG_QUERY__NODE__NODE_A_ARRAY_EXPR: return AnalyzeArray(scope, *node.a_array_expr, nullptr);
    case PG_QUERY__NODE__NODE_ROW_EXPR: return AnalyzeRow(scope, *node.row_expr);
    case PG_QUERY__NODE__NODE_COLLATE_CLAUSE: return CollatedValue(scope, *node.collate_clause);
    case PG_QUERY__NODE__NODE_SQLVALUE_FUNCTION: return SessionValue(scope, node);
    case PG_QUERY__NODE__NODE_BOOL_EXPR: return LogicalValue(scope, *node.bool_expr, use);
    case PG_QUERY__NODE__NODE_NULL_TEST: return NullTestValue(scope, *node.null_test);
    case PG_QUERY__NODE__NODE_BOOLEAN_TEST: return BooleanTestValue(scope, *node.boolean_test);
    case PG_QUERY__NODE__NODE_GROUPING_FUNC: return GroupingValue(scope, *node.grouping_func);
    default: return UnsupportedExpression(scope, node);
  }
}

Status TooComplex(const Scope& scope) {
  return Fail(scope, sqlstate::kTooComplex, "the expression is nested too deeply", -1,
              "Compute its parts in a subquery or in WITH.");
}

}  // namespace

Value NumberValue(std::string_view text) {
  int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc() || end != text.data() + text.size()) return NumericLiteral(text);
  if (number == static_cast<int32_t>(number)) return IntegerValue(static_cast<int>(number));
  return {.sql = "CAST(" + std::to_string(number) + " AS BIGINT)", .type = {types::oid::kInt8}, .is_constant = true};
}

Result<Value> AnalyzeValue(Scope& scope, const Node& node, Use use) {
  if (static_cast<size_t>(scope.analysis.depth) >= dialect::kMaxNesting) return TooComplex(scope);
  if (scope.computed_earlier) {
    if (std::optional<Value> earlier = scope.computed_earlier(node)) return std::move(*earlier);
  }
  const size_t first_use = scope.uses ? scope.uses->columns.size() : 0;
  ++scope.analysis.depth;
  Result<Value> value = ValueOfNode(scope, node, use);
  --scope.analysis.depth;
  if (!value.ok()) return value;
  if (value->sql.size() > 2 * dialect::kMaxBytes) return TooComplex(scope);
  if (scope.uses && scope.uses->columns.size() > first_use)
    scope.uses->expressions.push_back({std::hash<std::string>()(value->sql), first_use, scope.uses->columns.size()});
  return value;
}

Result<std::vector<Value>> AnalyzeValues(Scope& scope, Nodes nodes) {
  std::vector<Value> values;
  values.reserve(nodes.size());
  for (const Node* node : nodes) {
    TUSK_ASSIGN(Value value, AnalyzeValue(scope, *node));
    values.push_back(std::move(value));
  }
  return values;
}

Result<std::string> AnalyzeFilter(Scope& scope, const Node* node, std::string_view clause) {
  if (node == nullptr) return std::string();
  TUSK_ASSIGN(Value value, BooleanOperand(scope, *node, clause, Use::kFilter));
  return std::move(value.sql);
}

}  // namespace tusk::sql::analyzer
