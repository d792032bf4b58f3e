// Runs a query on the SQL engine: in this process, or as the stages of a job if its inputs are large.
//
// Errors: a Status that may carry an SQLSTATE.
// Thread: one. Progress is reported from another, while the caller waits.
#pragma once

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "mapreduce/client/job_client.h"
#include "sqlgateway/execution/warehouse/spill_folder.h"
#include "sqlgateway/tools/pig/runtime/part_writer.h"
#include "sqlgateway/tools/pig/runtime/runner.h"
#include "sqlgateway/tools/pig/runtime/script_settings.h"

namespace tusk::sql::pig {

// The rows that a name in a query stands for.
struct InputRows {
  engine::TableData table{};
  // The query's text before the call of the table's scan.
  std::string select = "SELECT * FROM ";
};
// It is called once for each query that names the input.
using OpenInputRows = std::function<Result<InputRows>()>;

class Executor {
 public:
  // The arguments outlive it.
  Executor(const RunnerOptions& options, std::shared_ptr<dfs::FileSystem> files, const ScriptSettings& settings,
           const std::atomic<bool>& is_interrupted);
  ~Executor();

  // Returns the name that queries use.
  std::string AddInput(OpenInputRows open);

  // Returns the engine's name and type of each column.
  Result<std::vector<std::pair<std::string, std::string>>> Describe(const std::string& sql);
  // Returns the files, which it writes into an existing directory, in the order of their rows.
  Result<std::vector<std::string>> WriteFiles(const std::string& sql, const WriteSpec& spec, const std::string& directory);
  Status Dump(const Query& query, const WriteLines& write);

  // Makes a directory in `files` that only the user can read, and that DropTemporaries deletes.
  Result<std::string> NewTemporaryDirectory();
  void DropTemporaries();

  // Reports the warnings of the last query, and forgets which files it has read.
  void EndQuery();

 private:
  Status Guarded(const std::function<Status()>& work);
  jobs::Database& LocalDatabase();
  engine::FindTable FinderFor(jobs::Database& database);
  Result<bool> WantsJob(const std::string& sql);
  Status RunHere(const std::string& sql, const std::function<Status(duckdb::DataChunk&)>& consume);
  // Returns nothing if the query cannot be divided.
  Result<std::optional<std::vector<std::string>>> RunAsJob(const std::string& sql, const WriteSpec& spec,
                                                           const std::string& directory);

  const RunnerOptions& options_;
  const std::shared_ptr<dfs::FileSystem> files_;
  const ScriptSettings& settings_;
  const std::atomic<bool>& is_interrupted_;
  const warehouse::SpillFolder spill_;
  std::map<std::string, OpenInputRows> inputs_;
  std::map<std::string, InputRows> opened_;
  std::unique_ptr<jobs::Database> database_;
  std::unique_ptr<mr::JobClient> client_;
  std::string temporary_root_;
  size_t temporaries_ = 0;
};

// Gives `consume` the bytes of the files, one after the other.
Status ReadFiles(dfs::FileSystem& files, const std::vector<std::string>& paths, const WriteLines& consume);

}  // namespace tusk::sql::pig
