#include "sqlgateway/engine/plan_cache.h"

namespace tusk::sql::engine {

duckdb::PreparedStatement* PlanCache::Find(const std::string& sql) {
  const auto found = plans_.find(sql);
  if (found == plans_.end()) return nullptr;
  if (!found->second) found->second = connection_.Prepare(sql);
  return found->second->HasError() ? nullptr : found->second.get();
}

void PlanCache::Note(const std::string& sql, const duckdb::QueryResult& result) {
  if (sql.size() > kLongestText || result.GetStatementType() != duckdb::StatementType::SELECT_STATEMENT ||
      result.GetStatementProperties().always_require_rebind)
    return;
  if (plans_.size() >= kMaxPlans) plans_.clear();
  plans_.try_emplace(sql);
}

}  // namespace tusk::sql::engine
