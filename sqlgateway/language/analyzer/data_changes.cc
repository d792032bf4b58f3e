#include "sqlgateway/language/analyzer/data_changes.h"

#include <algorithm>
#include <utility>

#include "common/text/sql_quoting.h"
#include "sqlgateway/language/analyzer/casts.h"
#include "sqlgateway/language/analyzer/expressions.h"
#include "sqlgateway/language/analyzer/from_items.h"
#include "sqlgateway/language/analyzer/guards.h"
#include "sqlgateway/language/analyzer/sequence_calls.h"
#include "sqlgateway/language/analyzer/visible_changes.h"
#include "sqlgateway/language/dialect/statements.h"

namespace tusk::sql::analyzer {
namespace {

// The table that a statement changes.
struct ChangedTable {
  dialect::Name name{};
  // The alias of the statement, or an empty text.
  std::string alias{};
  Relation relation{};
  Range range{};
};

// The operations give the table's rows to the engine under the statement's own alias.
Result<ChangedTable> OpenChangedTable(Scope& scope, const PgQuery__RangeVar& table) {
  ChangedTable changed{dialect::NameOf(table), table.alias != nullptr ? table.alias->aliasname : ""};
  TUSK_ASSIGN(changed.relation, scope.analysis.catalog.FindTarget(changed.name));
  scope.analysis.changes.push_back({changed.relation.tables, scope.analysis.reads.size()});
  if (!table.inh && changed.relation.has_partitions)
    return Unsupported(scope, "changing ONLY a table with attached partitions is not supported", table.location,
                       "It has no rows of its own.");
  const std::string& alias = changed.alias.empty() ? changed.name.name : changed.alias;
  NewEngineAlias(scope, alias);
  changed.range = RangeOfRelation(changed.relation, alias, text::QuoteSqlName(alias));
  if (changed.alias.empty()) changed.range.schema = changed.relation.schema;
  return changed;
}

// Returns the value for one column of SET (a, b) = ...
Result<Value> AssignedField(Scope& scope, const PgQuery__MultiAssignRef& several, const RelationColumn& column) {
  const auto width = static_cast<size_t>(several.ncolumns), index = static_cast<size_t>(several.colno) - 1;
  const auto mismatch = [&] { return Fail(scope, sqlstate::kSyntaxError, "number of columns does not match number of values"); };
  const Node& source = *several.source;
  if (Is(&source, PG_QUERY__NODE__NODE_ROW_EXPR)) {
    const Nodes fields = List(source.row_expr->n_args, source.row_expr->args);
    if (std::ranges::none_of(fields, [](const Node* field) { return IsStar(*field); }))
      return fields.size() == width ? AssignedValue(scope, *fields[index], column, false) : mismatch();
    TUSK_ASSIGN(const std::vector<Value> values, AnalyzeRowFields(scope, fields));
    return values.size() == width ? AssignedValue(scope, values[index], column, false) : mismatch();
  }
  if (!Is(&source, PG_QUERY__NODE__NODE_SUB_LINK) || source.sub_link->sub_link_type != PG_QUERY__SUB_LINK_TYPE__EXPR_SUBLINK)
    return Unsupported(scope, "source for a multiple-column UPDATE item must be a sub-SELECT or ROW() expression");
  // A subquery of the engine has one column, so each column gets its own.
  Scope inner = scope.Nested();
  TUSK_ASSIGN(Select query, AnalyzeQuery(inner, *source.sub_link->subselect));
  if (query.targets.size() != width) return mismatch();
  const bool has_independent_targets = !query.has_fixed_targets && !IsVolatile({query.head + query.tail});
  const Select rows = Wrapped(inner, std::move(query));
  if (width > 1 && IsVolatile({rows.tail}) && !has_independent_targets) {
    return Unsupported(scope,
                       "assigning several columns from a subquery whose rows depend on a volatile function is not supported",
                       source.sub_link->location, "Compute the values in the FROM clause of the UPDATE.");
  }
  const Value& value = rows.targets[index].value;
  return AssignedValue(scope, Renamed(value, "(SELECT " + value.sql + rows.tail + ")"), column, false);
}

Status CheckSequenceCallsOfRow(Scope& scope, const std::vector<dialect::Assignment>& assignments, std::string sql = {}) {
  for (const dialect::Assignment& assignment : assignments) sql += " " + assignment.sql;
  return CheckSequenceCalls(scope, sql, sql);
}

Result<std::vector<dialect::Assignment>> AnalyzeAssignments(Scope& scope, const ChangedTable& table, Nodes targets) {
  std::vector<dialect::Assignment> assignments;
  for (const Node* node : targets) {
    const PgQuery__ResTarget& target = *node->res_target;
    const Result<const RelationColumn*> found = FindTargetColumn(scope, table.relation, table.name.name, target);
    // PostgreSQL reports an error in the value first.
    if (!found.ok() && !Is(target.val, PG_QUERY__NODE__NODE_SET_TO_DEFAULT) &&
        !Is(target.val, PG_QUERY__NODE__NODE_MULTI_ASSIGN_REF))
      TUSK_TRY(AnalyzeValue(scope, *target.val).status());
    TUSK_ASSIGN(const RelationColumn* const column, found);
    const auto earlier = std::ranges::find(assignments, column->name, &dialect::Assignment::column);
    if (earlier != assignments.end() && target.n_indirection == 0)
      return Fail(scope, sqlstate::kSyntaxError, "multiple assignments to same column \"" + column->name + "\"");
    Value value;
    if (target.n_indirection > 0) {
      // Assignments to several parts of one column are applied one after the other.
      Value whole = std::ranges::find(table.range.columns, column->name, &Column::name)->value;
      if (earlier != assignments.end()) whole.sql = earlier->sql;
      TUSK_ASSIGN(value, AnalyzeValue(scope, *target.val));
      TUSK_ASSIGN(value, AssignPart(scope, std::move(whole), List(target.n_indirection, target.indirection), std::move(value)));
      value.type = types::BaseOf(value.type);
      TUSK_ASSIGN(value, AssignedValue(scope, std::move(value), *column, false));
    } else {
      TUSK_ASSIGN(value, Is(target.val, PG_QUERY__NODE__NODE_MULTI_ASSIGN_REF)
                             ? AssignedField(scope, *target.val->multi_assign_ref, *column)
                             : AssignedValue(scope, *target.val, *column, false));
    }
    TUSK_TRY(CheckDefaultsIn(scope, table.relation, value.sql));
    dialect::Assignment& assignment = earlier != assignments.end() ? *earlier : assignments.emplace_back();
    assignment = {column->name, std::move(value.sql)};
  }
  TUSK_TRY(CheckSequenceCallsOfRow(scope, assignments));
  return assignments;
}

// RETURNING and ON CONFLICT are separate queries of the engine, so each use of a WITH query there repeats the clause `with`.
Scope ScopeOfSeparateClause(const Scope& statement, const std::string& with) {
  Scope scope = statement.parent->Nested();
  scope.with = statement.with;
  for (WithQuery& query : scope.with) {
    query.sql = "(" + with + "SELECT * FROM " + query.sql + ")";
    query.is_out_of_reach = IsVolatile({with});
  }
  return scope;
}

// RETURNING runs after the change, and sees only the changed rows.
template <class Statement>
Result<AnalyzedChange> WithReturning(Scope scope, const ChangedTable& table, Nodes targets, Reader reader, Statement statement) {
  scope.analysis.changes.back().end_read = scope.analysis.reads.size();
  AnalyzedChange change;
  if (!targets.empty()) {
    NewEngineAlias(scope, table.range.alias);
    scope.ranges = {table.range};
    const VolatileReads reads(scope, table.relation);
    TUSK_ASSIGN(change.columns, AnalyzeTargets(scope, targets));
    if (table.relation.has_partitions) TUSK_TRY(reads.Refuse());
    for (Column& column : change.columns) column.value.sql = reads.ForOneRowOnly(std::move(column.value.sql));
    statement.returning = FinishColumns(&change.columns, reader);
    statement.returned = ResultColumnsOf(change.columns);
  }
  change.step.body = std::move(statement);
  return change;
}

Status ReadConflictTarget(const PgQuery__InferClause& target, dialect::Conflict* conflict) {
  dialect::TranslationContext context{""};
  conflict->constraint = target.conname;
  for (const Node* node : List(target.n_index_elems, target.index_elems)) {
    const PgQuery__IndexElem& element = *node->index_elem;
    if (element.n_collation > 0 || element.n_opclass > 0)
      return Refuse(sqlstate::kNotSupported, "ON CONFLICT does not support COLLATE or an operator class in its target");
    if (element.expr != nullptr) {
      conflict->expressions.push_back(dialect::PostgresExpression(*element.expr, &context));
    } else {
      conflict->columns.emplace_back(element.name);
    }
  }
  if (target.where_clause != nullptr) conflict->predicate = dialect::PostgresExpression(*target.where_clause, &context);
  return context.error ? ToStatus(*context.error) : OkStatus();
}

Result<dialect::Conflict> AnalyzeConflict(Scope scope, const ChangedTable& table, const PgQuery__OnConflictClause& clause) {
  dialect::Conflict conflict{.update = clause.action == PG_QUERY__ON_CONFLICT_ACTION__ONCONFLICT_UPDATE};
  if (conflict.update && clause.infer == nullptr && !scope.analysis.has_loose_types)
    return Fail(scope, sqlstate::kSyntaxError, "ON CONFLICT DO UPDATE requires inference specification or constraint name",
                clause.location, "For example, ON CONFLICT (column_name).");
  if (clause.infer != nullptr) TUSK_TRY(ReadConflictTarget(*clause.infer, &conflict));
  NewEngineAlias(scope, table.range.alias);
  scope.ranges = {table.range, RangeOfRelation(table.relation, "excluded", NewEngineAlias(scope, "excluded"))};
  TUSK_ASSIGN(conflict.assignments, AnalyzeAssignments(scope, table, List(clause.n_target_list, clause.target_list)));
  TUSK_ASSIGN(conflict.where, AnalyzeFilter(scope, clause.where_clause, "WHERE"));
  return conflict;
}

// Returns the defaults of the columns that get no value. With `end`, it looks only at the columns before that one.
std::string DefaultsBeside(const Relation& table, const InsertTargets& targets, const RelationColumn* end = nullptr) {
  std::string sql;
  for (const RelationColumn& column : table.columns) {
    if (&column == end) break;
    if (std::ranges::count(targets.columns, &column) == 0) sql += " " + column.default_sql;
  }
  return sql;
}

// The engine evaluates the given values first, then the defaults, and then RETURNING.
Status CheckSequenceCallsOfInsert(Scope& scope, const Node* source, const Relation& table, const InsertTargets& targets,
                                  const dialect::Insert& insert) {
  if (source == nullptr || targets.columns.empty()) return OkStatus();
  if (source->select_stmt->n_values_lists == 1)
    return CheckSequenceCalls(scope, DefaultsBeside(table, targets, std::ranges::max(targets.columns)), insert.sql);
  const std::string later = DefaultsBeside(table, targets) + " " + insert.returning;
  TUSK_TRY(CheckSequenceCalls(scope, later, insert.sql));
  return ReadsLastNumber(later) ? CheckSequenceCalls(scope, insert.sql + later, later) : OkStatus();
}

// `rows` is the engine's text of the new rows.
bool InsertsOneRowAtMost(const PgQuery__InsertStmt& statement, const std::string& rows) {
  if (statement.select_stmt == nullptr) return true;
  const PgQuery__SelectStmt& select = *statement.select_stmt->select_stmt;
  return select.op == PG_QUERY__SET_OPERATION__SETOP_NONE && select.n_values_lists <= 1 && select.n_from_clause == 0 &&
         rows.find("unnest(") == std::string::npos;
}

Result<AnalyzedChange> AnalyzeInsert(Scope& outer, const PgQuery__InsertStmt& statement, Reader reader,
                                     const std::string& engine_rows) {
  Scope scope = outer.Nested();
  TUSK_ASSIGN(const ChangedTable table, OpenChangedTable(scope, *statement.relation));
  const VolatileReads reads(scope, table.relation);
  TUSK_ASSIGN(const std::string with, AnalyzeWith(scope, statement.with_clause));
  TUSK_ASSIGN(InsertTargets targets, FindInsertTargets(scope, table.relation, table.name.name,
                                                       List(statement.n_cols, statement.cols), statement.override));
  dialect::Insert insert{.table = table.name, .alias = table.alias};
  if (statement.select_stmt != nullptr) {
    TUSK_ASSIGN(insert.sql, AnalyzeInsertedRows(scope, *statement.select_stmt, engine_rows, &targets));
    if (!with.empty()) insert.sql = with + "SELECT * FROM (" + insert.sql + ")";
    for (const RelationColumn* column : targets.columns) insert.columns.push_back(column->name);
  }
  if (statement.on_conflict_clause != nullptr) {
    TUSK_ASSIGN(insert.conflict, AnalyzeConflict(ScopeOfSeparateClause(scope, with), table, *statement.on_conflict_clause));
  }
  if (!InsertsOneRowAtMost(statement, insert.sql)) {
    TUSK_TRY(reads.Refuse());
    TUSK_TRY(CheckDefaultsIn(scope, table.relation, insert.sql + DefaultsBeside(table.relation, targets)));
  }
  TUSK_ASSIGN(AnalyzedChange change,
              WithReturning(ScopeOfSeparateClause(scope, with), table, List(statement.n_returning_list, statement.returning_list),
                            reader, std::move(insert)));
  TUSK_TRY(CheckSequenceCallsOfInsert(scope, statement.select_stmt, table.relation, targets,
                                      std::get<dialect::Insert>(change.step.body)));
  return change;
}

Result<AnalyzedChange> AnalyzeUpdate(Scope& outer, const PgQuery__UpdateStmt& statement, Reader reader) {
  Scope scope = outer.Nested();
  TUSK_ASSIGN(const ChangedTable table, OpenChangedTable(scope, *statement.relation));
  const VolatileReads reads(scope, table.relation);
  dialect::Update update{.table = table.name, .alias = table.alias};
  TUSK_ASSIGN(update.with, AnalyzeWith(scope, statement.with_clause));
  scope.ranges = {table.range};
  TUSK_ASSIGN(update.from, AnalyzeFrom(scope, List(statement.n_from_clause, statement.from_clause)));
  TUSK_ASSIGN(update.where, AnalyzeFilter(scope, statement.where_clause, "WHERE"));
  TUSK_TRY(reads.Refuse());
  TUSK_ASSIGN(update.assignments, AnalyzeAssignments(scope, table, List(statement.n_target_list, statement.target_list)));
  // Each partition is updated by a query of its own, which does not count the rows of the others.
  if (table.relation.has_partitions) TUSK_TRY(reads.Refuse());
  for (dialect::Assignment& assignment : update.assignments) assignment.sql = reads.ForOneRowOnly(std::move(assignment.sql));
  Scope returning = ScopeOfSeparateClause(scope, update.with);
  return WithReturning(std::move(returning), table, List(statement.n_returning_list, statement.returning_list), reader,
                       std::move(update));
}

Result<AnalyzedChange> AnalyzeDelete(Scope& outer, const PgQuery__DeleteStmt& statement, Reader reader) {
  Scope scope = outer.Nested();
  TUSK_ASSIGN(const ChangedTable table, OpenChangedTable(scope, *statement.relation));
  const VolatileReads reads(scope, table.relation);
  dialect::Delete removal{.table = table.name, .alias = table.alias};
  TUSK_ASSIGN(removal.with, AnalyzeWith(scope, statement.with_clause));
  scope.ranges = {table.range};
  TUSK_ASSIGN(removal.using_tables, AnalyzeFrom(scope, List(statement.n_using_clause, statement.using_clause)));
  TUSK_ASSIGN(removal.where, AnalyzeFilter(scope, statement.where_clause, "WHERE"));
  TUSK_TRY(reads.Refuse());
  Scope returning = ScopeOfSeparateClause(scope, removal.with);
  return WithReturning(std::move(returning), table, List(statement.n_returning_list, statement.returning_list), reader,
                       std::move(removal));
}

Result<dialect::MergeAction> AnalyzeMergeAction(Scope& scope, const ChangedTable& table, const PgQuery__MergeWhenClause& when) {
  using ActionKind = dialect::MergeAction::Kind;
  dialect::MergeAction action{.matched = when.matched != 0};
  TUSK_ASSIGN(action.condition, AnalyzeFilter(scope, when.condition, "WHEN"));
  Guard guard(scope);
  if (!action.condition.empty()) guard.SkipIf("(" + action.condition + ") IS NOT TRUE");
  const Nodes listed = List(when.n_target_list, when.target_list);
  if (when.command_type == PG_QUERY__CMD_TYPE__CMD_DELETE) action.kind = ActionKind::kDelete;
  if (when.command_type == PG_QUERY__CMD_TYPE__CMD_UPDATE) {
    action.kind = ActionKind::kUpdate;
    TUSK_ASSIGN(action.assignments, AnalyzeAssignments(scope, table, listed));
  }
  if (when.command_type != PG_QUERY__CMD_TYPE__CMD_INSERT) return action;
  action.kind = ActionKind::kInsert;
  TUSK_ASSIGN(InsertTargets targets, FindInsertTargets(scope, table.relation, table.name.name, listed, when.override));
  TUSK_TRY(FitTargetsToWidth(scope, when.n_values, &targets));
  for (size_t i = 0; i < when.n_values; ++i) {
    TUSK_ASSIGN(Value value, AssignedValue(scope, *when.values[i], *targets.columns[i], targets.overrides_identity));
    TUSK_TRY(CheckDefaultsIn(scope, table.relation, value.sql));
    action.assignments.push_back({targets.columns[i]->name, std::move(value.sql)});
  }
  TUSK_TRY(CheckDefaultsIn(scope, table.relation, DefaultsBeside(table.relation, targets)));
  TUSK_TRY(CheckSequenceCallsOfRow(scope, action.assignments, DefaultsBeside(table.relation, targets)));
  return action;
}

Result<AnalyzedChange> AnalyzeMerge(Scope& outer, const PgQuery__MergeStmt& statement) {
  Scope scope = outer.Nested();
  TUSK_ASSIGN(const ChangedTable table, OpenChangedTable(scope, *statement.relation));
  const VolatileReads reads(scope, table.relation);
  dialect::Merge merge{.table = table.name, .alias = table.alias};
  TUSK_ASSIGN(merge.with, AnalyzeWith(scope, statement.with_clause));
  const Node* const source = statement.source_relation;
  TUSK_ASSIGN(merge.source, AnalyzeFrom(scope, {&source, 1}));
  if (Is(source, PG_QUERY__NODE__NODE_JOIN_EXPR)) merge.source = "(" + merge.source + ")";
  if (std::ranges::count(scope.ranges, table.range.alias, &Range::alias) > 0)
    return Fail(scope, "42712", "name \"" + table.range.alias + "\" specified more than once");
  scope.ranges.push_back(table.range);
  TUSK_ASSIGN(merge.condition, AnalyzeFilter(scope, statement.join_condition, "JOIN/ON"));
  for (const Node* node : List(statement.n_merge_when_clauses, statement.merge_when_clauses)) {
    // Without a match, there is no row of the table.
    const bool is_matched = node->merge_when_clause->matched != 0;
    if (!is_matched) scope.ranges.pop_back();
    Guard earlier_actions(scope);
    for (const dialect::MergeAction& earlier : merge.actions) {
      if (earlier.matched == is_matched) earlier_actions.SkipIf(earlier.condition);
    }
    TUSK_ASSIGN(dialect::MergeAction action, AnalyzeMergeAction(scope, table, *node->merge_when_clause));
    if (!is_matched) scope.ranges.push_back(table.range);
    merge.actions.push_back(std::move(action));
  }
  TUSK_TRY(reads.Refuse());
  scope.analysis.changes.back().end_read = scope.analysis.reads.size();
  return AnalyzedChange{{.body = std::move(merge)}};
}

}  // namespace

Result<AnalyzedChange> AnalyzeChange(Scope& outer, const Node& statement, Reader reader, const std::string& engine_rows) {
  switch (statement.node_case) {
    case PG_QUERY__NODE__NODE_INSERT_STMT: return AnalyzeInsert(outer, *statement.insert_stmt, reader, engine_rows);
    case PG_QUERY__NODE__NODE_UPDATE_STMT: return AnalyzeUpdate(outer, *statement.update_stmt, reader);
    case PG_QUERY__NODE__NODE_DELETE_STMT: return AnalyzeDelete(outer, *statement.delete_stmt, reader);
    case PG_QUERY__NODE__NODE_MERGE_STMT: return AnalyzeMerge(outer, *statement.merge_stmt);
    default: break;
  }
  TUSK_ASSIGN(Select select, AnalyzeQuery(outer, statement));
  TUSK_ASSIGN(dialect::Query query, FinishQuery(outer, std::move(select), reader));
  AnalyzedChange change;
  for (const dialect::ResultColumn& column : query.columns->columns)
    change.columns.push_back({column.name, {.type = column.type}, column.table, column.number});
  change.step.body = std::move(query);
  return change;
}

}  // namespace tusk::sql::analyzer
