// The inside of MasterGroup. Each section's functions are in the file that it names.
//
// Thread: the master's loop, except where MasterGroup says otherwise.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/rpc/client.h"
#include "common/runtime/task_group.h"
#include "common/runtime/wakeup.h"
#include "common/runtime/worker_pool.h"
#include "coordination/group/group.h"
#include "coordination/group/membership_manager.h"
#include "coordination/group/rpc_transport.h"
#include "coordination/master/master_group.h"
#include "coordination/master/master_methods.h"
#include "coordination/master/member_record.h"
#include "coordination/master/payload_pool.h"
#include "coordination/master/peer.h"

namespace tusk::coordination {

struct MasterGauges {
  MasterGauges(observe::Metrics& metrics, const observe::Labels& labels);
  observe::Gauge &active, &has_leader, &term, &voters, &voters_answering, &lag_entries, &problems;
  observe::Counter& leader_changes;
};

struct MasterGroup::Impl final : StateMachine {
  Impl(LoopThread& master_loop, const Clock& time, storage::Disk& master_disk, observe::Metrics& metrics, Options given);

  // master_start.cc
  Status OpenDirectory();
  Status OpenLog();
  Status FindGroup();
  Status FitStateAndLog();
  Status Attach(MasterState& master, rpc::Server& server);
  void Serve(rpc::Server& server);
  Task<Status> Start(std::string own_address, std::string http_address);
  Task<void> StopReplicating();
  Status WithRemedy(const Status& damage) const;

  // master_machine.cc
  LogIndex applied() const override { return state->applied(); }
  void Apply(std::span<const raft::Entry> entries) override;
  std::optional<Snapshot> NewestSnapshot() const override;
  Task<Result<Snapshot>> SnapshotToSend(LogIndex min_index) override;
  Task<Status> Install(Snapshot snapshot) override;
  void OnRole(raft::Role role, Term term, raft::NodeId leader) override;
  void StepDown();
  std::string WhyElected() const;
  Task<Status> SaveRecord();
  Task<void> CompactLog();

  // handover.cc
  Task<Result<std::string>> HandOver(std::string to, std::string reason, bool even_if_unfit);
  Task<Result<raft::NodeId>> FindSuccessor(std::string to, std::string reason, bool even_if_unfit);
  Status OnOfferLead(wire::OfferLeadRequest::Reader offer);
  Task<Status> ForceRecovery();
  void BecomeSoleVoter();

  // master_monitor.cc
  Task<void> WatchLeader();
  Task<void> WatchPeers();
  Task<void> WatchDisk();
  Task<std::vector<MasterPeer>> AskPeers();
  // Blocks.
  void RememberReplaced(const Status& why) const;
  std::string WhyUnfit() const;
  std::string WhyCannotTakeOver() const;
  MasterStatus Describe() const;
  void UpdateGauges();

  // master_group.cc
  bool Serving() const { return serving_term != 0 && successor.empty() && group->leads() && group->term() == serving_term; }
  std::string LeaderAddress() const;
  Status NotLeader() const;

  LoopThread& loop;
  const Clock& clock;
  storage::Disk& disk;
  Options options;
  const MemberWords words;
  MasterGauges gauges;
  WorkerPool pool;
  rpc::Client client;
  TaskGroup tasks;
  // Notified when the leader changes, and when this master begins to serve.
  Wakeup role_changed;

  MemberRecord record;
  // Whether the file has the base of `record`.
  bool record_saved = false;
  // The directory has a state, and Attach makes it a group of one.
  bool adopting = false;
  std::unique_ptr<Log> log;
  MasterState* state = nullptr;
  std::string address;
  std::unique_ptr<RpcTransport> transport;
  std::unique_ptr<SnapshotReceiver> receiver;
  std::unique_ptr<RpcGroups> groups;
  std::unique_ptr<Group> group;
  std::unique_ptr<MembershipManager> membership;
  bool started = false;
  bool stopped = false;
  // An error says why this master has left its group for good.
  Status replaced;

  // The term between OnLead and OnStepDown, or 0.
  Term serving_term = 0;
  // During a handover, the address of the next leader.
  std::string successor;
  bool choosing_successor = false;
  bool forcing = false;

  // The latest leader that this master has known, and how it came to lead.
  struct Leadership {
    Term term = 0;
    std::string address = {};
    std::string reason = {};
    int64_t since_ms = 0;
    bool found_gone = false;
  } leadership;
  // Why this master would be elected in that term, if not because of a failure.
  Term expected_term = 0;
  std::string expected_reason;

  LogIndex released_before = 0;
  LogIndex dropped_before = 0;
  bool compacting = false;

  std::string unfit;
  TimePoint disk_slow_until = {};
  std::vector<std::string> problems;
  PayloadPool payloads;
};

}  // namespace tusk::coordination
