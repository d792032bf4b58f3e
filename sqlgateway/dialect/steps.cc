// WITH x AS (DELETE ... RETURNING *) INSERT ...: each query of the WITH becomes a step of its own, and its name stands for what the step has given.
#include <utility>

#include "sqlgateway/dialect/statements.h"

namespace tusk::sql::dialect {
namespace {

constexpr std::string_view kDuplicateAlias = "42712";

// Where the statement's own WITH hangs; null: it can have none.
PgQuery__WithClause** WithOf(const Node& statement) {
  switch (statement.node_case) {
    case PG_QUERY__NODE__NODE_SELECT_STMT: return &statement.select_stmt->with_clause;
    case PG_QUERY__NODE__NODE_INSERT_STMT: return &statement.insert_stmt->with_clause;
    case PG_QUERY__NODE__NODE_UPDATE_STMT: return &statement.update_stmt->with_clause;
    case PG_QUERY__NODE__NODE_DELETE_STMT: return &statement.delete_stmt->with_clause;
    case PG_QUERY__NODE__NODE_MERGE_STMT: return &statement.merge_stmt->with_clause;
    default: return nullptr;
  }
}

bool IsQuery(const PgQuery__CommonTableExpr& table) { return table.ctequery->node_case == PG_QUERY__NODE__NODE_SELECT_STMT; }

bool HasChanges(const PgQuery__WithClause& with) {
  for (const Node* node : List(with.n_ctes, with.ctes)) {
    if (!IsQuery(*node->common_table_expr)) return true;
  }
  return false;
}

Step StepFor(Body body) {
  Step step;
  if (auto* query = std::get_if<Query>(&body)) step.body = std::move(*query);
  if (auto* insert = std::get_if<Insert>(&body)) step.body = std::move(*insert);
  if (auto* update = std::get_if<Update>(&body)) step.body = std::move(*update);
  if (auto* removal = std::get_if<Delete>(&body)) step.body = std::move(*removal);
  if (auto* merge = std::get_if<Merge>(&body)) step.body = std::move(*merge);
  return step;
}

// A query keeps its own name around it, by which a recursive one calls itself.
Step QueryStep(Node* table, const PgQuery__WithClause& with, TranslationContext* context) {
  PgQuery__WithClause alone = with;
  alone.n_ctes = 1;
  alone.ctes = &table;
  Writer writer(Dialect::kDuck, context);
  writer.With(&alone);
  return StepFor(Query{writer.Take() + "SELECT * FROM " + Identifier(table->common_table_expr->ctename)});
}

bool HasRows(const Step& step) {
  const auto has_rows = [](const auto& body) {
    if constexpr (requires { body.returning; }) return !body.returning.empty();
    return true;
  };
  return std::visit(has_rows, step.body);
}

}  // namespace

TranslatedStatement TranslateTopLevelStatement(const Node& statement, TranslationContext* context) {
  PgQuery__WithClause** const place = WithOf(statement);
  if (place == nullptr || *place == nullptr || !HasChanges(**place)) return TranslateStatement(statement, context);
  const PgQuery__WithClause& with = *std::exchange(*place, nullptr);
  std::vector<std::string> names;
  Steps all;
  for (size_t i = 0; i < with.n_ctes; ++i) {
    const PgQuery__CommonTableExpr& table = *with.ctes[i]->common_table_expr;
    Step step =
        IsQuery(table) ? QueryStep(with.ctes[i], with, context) : StepFor(TranslateStatement(*table.ctequery, context).body);
    if (!IsQuery(table)) step.columns = StringsOf(List(table.n_aliascolnames, table.aliascolnames));
    step.rows = StepRows(i);
    names.emplace_back(table.ctename);
    if (!context->step_results.try_emplace(names.back(), TranslationContext::StepResult{step.rows, HasRows(step)}).second)
      context->Refuse(kDuplicateAlias, "WITH query name \"" + names.back() + "\" specified more than once", table.location);
    all.steps.push_back(std::move(step));
  }
  TranslatedStatement last = TranslateStatement(statement, context);
  // Changes are made whether anybody reads their rows or not; a query is there for those who do.
  for (size_t i = names.size(); i-- > 0;) {
    if (std::holds_alternative<Query>(all.steps[i].body) && !context->step_results.find(names[i])->second.is_read)
      all.steps.erase(all.steps.begin() + static_cast<std::ptrdiff_t>(i));
  }
  all.steps.push_back(StepFor(std::move(last.body)));
  return {std::move(last.tag), std::move(all)};
}

}  // namespace tusk::sql::dialect
