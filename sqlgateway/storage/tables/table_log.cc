#include "sqlgateway/storage/tables/table_log.h"

#include <algorithm>

#include "common/base/time_text.h"
#include "common/base/try.h"
#include "sqlgateway/storage/tables/file_addresses.h"
#include "sqlgateway/storage/tables/log_reader.h"
#include "sqlgateway/storage/tables/protocol_rules.h"

namespace tusk::sql::tables {

namespace {

int64_t NumberSetting(const Metadata& metadata, const std::string& key) {
  const auto found = metadata.configuration.find(key);
  return found == metadata.configuration.end() ? 0 : std::strtoll(found->second.c_str(), nullptr, 10);
}

const LogFile* FindCommit(const std::vector<LogFile>& files, int64_t version) {
  const auto found = std::ranges::find_if(
      files, [&](const LogFile& file) { return file.log.kind == LogName::Kind::kCommit && file.log.version == version; });
  return found == files.end() ? nullptr : &*found;
}

// What a plan says, on top of `known`.
Result<SnapshotPtr> Carry(dfs::FileSystem& fs, const std::string& folder, const CheckpointFormat& format, const ReadPlan& plan,
                          const std::vector<LogFile>& files, const Snapshot* known) {
  Replay replay = known != nullptr ? Replay(*known) : Replay();
  if (!plan.checkpoint_files.empty()) {
    TUSK_TRY(ReadCheckpoint(fs, folder, format, plan.checkpoint_files,
                            [&](std::string&& lines, const std::string& file) -> Result<std::vector<Sidecar>> {
                              TUSK_ASSIGN(CommitEntry entry, ReadCommit(lines, file));
                              std::vector<Sidecar> sidecars = std::move(entry.sidecars);
                              replay.Apply(std::move(entry));
                              return sidecars;
                            }));
  }
  std::optional<int64_t> in_commit_ms;
  for (const LogFile& commit : plan.commits) {
    TUSK_ASSIGN(CommitEntry entry, ReadCommitFile(fs, folder, commit.name));
    in_commit_ms = entry.info.in_commit_ms;
    replay.Apply(std::move(entry));
  }
  auto finished = replay.Finish();
  if (!finished.ok()) return finished.status().WithContext("cannot read " + folder);
  auto snapshot = std::make_shared<Snapshot>(std::move(finished).value());
  TUSK_TRY(IgnoreStrayMapping(snapshot->protocol, &snapshot->metadata).WithContext("cannot read " + folder));
  const Status readable = CheckReadable(snapshot->protocol, snapshot->metadata);
  if (!readable.ok()) return readable.WithContext("cannot read " + folder);
  for (const DataFile& file : snapshot->files) {
    if (const Status own = CheckAddresses(fs, file); !own.ok()) return own.WithContext("cannot read " + folder);
  }

  snapshot->version = plan.version;
  if (known != nullptr) snapshot->time_ms = known->time_ms;
  for (const VersionTime& time : CommitTimes(files)) {
    if (time.version == plan.version) snapshot->time_ms = std::max(time.time_ms, snapshot->time_ms + 1);
  }
  const LogFile* last = FindCommit(files, plan.version);
  if (last != nullptr) snapshot->log_inode = last->inode.value();
  if (HasInCommitTimes(snapshot->metadata)) {
    if (plan.commits.empty() && last != nullptr) {
      TUSK_ASSIGN(const CommitEntry entry, ReadCommitFile(fs, folder, last->name));
      in_commit_ms = entry.info.in_commit_ms;
    }
    if (in_commit_ms) snapshot->time_ms = *in_commit_ms;
  }
  return SnapshotPtr(std::move(snapshot));
}

// The last version made at or before a time, of versions in order; -1: none.
Result<int64_t> LastUntil(int64_t first, int64_t end, int64_t time_ms,
                          const std::function<Result<int64_t>(int64_t version)>& time_of) {
  int64_t low = first - 1;
  for (int64_t high = end; high - low > 1;) {
    const int64_t middle = low + (high - low) / 2;
    TUSK_ASSIGN(const int64_t made_ms, time_of(middle));
    (made_ms <= time_ms ? low : high) = middle;
  }
  return low < first ? -1 : low;
}

}  // namespace

Result<SnapshotPtr> Latest(dfs::FileSystem& fs, const std::string& folder, const CheckpointFormat& format, SnapshotPtr known) {
  if (known != nullptr) {
    TUSK_ASSIGN(const std::vector<LogFile> files, ListLog(fs, folder, VersionPrefix(known->version)));
    const LogFile* last = FindCommit(files, known->version);
    if (known->log_inode == (last == nullptr ? 0 : last->inode.value())) {
      TUSK_ASSIGN(const ReadPlan plan, PlanRead(folder, files, known->version, kNewest));
      if (plan.version == known->version) return known;
      return Carry(fs, folder, format, plan, files, known.get());
    }
  }
  for (int attempt = 0;; ++attempt) {
    TUSK_ASSIGN(const ListedPlan listed, PlanFromHint(fs, folder, kNewest));
    auto snapshot = Carry(fs, folder, format, listed.plan, listed.files, nullptr);
    // A file that was listed and is gone has been cleaned up behind a newer checkpoint.
    if (snapshot.ok() || snapshot.status().code() != Code::kNotFound || attempt == 3) return snapshot;
  }
}

Result<SnapshotPtr> AtVersion(dfs::FileSystem& fs, const std::string& folder, const CheckpointFormat& format, int64_t version) {
  if (version < 0) return NotFound(folder + " has no version " + std::to_string(version) + "; the first is 0");
  TUSK_ASSIGN(const ListedPlan listed, PlanFromHint(fs, folder, version));
  return Carry(fs, folder, format, listed.plan, listed.files, nullptr);
}

Result<SnapshotPtr> AtTime(dfs::FileSystem& fs, const std::string& folder, const CheckpointFormat& format, int64_t time_ms) {
  TUSK_ASSIGN(const SnapshotPtr latest, Latest(fs, folder, format, nullptr));
  if (latest->time_ms <= time_ms) return latest;
  TUSK_ASSIGN(const std::vector<LogFile> files, ListLog(fs, folder, ""));
  const std::vector<VersionTime> times = CommitTimes(files);
  if (times.empty()) return NotFound("the times of the versions of " + folder + " have been cleaned up with its log");

  // Commits from a version on may say their time themselves; those before have the times of their files.
  const int64_t first = times.front().version, end = latest->version + 1;
  const Metadata& metadata = latest->metadata;
  int64_t told_from = end;
  if (HasInCommitTimes(metadata))
    told_from = std::max(first, NumberSetting(metadata, "delta.inCommitTimestampEnablementVersion"));
  int64_t version = -1;
  if (told_from < end && time_ms >= NumberSetting(metadata, "delta.inCommitTimestampEnablementTimestamp")) {
    TUSK_ASSIGN(version, LastUntil(told_from, end, time_ms, [&](int64_t each) -> Result<int64_t> {
                  TUSK_ASSIGN(const CommitEntry entry, ReadCommitFile(fs, folder, CommitName(each)));
                  return entry.info.in_commit_ms.value_or(entry.info.time_ms);
                }));
  } else {
    for (const VersionTime& time : times) {
      if (time.version < told_from && time.time_ms <= time_ms) version = time.version;
    }
  }
  if (version < 0) {
    return NotFound(folder + " did not exist at " + TimeText(time_ms) + ", or is not known so far back; its log begins at " +
                    TimeText(times.front().time_ms));
  }
  return AtVersion(fs, folder, format, version);
}

}  // namespace tusk::sql::tables
