// The coordination service's own API on the request channel (protocol/native.capnp): changes in batches that are made once each,
// linearizable reads from any member, children in pages, and changes that are followed without a gap.
//
// A batch costs one call and one wake, whatever is in it: its answers are written into the reply as its entries are applied. What
// may be lost (another leader, a full log) ends the whole batch with kAborted; its client opens the session again, which goes
// through the log behind all that is still under way, and sends what has no answer.
//
// Thread: the group's loop.
// Owner:  group, link, host and feed outlive it. Stop before it is destroyed, when its rpc::Server has stopped.
#pragma once

#include <cstdint>
#include <span>
#include <unordered_map>
#include <vector>

#include "common/base/clock.h"
#include "common/rpc/server.h"
#include "common/runtime/one_shot.h"
#include "common/runtime/task_group.h"
#include "coordination/group/group.h"
#include "coordination/protocol/native_methods.h"
#include "coordination/server/change_feed.h"
#include "coordination/server/client_pipeline.h"
#include "coordination/server/leader_forwarder.h"

namespace tusk::coordination {

class NativeService {
 public:
  struct Options {
    uint64_t server = 0;  // as in the commands of this process
    size_t max_change_bytes = 1 << 20;
  };
  NativeService(LoopThread& loop, const Clock& clock, Group& group, LeaderForwarder& link, ClientPipeline::Host& host,
                const ChangeFeed& feed, Options options);

  void Serve(rpc::Server& server);  // before its Start
  void Start() { tasks_.Spawn(TickForever()); }
  Task<void> Stop() { return tasks_.CancelAndJoin(); }

  // Callbacks of machine, link and watches.
  void OnApplied(const Command& command, const Outcome& outcome);
  void OnLost(uint64_t request);
  void OnRole(Term term, raft::NodeId leader);
  void OnReplaced();
  void OnWatch(WatcherId follower);

 private:
  struct Caller {
    std::vector<Identity> identities;
    SessionPassword password = {};
    uint64_t next = 0;  // number of the change that is to come; 0: any
  };
  using Outcomes = capnp::List<capnp::Data>::Builder;
  // These live in the coroutine of a call, and are known to the service as long.
  struct Waiting {  // for its entries
    Waiting(NativeService& owner, size_t entries, Outcomes* into);
    ~Waiting() { service.waiting_.erase(id); }
    Waiting(const Waiting&) = delete;
    NativeService& service;
    const uint64_t id;
    OneShot<Status> done;
    size_t left;
    Outcomes* const outcomes;  // null: only whether it went well
    unsigned answered = 0;
    const TimePoint until;
  };
  struct Follower {  // for a change
    Follower(NativeService& owner, const std::vector<FeedPath>& places, TimePoint give_up);
    ~Follower();
    Follower(const Follower&) = delete;
    NativeService& service;
    const WatcherId id;
    OneShot<bool> woken;
    const TimePoint until;
  };

  Task<Status> Open(const rpc::CallContext& call, wire::OpenRequest::Reader request, wire::OpenReply::Builder reply);
  Task<Status> Change(wire::ChangeRequest::Reader request, wire::ChangeReply::Builder reply);
  Task<Status> Query(const rpc::CallContext& call, wire::QueryRequest::Reader request, wire::QueryReply::Builder reply);
  Task<Status> Follow(const rpc::CallContext& call, wire::FollowRequest::Reader request, wire::FollowReply::Builder reply);
  Task<void> TickForever();

  // Into the log; OnApplied or OnLost follows.
  void Submit(Command* command, const Waiting& waiting);
  static Task<Status> Await(Waiting& waiting);
  void End(Waiting& waiting, const Status& status);
  void FailAll(const Status& why);
  Status Check(wire::ChangeRequest::Reader request, uint64_t next);
  // Who asks: the session's client, if the password is right; without a session, whoever is at that host.
  Result<Caller*> FindCaller(SessionId session, capnp::Data::Reader password);
  Result<std::vector<Identity>> IdentitiesOf(SessionId session, capnp::Data::Reader password, const std::string& host);

  LoopThread& loop_;
  const Clock& clock_;
  Group& group_;
  LeaderForwarder& link_;
  ClientPipeline::Host& host_;
  const ChangeFeed& feed_;
  const Options options_;
  std::unordered_map<SessionId, Caller> callers_;  // whose sessions are open here
  std::unordered_map<uint64_t, Waiting*> waiting_;
  std::unordered_map<WatcherId, Follower*> followers_;
  uint64_t next_id_ = uint64_t{1} << 63;  // connections of ZooKeeper's clients have the lower half
  std::pair<Term, raft::NodeId> leader_ = {0, raft::kNobody};
  Command scratch_;
  TaskGroup tasks_;
};

// One answer. Answers how many bytes it has.
size_t AnswerQuery(const Tree& tree, std::span<const Identity> caller, wire::Query::Reader query,
                   wire::QueryReply::Answer::Builder answer);

}  // namespace tusk::coordination
