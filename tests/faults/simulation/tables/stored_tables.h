// The tables of a run, as one process reads and writes them. It stands in for the SQL engine: data files and checkpoints are text.
//
// Errors: those of the DFS and of the tables' log. A read that contradicts the history breaks a promise there.
// Thread: one of a client's. Owner: the client; all clients share one TableRun.
#pragma once

#include <array>
#include <map>
#include <set>
#include <string>

#include "common/base/random.h"
#include "sqlgateway/storage/tables/table_log.h"
#include "tests/faults/simulation/kernel/scheduler.h"
#include "tests/faults/simulation/tables/row_history.h"

namespace tusk::sim {

inline constexpr const char* kWarehouse = "/warehouse";
// Transactions change the first two, and the third gets its rows through a row log.
inline constexpr const char *kLeftTable = "left", *kRightTable = "right", *kIngestedTable = "ingested";
inline constexpr std::array kAllTables{kLeftTable, kRightTable, kIngestedTable};

// The settings, which are drawn from the seed, and what the run knows.
struct TableRun {
  explicit TableRun(uint64_t seed);
  Random random;
  const Nanos file_retention, log_retention;
  const uint64_t checkpoint_interval, segment_bytes;
  RowHistory history;
  std::map<std::string, Nanos> removed_since;  // by the name of a data file: when the first commit began that removes it
  std::set<std::string> foreign_files;         // which users have moved into the tables' directories
  std::map<int64_t, uint64_t> backup_since;    // by the id of an acknowledged backup: BeginRead before it began
  std::set<int64_t> expired_backups;           // which an expiry has chosen
};

class StoredTables {
 public:
  StoredTables(dfs::FileSystem& fs, TableRun& run);

  static std::string FolderOf(const std::string& table) { return std::string(kWarehouse) + "/" + table; }
  // Any number of processes may try this at once.
  Status CreateMissing();
  Result<sql::tables::SnapshotPtr> Latest(const std::string& table);
  // Returns the table with all rows that its row log had acknowledged. It flushes them, as every reader does.
  Result<sql::tables::SnapshotPtr> CaughtUp(const std::string& table);
  // Returns the rows of all tables in a warehouse that nobody writes, with those of its row logs. It changes nothing.
  Result<RowsByTable> ReadCopy(const std::string& warehouse);

  Result<sql::tables::DataFile> WriteFile(const std::string& table, const Rows& rows);
  Result<Rows> ReadFiles(const std::string& folder, const std::vector<sql::tables::DataFile>& files);
  // After a certain refusal it deletes the new files, as the engine does.
  Status Commit(const std::vector<sql::tables::Change>& changes, const std::string& id);
  // As the gateway does in the background.
  Status Vacuum(const std::string& table);

  dfs::FileSystem& fs() const { return fs_; }
  TableRun& run() const { return run_; }
  const sql::tables::CheckpointFormat& format() const { return format_; }

 private:
  // Each commit counts its versions of the first two tables in an attribute of the warehouse, on the condition that nobody else
  // has done so meanwhile. The count stays right only if conditions, attributes and log entries are one step.
  Result<dfs::AtomicChange> CountVersions(const std::vector<sql::tables::Change>& changes);

  dfs::FileSystem& fs_;
  TableRun& run_;
  const sql::tables::CheckpointFormat format_;
  std::map<std::string, sql::tables::SnapshotPtr> known_;
};

}  // namespace tusk::sim
