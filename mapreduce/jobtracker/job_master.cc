#include "mapreduce/jobtracker/job_master.h"

#include <glog/logging.h>

#include <algorithm>

#include "common/base/try.h"
#include "mapreduce/jobtracker/journal_backup.h"

namespace tusk::mr::jobtracker {
namespace {

constexpr std::chrono::seconds kSnapshotRetryPause{30};
constexpr std::chrono::minutes kBackupCopyLifetime{1};
constexpr size_t kMaxMapsFreedOnLoop = 20'000;

}  // namespace

JobMaster::JobMaster(const MasterContext& context, storage::Disk& disk, Options options)
    : context_(context),
      options_(std::move(options)),
      standby_(context.engine, table_),
      snapshots_(disk, options_.directory, context.group.log()),
      tasks_(context.loop) {}

Status JobMaster::Load() {
  TUSK_ASSIGN(LoadedTable loaded, snapshots_.Load());
  Take(std::move(loaded));
  return OkStatus();
}

void JobMaster::Take(LoadedTable loaded) {
  table_ = std::move(loaded.table);
  applied_ = loaded.index;
  applied_term_ = loaded.term;
  snapshot_bytes_ = loaded.snapshot_bytes;
  bytes_since_snapshot_ = 0;
  newest_snapshot_.reset();
}

void JobMaster::Stop() {
  const auto left = context_.loop.CallBlocking([this] {
    OnStepDown();
    return retiring_;
  });
  tasks_.CancelAndWait();
  for (const auto& ended : left) ended->tasks().CancelAndWait();
  snapshot_thread_.Stop();
}

void JobMaster::Apply(std::span<const coordination::raft::Entry> entries) {
  for (const coordination::raft::Entry& committed : entries) {
    applied_ = committed.index;
    applied_term_ = std::max(applied_term_, committed.term);
    if (committed.type != coordination::EntryType::kData) continue;
    Result<Entry> entry = Decode(*committed.payload);
    // To skip it would make this member's jobs differ from the others'.
    LOG_IF(FATAL, !entry.ok()) << "job journal, entry " << committed.index << ": " << entry.status();
    bytes_since_snapshot_ += committed.payload->size();
    if (leadership_ != nullptr) {
      leadership_->engine().Applied(committed.index, committed.term, std::move(*entry));
    } else {
      table_.Apply(committed.index, committed.term, std::move(*entry));
    }
    if (auto job = table_.TakeForgotten(); job != nullptr && job->maps.size() > kMaxMapsFreedOnLoop) {
      snapshot_thread_.TrySubmit([freed = std::move(job)]() mutable { freed.reset(); });
    }
  }
  if (leadership_ != nullptr) leadership_->shell().Applied(applied_);
  if (lead_after_ != 0 && applied_ >= lead_after_) BeginLeadership();
}

void JobMaster::OnLead(Term term) {
  // After a handover that failed. Attempts are numbered by their term, so two engines must not share one; Tick begins a new term.
  if (std::exchange(last_led_, term) == term) return;
  for (Fact& fact : FactsToDropJobs(table_, context_.group.forced_term(), "the JobTrackers were recovered by force")) {
    LOG_IF(WARNING, std::holds_alternative<JobForgotten>(fact))
        << JobOf(fact)
        << " is left out after the forced recovery, because it may have ended; its output and history tell whether it has";
    const Result<LogIndex> index = context_.group.Append(Encode(Entry{context_.clock.WallMillis(), std::move(fact)}));
    // Tick then begins another term, which tries again.
    lead_after_ = index.ok() ? *index : 0;
    if (!index.ok()) return;
  }
  if (lead_after_ == 0) BeginLeadership();
}

void JobMaster::BeginLeadership() {
  lead_after_ = 0;
  LOG(INFO) << "leads the JobTrackers in epoch " << last_led_ << ", with " << table_.unfinished().size() << " unfinished jobs";
  leadership_ = std::make_shared<Leadership>(context_, last_led_, table_, applied_);
  leadership_->Begin(standby_.trackers());
}

void JobMaster::OnStepDown() {
  lead_after_ = 0;
  if (leadership_ == nullptr) return;
  LOG(INFO) << "no longer leads the JobTrackers in epoch " << leadership_->engine().epoch();
  leadership_->shell().Stop();
  retiring_.push_back(leadership_);
  tasks_.Spawn(Retire(std::exchange(leadership_, nullptr)));
}

Task<void> JobMaster::Retire(std::shared_ptr<Leadership> ended) {
  co_await ended->tasks().CancelAndJoin();
  if (ended->tasks().running() == 0) retiring_.remove(ended);
}

std::shared_ptr<Leadership> JobMaster::leadership() const {
  const bool serves = leadership_ != nullptr && !leadership_->shell().stopping() && context_.group.serving();
  return serves ? leadership_ : nullptr;
}

Task<Result<std::shared_ptr<Leadership>>> JobMaster::ConfirmLeadership() {
  if (leadership() != nullptr && !context_.group.IsCurrent()) {
    const Status current = co_await context_.group.AwaitCurrent();
    TUSK_CO_TRY(current);
  }
  std::shared_ptr<Leadership> confirmed = leadership();
  if (confirmed == nullptr) co_return context_.group.NotLeader();
  co_return confirmed;
}

void JobMaster::Tick() {
  const TimePoint now = context_.clock.Now();
  standby_.ExpireTrackers(now);
  if (const auto serving = leadership()) {
    serving->engine().Tick(now, context_.clock.WallMillis());
    serving->shell().Pump();
  } else if (context_.group.serving() && lead_after_ == 0) {
    // The group still follows this member, but the engine of its term has stopped.
    context_.group.RaiseTerm(context_.group.term() + 1);
  }
  if (backup_ && now - backup_->last_used > kBackupCopyLifetime) backup_.reset();
  // The log must also grow by the size of the last snapshot, so that all snapshots together take linear time.
  if (!is_compacting_ && bytes_since_snapshot_ >= std::max(options_.snapshot_bytes, snapshot_bytes_)) {
    is_compacting_ = true;
    tasks_.Spawn(Compact());
  }
}

Task<void> JobMaster::Compact() {
  const Result<StoredSnapshot> written = co_await WriteSnapshot();
  if (!written.ok()) {
    LOG(WARNING) << "cannot write a snapshot of the jobs, so the log keeps growing: " << written.status();
    const Status slept = co_await SleepFor(kSnapshotRetryPause);
    if (!slept.ok()) co_return;
  }
  is_compacting_ = false;
}

Task<Result<StoredSnapshot>> JobMaster::WriteSnapshot() {
  const SnapshotPlan plan = PlanSnapshot(table_, applied_, applied_term_);
  const uint64_t covered = bytes_since_snapshot_;
  Result<StoredSnapshot> written = co_await snapshot_thread_.Run([this, &plan] { return snapshots_.Write(plan); });
  if (!written.ok()) co_return written;
  // One that was installed meanwhile may not be the state yet.
  if (written->index > applied_) co_return Aborted("a later snapshot of the jobs is being installed");
  newest_snapshot_ = *written;
  snapshot_bytes_ = written->bytes;
  bytes_since_snapshot_ -= std::min(bytes_since_snapshot_, covered);
  context_.group.ReleaseLog(written->index + 1);
  co_return written;
}

Task<Result<coordination::SnapshotFile>> JobMaster::ExportSnapshot(LogIndex min_index) {
  if (!newest_snapshot_ || newest_snapshot_->index < min_index) {
    const Result<StoredSnapshot> written = co_await WriteSnapshot();
    TUSK_CO_TRY(written.status());
  }
  coordination::SnapshotFile file{newest_snapshot_->index, newest_snapshot_->path};
  co_return file;
}

Task<Status> JobMaster::InstallSnapshot(coordination::SnapshotFile snapshot) {
  Result<LoadedTable> loaded =
      co_await snapshot_thread_.Run([this, &snapshot] { return snapshots_.Install(snapshot.path, snapshot.index); });
  TUSK_CO_TRY(loaded.status());
  CHECK(leadership_ == nullptr) << "a leader installs no snapshot";
  Take(std::move(*loaded));
  LOG(INFO) << "has installed the leader's snapshot of the jobs at entry " << applied_;
  co_return OkStatus();
}

// The copy is made in memory, so that a backup works on a full disk.
Task<Status> JobMaster::SendBackupChunk(metadata::wire::ChunkRequest::Reader request, metadata::wire::ChunkReply::Builder reply) {
  const uint64_t position = request.getPosition();
  if (position == 0) {
    const auto confirmed = co_await ConfirmLeadership();
    TUSK_CO_TRY(confirmed.status());
    const SnapshotPlan plan = PlanSnapshot(table_, applied_, applied_term_);
    Result<std::string> copy = co_await snapshot_thread_.Run([this, &plan] { return CopyJournal(snapshots_, plan); });
    TUSK_CO_TRY(copy.status());
    backup_ = BackupCopy{plan.index, std::move(*copy), {}};
  } else if (!backup_ || backup_->index != request.getIndex() || position >= backup_->bytes.size()) {
    co_return Aborted("this JobTracker no longer has that copy of the job journal");
  }
  const std::string_view chunk = std::string_view(backup_->bytes).substr(position, metadata::kChunkBytes);
  const bool is_last = position + chunk.size() == backup_->bytes.size();
  reply.setIndex(backup_->index);
  reply.setData(capnp::Data::Reader(reinterpret_cast<const kj::byte*>(chunk.data()), chunk.size()));
  reply.setNext(is_last ? 0 : position + chunk.size());
  backup_->last_used = context_.clock.Now();
  co_return OkStatus();
}

}  // namespace tusk::mr::jobtracker
