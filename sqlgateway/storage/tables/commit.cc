// Commit: new entries for the logs of some tables, all of them or none.
//
// Each is written to a file of its own, which other readers ignore, and all get their names in one step of the NameNode. Where a name is taken somebody
// was first: what they did is read and judged (CheckRebase), and the next name tried.
//
// That a commit happens once: whoever takes version V has looked for its own id in every version between its base and V, and the NameNode gives each name
// once. So of two that commit the same, one finds the other.
#include <glog/logging.h>

#include <chrono>
#include <set>
#include <thread>

#include "common/base/random.h"
#include "common/base/try.h"
#include "sqlgateway/storage/tables/checkpoint.h"
#include "sqlgateway/storage/tables/commit_text.h"
#include "sqlgateway/storage/tables/conflict.h"
#include "sqlgateway/storage/tables/log_reader.h"
#include "sqlgateway/storage/tables/protocol_rules.h"
#include "sqlgateway/storage/tables/table_log.h"

namespace tusk::sql::tables {

namespace {

constexpr int kMaxCommitAttempts = 100;
constexpr uint64_t kMaxPauseMillis = 10;

class TableCommit {
 public:
  TableCommit(dfs::FileSystem& fs, const Change& change, const Author& author)
      : fs_(change.files ? *change.files : fs),
        change_(change),
        author_(author),
        seen_(change.base == nullptr ? -1 : change.base->version),
        seen_inode_(change.base == nullptr ? 0 : change.base->log_inode),
        seen_ms_(change.base == nullptr ? 0 : change.base->time_ms) {}
  ~TableCommit() { Discard(); }
  TableCommit(const TableCommit&) = delete;

  // The entry, under a name that nobody reads; again where it must tell a later time than a version that has come since.
  Status Write() {
    if (change_.only_checks) return OkStatus();
    if (!unfinished_.empty() && (!tells_time_ || written_ms_ > seen_ms_)) return OkStatus();
    // A table that cannot be made leaves no folder.
    if (change_.base == nullptr) TUSK_TRY(CommitText(change_, author_, 0).status());
    const std::string name = unfinished_.empty() ? UnfinishedName() : unfinished_;
    // Only a new table makes its folder: one that was dropped stays away.
    const auto entry =
        fs_.Create(LogFolder(change_.folder) + "/" + name,
                   {.overwrite = true, .create_parents = change_.base == nullptr, .bytes_follow = true, .durable = true});
    if (!entry.ok()) return WriteError(entry.status());
    unfinished_ = name;
    // VACUUM compares the times of removals with the NameNode's clock, so they are taken from it.
    written_ms_ = std::max((*entry)->file().modified_ms, tells_time_ ? seen_ms_ + 1 : 0);
    TUSK_ASSIGN(const std::string lines, CommitText(change_, author_, written_ms_));
    Status written = (*entry)->Write(lines);
    if (written.ok()) written = (*entry)->Close();
    return written.ok() ? written : WriteError(written);
  }

  // What others have committed, and whether this commit is among it. kAborted, kAlreadyExists: it cannot be put on top.
  Status CatchUp() {
    TUSK_ASSIGN(const std::vector<LogFile> files, ListLog(fs_, change_.folder, seen_ < 0 ? "" : VersionPrefix(seen_)));
    uint64_t inode = 0;
    Status verdict;
    std::vector<DataFile> concurrent;
    for (const LogFile& file : files) {
      if (file.log.kind == LogName::Kind::kCommit && file.log.version == seen_) inode = file.inode.value();
    }
    has_lost_track_ = inode != seen_inode_;
    if (inode != seen_inode_)
      return Aborted(change_.folder +
                     " has been made anew meanwhile, or changed beyond what its log keeps; run the statement again");
    for (const LogFile& file : files) {
      if (change_.base == nullptr && file.log.kind == LogName::Kind::kCheckpoint)
        return AlreadyExists(change_.folder + " is a table already");
      if (file.log.kind != LogName::Kind::kCommit || file.log.version <= seen_) continue;
      if (change_.base != nullptr && file.log.version != seen_ + 1) {
        return Corruption("the log of " + change_.folder + " lacks " + CommitName(seen_ + 1) + ", but has " + file.name);
      }
      TUSK_ASSIGN(const CommitEntry entry, ReadCommitFile(fs_, change_.folder, file.name));
      seen_ = file.log.version;
      seen_inode_ = file.inode.value();
      seen_ms_ = std::max(file.modified_ms, entry.info.in_commit_ms.value_or(0));
      if (entry.info.id == author_.id) {
        found_ = seen_;
        return OkStatus();
      }
      if (!verdict.ok()) continue;
      if (change_.base == nullptr) return AlreadyExists(change_.folder + " is a table already");
      verdict = CheckRebase(change_, entry);
      NoteConcurrentRows(entry, &concurrent);
    }
    return verdict.ok() && !concurrent.empty() ? change_.check_concurrent_rows(concurrent) : verdict;
  }

