// A file is deleted only if all of this is proven:
//  - It is a closed, regular file in a directory of this table, and that directory is not the root of another table.
//  - It is a data file: the log has removed it, or its name is that of a Parquet file or a deletion vector.
//    In _change_data, its name is that of a Parquet file. Unless a user has asked, a Parquet file's name must be one of Tusk's.
//  - It is old enough by the NameNode's clock, and by this machine's.
//  - No version within the retention period refers to it. Files are compared by inode, since a file has many spellings.
// Any failure to list a directory, read the log or find a live file ends the run before the first deletion.
#include "sqlgateway/storage/tables/vacuum.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "dfs/client/expiry_time.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/storage/tables/checkpoint.h"
#include "sqlgateway/storage/tables/data_file_names.h"
#include "sqlgateway/storage/tables/deletion_vector.h"
#include "sqlgateway/storage/tables/file_addresses.h"
#include "sqlgateway/storage/tables/log_reader.h"
#include "sqlgateway/storage/tables/path_text.h"
#include "sqlgateway/storage/tables/protocol_rules.h"
#include "sqlgateway/storage/tables/schema_text.h"

namespace tusk::sql::tables {

namespace {

constexpr int64_t kWeekMillis = int64_t{7} * 24 * 3600 * 1000;

// The paths that the log names, absolute and without doubled slashes, "." and "..".
struct LoggedPaths {
  Metadata metadata;
  std::set<std::string> live;
  std::set<std::string> retained;  // removed within the retention period
  std::set<std::string> expired;   // removed before it
  bool covers_change_files = false;
};

std::string LexicalPath(const std::string& folder, std::string_view path) {
  return dfs::FollowLink("/", AbsolutePath(folder, path), "");
}

Status AddLoggedPaths(const dfs::FileSystem& fs, const std::string& folder, const DataFile& file, std::set<std::string>* paths) {
  TUSK_TRY(CheckAddresses(fs, file));
  paths->insert(LexicalPath(folder, file.path));
  if (file.deletion_vector.empty()) return OkStatus();
  const auto vector = ParseDeletionVector(file.deletion_vector);
  if (!vector.ok()) return vector.status().WithContext("cannot tell which deletion vector " + file.path + " has");
  if (!vector->path.empty()) paths->insert(LexicalPath(folder, vector->path));
  return OkStatus();
}

// A change file belongs to one version, and no checkpoint names it. So all versions within the retention period are read.
Status AddChangeFiles(dfs::FileSystem& fs, const std::string& folder, int64_t retained_since_ms, LoggedPaths* paths) {
  TUSK_ASSIGN(const bool has_change_files, fs.Exists(folder + "/" + std::string(kChangeDataDirectory)));
  if (!has_change_files && !paths->metadata.configuration.contains("delta.enableChangeDataFeed")) return OkStatus();
  TUSK_ASSIGN(const std::vector<LogFile> log, ListLog(fs, folder, ""));
  for (const VersionTime& version : CommitTimes(log)) {
    if (version.time_ms < retained_since_ms) continue;
    TUSK_ASSIGN(const CommitEntry entry, ReadCommitFile(fs, folder, CommitName(version.version)));
    for (const ChangeFile& change : entry.change_files) TUSK_TRY(AddLoggedPaths(fs, folder, change.file, &paths->retained));
  }
  paths->covers_change_files = true;
  return OkStatus();
}

Result<LoggedPaths> ReadLoggedPaths(dfs::FileSystem& fs, const std::string& folder, const CheckpointFormat& format,
                                    const Snapshot& snapshot, int64_t retained_since_ms) {
  LoggedPaths paths{snapshot.metadata, {}, {}, {}};
  for (const DataFile& file : snapshot.files) TUSK_TRY(AddLoggedPaths(fs, folder, file, &paths.live));
  TUSK_ASSIGN(const ListedPlan listed, PlanFromHint(fs, folder, snapshot.version));
  const auto take = [&](const CommitEntry& entry) -> Status {
    for (const Removal& removal : entry.removed) {
      const bool has_expired = removal.deleted_ms <= retained_since_ms;
      // The removal of another cluster's file proves nothing about the file that has the same path here.
      if (has_expired && !CheckAddresses(fs, removal.file).ok()) continue;
      TUSK_TRY(AddLoggedPaths(fs, folder, removal.file, has_expired ? &paths.expired : &paths.retained));
    }
    return OkStatus();
  };
  if (!listed.plan.checkpoint_files.empty()) {
    TUSK_TRY(ReadCheckpoint(fs, folder, format, listed.plan.checkpoint_files,
                            [&](std::string&& lines, const std::string& file) -> Result<std::vector<Sidecar>> {
                              TUSK_ASSIGN(CommitEntry entry, ReadCommit(lines, file));
                              if (Status taken = take(entry); !taken.ok()) return taken;
                              return std::move(entry.sidecars);
                            }));
  }
  for (const LogFile& commit : listed.plan.commits) {
    TUSK_ASSIGN(const CommitEntry entry, ReadCommitFile(fs, folder, commit.name));
    TUSK_TRY(take(entry));
  }
  TUSK_TRY(AddChangeFiles(fs, folder, retained_since_ms, &paths));
  return paths;
}

// "_delta_log" and what is not finished; a partition may be "_column=value".
bool IsHidden(std::string_view name) { return (name.starts_with('_') || name.starts_with('.')) && name.find('=') == name.npos; }

bool HasDataFileName(std::string_view name, const VacuumOptions& options) {
  if (name.ends_with(".parquet")) return options.deletes_foreign_files || IsNamedByTusk(name);
  return name.starts_with("deletion_vector_") && name.ends_with(".bin");
}

// A subdirectory is the table's if it is named after a partition column, or if the log names a file below it.
bool IsDirectoryOfTable(const std::string& path, const LoggedPaths& logged) {
  const std::string name = DecodePath(dfs::PathName(path)), below = path + "/";
  for (const Field& field : logged.metadata.fields) {
    if (std::ranges::count(logged.metadata.partition_columns, field.name) == 0) continue;
    if (name.starts_with(field.name + "=") || name.starts_with(PhysicalName(field) + "=")) return true;
  }
  return std::ranges::any_of(std::array{&logged.live, &logged.retained, &logged.expired}, [&below](const auto* paths) {
    const auto next = paths->lower_bound(below);
    return next != paths->end() && next->starts_with(below);
  });
}

using FilesByPath = std::map<std::string, dfs::FileStatus>;

// Symlinks are neither followed nor listed.
Status ListTableFiles(dfs::FileSystem& fs, const std::string& directory, bool is_root, const LoggedPaths& logged,
                      FilesByPath* files) {
  TUSK_ASSIGN(const std::vector<dfs::FileStatus> children, fs.List(directory));
  const auto is_log = [](const dfs::FileStatus& child) { return dfs::PathName(child.path) == "_delta_log"; };
  if (!is_root && std::ranges::any_of(children, is_log)) return OkStatus();
  for (const dfs::FileStatus& child : children) {
    const bool has_changes =
        is_root && logged.covers_change_files && child.is_directory && dfs::PathName(child.path) == kChangeDataDirectory;
    if ((IsHidden(dfs::PathName(child.path)) && !has_changes) || !child.symlink.empty()) continue;
    if (!child.is_directory) {
      files->emplace(child.path, child);
    } else if (has_changes || IsDirectoryOfTable(child.path, logged)) {
      TUSK_TRY(ListTableFiles(fs, child.path, false, logged, files));
    }
  }
  return OkStatus();
}

// A path that the listing lacks may still lead to a listed file, through a symlink or another name of the table's directory.
Result<std::set<uint64_t>> InodesInUse(dfs::FileSystem& fs, const LoggedPaths& logged, const FilesByPath& listed) {
  std::set<uint64_t> inodes;
  for (const auto* paths : {&logged.live, &logged.retained}) {
    for (const std::string& path : *paths) {
      const auto known = listed.find(path);
      const Result<dfs::FileStatus> file = known != listed.end() ? known->second : fs.Stat(path);
      if (file.ok()) {
        inodes.insert(file->inode.value());
      } else if (file.status().code() != Code::kNotFound) {
        return file.status();
      } else if (paths == &logged.live) {
        return FailedPrecondition("the log names the file " + path +
                                  ", which does not exist and may have been renamed; put it back, then run VACUUM again");
      }
    }
  }
  return inodes;
}

Result<int64_t> RetentionOf(const Metadata& metadata, const VacuumOptions& options) {
  const int64_t remembered_ms = IntervalSetting(metadata, "delta.deletedFileRetentionDuration", kWeekMillis);
  if (remembered_ms == kForeverMillis)
    return InvalidArgument("its delta.deletedFileRetentionDuration is not understood; write it like 'interval 30 days'");
  const int64_t kept_ms = options.kept_ms.value_or(remembered_ms);
  if (kept_ms >= 0 && kept_ms <= remembered_ms) return kept_ms;
  return InvalidArgument("cannot keep deleted files for " + std::to_string(kept_ms / 3'600'000) +
                         " hours; the table remembers them for " + std::to_string(remembered_ms / 3'600'000) +
                         ": set its delta.deletedFileRetentionDuration first");
}

Result<std::vector<dfs::FileStatus>> FindUnreferencedFiles(dfs::FileSystem& fs, const std::string& location,
                                                           const CheckpointFormat& format, const VacuumOptions& options,
                                                           int64_t now_ms) {
  TUSK_ASSIGN(const std::string folder, dfs::NormalizePath(location));
  TUSK_ASSIGN(const SnapshotPtr before, Latest(fs, folder, format));
  TUSK_TRY(CheckWritable(before->protocol, before->metadata, {}));
  TUSK_ASSIGN(const int64_t kept_ms, RetentionOf(before->metadata, options));
  TUSK_ASSIGN(LoggedPaths logged, ReadLoggedPaths(fs, folder, format, *before, now_ms - kept_ms));
  FilesByPath listed;
  TUSK_TRY(ListTableFiles(fs, folder, true, logged, &listed));
  // The log is read again after the listing, to find what was committed meanwhile.
  TUSK_ASSIGN(const SnapshotPtr after, Latest(fs, folder, format, before));
  if (after->metadata != before->metadata) return Aborted("the table was altered or replaced meanwhile; run VACUUM again");
  if (after != before) {
    TUSK_ASSIGN(logged, ReadLoggedPaths(fs, folder, format, *after, now_ms - kept_ms));
  }
  TUSK_ASSIGN(const std::set<uint64_t> in_use, InodesInUse(fs, logged, listed));
  std::vector<dfs::FileStatus> unreferenced;
  for (const auto& [path, file] : listed) {
    const bool was_removed = logged.expired.contains(path);
    if (in_use.contains(file.inode.value()) || file.under_construction) continue;
    if (!was_removed && !HasDataFileName(dfs::PathName(path), options)) continue;
    // A file that the log does not know may belong to an open transaction, however short the table's retention period is.
    if (file.modified_ms <= now_ms - (was_removed ? kept_ms : std::max(kept_ms, kWeekMillis))) unreferenced.push_back(file);
  }
  return unreferenced;
}

// Reading the NameNode's clock changes the namespace, so it is read only if this machine's clock finds something to delete.
Result<std::vector<dfs::FileStatus>> FindExpiredFiles(dfs::FileSystem& fs, const std::string& folder,
                                                      const CheckpointFormat& format, const VacuumOptions& options) {
  const int64_t local_ms = options.now_ms.value_or(Clock::System().WallMillis());
  TUSK_ASSIGN(std::vector<dfs::FileStatus> files, FindUnreferencedFiles(fs, folder, format, options, local_ms));
  if (files.empty()) return files;
  TUSK_ASSIGN(const int64_t now_ms, dfs::ExpiryTime(fs, LogFolder(folder), local_ms));
  if (now_ms == local_ms) return files;
  return FindUnreferencedFiles(fs, folder, format, options, now_ms);
}

}  // namespace

Result<Vacuumed> Vacuum(dfs::FileSystem& fs, const std::string& folder, const CheckpointFormat& format,
                        const VacuumOptions& options) {
  const auto unreferenced = FindExpiredFiles(fs, folder, format, options);
  if (!unreferenced.ok()) return unreferenced.status().WithContext("VACUUM has deleted nothing in " + folder);
  Vacuumed vacuumed;
  for (const dfs::FileStatus& file : *unreferenced) {
    if (!options.dry_run) TUSK_TRY(fs.Delete(file.path, false, dfs::Trash::kSkip));
    vacuumed.paths.push_back(file.path);
    vacuumed.bytes += file.length;
  }
  return vacuumed;
}

}  // namespace tusk::sql::tables
