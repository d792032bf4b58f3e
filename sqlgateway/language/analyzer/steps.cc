// WITH x AS (DELETE ... RETURNING *) INSERT ...: each query of the WITH becomes a step, and its name stands for that step's rows.
#include <algorithm>
#include <utility>

#include "sqlgateway/language/analyzer/data_changes.h"

namespace tusk::sql::analyzer {
namespace {

Result<dialect::Step> AnalyzeStep(Scope& scope, const PgQuery__CommonTableExpr& table, bool is_recursive) {
  if (Is(table.ctequery, PG_QUERY__NODE__NODE_SELECT_STMT)) {
    TUSK_ASSIGN(const std::string with, AnalyzeWithQuery(scope, table, is_recursive));
    return dialect::Step{.body = dialect::Query{with + "SELECT * FROM " + scope.with.back().sql}};
  }
  const std::string name = table.ctename;
  if (std::ranges::any_of(scope.with, [&](const WithQuery& other) { return name == other.syntax->ctename; }))
    return Fail(scope, "42712", "WITH query name \"" + name + "\" specified more than once", table.location);
  TUSK_ASSIGN(AnalyzedChange change, AnalyzeChange(scope, *table.ctequery, Reader::kEngine));
  TUSK_TRY(
      RenameColumns(scope, "WITH query \"" + name + "\"", List(table.n_aliascolnames, table.aliascolnames), &change.columns));
  change.step.columns = UniqueNamesOf(change.columns);
  const bool has_rows = !change.columns.empty();
  scope.with.push_back(
      {.syntax = &table, .state = WithQuery::State::kDone, .columns = std::move(change.columns), .has_rows = has_rows});
  return std::move(change.step);
}

template <class Statement>
Result<AnalyzedChange> AnalyzeWithoutWith(Scope& scope, Node node, Statement* Node::*member, Reader reader) {
  Statement statement = *(node.*member);
  statement.with_clause = nullptr;
  node.*member = &statement;
  return AnalyzeChange(scope, node, reader);
}

Result<AnalyzedChange> AnalyzeLastStep(Scope& scope, const Node& node) {
  switch (node.node_case) {
    case PG_QUERY__NODE__NODE_INSERT_STMT: return AnalyzeWithoutWith(scope, node, &Node::insert_stmt, Reader::kClient);
    case PG_QUERY__NODE__NODE_UPDATE_STMT: return AnalyzeWithoutWith(scope, node, &Node::update_stmt, Reader::kClient);
    case PG_QUERY__NODE__NODE_DELETE_STMT: return AnalyzeWithoutWith(scope, node, &Node::delete_stmt, Reader::kClient);
    case PG_QUERY__NODE__NODE_MERGE_STMT: return AnalyzeWithoutWith(scope, node, &Node::merge_stmt, Reader::kClient);
    default: return AnalyzeWithoutWith(scope, node, &Node::select_stmt, Reader::kClient);
  }
}

}  // namespace

Result<dialect::Steps> AnalyzeSteps(Scope& scope, const Node& statement, std::vector<Column>* columns) {
  const PgQuery__WithClause& with = *dialect::WithClauseOf(statement);
  dialect::Steps all;
  for (const Node* node : List(with.n_ctes, with.ctes)) {
    TUSK_ASSIGN(dialect::Step step, AnalyzeStep(scope, *node->common_table_expr, with.recursive != 0));
    step.rows = scope.with.back().sql = dialect::StepRows(all.steps.size());
    all.steps.push_back(std::move(step));
  }
  TUSK_ASSIGN(AnalyzedChange last, AnalyzeLastStep(scope, statement));
  // Changes are made whether anything reads their rows or not.
  for (size_t i = all.steps.size(); i-- > 0;) {
    if (std::holds_alternative<dialect::Query>(all.steps[i].body) && !scope.with[i].is_read)
      all.steps.erase(all.steps.begin() + static_cast<std::ptrdiff_t>(i));
  }
  all.steps.push_back(std::move(last.step));
  *columns = std::move(last.columns);
  return all;
}

}  // namespace tusk::sql::analyzer
