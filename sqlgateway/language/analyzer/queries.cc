#include "sqlgateway/language/analyzer/queries.h"

#include <algorithm>
#include <utility>

#include "common/text/delimited.h"
#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/expressions.h"
#include "sqlgateway/language/analyzer/from_items.h"
#include "sqlgateway/language/analyzer/late_targets.h"
#include "sqlgateway/language/analyzer/ordering.h"
#include "sqlgateway/language/analyzer/sequence_calls.h"
#include "sqlgateway/language/dialect/limits.h"
#include "sqlgateway/language/dialect/query_extensions.h"
#include "sqlgateway/language/dialect/writer.h"

namespace tusk::sql::analyzer {
namespace {

Status AddTarget(Scope& scope, const PgQuery__ResTarget& target, std::vector<Column>* columns) {
  if (IsStar(*target.val)) {
    TUSK_ASSIGN(std::vector<Column> expanded, ExpandStar(scope, *target.val));
    std::ranges::move(expanded, std::back_inserter(*columns));
    return OkStatus();
  }
  Column column;
  if (Is(target.val, PG_QUERY__NODE__NODE_COLUMN_REF)) {
    TUSK_ASSIGN(column, FindColumn(scope, *target.val->column_ref));
    column.is_hidden = false;
  } else {
    TUSK_ASSIGN(column.value, AnalyzeValue(scope, *target.val));
    column.name = dialect::ColumnNameOf(*target.val);
  }
  if (target.name[0] != '\0') column.name = target.name;
  columns->push_back(std::move(column));
  return OkStatus();
}

// The keys of GROUP BY ALL are the targets that name a column, and have neither an aggregate nor a window function.
Status AddTargetAndKeys(Scope& scope, const PgQuery__ResTarget& target, std::vector<Column>* columns, Grouping* grouping) {
  const size_t first = columns->size(), references = scope.references;
  const bool had_aggregate = std::exchange(scope.has_aggregate, false);
  TUSK_TRY(AddTarget(scope, target, columns));
  for (size_t i = first; i < columns->size() && scope.references > references && !scope.has_aggregate; ++i) {
    const std::string& key = (*columns)[i].value.sql;
    if (key.find(" OVER (") == std::string::npos) grouping->items.push_back(key);
  }
  scope.has_aggregate |= had_aggregate;
  return OkStatus();
}

// Clears the items of `movable` whose targets are compared.
Result<std::string> DistinctClause(Scope& scope, const PgQuery__SelectStmt& select, Select* query,
                                   std::vector<const Node*>* movable) {
  if (select.n_distinct_clause == 0) return std::string();
  query->has_fixed_targets = true;
  // DISTINCT without ON is a list of one empty node.
  if (Is(select.distinct_clause[0], PG_QUERY__NODE__NODE__NOT_SET)) {
    std::ranges::fill(*movable, nullptr);
    return std::string("DISTINCT ");
  }
  std::vector<std::string> keys;
  for (const Node* node : List(select.n_distinct_clause, select.distinct_clause)) {
    TUSK_ASSIGN(const SortKey key, AnalyzeKey(scope, *node, &query->targets, "DISTINCT ON"));
    if (key.target) (*movable)[*key.target] = nullptr;
    keys.push_back(key.target ? std::to_string(*key.target + 1) : key.value.sql);
  }
  return "DISTINCT ON (" + text::Join(keys) + ") ";
}

Status CheckWindowNames(Scope& scope) {
  std::vector<std::string_view> names;
  for (const Node* node : scope.windows) {
    const PgQuery__WindowDef& window = *node->window_def;
    if (std::ranges::count(names, window.name) > 0)
      return Fail(scope, "42P20", "window \"" + std::string(window.name) + "\" is already defined", window.location);
    names.emplace_back(window.name);
  }
  return OkStatus();
}

// These forms of a recursive term may never end.
Status CheckRecursiveTerm(Scope& scope, const PgQuery__SelectStmt& select) {
  for (const Range& range : scope.ranges) {
    if (!range.is_recursive_reference || scope.analysis.has_loose_types) continue;
    if (range.is_nullable)
      return Fail(scope, "42P19", "recursive reference to query \"" + range.alias + "\" must not appear within an outer join");
    if (scope.has_aggregate)
      return Fail(scope, "42P19", "aggregate functions are not allowed in a recursive query's recursive term");
    if (select.n_locking_clause > 0) return Unsupported(scope, "FOR UPDATE/SHARE in a recursive query is not implemented");
  }
  return OkStatus();
}

// Notes the relations in an item of FROM, also those within its subqueries. `named` is the list after OF.
void NoteLockedRelations(Scope& scope, const Node& item, Nodes named) {
  const auto is_meant = [&](const PgQuery__Alias* alias, std::string_view name) {
    if (alias != nullptr) name = alias->aliasname;
    return named.empty() || std::ranges::any_of(named, [&](const Node* table) { return name == table->range_var->relname; });
  };
  if (Is(&item, PG_QUERY__NODE__NODE_RANGE_VAR) && is_meant(item.range_var->alias, item.range_var->relname)) {
    scope.analysis.locked_tables.push_back(dialect::NameOf(*item.range_var));
  } else if (Is(&item, PG_QUERY__NODE__NODE_RANGE_TABLE_SAMPLE)) {
    NoteLockedRelations(scope, *item.range_table_sample->relation, named);
  } else if (Is(&item, PG_QUERY__NODE__NODE_JOIN_EXPR)) {
    for (const Node* side : {item.join_expr->larg, item.join_expr->rarg}) NoteLockedRelations(scope, *side, named);
  } else if (Is(&item, PG_QUERY__NODE__NODE_RANGE_SUBSELECT) && is_meant(item.range_subselect->alias, "")) {
    const PgQuery__SelectStmt& inner = *item.range_subselect->subquery->select_stmt;
    for (const Node* nested : List(inner.n_from_clause, inner.from_clause)) NoteLockedRelations(scope, *nested, {});
  }
}

// See warehouse/transactions/row_locks.h.
Status NoteLocks(Scope& scope, const PgQuery__SelectStmt& select) {
  for (const Node* node : List(select.n_locking_clause, select.locking_clause)) {
    const PgQuery__LockingClause& lock = *node->locking_clause;
    const Nodes named = List(lock.n_locked_rels, lock.locked_rels);
    if (lock.wait_policy != PG_QUERY__LOCK_WAIT_POLICY__LockWaitBlock) {
      Warn(scope, "SKIP LOCKED and NOWAIT have no effect, because rows are not locked",
           "Other sessions can get the same rows. Use pg_try_advisory_xact_lock to keep them apart.");
    }
    for (const Node* table : named) {
      if (std::ranges::count(scope.ranges, table->range_var->relname, &Range::alias) > 0) continue;
      return Fail(scope, sqlstate::kUndefinedTable,
                  "relation \"" + std::string(table->range_var->relname) + "\" in FOR UPDATE clause not found in FROM clause",
                  table->range_var->location);
    }
    for (const Node* item : List(select.n_from_clause, select.from_clause)) NoteLockedRelations(scope, *item, named);
  }
  return OkStatus();
}

Result<Select> AnalyzePlainSelect(Scope& scope, const PgQuery__SelectStmt& select) {
  TUSK_ASSIGN(const std::string from, AnalyzeFrom(scope, List(select.n_from_clause, select.from_clause)));
  scope.windows = dialect::NamedWindowsOf(select);
  TUSK_TRY(CheckWindowNames(scope));
  if (select.n_group_clause > 0 &&
      !std::ranges::all_of(scope.ranges, [](const Range& range) { return range.primary_key.empty(); }))
    scope.uses.emplace();
  Select query;
  scope.outputs = &query.targets;
  std::vector<const Node*> movable;
  scope.sees_groups = select.n_group_clause > 0 || (scope.parent->arguments != nullptr && scope.parent->sees_groups);
  scope.groups_by_all = select.n_group_clause == 1 && dialect::IsAllColumns(*select.group_clause[0]);
  Grouping by_all;
  for (const Node* node : List(select.n_target_list, select.target_list)) {
    TUSK_TRY(scope.groups_by_all ? AddTargetAndKeys(scope, *node->res_target, &query.targets, &by_all)
                                 : AddTarget(scope, *node->res_target, &query.targets));
    movable.resize(query.targets.size(), IsStar(*node->res_target->val) ? nullptr : node->res_target->val);
  }
  // WHERE and GROUP BY see the rows before they are grouped.
  std::optional<ColumnUses> uses = std::exchange(scope.uses, std::nullopt);
  const bool sees_groups = std::exchange(scope.sees_groups, false);
  TUSK_ASSIGN(const std::string where, AnalyzeFilter(scope, select.where_clause, "WHERE"));
  // A key must get the same text as in the select list.
  scope.sees_groups = sees_groups;
  TUSK_ASSIGN(Grouping grouping, scope.groups_by_all ? Result<Grouping>(by_all) : AnalyzeGrouping(scope, select, &query.targets));
  scope.uses = std::move(uses);
  TUSK_ASSIGN(const std::string having, AnalyzeFilter(scope, select.having_clause, "HAVING"));
  TUSK_ASSIGN(const std::string qualify, AnalyzeFilter(scope, dialect::QualifyOf(select), "QUALIFY"));
  TUSK_ASSIGN(const std::string distinct, DistinctClause(scope, select, &query, &movable));
  TUSK_ASSIGN(const Ordering ordering, AnalyzeOrderAndLimit(scope, select, &query.targets));
  AddDependentColumns(scope, &grouping);
  TUSK_TRY(CheckRecursiveTerm(scope, select));
  scope.outputs = nullptr;
  query.head = "SELECT " + distinct;
  query.has_fixed_targets |= select.n_group_clause > 0;
  query.tail = (from.empty() ? "" : " FROM " + from) + (where.empty() ? "" : " WHERE " + where) +
               (grouping.items.empty() ? "" : " GROUP BY " + text::Join(grouping.items)) +
               (having.empty() ? "" : " HAVING " + having) + (qualify.empty() ? "" : " QUALIFY " + qualify);
  TUSK_ASSIGN(std::optional<Select> outer, WithLateTargets(scope, query, movable, ordering, grouping.items));
  if (outer) return std::move(*outer);
  query.tail += ordering.sql;
  return query;
}

Status CheckSequenceCallsOfQuery(Scope& scope, const PgQuery__SelectStmt& select, const Select& query) {
  const auto reads = [](const Column& target) { return ReadsLastNumber(target.value.sql); };
  if (!ReadsLastNumber(query.tail) && std::ranges::none_of(query.targets, reads)) return OkStatus();
  const std::string sql = Print(query);
  const bool has_one_row = select.n_from_clause == 0 && sql.find("unnest(") == std::string::npos;
  return has_one_row ? OkStatus() : CheckSequenceCalls(scope, sql, sql);
}

// ORDER BY and LIMIT of these see only the result's columns.
Result<Select> AnalyzeCombination(Scope& scope, const PgQuery__SelectStmt& select) {
  TUSK_ASSIGN(Select query, select.n_values_lists > 0 ? AnalyzeValuesLists(scope, select) : AnalyzeSetOperation(scope, select));
  if (select.n_locking_clause > 0) return Unsupported(scope, "FOR UPDATE is not allowed with VALUES, UNION, INTERSECT or EXCEPT");
  scope.ranges.push_back({"", query.targets});
  TUSK_ASSIGN(const Ordering ordering, AnalyzeOrderAndLimit(scope, select, &query.targets));
  query.tail += ordering.sql;
  return query;
}

}  // namespace

Result<Select> AnalyzeQuery(Scope& outer, const Node& query, UnknownTypes unknown) {
  if (Is(&query, PG_QUERY__NODE__NODE_SELECT_STMT)) return AnalyzeSelect(outer, *query.select_stmt, unknown);
  return Unsupported(outer, "INSERT, UPDATE, DELETE and MERGE inside another statement are not supported", -1,
                     "Send them one by one.");
}

Result<Select> AnalyzeSelect(Scope& outer, const PgQuery__SelectStmt& select, UnknownTypes unknown) {
  if (static_cast<size_t>(++outer.analysis.depth) >= dialect::kMaxNesting)
    return Fail(outer, sqlstate::kTooComplex, "the query is nested too deeply");
  if (select.into_clause != nullptr && select.into_clause != outer.analysis.into)
    return Fail(outer, sqlstate::kSyntaxError, "SELECT ... INTO is not allowed here", select.into_clause->rel->location);
  Scope scope = outer.Nested();
  TUSK_ASSIGN(const std::string with, AnalyzeWith(scope, select.with_clause));
  const bool is_plain = select.op == PG_QUERY__SET_OPERATION__SETOP_NONE && select.n_values_lists == 0;
  TUSK_ASSIGN(Select query, is_plain ? AnalyzePlainSelect(scope, select) : AnalyzeCombination(scope, select));
  TUSK_TRY(NoteLocks(scope, select));
  query.head.insert(0, with);
  if (is_plain) TUSK_TRY(CheckSequenceCallsOfQuery(scope, select, query));
  query.has_fixed_targets |= select.n_sort_clause > 0;
  if (unknown == UnknownTypes::kResolve) TUSK_TRY(ResolveUnknownTargets(scope, &query));
  --outer.analysis.depth;
  return query;
}

Result<std::vector<Column>> AnalyzeTargets(Scope& scope, Nodes targets) {
  Select query;
  for (const Node* node : targets) TUSK_TRY(AddTarget(scope, *node->res_target, &query.targets));
  TUSK_TRY(ResolveUnknownTargets(scope, &query));
  return std::move(query.targets);
}

Status ResolveUnknownTargets(Scope& scope, Select* query) {
  for (Column& target : query->targets) {
    TUSK_ASSIGN(target.value, Resolved(scope, std::move(target.value)));
  }
  return OkStatus();
}

Result<Select> DescribeEngineQuery(Scope& scope, const std::string& sql) {
  TUSK_ASSIGN(const std::vector<types::Field> fields, scope.analysis.catalog.Describe(sql, true));
  std::vector<Column> columns;
  for (const types::Field& field : fields)
    columns.push_back({field.name, {.type = field.type, .is_file_text = IsString(field.type)}});
  // The line feed ends a comment.
  Select query = SelectFrom(scope, sql + "\n", std::move(columns));
  for (Column& target : query.targets) {
    const bool is_file_text = target.value.is_file_text;
    target.value = FromEngine(target.value.sql, target.value.type);
    target.value.is_file_text = is_file_text;
  }
  return query;
}

std::string PrintTargets(const std::vector<Column>& targets, const std::vector<std::string>& engine_names) {
  std::string text;
  for (size_t i = 0; i < targets.size(); ++i)
    text.append(i == 0 ? "" : ", ").append(targets[i].value.sql).append(" AS ").append(engine_names[i]);
  // The engine needs a column.
  return targets.empty() ? "1" : text;
}

std::string Print(const Select& query) {
  return query.head + PrintTargets(query.targets, EngineNamesOf(query.targets)) + query.tail;
}

Select SelectFrom(Scope& scope, const std::string& rows, std::vector<Column> columns) {
  const std::string alias = NewEngineAlias(scope, "rows");
  const std::string names = columns.empty() ? "" : "(" + text::Join(EngineNamesOf(columns)) + ")";
  return {"SELECT ", " FROM (" + rows + ") AS " + alias + names, ColumnsUnder(alias, std::move(columns))};
}

Select Wrapped(Scope& scope, Select query) {
  const std::string rows = Print(query);
  return SelectFrom(scope, rows, std::move(query.targets));
}

Select WithFreeTargets(Scope& scope, Select query) {
  if (!query.has_fixed_targets) return query;
  std::vector<Column> targets = query.targets;
  for (Column& target : query.targets) {
    if (target.value.is_unknown()) target.value.sql = "NULL";
  }
  Select wrapped = Wrapped(scope, std::move(query));
  for (size_t i = 0; i < targets.size(); ++i) {
    if (targets[i].value.is_unknown()) wrapped.targets[i] = std::move(targets[i]);
  }
  return wrapped;
}

}  // namespace tusk::sql::analyzer
