#include "cluster/backup/full/create.h"

#include <cstdio>
#include <optional>

#include "cluster/backup/full/cut.h"
#include "cluster/backup/full/lines.h"
#include "cluster/backup/full/reuse.h"
#include "cluster/backup/full/root_marks.h"
#include "cluster/backup/full/survey.h"
#include "cluster/backup/full/transfer_job.h"
#include "cluster/backup/restore_target.h"
#include "common/base/clock.h"
#include "common/base/try.h"
#include "common/storage/crc32c.h"
#include "common/text/hex.h"
#include "dfs/client/expiry_time.h"
#include "dfs/protocol/path.h"
#include "dfs/protocol/settings.h"
#include "mapreduce/distcp/parallel.h"
#include "workflow/protocol/settings.h"

namespace tusk::cluster::backup {
namespace {

std::string SnapshotPrefixOf(const Place& place) {
  const std::string name = place.account.endpoint + place.server + place.path;
  return "tusk-backup-" + text::FixedWidthHex(storage::Crc32c(std::as_bytes(std::span(name))), 8) + "-";
}

// Most clusters have none. One that is only down shows by its setting, or by the previous backup.
Result<bool> BacksUpScheduler(const Context& context, const std::optional<Backup>& newest) {
  if (!context.flags.parts.empty()) return context.Wants(kSchedulerObject);
  const std::string addresses = context.config.Get(flow::kSchedulerAddress);
  if (addresses != flow::kSchedulerAddress.default_text || (newest && newest->manifest.Has(kSchedulerObject))) return true;
  // For a local cluster with a subnet of its own, the default address is that of another cluster.
  const std::string namenode = context.config.Get(dfs::kNameNodeAddress);
  if (namenode.starts_with("127.") && !namenode.starts_with("127.0.0.")) return false;
  TUSK_ASSIGN(const auto listener, FindListener(addresses));
  return listener.has_value();
}

Result<Origin> ChooseOrigin(const Context& context, const std::vector<Backup>& backups, uint64_t cluster_id,
                            const RootMarks& marks) {
  const std::optional<uint64_t> line = ChooseLine(backups, {cluster_id, marks.is_trial ? "" : marks.restored});
  if (!line && !context.flags.is_new_cluster && marks.is_trial) {
    return FailedPrecondition("this cluster is a trial restore, and " + context.flags.repository +
                              " has the backups of another one; if it is to replace that one, run `tusk backups resume` first");
  }
  if (!line && !context.flags.is_new_cluster) {
    return FailedPrecondition(context.flags.repository +
                              " has the backups of another cluster. If that one is lost, restore it first. "
                              "Otherwise use another repository, or run `tusk backups create` once with --new-cluster");
  }
  return Origin{context.files->Uri(), cluster_id, line.value_or(0)};
}

class BackupWriter {
 public:
  BackupWriter(const Context& context, const CreateOptions& options, BackupId id)
      : context_(context), options_(options), id_(id) {}

  // `backups` are those before this one.
  Result<FinishedBackup> Write(const std::vector<Backup>& backups, const CutOptions& cut) {
    Repository::Rest rest;
    TUSK_ASSIGN(rest.parts, TakeCut(context_, cut));
    TUSK_ASSIGN(Index index, SurveyCluster(context_));
    index.revoked = options_.revoked;
    index.streams = options_.streams;
    const auto warn = [](const Status& damage) {
      std::fprintf(stderr, "copying more than usual: %s\n", damage.message().c_str());
    };
    TUSK_ASSIGN(const std::vector<BackupId> bases,
                FindStoredExtents(context_.repository, backups, {index.cluster_id, context_.flags.is_full, warn}, &stored_));
    TUSK_TRY(CopyFiles("/.snapshot/" + cut.snapshot));
    tally_.WriteTo(&index);
    rest.is_partial = lost_ > 0;
    rest.summary =
        "files: " + std::to_string(files_) + ", bytes: " + std::to_string(index.bytes) + ", copied: " + std::to_string(copied_);
    if (rest.is_partial) rest.summary += ", lost: " + std::to_string(lost_);
    if (!cut.has_coordinator) rest.summary += ", without znodes and sorted tables";
    if (!cut.has_scheduler) rest.summary += ", without flows";
    TUSK_TRY(context_.repository.Commit(id_, bases, index, rest));
    return FinishedBackup{id_, rest.summary, rest.is_partial};
  }

