#include "tests/faults/simulation/tables/backup_operator.h"

#include <glog/logging.h>

#include "cluster/backup/full/create.h"
#include "cluster/backup/full/expiry.h"
#include "cluster/backup/full/restore_files.h"
#include "common/base/clock.h"
#include "common/base/try.h"
#include "common/rpc/leader_client.h"
#include "dfs/protocol/path.h"
#include "mapreduce/client/staging_layout.h"
#include "mapreduce/protocol/settings.h"

namespace tusk::sim {

namespace backup = cluster::backup;

namespace {

// So few give each backup several segments.
constexpr size_t kSegmentItems = 40;

backup::Key KeyOfRun() { return {std::string(32, 'k')}; }

// The faults can keep a part of the repository from being read, but only for a while.
Status CheckNothingIsLost(const Result<backup::RestoredFiles>& restored) {
  TUSK_TRY(restored.status());
  return restored->lost.empty() ? OkStatus() : Unavailable("the restore has lost " + restored->lost.front());
}

}  // namespace

dfs::ClientOptions ClientOptionsLike(const dfs::FileSystem& fs) {
  dfs::ClientOptions options;
  options.namenodes = fs.NameNodes();
  options.namenode = options.namenodes.front();
  options.user = mr::UserOfFileSystem(fs);
  return options;
}

std::unique_ptr<backup::Objects> ObjectsAt(const backup::Place& place, std::shared_ptr<dfs::FileSystem> fs) {
  auto objects = backup::OpenObjects(place, std::move(fs));
  CHECK(objects.ok()) << objects.status();
  return *std::move(objects);
}

// Backups leave out what has the prefix of a restore, so the repository does not contain itself.
BackupOperator::BackupOperator(std::shared_ptr<dfs::FileSystem> fs, StoredTables& tables)
    : fs_(std::move(fs)),
      tables_(tables),
      run_(tables.run()),
      config_(config::Config::Defaults({mr::kMapReduceSettings})),
      calls_(ClientOptionsLike(*fs_)),
      place_{"hdfs://" + rpc::AddressListText(fs_->NameNodes()), std::string(backup::kRestoringPrefix) + "repository"},
      objects_(ObjectsAt(place_, fs_)) {
  flags_.repository = place_.path;
  flags_.parts = {"files"};
  flags_.is_local = true;
}

backup::Context BackupOperator::ContextOf(backup::Repository& repository) {
  return {flags_, config_, fs_, calls_, place_, repository, kSegmentItems};
}

Status BackupOperator::Step(const std::function<void()>& promised) {
  if (run_.backup_since.empty()) return Create(promised);
  switch (run_.random.Below(4)) {
    case 0: return Expire();
    case 1: return CheckAnyByPath();
    default: return Create(promised);
  }
}

Status BackupOperator::Create(const std::function<void()>& promised) {
  flags_.is_full = run_.random.OneIn(8);
  const uint64_t since = run_.history.BeginRead();
  backup::Repository repository(*objects_, KeyOfRun());
  const auto finished = [&](const backup::FinishedBackup& one) {
    LOG(INFO) << "simulation: the backup " << backup::IdText(one.id) << " is finished, " << one.summary;
    if (one.is_partial) return;
    if (!run_.backup_since.emplace(one.id, since).second) run_.history.Break("two backups have the id " + backup::IdText(one.id));
    promised();
  };
  return backup::CreateBackup(ContextOf(repository), {.finished = finished});
}

Status BackupOperator::Expire() {
  flags_.keep = static_cast<uint32_t>(1 + run_.random.Below(2));
  flags_.older_than = run_.random.OneIn(3) ? "2s" : "";
  backup::Repository repository(*objects_, KeyOfRun());
  TUSK_ASSIGN(const backup::ExpiryChoice choice, backup::BackupsToExpire(repository, flags_, Clock::System().WallMillis()));
  const std::vector<BackupId>& ids = choice.expired;
  for (const BackupId id : ids) LOG(INFO) << "simulation: the backup " << backup::IdText(id) << " expires";
  run_.expired_backups.insert(ids.begin(), ids.end());
  return backup::Expire(repository, ids).status();
}

Result<std::vector<BackupOperator::BackupId>> BackupOperator::ListKept() {
  const auto acknowledged = run_.backup_since;
  TUSK_ASSIGN(const std::vector<backup::Backup> backups, backup::Repository(*objects_).List());
  std::vector<BackupId> kept;
  for (const backup::Backup& one : backups) {
    if (one.state == backup::Backup::State::kComplete && !run_.expired_backups.contains(one.id)) kept.push_back(one.id);
  }
  for (const auto& [id, since] : acknowledged) {
    if (!run_.expired_backups.contains(id) && std::ranges::count(kept, id) == 0)
      run_.history.Break("the backup " + backup::IdText(id) + " is lost");
  }
  return kept;
}

Status BackupOperator::CheckAnyByPath() {
  TUSK_ASSIGN(const std::vector<BackupId> kept, ListKept());
  if (kept.empty()) return OkStatus();
  return CheckByPath(kept[run_.random.Below(kept.size())]);
}

Status BackupOperator::CheckByPath(BackupId id) {
  backup::Repository repository(*objects_, KeyOfRun());
  TUSK_ASSIGN(const backup::Backup chosen, repository.Choose(backup::IdText(id)));
  TUSK_ASSIGN(const backup::Index index, repository.ReadIndex(chosen));
  const std::string copy = "/restored-" + std::to_string(run_.random());
  LOG(INFO) << "simulation: restores the backup " << backup::IdText(id) << " as " << copy;
  TUSK_ASSIGN(const auto parents, backup::FindWithParents(repository, id, index, kWarehouse));
  TUSK_TRY(CheckNothingIsLost(backup::RestorePath(ContextOf(repository), id, index, parents, copy)));
  TUSK_TRY(CheckRows(id, copy));
  return fs_->Delete(copy, true, dfs::Trash::kSkip).status();
}

Status BackupOperator::MoveRepositoryToDisk() {
  const backup::Place place{"", "/sim/repository"};
  std::unique_ptr<backup::Objects> local = ObjectsAt(place, fs_);
  TUSK_ASSIGN(const backup::ObjectSizes directories, objects_->List(""));
  for (const auto& directory : directories) {
    TUSK_ASSIGN(const backup::ObjectSizes objects, objects_->List(directory.first));
    for (const auto& [object, size] : objects) {
      if (object.ends_with(".tmp")) continue;
      const std::string name = directory.first + "/" + object;
      TUSK_ASSIGN(const std::string bytes, objects_->Get(name, size));
      TUSK_TRY(local->Put(name, bytes));
    }
  }
  place_ = place;
  objects_ = std::move(local);
  return OkStatus();
}

Status BackupOperator::DeleteAllFiles() {
  TUSK_ASSIGN(const std::vector<dfs::SnapshottableDirectory> directories, fs_->SnapshottableDirectories());
  for (const dfs::SnapshottableDirectory& directory : directories) {
    TUSK_ASSIGN(const std::vector<dfs::SnapshotStatus> snapshots, fs_->Snapshots(directory.status.path));
    for (const dfs::SnapshotStatus& snapshot : snapshots)
      TUSK_TRY(fs_->DeleteSnapshot(directory.status.path, std::string(dfs::PathName(snapshot.status.path))));
  }
  TUSK_ASSIGN(const std::vector<dfs::FileStatus> entries, fs_->List("/"));
  for (const dfs::FileStatus& entry : entries) TUSK_TRY(fs_->Delete(entry.path, true, dfs::Trash::kSkip).status());
  return OkStatus();
}

Status BackupOperator::CheckAsWholeCluster(BackupId id) {
  backup::Repository repository(*objects_, KeyOfRun());
  TUSK_ASSIGN(const backup::Backup chosen, repository.Choose(backup::IdText(id)));
  TUSK_ASSIGN(const backup::Index index, repository.ReadIndex(chosen));
  TUSK_ASSIGN(const bool is_restored, fs_->Exists(kWarehouse));
  if (!is_restored) TUSK_TRY(CheckNothingIsLost(backup::RestoreAllFiles(ContextOf(repository), id, index)));
  return CheckRows(id, kWarehouse);
}

// A backup that was never acknowledged must be consistent too, but may be of any moment.
Status BackupOperator::CheckRows(BackupId id, const std::string& warehouse) {
  const Result<RowsByTable> view = tables_.ReadCopy(warehouse);
  if (view.status().code() == Code::kNotFound || view.status().code() == Code::kCorruption)
    run_.history.Break("the restored backup " + backup::IdText(id) + " is damaged: " + view.status().message());
  TUSK_TRY(view.status());
  const auto since = run_.backup_since.find(id);
  run_.history.CheckBackup(*view, since == run_.backup_since.end() ? 0 : since->second);
  return OkStatus();
}

}  // namespace tusk::sim
