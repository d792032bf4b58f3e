// Subqueries in expressions.
#include <utility>

#include "common/text/sql_template.h"
#include "sqlgateway/language/analyzer/calls.h"
#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/guards.h"
#include "sqlgateway/language/analyzer/operators.h"
#include "sqlgateway/language/analyzer/queries.h"

namespace tusk::sql::analyzer {
namespace {

Result<Value> ArrayOfRows(const Select& query) {
  Value array = Renamed(query.targets[0].value, "ARRAY(" + Print(query) + ")");
  if (array.type.is_array()) array.sql = "tusk_array_accumulate(" + array.sql + ")";
  array.type = types::ArrayOf(std::move(array.type));
  return array;
}

bool AreSameDecimalType(const types::Type& a, const types::Type& b) {
  return a.modifier >= 0 && types::EngineTypeOf(a).starts_with("DECIMAL") && types::EngineTypeOf(a) == types::EngineTypeOf(b);
}

// x IN (...), x < ALL (...) and (x, y) = (SELECT ...).
Result<Value> CompareWithRows(Scope& scope, const PgQuery__SubLink& link, Value left, Select query, Use use) {
  const std::string name(link.n_oper_name == 0 ? "=" : dialect::SystemNameOf(List(link.n_oper_name, link.oper_name)).name);
  if (left.form == Value::Form::kRow && left.items.size() == 1) left = Value(left.items[0]);
  const size_t width = left.form == Value::Form::kRow ? left.items.size() : 1;
  if (width != query.targets.size())
    return Fail(scope, sqlstate::kSyntaxError,
                width < query.targets.size() ? "subquery has too many columns" : "subquery has too few columns", link.location);
  const std::string rows = Print(query);
  Scope inner = scope.Nested();
  const Select wrapped = Wrapped(inner, std::move(query));
  std::vector<Value> fields;
  for (const Column& column : wrapped.targets) fields.push_back(column.value);
  const Value right = width == 1 ? fields[0] : RowOf(fields);
  const bool is_any = link.sub_link_type == PG_QUERY__SUB_LINK_TYPE__ANY_SUBLINK;
  const bool is_single_row = link.sub_link_type == PG_QUERY__SUB_LINK_TYPE__ROWCOMPARE_SUBLINK;
  // For these types, the engine's ANY takes only equality.
  const bool lacks_order = right.type.oid == types::oid::kInterval || right.type.oid == types::oid::kTimeTz;
  if (width == 1 && !is_single_row && (!lacks_order || name == (is_any ? "=" : "<>"))) {
    TUSK_ASSIGN(auto native, AsNativeComparison(scope, name, left, right));
    if (native) {
      // The engine's ANY applies no collation.
      if (!AreSameDecimalType(left.type, right.type)) native = {CollationKeyOf(native->left), CollationKeyOf(native->right)};
      const std::string converted = native->right.sql == right.sql ? rows : "SELECT " + native->right.sql + wrapped.tail;
      return BooleanValue(native->left.sql + " " + name + (is_any ? " ANY (" : " ALL (") + converted + ")");
    }
  }
  TUSK_ASSIGN(Value test, ApplyOperator(scope, name, std::move(left), right, link.location));
  TUSK_ASSIGN(test, CoerceArgument(scope, std::move(test), types::oid::kBool, "ANY or ALL"));
  if (is_single_row) return BooleanValue("SELECT " + test.sql + wrapped.tail);
  const auto exists = [&](const std::string& condition) {
    return "EXISTS (SELECT 1" + wrapped.tail + " WHERE " + condition + ")";
  };
  if (use == Use::kFilter) return BooleanValue(is_any ? exists(test.sql) : "NOT " + exists(test.sql + " IS NOT TRUE"));
  return BooleanValue("CASE WHEN " + exists(is_any ? test.sql : "NOT " + test.sql) + (is_any ? " THEN true" : " THEN false") +
                      " WHEN NOT " + exists(test.sql + " IS NULL") + (is_any ? " THEN false END" : " THEN true END"));
}

bool SelectsOnlyAnAggregate(const PgQuery__SelectStmt& select) {
  const Node* const target = select.n_target_list == 1 ? select.target_list[0]->res_target->val : nullptr;
  return Is(target, PG_QUERY__NODE__NODE_FUNC_CALL) && IsAggregateCall(*target->func_call);
}

bool ComputesItsTarget(const PgQuery__SelectStmt& select) {
  if (select.n_target_list != 1 || SelectsOnlyAnAggregate(select)) return false;
  const Node* const target = select.target_list[0]->res_target->val;
  return !Is(target, PG_QUERY__NODE__NODE_COLUMN_REF) && !Is(target, PG_QUERY__NODE__NODE_A_CONST);
}

// Returns the value of a scalar subquery, whose rows are counted where the value is used and not where the engine joins them.
Result<Value> WithLateRowCount(Scope& scope, Select query, bool is_correlated) {
  Scope inner = scope.Nested();
  const Value type = query.targets[0].value;
  Select rows = Wrapped(inner, std::move(query));
  if (!is_correlated) {
    rows.tail += " LIMIT 2";
    rows = Wrapped(inner, std::move(rows));
  }
  const std::string summary = FormatSql("(SELECT struct_pack(k_value := first({}), k_rows := count(*)){})",
                                        RawSql(rows.targets[0].value.sql), RawSql(rows.tail));
  return Let({{summary, {types::oid::kRecord}}}, [&](std::vector<Value>& once) -> Result<Value> {
    const Sql row = RawSql(once[0].sql);
    return Renamed(
        type,
        FormatSql("(CASE WHEN tusk_is_only_row(struct_extract({}, 'k_rows')) THEN struct_extract({}, 'k_value') END)", row, row));
  });
}

Result<Value> ScalarSubquery(Scope& scope, const PgQuery__SelectStmt& syntax, Select query, bool is_correlated) {
  const std::string rows = Print(query);
  const bool needs_own_guards = is_correlated ? !GuardsAllRows(scope) : !scope.skip_conditions.empty();
  const bool is_one_aggregate = SelectsOnlyAnAggregate(syntax) && syntax.n_group_clause == 0;
  // System tables are read by the keys that the engine finds in plain conditions.
  if (!needs_own_guards || is_one_aggregate || rows.find(" FROM pgc.") != std::string::npos)
    return Renamed(query.targets[0].value, "(" + rows + ")");
  // The guard would make the engine evaluate a volatile subquery more than once.
  if (ComputesItsTarget(syntax) && !query.has_fixed_targets && !IsVolatile({rows}) &&
      query.targets[0].value.sql.find("unnest(") == std::string::npos)
    query.targets[0].value = GuardedTarget(scope, std::move(query.targets[0].value));
  return WithLateRowCount(scope, std::move(query), is_correlated);
}

size_t CountReferences(const Scope& scope) {
  size_t count = 0;
  for (const Scope* level = &scope; level != nullptr; level = level->parent) count += level->references;
  return count;
}

}  // namespace

Result<Value> AnalyzeSubquery(Scope& scope, const PgQuery__SubLink& link, Use use) {
  if (!scope.analysis.allows_subqueries)
    return Unsupported(scope, "cannot use subquery in a default, a check constraint or a COPY condition", link.location);
  const size_t references = CountReferences(scope);
  TUSK_ASSIGN(Select query, AnalyzeQuery(scope, *link.subselect));
  // A function's $1 is no counted reference.
  const bool is_correlated = CountReferences(scope) > references || scope.analysis.function_depth > 0;
  const auto guarded = [&](Value value) { return is_correlated ? Guarded(scope, std::move(value)) : value; };
  if (link.sub_link_type == PG_QUERY__SUB_LINK_TYPE__EXISTS_SUBLINK)
    return guarded(BooleanValue("EXISTS (" + Print(query) + ")"));
  if (link.testexpr != nullptr) {
    TUSK_ASSIGN(const Value left, AnalyzeValue(scope, *link.testexpr));
    TUSK_ASSIGN(Value test, CompareWithRows(scope, link, GuardedOperand(scope, left), std::move(query), use));
    return CanMoveIntoSubquery(scope, left.sql) ? guarded(std::move(test)) : test;
  }
  if (query.targets.size() != 1)
    return Fail(scope, sqlstate::kSyntaxError, "subquery must return only one column", link.location);
  TUSK_ASSIGN(Value value, link.sub_link_type == PG_QUERY__SUB_LINK_TYPE__ARRAY_SUBLINK
                               ? ArrayOfRows(query)
                               : ScalarSubquery(scope, *link.subselect->select_stmt, std::move(query), is_correlated));
  return guarded(std::move(value));
}

}  // namespace tusk::sql::analyzer