 private:
  Status CopyFiles(const std::string& snapshot) {
    SnapshotSurvey survey(context_, snapshot);
    Transfer transfer(context_, id_, Direction::kBackUp, 0);
    for (uint64_t number = 0;; ++number) {
      TUSK_ASSIGN(Segment segment, survey.NextSegment());
      if (segment.empty()) return OkStatus();
      files_ += static_cast<uint64_t>(std::ranges::count(segment, false, &Entry::is_directory));
      transfer.progress().SetLabel("create, " + std::to_string(files_) + " files");
      transfer.progress().Add(0);
      TUSK_ASSIGN(const std::vector<Batch> batches, PlanPacks(id_, snapshot, stored_, &segment));
      TUSK_ASSIGN(const std::vector<BatchResult> results, transfer.Run(batches));
      copied_ += TakeWrittenExtents(id_, results, &segment);
      for (const Entry& entry : segment) {
        if (!entry.is_lost) continue;
        ++lost_;
        if (options_.lost) options_.lost(entry.path);
      }
      tally_.Add(segment);
      TUSK_TRY(context_.repository.PutSegment(id_, number, segment));
    }
  }

  const Context& context_;
  const CreateOptions& options_;
  const BackupId id_;
  StoredExtents stored_;
  IndexTally tally_;
  uint64_t files_ = 0, lost_ = 0, copied_ = 0;
};

// The index has taken their place.
Status DeletePackContents(Objects& objects, BackupId id) {
  TUSK_ASSIGN(const ObjectSizes listed, objects.List(IdText(id)));
  std::vector<std::string> names;
  for (const auto& [name, size] : listed) {
    if (name.ends_with(kContentsSuffix)) names.push_back(ObjectName(id, name));
  }
  return mr::distcp::ParallelFor(names.size(), mr::distcp::kRequestThreads, [&](size_t at) { return objects.Delete(names[at]); });
}

Status DeleteSnapshotsUpTo(dfs::FileSystem& files, const std::string& prefix, const std::string& last) {
  TUSK_ASSIGN(const std::vector<dfs::SnapshotStatus> snapshots, files.Snapshots("/"));
  for (const dfs::SnapshotStatus& snapshot : snapshots) {
    const std::string name(dfs::PathName(snapshot.status.path));
    if (!name.starts_with(prefix) || name > last) continue;
    if (const Status deleted = files.DeleteSnapshot("/", name); deleted.code() != Code::kNotFound) TUSK_TRY(deleted);
  }
  return OkStatus();
}

}  // namespace

Status CreateBackup(const Context& context, const CreateOptions& options) {
  if (!context.Wants("files")) return InvalidArgument("every backup has the part files; name it too");
  dfs::FileSystem& files = *context.files;
  TUSK_ASSIGN(const dfs::BackupCalls::Facts facts, context.calls.Prepare());
  // An id from a clock that is ahead would make all earlier backups look old.
  TUSK_ASSIGN(const int64_t now_ms, dfs::ExpiryTime(files, "/", Clock::System().WallMillis()));
  TUSK_ASSIGN(const RootMarks marks, ReadRootMarks(files));
  // From here on, a cluster whose backups keep failing is reported.
  dfs::BackupRecord record = marks.backup.value_or(dfs::BackupRecord{now_ms});
  record.max_age_ms = options.max_age_ms;
  TUSK_TRY(files.SetXattr("/", record.ToXattr(), dfs::XattrWrite::kAny));

  TUSK_ASSIGN(const std::vector<Backup> backups, context.repository.List());
  TUSK_ASSIGN(const Origin origin, ChooseOrigin(context, backups, facts.cluster_id, marks));
  BackupId id = now_ms;
  std::optional<Backup> newest;
  for (const Backup& backup : backups) {
    // The order of the ids holds even if a clock was set back.
    id = std::max(id, backup.id + 1);
    if (!backup.is_restorable()) continue;
    TUSK_TRY(context.repository.CheckKey(backup));
    if (backup.origin.line == origin.line) newest = backup;
  }
  const std::string prefix = SnapshotPrefixOf(context.place);
  TUSK_ASSIGN(const bool has_scheduler, BacksUpScheduler(context, newest));
  TUSK_ASSIGN(id, context.repository.Begin(id, origin));
  const CutOptions cut{prefix + IdText(id), context.Wants(kCoordinatorObject), has_scheduler};
  TUSK_TRY(files.AllowSnapshots("/", true));
  const Result<FinishedBackup> written = BackupWriter(context, options, id).Write(backups, cut);
  if (written.ok() && options.finished) options.finished(*written);
  const Status deleted = DeleteSnapshotsUpTo(files, written.ok() ? prefix : cut.snapshot, cut.snapshot);
  TUSK_TRY(written.status());
  // Those that stay expire with the backup.
  static_cast<void>(DeletePackContents(context.repository.objects(), id));
  record = {written->is_partial ? record.complete_ms : now_ms, options.max_age_ms, IdText(id),
            written->is_partial ? "partial" : "complete"};
  TUSK_TRY(files.SetXattr("/", record.ToXattr(), dfs::XattrWrite::kAny).WithContext("cannot record the backup for the doctor"));
  return deleted.WithContext("cannot delete the snapshot /.snapshot/" + cut.snapshot);
}

}  // namespace tusk::cluster::backup
