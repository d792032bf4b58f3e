// The JobTracker as a state machine of its group: the job table and its snapshots on every member, and a Leadership for each term
// in which this member leads.
//
// Thread: jobtracker loop, but for Load and Stop, which block.
// Owner:  JobTracker, which also owns everything that the context refers to.
#pragma once

#include <list>
#include <memory>
#include <string>

#include "common/metadata/transfer.capnp.h"
#include "coordination/master/master_state.h"
#include "mapreduce/jobtracker/job_snapshots.h"
#include "mapreduce/jobtracker/leadership.h"

namespace tusk::mr::jobtracker {

class JobMaster final : public coordination::MasterState {
 public:
  struct Options {
    std::string directory;
    // A snapshot is written when the log has grown by this much, and by the size of the last snapshot.
    uint64_t snapshot_bytes = 0;
  };
  JobMaster(const MasterContext& context, storage::Disk& disk, Options options);

  Status Load();
  // Ends all background work. The group has been stopped, or was never started.
  void Stop();

  LogIndex applied() const override { return applied_; }
  void Apply(std::span<const coordination::raft::Entry> entries) override;
  void OnLead(Term term) override;
  void OnStepDown() override;
  Task<Result<coordination::SnapshotFile>> ExportSnapshot(LogIndex min_index) override;
  Task<Status> InstallSnapshot(coordination::SnapshotFile snapshot) override;

  void Tick();
  // Returns null unless this member serves. A request keeps its copy, so it may outlast the term.
  std::shared_ptr<Leadership> leadership() const;
  // Returns the leadership once a majority has confirmed it, so that what a request reads is not out of date. Errors: kNotLeader.
  Task<Result<std::shared_ptr<Leadership>>> ConfirmLeadership();
  // The leader's engine, or on a standby one that knows the jobs and which trackers are there.
  const Engine& engine() const { return leadership_ != nullptr ? leadership_->engine() : standby_; }
  Engine& standby() { return standby_; }
  const MasterContext& context() const { return context_; }

  Task<Status> SendBackupChunk(metadata::wire::ChunkRequest::Reader request, metadata::wire::ChunkReply::Builder reply);

 private:
  struct BackupCopy {
    LogIndex index = 0;
    std::string bytes;
    TimePoint last_used;
  };

  void Take(LoadedTable loaded);
  void BeginLeadership();
  Task<Result<StoredSnapshot>> WriteSnapshot();
  Task<void> Compact();
  Task<void> Retire(std::shared_ptr<Leadership> ended);

  const MasterContext& context_;
  const Options options_;
  JobTable table_;
  LogIndex applied_ = 0;
  Term applied_term_ = 1;
  Engine standby_;
  std::shared_ptr<Leadership> leadership_;
  Term last_led_ = 0;
  // After a forced recovery, the leadership begins only when this entry is applied. Otherwise it is 0.
  LogIndex lead_after_ = 0;
  // Ended terms whose coroutines may still run.
  std::list<std::shared_ptr<Leadership>> retiring_;

  // The store is used only on this pool's one thread.
  WorkerPool snapshot_thread_{{"jobtracker-snapshots", 1, 64}};
  SnapshotStore snapshots_;
  std::optional<StoredSnapshot> newest_snapshot_;
  uint64_t snapshot_bytes_ = 0, bytes_since_snapshot_ = 0;
  bool is_compacting_ = false;
  std::optional<BackupCopy> backup_;
  TaskGroup tasks_;
};

}  // namespace tusk::mr::jobtracker
