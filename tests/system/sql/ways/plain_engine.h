// DuckDB as it comes, over local Parquet files: the measure for what Tusk makes of it. Only the order of NULLs and the division of integers are PostgreSQL's.
//
// Thread: one.
#pragma once

#include <memory>
#include <string>
#include <vector>

namespace tusk::sql::jobs {

class PlainEngine {
 public:
  PlainEngine();
  ~PlainEngine();
  void Add(const std::string& table, const std::vector<std::string>& files);

  struct Answer {
    std::vector<std::vector<std::string>> rows;  // values as PostgreSQL's text; "NULL"
    std::string error;
  };
  Answer Run(const std::string& sql);

 private:
  struct Database;
  const std::unique_ptr<Database> database_;
};

}  // namespace tusk::sql::jobs