  // Whether this commit's own entry has its name in the log, at the place to which `moves` take the table.
  Result<bool> IsPublishedAfter(const std::vector<dfs::RenameStep>& moves) const {
    const std::string folder = dfs::PathAfterRenames(moves, change_.folder);
    TUSK_ASSIGN(const bool exists, fs_.Exists(LogFolder(folder) + "/" + CommitName(seen_ + 1)));
    if (!exists) return false;
    TUSK_ASSIGN(const CommitEntry entry, ReadCommitFile(fs_, folder, CommitName(seen_ + 1)));
    return entry.info.id == author_.id;
  }

  // A step that is still on its way finds nothing to rename.
  void Discard() {
    if (!unfinished_.empty()) (void)fs_.Delete(LogFolder(change_.folder) + "/" + unfinished_, false, dfs::Trash::kSkip);
    unfinished_.clear();
  }
  dfs::RenameStep Step() const {
    CHECK(!unfinished_.empty()) << "the log entry of " << change_.folder << " must be written before it is published";
    CHECK(!found_) << "a commit that is already in the log of " << change_.folder << " must not be published again";
    return {LogFolder(change_.folder) + "/" + unfinished_, LogFolder(change_.folder) + "/" + CommitName(seen_ + 1)};
  }
  std::vector<dfs::PathCondition> Conditions() const { return IsNewestVersion(change_.folder, seen_, seen_inode_); }
  int64_t Done() {  // the step was taken; which version it is
    if (change_.only_checks) return seen_;
    unfinished_.clear();
    return seen_ + 1;
  }
  std::optional<int64_t> found() const { return found_; }
  // The log no longer has the versions among which CatchUp would have found this commit.
  bool has_lost_track() const { return has_lost_track_; }
  int64_t seen() const { return seen_; }
  const Change& change() const { return change_; }

 private:
  Status WriteError(const Status& status) const {
    if (status.code() == Code::kNotFound) return NotFound(change_.folder + " is no table any more");
    return status.WithContext("cannot write to the log of " + change_.folder);
  }

  // The files that a compaction replaces stay in the list, because its own files are not noted.
  void NoteConcurrentRows(const CommitEntry& entry, std::vector<DataFile>* files) const {
    if (!change_.check_concurrent_rows) return;
    for (const Removal& removal : entry.removed) {
      if (removal.data_change) std::erase_if(*files, [&removal](const DataFile& file) { return file.path == removal.file.path; });
    }
    for (const Addition& addition : entry.added) {
      if (addition.data_change) files->push_back(addition.file);
    }
  }

