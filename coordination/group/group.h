// One member of a Raft group at work: carries out what the core (coordination/raft) decides, with a log, peers and a state
// machine.
//
//   TUSK_ASSIGN(auto group, Group::Open(loop, clock, log, machine, transport, options, first));
//   group->Start();
//   const auto index = co_await group->Propose(payload);  // committed, and applied here
//   const auto read = co_await group->ReadIndex();         // the state here is now as new as any acknowledged write
//
// Durability: a proposal is answered with ok after a majority of the voters has it on disk and it was applied here.
// Errors:     kNotLeader with the leader's address as far as it is known: nothing was proposed. kUnavailable: leadership was lost
//             while the proposal was under way; whether it will be committed is not known. kResourceExhausted: too much is under
//             way; try again. kCancelled: the member is stopping.
// Thread:     the loop given, all methods; the log's threads inside.
// Owner:      log, machine and transport outlive it. Stop on the loop, before it is destroyed.
#pragma once

#include <chrono>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/base/clock.h"
#include "common/base/random.h"
#include "common/runtime/loop_thread.h"
#include "common/runtime/one_shot.h"
#include "common/runtime/task_group.h"
#include "common/runtime/wakeup.h"
#include "coordination/group/machine.h"
#include "coordination/group/replica_log.h"
#include "coordination/group/transport.h"
#include "coordination/raft/raft.h"

namespace tusk::coordination {

// Large because every effect of the core is carried out here, in one order; a third of its methods only tell the core's state.
class Group {
 public:
  struct Options {
    raft::Raft::Options raft;            // raft.self is this member
    std::chrono::milliseconds tick{20};  // a quiet group has one tick for each heartbeat
    size_t memory_bytes = 32 << 20;      // of entries kept for the peers and for applying
    size_t apply_bytes = 4 << 20;        // applied at a time when entries come from the disk
    LogIndex trailing_entries = 10'000;  // kept behind a snapshot, for members that are only a little late
    uint64_t seed = 0;                   // of the election timeouts; 0: random
    LogIndex lost_up_to = 0;             // raft::Raft::Start::lost_up_to
    // Of a longer gap between two ticks, only this much counts for timeouts: a member that was stalled itself could not have heard
    // the others. 0: all of it counts.
    std::chrono::milliseconds max_tick_gap{0};
    // Nobody can be elected without the only voter. If another member claims to be, this log is a copy from before the group grew,
    // and may have other entries under the same indexes and terms. The owner must detect that, because the two then stay apart.
    bool sole_voter_ignores_strangers = false;
  };
  // `first`: the members when the group is new (log and machine are empty); empty for one that waits to be added.
  // kCorruption: log and snapshot do not fit together.
  static Result<std::unique_ptr<Group>> Open(LoopThread& loop, const Clock& clock, Log& log, StateMachine& machine,
                                             Transport& transport, const Options& options, const raft::Configuration& first);
  ~Group();

  void Start();
  Task<void> Stop();

  using Done = std::function<void(Result<LogIndex>)>;  // on the loop
  using Payload = std::shared_ptr<const std::vector<std::byte>>;
  void Propose(Payload payload, Done done);
  Task<Result<LogIndex>> Propose(Payload payload);
  // Answered as soon as all of them are in this leader's log, one behind the other, or refused, and none is there. Whether they
  // are committed shows when they are applied.
  Task<Status> Submit(std::vector<Payload> payloads);
  // The cheapest proposal: returns the entry's index at once, and no answer follows. The entry is committed if the machine is
  // given that index while this member still leads in the same term. After an error nothing was appended.
  Result<LogIndex> Append(Payload payload);
  // Linearizable reads, on any member: waits until what was acknowledged before is applied here.
  void ReadIndex(Done done);
  Task<Result<LogIndex>> ReadIndex();
  // The first entry of a new group, by one of its members alone; see raft::FoundGroup.
  void Bootstrap(raft::Configuration first) { Step(raft::FoundGroup{std::move(first)}); }
  // Answered when the change is committed. kUnavailable: another one is under way, or a learner is not caught up; try again.
  // kFailedPrecondition: the members that there would be have no majority that answers.
  Task<Result<LogIndex>> Change(raft::ChangeMember::Kind kind, raft::NodeId node, std::string address);
  // Asks `to` to take over; OnRole tells whether it did.
  void Transfer(raft::NodeId to);
  // Before this member ends: gives the lead to the voter that has most of the log, and waits until it leads, at most an election
  // timeout. Without it the others would notice by the silence.
  Task<void> HandOver();
  // The machine's newest snapshot has changed: the log before it may go.
  void SnapshotSaved();
  // Returns `keep_from`, or the first entry that a member which is catching up needs, but no less than `floor`.
  LogIndex FirstNeeded(LogIndex keep_from, LogIndex floor) const;
  // The machine has made sure that it can send a snapshot in place of the entries before `keep_from`.
  void DropLogBefore(LogIndex keep_from);
  // The events of coordination/raft/interventions.cc.
  void Intervene(raft::EventBody event) { Step(std::move(event)); }
  // As a follower: for how long the leader has not been heard.
  raft::Millis LeaderSilence() const { return Now() - core_.leader_contact(); }

