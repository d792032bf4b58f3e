// A cache of plans for frequent queries, such as SELECT 1, which take longer to parse and plan than to run.
// Thread: one.
#pragma once

#include <memory>
#include <string>
#include <unordered_map>

#include <duckdb/main/connection.hpp>
#include <duckdb/main/prepared_statement.hpp>
#include <duckdb/main/query_result.hpp>

namespace tusk::sql::engine {

class PlanCache {
 public:
  explicit PlanCache(duckdb::Connection& connection) : connection_(connection) {}

  struct Plan {
    duckdb::unique_ptr<duckdb::PreparedStatement> statement{};
    // The result of a query that only lists literals, as connection pools send to check a connection. Empty for other queries.
    duckdb::vector<duckdb::Value> constant_row{};
  };
  // The plan of a text that was noted; null: there is none.
  const Plan* Find(const std::string& sql);
  // A text has been run. What its plan depends on, such as tables and the time, DuckDB knows, and the plan of such a text would be of no use.
  void Note(const std::string& sql, const duckdb::QueryResult& result);
  void Forget() { plans_.clear(); }  // a setting has changed

 private:
  static constexpr size_t kMaxPlans = 100, kLongestText = 4096;

  duckdb::Connection& connection_;
  std::unordered_map<std::string, Plan> plans_;  // A plan has no statement until it is first needed.
};

}  // namespace tusk::sql::engine
