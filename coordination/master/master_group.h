// Makes a master (the NameNode or the JobTracker) a member of a Raft group of one, three or five, on the master's own RPC port.
//
//   TUSK_ASSIGN(group, MasterGroup::Open(loop, clock, disk, metrics, options));
//   ... load the state, for cluster_id() ...
//   TUSK_TRY(group->Attach(state, server));
//   TUSK_TRY(server.Start(address));
//   TUSK_TRY(group->Start(endpoint, http_address));
//   ...
//   group->HandOverBeforeStop();
//   server.Stop();
//   group->Stop();
//
//   this directory           the other addresses                 what happens
//   has state, but no group  none, or all are empty              it becomes a group of one (a release's or a restored directory)
//   is empty                 none, or all are empty              they found a group together
//   is empty                 one belongs to a group              it joins: by itself if it has a member's address or the leader
//                                                                lists it, and otherwise after `tusk haadmin member add`
//
// Durability: an entry is applied after a majority of the voters, and this master, have it on disk.
// Thread:     Open, Attach, Start, HandOverBeforeStop and Stop block, and run off the loop. All others run on the loop.
// Owner:      the master. The loop, disk and metrics outlive it. The state and the server must live until Stop has returned.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "common/base/clock.h"
#include "common/observe/metrics.h"
#include "common/rpc/server.h"
#include "coordination/log/log.h"
#include "coordination/master/master_state.h"
#include "coordination/master/master_status.h"

namespace tusk::coordination {

class MasterGroup {
 public:
  struct Options {
    // For messages: "NameNode", "dfs.namenode_address", and the command up to its verb, such as "tusk haadmin".
    std::string noun = {};
    std::string addresses_setting = {};
    std::string admin_command = {};
    // The name of the group in the protocol, metrics and status: "namenode" or "jobtracker".
    std::string name = {};
    // The master's directory. The group keeps its own files in the subdirectory `group`, which a backup leaves out.
    std::string directory = {};
    // For an existing log, a cluster id of 0 accepts the one that the log has. A new log gets this cluster id if this master founds
    // the group, and otherwise the founder's. The time of syncs is counted here, so `persisted` stays empty.
    Log::Options log = {};
    // All masters, and the one among them that this process is. With a single address, the port may be 0.
    std::vector<net::Endpoint> addresses = {};
    net::Endpoint self = {};
    // An error says that this directory has lost its state. The master may then join a group, but not found one.
    Status may_found = {};
    // A silent leader is replaced after one to two times this. One whose port refuses connections is replaced sooner.
    std::chrono::milliseconds election_timeout{500};
    // How long Open waits for the other masters, and a function, which may be null, that ends the wait early by returning true.
    std::chrono::milliseconds discovery_timeout{600'000};
    std::function<bool()> cancelled = {};
  };

  // Opens or creates the log. With several addresses, a directory that belongs to no group yet waits here for the other masters,
  // and answers them on its own address meanwhile. So the masters of a new cluster must be started concurrently.
  static Result<std::unique_ptr<MasterGroup>> Open(LoopThread& loop, const Clock& clock, storage::Disk& disk,
                                                   observe::Metrics& metrics, Options options);
  ~MasterGroup();

  // The cluster id of the log, which is the same on all members.
  uint64_t cluster_id() const;
  // For reading, from any thread. Entries after the applied one may not be committed.
  const Log& log() const;
  // The index of a snapshot whose installation a crash may have interrupted, or 0. A state at this index is valid although the log
  // ends before it.
  LogIndex installing() const;

  // Registers the group's methods, so it comes before the server's Start. kCorruption: state and log do not fit together.
  // kFailedPrecondition: the other masters know this directory to be an old copy or a clone.
  Status Attach(MasterState& state, rpc::Server& server);
  // `self` is the address that the server listens on. The only voter of a group returns after OnLead, and any other at once.
  Status Start(const net::Endpoint& self, const std::string& http_address);
  // Lets another master take over, if this one leads and there is one. The server must still be running.
  void HandOverBeforeStop();
  void Stop();

  // Whether Append is allowed: between OnLead and OnStepDown, except during a handover.
  bool serving() const;
  Term term() const;
  // If a recovery was forced at this master, changes of the terms below this one may have been lost. Otherwise it is 0.
  Term forced_term() const;
  // Returns kNotLeader, with the leader's address if it is known.
  Status NotLeader() const;

  // Appends an entry and returns its index, which Apply reaches unless OnStepDown comes first. It never calls the state itself.
  // After an error nothing was appended. kNotLeader: not serving; nothing can be appended before the next OnLead.
  // kResourceExhausted: the entry is too large, or 256 MiB are waiting for the standbys.
  Result<LogIndex> Append(std::vector<std::byte> payload);

  // Linearizable reads on any member: `if (!group.IsCurrent()) TUSK_CO_TRY(co_await group.AwaitCurrent());`. A serving group of
  // one is always current. AwaitCurrent returns once everything that was acknowledged before the call is applied here, or
  // kNotLeader. On the leader, it also proves that a majority still followed it after the call began.
  bool IsCurrent() const;
  Task<Status> AwaitCurrent();

  // The state no longer needs entries before `keep_from`, also after a crash. They are dropped in the background, as far as no
  // standby needs them.
  void ReleaseLog(LogIndex keep_from);
  // Somebody has obeyed this term. If it is higher than term(), this master steps down, and the next leader's term is higher still.
  void RaiseTerm(Term term);
  // Says why this master should not lead, such as a full disk, or with an empty string that it may again. A leader hands over if
  // another master is fit.
  void SetUnfit(std::string reason);

  MasterStatus status() const;
  // Returns ok if this master is active, or is a voter that follows a leader and has caught up. Otherwise it says what is wrong.
  Status CheckReady() const;
  // For tests. It must not be called from a function of the MasterState, when the group is in the middle of a step.
  Status CheckInvariants() const;

  struct Impl;

 private:
  explicit MasterGroup(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace tusk::coordination