  dfs::FileSystem& fs_;
  const Change& change_;
  const Author& author_;
  const bool tells_time_ = HasInCommitTimes(change_.metadata ? *change_.metadata : change_.base->metadata);
  int64_t seen_;  // the newest version that is known
  uint64_t seen_inode_;
  int64_t seen_ms_;
  std::string unfinished_;
  int64_t written_ms_ = 0;
  std::optional<int64_t> found_;
  bool has_lost_track_ = false;
};

Status CheckChanges(const std::vector<Change>& changes, const std::string& id) {
  if (id.empty()) return InvalidArgument("a commit needs an id, by which it is found when it is repeated");
  std::set<std::string> folders;
  for (const Change& change : changes) {
    if (!folders.insert(change.folder).second) return InvalidArgument(change.folder + " is changed twice in one commit");
    if (change.base == nullptr && !change.metadata) return InvalidArgument("the new table " + change.folder + " needs columns");
  }
  return OkStatus();
}

using TableCommits = std::vector<std::unique_ptr<TableCommit>>;

// True: an earlier call with this id has committed, and each table knows where.
Result<bool> CatchUpAll(const TableCommits& tables) {
  Status verdict;
  bool found = false;
  for (const auto& table : tables) {
    const Status status = table->CatchUp();
    if (verdict.ok()) verdict = status;
    found = found || table->found().has_value();
  }
  if (!found) return verdict.ok() ? Result<bool>(false) : verdict;
  for (const auto& table : tables) {  // one that was looked at before the earlier call ended
    if (table->change().only_checks) continue;
    if (!table->found()) TUSK_TRY(table->CatchUp());
    if (!table->found())
      return Internal("the commit is in the log of another table, but not in that of " + table->change().folder);
  }
  return true;
}

std::vector<int64_t> FoundVersions(const TableCommits& tables) {
  std::vector<int64_t> versions;
  for (const auto& table : tables) versions.push_back(table->found().value_or(table->seen()));
  return versions;
}

// The step was taken.
std::vector<int64_t> NextVersions(const TableCommits& tables) {
  std::vector<int64_t> versions;
  for (const auto& table : tables) versions.push_back(table->Done());
  return versions;
}

// Whether a step with `moves` has happened although it reported an error. Another writer may have given the same names, so only
// the log entries count.
Result<bool> HasMoved(const TableCommits& tables, const std::vector<dfs::RenameStep>& moves) {
  for (const auto& table : tables) {
    if (table->change().only_checks) continue;
    TUSK_ASSIGN(const bool published, table->IsPublishedAfter(moves));
    if (published) return true;
  }
  return false;
}

// The entries get the time of the step, so readers of a moment find the commit in all of its tables or in none (point_in_time.h).
dfs::AtomicChange WithEntries(const TableCommits& tables, dfs::AtomicChange step) {
  std::vector<dfs::RenameStep> entries;
  for (const auto& table : tables) {
    if (table->change().only_checks) {
      std::ranges::copy(table->Conditions(), std::back_inserter(step.conditions));
    } else {
      entries.push_back(table->Step());
    }
  }
  step.renames.insert(step.renames.begin(), entries.begin(), entries.end());
  step.touched_renames += entries.size();
  return step;
}

// Finds out whether a step that has ended with `error` has happened all the same. After this it has, or never will.
Result<Committed> SettleStep(const TableCommits& tables, const std::vector<dfs::RenameStep>& moves, const Status& error) {
  if (std::ranges::all_of(tables, [](const auto& table) { return table->change().only_checks; })) return error;
  for (const auto& table : tables) table->Discard();
  if (!moves.empty()) {  // a log that has moved is not where it was
    TUSK_ASSIGN(const bool moved, HasMoved(tables, moves));
    if (moved) return Committed{NextVersions(tables)};
  }
  const Result<bool> happened = CatchUpAll(tables);
  if (happened.ok() && *happened) return Committed{FoundVersions(tables)};
  // Callers take kAborted for proof that nothing was committed, and a log that was cleaned up meanwhile proves nothing.
  if (std::ranges::none_of(tables, &TableCommit::has_lost_track)) TUSK_TRY(happened.status());
  return error.WithContext("cannot commit to " + tables.front()->change().folder);
}

Result<Committed> CommitAll(dfs::FileSystem& fs, const TableCommits& tables, const PlanStep& plan) {
  Random random(SecureRandom64());
  std::vector<dfs::RenameStep> renames;
  Status refused;
  for (int attempt = 0; attempt < kMaxCommitAttempts; ++attempt) {
    // Who lost waits less than a commit takes: who won has a new one to write first, which is when the others get their turn.
    if (attempt > 1) std::this_thread::sleep_for(std::chrono::milliseconds(random.Below(kMaxPauseMillis)));
    for (const auto& table : tables) TUSK_TRY(table->Write());
    TUSK_ASSIGN(const bool found, CatchUpAll(tables));
    if (found) return Committed{FoundVersions(tables)};
    for (const auto& table : tables) {
      TUSK_TRY(table->Write());
      if (table->change().await_files) TUSK_TRY(table->change().await_files());
    }
    TUSK_ASSIGN(const dfs::AtomicChange planned, plan());
    const dfs::AtomicChange step = WithEntries(tables, planned);
    const bool is_same = std::exchange(renames, step.renames) == step.renames;
    // Nobody has committed since, so the name that is taken is one that the moves give.
    if (is_same && refused.code() == Code::kAlreadyExists) return refused;
    Result<dfs::ChangeOutcome> outcome = dfs::ChangeAtomically(fs, step);
    if (outcome.ok()) return Committed{NextVersions(tables), std::move(*outcome)};
    refused = outcome.status();
    if (refused.code() != Code::kAlreadyExists && !dfs::IsFailedCondition(refused))
      return SettleStep(tables, planned.renames, refused);
  }
  const std::string busy =
      dfs::IsFailedCondition(refused) || tables.empty() ? refused.subject() : tables.front()->change().folder;
  return Aborted("others have committed to " + busy + " all the time; run the statement again");
}

}  // namespace

std::vector<dfs::PathCondition> IsNewestVersion(const std::string& folder, int64_t version, uint64_t log_inode) {
  std::vector<dfs::PathCondition> conditions{dfs::PathCondition::Absent(LogFolder(folder) + "/" + CommitName(version + 1))};
  if (log_inode != 0)
    conditions.push_back({.path = LogFolder(folder) + "/" + CommitName(version), .inode = dfs::InodeId(log_inode)});
  return conditions;
}

Result<std::vector<int64_t>> Commit(dfs::FileSystem& fs, const std::vector<Change>& changes, const std::string& id,
                                    const std::string& user, const CheckpointFormat& format,
                                    const std::vector<dfs::RenameStep>& moves) {
  if (changes.empty()) return std::vector<int64_t>();
  const PlanStep plan = [&moves]() -> Result<dfs::AtomicChange> { return dfs::AtomicChange{.renames = moves}; };
  TUSK_ASSIGN(Committed committed, CommitWith(fs, changes, id, user, format, plan));
  return std::move(committed.versions);
}

Result<Committed> CommitWith(dfs::FileSystem& fs, const std::vector<Change>& changes, const std::string& id,
                             const std::string& user, const CheckpointFormat& format, const PlanStep& plan) {
  TUSK_TRY(CheckChanges(changes, id));
  const Author author{id, user};
  TableCommits tables;
  for (const Change& change : changes) tables.push_back(std::make_unique<TableCommit>(fs, change, author));
  TUSK_ASSIGN(Committed committed, CommitAll(fs, tables, plan));
  const std::vector<int64_t>& versions = committed.versions;
  CHECK_EQ(versions.size(), changes.size());
  for (size_t i = 0; i < changes.size(); ++i) {
    const Metadata& metadata = changes[i].metadata ? *changes[i].metadata : changes[i].base->metadata;
    if (changes[i].only_checks || !IsCheckpointDue(metadata, versions[i])) continue;
    const auto write = [&fs, own = changes[i].files, folder = changes[i].folder, format, version = versions[i]] {
      const Status status = WriteCheckpoint(own ? *own : fs, folder, format, version);
      if (!status.ok()) LOG(WARNING) << "no checkpoint of " << folder << " at version " << version << ": " << status;
    };
    if (format.later) {
      format.later(write);
    } else {
      write();
    }
  }
  return committed;
}

}  // namespace tusk::sql::tables