  // As the leader: up to which committed entry this member has said that it has them on disk. 0: not known.
  LogIndex AcknowledgedBy(raft::NodeId node) const;
  // As the leader: whether it has said anything within an election timeout.
  bool Hears(raft::NodeId node) const;

  // From the transport. Learn: where a member is reached that the configuration here does not name yet.
  void Learn(raft::NodeId node, std::string address) { heard_from_[node] = std::move(address); }
  void Deliver(raft::Message message);
  // If the message is an append that can be answered at once, this returns the answer instead of sending it.
  std::optional<raft::Message> DeliverAndAnswer(raft::Message message);
  // Whether a snapshot that the leader offers would be news here.
  bool Wants(LogIndex index, Term term) const { return core_.Wants(index, term); }
  // A snapshot has come. kAborted: it is no news any more.
  Task<Status> Install(Snapshot snapshot);

  raft::NodeId self() const { return options_.raft.self; }
  raft::Role role() const { return core_.role(); }
  bool leads() const { return core_.role() == raft::Role::kLeader; }
  Term term() const { return core_.term(); }
  const raft::Raft& core() const { return core_; }
  raft::NodeId leader() const { return core_.leader(); }
  std::string leader_address() const { return AddressOf(core_.leader()); }
  LogIndex commit() const { return core_.commit(); }
  LogIndex applied() const { return applied_; }
  LogIndex last() const { return core_.last(); }
  LogIndex last_appended() const { return core_.last() + appended_.size(); }
  bool recovering() const { return core_.recovering(); }  // it lacks entries that it had acknowledged, and has no say meanwhile
  const raft::Configuration& configuration() const { return core_.configuration(); }

 private:
  struct Waiter {
    Term term = 0;
    Done done;
  };
  struct Batch {
    std::vector<Done> done;               // one for each entry
    std::vector<OneShot<Status>> in_log;  // whether the core took it
  };
  Group(LoopThread& loop, const Clock& clock, Log& log, StateMachine& machine, Transport& transport, const Options& options,
        const raft::Raft::Start& start);

  Task<void> TickForever();
  void Step(raft::EventBody body);
  void StepAll();
  raft::Effects ProposeAppended();
  void ApplyEffects(raft::Effects effects);
  void FlushProposals();
  void Send(raft::Message message);
  void SendAppends(raft::Message message);
  Task<void> SendFromDisk(raft::NodeId to);
  void EndIfDamaged(const Status& read);
  void AskForReads();
  Task<void> SendSnapshot(raft::NodeId to);
  void Apply();
  void ApplyEntries(const std::vector<raft::Entry>& entries);
  Task<void> ApplyFromDisk();
  void FinishReads();
  void Refuse(const raft::Refused& refused);
  void FailWaiters(const Status& status);
  static void Fail(Batch& batch, const Status& status);
  Status NotLeader() const;
  std::string AddressOf(raft::NodeId node) const;
  raft::Millis Now() const;

  const Clock& clock_;
  const Options options_;
  StateMachine& machine_;
  Transport& transport_;
  Random random_;
  raft::Raft core_;
  ReplicaLog log_;
  bool stopped_ = false;
  bool stepping_ = false;
  std::deque<raft::EventBody> events_;  // that came up while a step was carried out

  std::vector<raft::Entry> appended_;  // by Append; the core gets them before any other event, so that their indexes hold
  size_t appended_bytes_ = 0;
  // A posted handler may run after the group is gone.
  const std::shared_ptr<Group*> handle_ = std::make_shared<Group*>(this);
  raft::Millis stalled_ = 0;  // the time that max_tick_gap has left out
  raft::Millis last_tick_ = 0;

  uint64_t next_id_;                  // from anywhere on: an answer for an earlier process must fit no question of this one
  std::vector<raft::Entry> entries_;  // proposals of this turn of the loop
  Batch batch_;                       // of them
  bool flush_posted_ = false;
  std::map<uint64_t, Batch> proposed_;           // by id, until the core has answered
  std::map<LogIndex, Waiter> waiting_;           // accepted, not yet applied
  std::vector<Done> next_reads_;                 // not asked for yet
  bool asking_ = false;                          // soon
  std::map<uint64_t, std::vector<Done>> reads_;  // by id, until the core has answered
  std::multimap<LogIndex, Done> reads_waiting_;  // until applied

  LogIndex applied_ = 0;
  LogIndex committed_ = 0;  // what the core last said
  bool applying_ = false;
  bool applying_from_disk_ = false;
  bool installing_ = false;
  std::map<raft::NodeId, std::string> heard_from_;
  std::map<raft::NodeId, std::deque<raft::Message>> from_disk_;  // to each peer, in order, behind entries that must be read
  std::deque<LogIndex> snapshots_;                               // the last few that were saved
  raft::NodeId told_leader_ = raft::kNobody;
  Term told_term_ = 0;
  asio::io_context& context_;
  bool is_ticking_slowly_ = false;
  Wakeup needs_ticks_{context_};
  // While DeliverAndAnswer runs: whom it answers, and with what.
  raft::NodeId answered_ = raft::kNobody;
  std::optional<raft::Message> answer_;
  TaskGroup tasks_;
};

}  // namespace tusk::coordination
