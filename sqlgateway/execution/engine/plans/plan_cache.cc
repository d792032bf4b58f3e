#include "sqlgateway/execution/engine/plans/plan_cache.h"

#include <algorithm>

#include <duckdb/parser/expression/cast_expression.hpp>
#include <duckdb/parser/query_node/select_node.hpp>
#include <duckdb/parser/statement/select_statement.hpp>
#include <duckdb/parser/tableref/emptytableref.hpp>

namespace tusk::sql::engine {
namespace {

bool IsLiteral(const duckdb::ParsedExpression& expression) {
  const bool is_cast = expression.GetExpressionClass() == duckdb::ExpressionClass::CAST;
  const duckdb::ParsedExpression& value = is_cast ? expression.Cast<duckdb::CastExpression>().Child() : expression;
  return value.GetExpressionClass() == duckdb::ExpressionClass::CONSTANT;
}

// Literals of other types, such as times, may depend on the session's settings.
bool IsPlainType(const duckdb::LogicalType& type) {
  return type.IsIntegral() || type.id() == duckdb::LogicalTypeId::BOOLEAN || type.id() == duckdb::LogicalTypeId::VARCHAR;
}

// Whether the query is a list of literals without any other clause.
bool ListsOnlyLiterals(duckdb::Connection& connection, const std::string& sql) {
  const auto statements = connection.ExtractStatements(sql);
  if (statements.size() != 1 || statements[0]->type != duckdb::StatementType::SELECT_STATEMENT) return false;
  const duckdb::QueryNode& query = *statements[0]->Cast<duckdb::SelectStatement>().node;
  if (query.type != duckdb::QueryNodeType::SELECT_NODE) return false;
  duckdb::SelectNode only_list;
  only_list.from_table = duckdb::make_uniq<duckdb::EmptyTableRef>();
  for (const auto& target : query.Cast<duckdb::SelectNode>().select_list) {
    if (!IsLiteral(*target)) return false;
    only_list.select_list.push_back(target->Copy());
  }
  return only_list.Equals(&query);
}

duckdb::vector<duckdb::Value> OnlyRowOf(duckdb::PreparedStatement& statement) {
  const auto result = statement.Execute();
  result->ThrowIfError();
  const auto chunk = result->Fetch();
  duckdb::vector<duckdb::Value> row;
  for (duckdb::idx_t i = 0; chunk && i < chunk->ColumnCount(); ++i) row.push_back(chunk->GetValue(i, 0));
  return row;
}

}  // namespace

const PlanCache::Plan* PlanCache::Find(const std::string& sql) {
  const auto found = plans_.find(sql);
  if (found == plans_.end()) return nullptr;
  Plan& plan = found->second;
  if (!plan.statement) {
    plan.statement = connection_.Prepare(sql);
    if (!plan.statement->HasError() && std::ranges::all_of(plan.statement->GetTypes(), IsPlainType) &&
        ListsOnlyLiterals(connection_, sql))
      plan.constant_row = OnlyRowOf(*plan.statement);
  }
  return plan.statement->HasError() ? nullptr : &plan;
}

void PlanCache::Note(const std::string& sql, const duckdb::QueryResult& result) {
  if (sql.size() > kLongestText || result.GetStatementType() != duckdb::StatementType::SELECT_STATEMENT ||
      result.GetStatementProperties().always_require_rebind)
    return;
  if (plans_.size() >= kMaxPlans) plans_.clear();
  plans_.try_emplace(sql);
}

}  // namespace tusk::sql::engine
