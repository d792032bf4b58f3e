// The log of a table, FOLDER/_delta_log/NNNNNNNNNNNNNNNNNNNN.json with its checkpoints: reading it, and adding to it.
//
// A version is whole or not there: its file is written elsewhere and renamed to its name, which must be free. Those of several tables appear in one step
// of the NameNode (dfs/client/atomic_change.h).
//
// Errors:     kNotFound: no table there; kUnimplemented: it needs a newer protocol than this program knows, and which feature; kCorruption.
// Thread:     any; no state of its own.
// Durability: a commit is on disk when it has been answered.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "dfs/client/atomic_change.h"
#include "dfs/client/file_system.h"
#include "sqlgateway/storage/tables/action.h"
#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::tables {

// Checkpoints are Parquet; the engine reads and writes them.
struct CheckpointFormat {
  // The actions in these files of the DFS, as the lines of a commit.
  std::function<Result<std::string>(const std::vector<std::string>& paths)> read;
  // One file from such lines.
  std::function<Status(const std::string& path, const std::string& lines)> write;
  // Does work that nobody waits for: checkpoints after a commit. The FileSystem must outlive it. Nothing: Commit does it before it answers.
  std::function<void(std::function<void()> work)> later{};
};

// The directory of a table that holds the files of its change data feed.
inline constexpr std::string_view kChangeDataDirectory = "_change_data";

using SnapshotPtr = std::shared_ptr<const Snapshot>;

// As it is now. `known`, an earlier answer, makes it one request when nothing has changed, and otherwise as much work as there are new commits.
Result<SnapshotPtr> Latest(dfs::FileSystem& fs, const std::string& folder, const CheckpointFormat& format,
                           SnapshotPtr known = nullptr);
// As it was. kNotFound: there is no such version, or its files have been vacuumed.
Result<SnapshotPtr> AtVersion(dfs::FileSystem& fs, const std::string& folder, const CheckpointFormat& format, int64_t version);
Result<SnapshotPtr> AtTime(dfs::FileSystem& fs, const std::string& folder, const CheckpointFormat& format, int64_t time_ms);

struct Change {
  std::string folder;
  SnapshotPtr base;  // what the change was made from; nothing: the table is made by it
  std::vector<DataFile> added;
  std::vector<std::string> removed;    // paths, as in `base`
  std::optional<Metadata> metadata{};  // new
  std::optional<Protocol> protocol{};
  std::string operation{};  // for the history: "INSERT", "UPDATE", "CREATE TABLE"
  std::string statement{};  // the SQL, for the history
  // What was added depends on which rows the whole table had (INSERT ... SELECT from itself, a new constraint): others' new rows are a conflict.
  bool depends_on_all_rows = false;
  bool rearranges = false;                  // the same rows in other files, as compaction does
  std::vector<Transaction> transactions{};  // what others have committed for the same application is a conflict
  // If set, this judges the files with new rows of each commit that others have made since `base`. Its error ends the commit.
  std::function<Status(const std::vector<DataFile>& files)> check_concurrent_rows{};
  // The files among `removed` that stay in the table with a new deletion vector.
  std::vector<DataFile> readded{};
  // The files of the change data feed, which hold all changes of rows. Without them, its readers use `added` and `removed`.
  std::vector<DataFile> change_files{};
  // The paths of files in `base` that no commit since may have removed, or given another deletion vector.
  std::set<std::string> kept{};
  // The table gets no new version. It only has to be free of conflicts at the moment when the other tables get theirs.
  bool only_checks = false;
  // If set, it returns when the files of `added` are on disk. The log entry is written meanwhile, and published only afterwards.
  std::function<Status()> await_files{};
  // A commit of any application is a conflict, because its rows may be in a row log.
  bool excludes_applications = false;
  // The ids of the other tables that the transaction has used, separated by commas. They are recorded in the log.
  std::string used_tables{};
  // The relations that the new rows were made from, as JSON for the history.
  std::string sources{};
  // If set, the log is read and its entry written with these files. The commit's own then only publish the entry.
  std::shared_ptr<dfs::FileSystem> files{};
};

// All of them or none. Where others have committed since `base`, the change is put on top if it does not touch what they did: rows that are only added
// always go, files that both remove, or a changed schema, do not. kAborted: somebody else was first, and who and what; the statement may be run again.
// `id` names this commit for good: a second call with the same one finds the first, and answers as it did, while the log keeps `base`. Answers the new versions.
// `moves` happen after them in the same step: new tables get their names, old ones lose theirs.
// kAlreadyExists: without a base, and there is a table; or a name that `moves` gives is taken; kFailedPrecondition: the table only grows; kUnimplemented: it needs a feature of writers.
Result<std::vector<int64_t>> Commit(dfs::FileSystem& fs, const std::vector<Change>& changes, const std::string& id,
                                    const std::string& user, const CheckpointFormat& format,
                                    const std::vector<dfs::RenameStep>& moves = {});

// Returns what else belongs to a commit's step. It is called before each attempt, and so again when one of its conditions has
// failed. Its error ends the commit, which has not happened then.
using PlanStep = std::function<Result<dfs::AtomicChange>()>;
struct Committed {
  std::vector<int64_t> versions;
  dfs::ChangeOutcome outcome{};
};
// Like Commit, and `changes` may be empty.
Result<Committed> CommitWith(dfs::FileSystem& fs, const std::vector<Change>& changes, const std::string& id,
                             const std::string& user, const CheckpointFormat& format, const PlanStep& plan);

// The conditions under which the table has no later version than this one. `log_inode` is as in Snapshot.
std::vector<dfs::PathCondition> IsNewestVersion(const std::string& folder, int64_t version, uint64_t log_inode);

}  // namespace tusk::sql::tables
