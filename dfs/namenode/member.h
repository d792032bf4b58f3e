// The NameNode as a member of its Raft group: connects the core to the MasterGroup, and runs the core's background work.
//
//   state        requests are               ends when
//   recovering   refused                    everything that was committed at the start is applied
//   standby      DataNodes' reports, reads  the group makes it the leader
//   leader       all served                 the group says so
//   installing   refused                    the leader's image is loaded; a new core is then recovering
//
// Thread: Open and Stop block, and run off the loop. Everything else runs on the loop.
// Owner:  NameNode. All that the constructor is given outlives it.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "common/metadata/space_watch.h"
#include "common/rpc/client.h"
#include "common/runtime/one_shot.h"
#include "common/runtime/task_group.h"
#include "coordination/master/master_group.h"
#include "dfs/namenode/core.h"
#include "dfs/namenode/image/snapshots.h"
#include "dfs/namenode/image/state_recovery.h"
#include "dfs/namenode/status_report.h"

namespace tusk::dfs::namenode {

class Member final : public coordination::MasterState, public ReplicatedLog {
 public:
  struct Options {
    CoreOptions core{};
    StatePlace place{};
    Namespace::Options state{};
    std::string image_directory{};
    std::chrono::milliseconds tick{};
    bool lists_peers = false;  // whether the configuration names other NameNodes
    // Gives a new core what lives outside the member: settings, tokens and the lookup of groups.
    std::function<void(Core&)> connect{};
    // Makes earlier releases refuse the directory.
    std::function<Status()> mark_stripes = OkStatus;
  };
  Member(LoopThread& loop, coordination::MasterGroup& group, metadata::SpaceWatch& space, observe::Metrics& metrics,
         Options options);
  ~Member() override;

  // Opens the applied state, or rebuilds it.
  Status Open();
  // On the loop, after the group has started.
  void Start();
  // Ends the background work, and all requests that wait. The group stops afterwards.
  void Stop();
  // After the loop has stopped: writes the applied state, so that the next start has little to apply.
  void Close();

  // Keeps the core from being replaced while a request uses it.
  class Pin {
   public:
    explicit Pin(Member& member) : member_(member) { ++member_.pins_; }
    ~Pin() { --member_.pins_; }
    Pin(const Pin&) = delete;
    Pin& operator=(const Pin&) = delete;

   private:
    Member& member_;
  };
  // Returns null while an image is being installed. Whoever uses the core after a co_await needs a Pin.
  Core* core() const { return installing_ ? nullptr : core_.get(); }
  bool recovered() const { return core() != nullptr && core_->recovered(); }
  bool leads() const { return core() != nullptr && core_->leads(); }
  // Whether a read needs no barrier: this is the only member.
  bool IsCurrent() const { return group_.IsCurrent(); }
  // The barrier of a linearizable read. It must be awaited without a Pin, because it may wait for an image to be installed.
  Task<Status> AwaitCurrent() { return group_.AwaitCurrent(); }
  // The same barrier, after which this member leads in the term in which it led before. Returns that term.
  Task<Result<coordination::Term>> ConfirmLead();
  const RecentEvents& events() const { return events_; }

  coordination::LogIndex applied() const override { return applied_; }
  void Apply(std::span<const coordination::raft::Entry> entries) override;
  void OnLead(coordination::Term term) override;
  void OnStepDown() override;
  std::string WhyNotReadyToLead() const override;
  Task<Result<coordination::SnapshotFile>> ExportSnapshot(coordination::LogIndex min_index) override;
  Task<Status> InstallSnapshot(coordination::SnapshotFile snapshot) override;

  Result<coordination::LogIndex> Append(std::vector<std::byte> payload) override;
  Task<Status> CatchUp() override;
  Task<Status> RaiseTerm(coordination::Term term) override;
  Status NotLeader() const override;
  bool has_peers() const override { return has_peers_; }
  std::vector<std::string> addresses() const override { return addresses_; }
  std::string own_address() const override { return own_address_; }

 private:
  Result<std::unique_ptr<Core>> LoadCore(std::unique_ptr<Namespace> state);
  void UseCore(std::unique_ptr<Core> core);
  Task<void> RecoverAsStandby();
  void FinishRecovery();
  void Tick();
  void CheckSpace();
  void MarkStripes();
  void RefreshMembers();
  Task<void> AnswerCatchUp(uint64_t id);
  Task<void> RetireCore();

  LoopThread& loop_;
  coordination::MasterGroup& group_;
  metadata::SpaceWatch& space_;
  const Options options_;
  ImageFolder images_;
  Gauges gauges_;
  RecentEvents events_;
  std::unique_ptr<Core> core_;
  std::unique_ptr<Snapshots> snapshots_;
  coordination::LogIndex applied_ = 0;
  size_t pins_ = 0;
  bool installing_ = false;
  bool stopped_ = false;
  bool has_marked_stripes_ = false;
  bool has_peers_;
  std::vector<std::string> addresses_;
  std::string own_address_;
  std::string unfit_reason_;
  std::map<uint64_t, OneShot<Status>> catching_up_;
  uint64_t next_catch_up_ = 0;
  rpc::Client peers_;
  WorkerPool installer_{{.name = "nn-install", .threads = 1, .queue_limit = 16}};
  std::shared_ptr<TaskGroup> core_tasks_;  // They end with their core.
  TaskGroup tasks_;
};

}  // namespace tusk::dfs::namenode
