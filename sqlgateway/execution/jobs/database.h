// A DuckDB on one thread: the client's, which plans queries, or a task's. Its door is closed to all but the DFS.
//
// Errors: DuckDB's exceptions; Caught makes a Status of them.
// Thread: one.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>

#include <duckdb.hpp>
#include "common/base/result.h"
#include "dfs/client/file_system.h"
#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/execution/engine/scans/dfs_files.h"

namespace tusk::sql::jobs {

struct DatabaseOptions {
  uint64_t memory_bytes = 512ull << 20;
  std::string spill_folder{};  // local; empty: none
  std::string time_zone = "UTC";
};

class Database {
 public:
  // A program with functions of its own sets this before it opens a Database. It is called for each one.
  static inline void (*add_functions)(Database& database) = nullptr;

  Database();
  ~Database();
  // Before the queries of each plan or task, maybe in a process that was forked since: to open an engine takes longer than most of these. The folder
  // for spills stays the first one.
  void Begin(std::shared_ptr<dfs::FileSystem> files, const DatabaseOptions& options);
  Database(const Database&) = delete;

  duckdb::Connection& connection() { return *connection_; }
  duckdb::ClientContext& context() { return *connection_->context; }
  duckdb::DatabaseInstance& instance() { return *database_->instance; }
  // Returns the files that Begin was last given.
  dfs::FileSystem& files() { return *source_->files; }
  void Do(const std::string& sql) { connection_->Query(sql)->ThrowIfError(); }

  engine::FindTable find;                        // what names stand for, if anything; the tables get numbers from 1 and stay
  std::map<uint64_t, engine::TableData> tables;  // tusk_scan('N')

 private:
  struct ReplaceData;
  static duckdb::unique_ptr<duckdb::TableRef> Replace(duckdb::ClientContext& context, duckdb::ReplacementScanInput& input,
                                                      duckdb::optional_ptr<duckdb::ReplacementScanData> data);

  const std::shared_ptr<engine::FileSource> source_;
  std::unique_ptr<duckdb::DuckDB> database_;
  std::unique_ptr<duckdb::Connection> connection_;
  bool is_closed_ = false;  // its door
};

// What `work` answers, or what DuckDB has thrown, as FromStatus gives it back.
Status CatchErrors(const std::function<Status()>& work);

}  // namespace tusk::sql::jobs
