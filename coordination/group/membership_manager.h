// Manages the members of a group of coordinators or masters. On a new directory it finds the existing group, or bootstraps one with the other
// members. On the leader it adds and removes members, and replaces those whose directories were lost.
//
//   this folder      the others                                  what happens
//   new              all are new, and this address is the first  the group begins, with all of them as voters
//   new              one belongs to a group                      this one belongs there, too: see the next lines
//   of a group       its address was a member's                  comes in for that one: learner, then voter; the old member goes
//   of a group       nobody knows it                             waits for Change
//
// A group has one beginner, so it cannot begin twice; who begins it has heard all others say that they are new.
// Errors: of Change: kNotFound, kInvalidArgument, kFailedPrecondition (nobody answers there, or another group's coordinator; no
//         majority would be left), kAborted (another version), kUnavailable (no leader).
// Thread: the group's loop, but for CheckFolder and Serve.
// Owner:  group, client and pool outlive it. Stop before it is destroyed.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "common/rpc/client.h"
#include "common/rpc/server.h"
#include "common/runtime/task_group.h"
#include "common/runtime/worker_pool.h"
#include "coordination/group/group.h"
#include "coordination/group/member_methods.h"
#include "coordination/group/members.h"

namespace tusk::coordination {

struct MemberChange {
  std::vector<MemberInfo> joining;   // address, and the number that is wanted
  std::vector<std::string> leaving;  // as FindMember takes them
  int64_t version = -1;              // of /zookeeper/config; -1: any
};

class MembershipManager {
 public:
  struct Options {
    std::string directory;
    std::string address;
    std::vector<std::string> members;  // ParseMembers
    std::string secret;                // coordination.secret
    Status may_bootstrap = {};         // an error: the folder's state was lost, so it may only join a group that still exists
    MemberWords words = {};
    // The leader adds a member with an empty log by itself if `members` has its address.
    bool admit_listed = false;
    bool logs_waiting = true;  // each change of waits_for()
  };
  struct Callbacks {
    std::function<Status(const MemberIdentity&)> save;  // on the pool; durable on return
    std::function<void(uint64_t cluster)> belongs;      // the group has been found
    std::function<void()> removed;                      // the group goes on without this member
    std::function<int64_t()> version;                   // of /zookeeper/config here
  };
  MembershipManager(LoopThread& loop, Group& group, rpc::Client& client, WorkerPool& pool, Options options,
                    MemberIdentity identity, Callbacks callbacks);

  // Before the group starts: whether the others know more of this member than its own folder. Blocks for a moment.
  Status CheckFolder();
  void Serve(rpc::Server& server);  // before its Start
  void Start(std::string client_address);
  Task<void> Stop() { return tasks_.CancelAndJoin(); }

  // At any member. Answered when it is committed and new members vote, or are slow to catch up.
  Task<Status> Change(MemberChange change);
  // A forced recovery has given the group another id.
  void set_cluster(uint64_t id) { identity_.cluster = id; }
  // Before Start, if the port was not known at first.
  void set_address(std::string address) { self_.address = std::move(address); }
  // Why there is no leader yet, as far as it is known; or nothing.
  const std::string& waits_for() const { return waits_for_; }

 private:
  using Greeting = Result<rpc::Message<wire::GreetReply>>;
  Task<void> ReconcileForever();
  Task<void> FindGroup();
  Task<void> JoinGroup(uint64_t cluster, raft::Configuration first);
  Task<void> Report();
  Task<void> ReconcileMembers();
  Task<void> ReplaceMember(raft::NodeId node, MemberInfo info);
  Task<void> SettleLearner(raft::NodeId learner);
  std::vector<std::string> Others() const;  // the addresses that the settings and the configuration name
  Task<Greeting> Greet(std::string address);
  void FillGreeting(wire::GreetRequest::Builder request) const;

  Task<Result<LogIndex>> Apply(MemberChange change);
  Task<Result<LogIndex>> ApplyAlone(MemberChange change);
  Task<Result<raft::NodeId>> AddMember(MemberInfo info);
  Task<Result<LogIndex>> ChangeWithRetries(raft::ChangeMember::Kind kind, raft::NodeId node, std::string text);
  Status OnGreet(wire::GreetRequest::Reader request, wire::GreetReply::Builder reply);
  Task<Status> OnChange(wire::ChangeMembersRequest::Reader request, wire::ChangeMembersReply::Builder reply);
  bool IsAsNoted(raft::NodeId node, const MemberInfo& info) const;
  const std::string& noun() const { return options_.words.noun; }
  void WaitFor(std::string what);

  Group& group_;
  rpc::Client& client_;
  WorkerPool& pool_;
  const Options options_;
  const std::string members_text_;
  const Callbacks callbacks_;
  MemberIdentity identity_;
  MemberInfo self_;
  std::string waits_for_;
  std::map<raft::NodeId, MemberInfo> reported_;  // to the leader, since it last looked
  std::set<raft::NodeId> admitted_;              // those among them that admit_listed lets in
  bool changing_ = false;
  bool removed_ = false;
  TaskGroup tasks_;
};

}  // namespace tusk::coordination
