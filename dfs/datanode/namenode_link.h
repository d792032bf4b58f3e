// The conversation with one NameNode: register, reports, heartbeats, events; one call at a time, so that what is told arrives in
// the order it happened. What is told of replicas is numbered, so that a call that was given up and arrives late is passed over.
//
//   not registered --register, with the digest of what is here--> in service: heartbeats, and events as they come
// The NameNode asks for the replicas of those digest buckets in which it knows something else, or for all. A report of all goes
// out besides at long intervals. A NameNode that does not answer is asked again until it does; one that restarted answers
// «register» and gets a digest again.
//
// Fencing:  a leader's reply carries its epoch, which is persisted, if it is a new highest, before anything in the reply is obeyed.
//           A reply with a lower epoch is ignored. A standby's reply has epoch 0, and may only ask for reports and hand out keys.
// Recovery: nothing of this is kept on disk; a new process begins with registering.
// Thread:   the loop; events, Stop, Wake, CopyFailed, state and endpoint from any.
// Owner:    NameNodeLinks, which spawns Run and WatchOrders and cancels them.
#pragma once

#include <atomic>
#include <boost/asio/steady_timer.hpp>
#include <map>
#include <mutex>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "common/net/endpoint.h"
#include "common/rpc/client.h"
#include "common/runtime/task.h"
#include "common/runtime/worker_pool.h"
#include "dfs/datanode/block_recovery.h"
#include "dfs/datanode/command_runner.h"
#include "dfs/datanode/event_queue.h"
#include "dfs/datanode/replica_probes.h"
#include "dfs/datanode/report_parts.h"
#include "dfs/protocol/methods.h"

namespace tusk::dfs::datanode {

class NameNodeLink {
 public:
  struct Options {
    DataNodeInfo self;
    uint64_t instance = 0;  // random at each start of the process
    std::chrono::milliseconds heartbeat{1000};
    std::chrono::milliseconds full_report{6 * 3'600'000};
    size_t report_page = 50'000;
    size_t event_batch = 10'000;
    std::function<uint32_t()> open_connections;
    int64_t started_ms = 0;                                    // wall clock at which the process began
    std::function<void()> shutdown;                            // an operator wants the process to end; must not block
    std::function<void(RecoveryOrder)> recover;                // carries out an order to recover a block; must not block
    std::function<std::vector<PeerLatency>()> peer_latencies;  // since the last call
    std::function<void()> close_idle;  // runs at each heartbeat, for connections that nobody has used lately
    // Settings that were changed while the daemons run, all that there are; must not block.
    std::function<void(const std::map<std::string, std::string>&)> settings;
  };
  // What all links of a DataNode share.
  struct Parts {
    LoopThread& loop;
    rpc::Client& client;
    WorkerPool& pool;
    DataFolders& store;
    CommandRunner& commands;
    BlockKeys& keys;
    DataNodeMetrics& metrics;
  };
  // What a link needs to know of the other links.
  class Group {
   public:
    virtual ~Group() = default;
    // The link has registered and knows the address(). Returns false if another link talks to that NameNode already.
    virtual bool Claim(NameNodeLink& link) = 0;
    virtual void TakeMembers(const NameNodeLink& from, bool from_leader, const std::vector<std::string>& addresses) = 0;
    virtual bool HasStartedLeader() const = 0;
  };
  struct State {
    Status status;         // why the node is not in service at this NameNode
    uint64_t epoch = 0;    // in which the NameNode led when it last answered; 0: it was a standby
    bool started = false;  // it has left the safe mode of its start
  };
  NameNodeLink(const Parts& parts, Group& group, net::Endpoint namenode, const Options& options);

  Task<void> Run();
  // Beside Run: sends the next heartbeat at once when there are orders. Tells the NameNode nothing.
  Task<void> WatchOrders();
  void Stop();  // Run returns at its next step
  void Wake();  // there is something to tell
  // A copy that was ordered was not made. Told once: if that is lost, the NameNode finds out by the time it takes.
  void CopyFailed(const Block& block);
  void RegisterAgain() { must_register_again_ = true; }  // at the next step, also if it is registering now
  State state() const;
  EventQueue& events() { return events_; }
  const net::Endpoint& endpoint() const { return namenode_; }
  // The NameNode's address as its group writes it. Until it has answered, this is the endpoint.
  const std::string& address() const { return address_; }
  bool has_registered() const { return has_registered_; }

 private:
  Task<Status> Step();
  Task<Status> Register();
  Task<Status> Report(std::vector<uint16_t> buckets);  // none: all
  Task<Status> SendPart(const ReportPart& part, std::span<const Block> unfinished);
  Task<Status> Heartbeat();
  Task<Status> SendEvents();
  Task<Status> Settle();
  bool MustSettle() const { return epoch_ != 0 && settled_epoch_ != epoch_; }
  void TakeSettings(wire::HeartbeatReply::Reader reply);
  Task<Status> Obey(uint64_t epoch);
  Task<std::optional<uint64_t>> AwaitOrders(uint64_t seen);
  Task<void> WaitForWork();
  void Execute(capnp::List<wire::Command>::Reader commands);
  void SetState(const Status& state);
  rpc::CallOptions call_options() const;

  LoopThread& loop_;
  rpc::Client& client_;
  WorkerPool& pool_;
  DataFolders& store_;
  CommandRunner& commands_;
  BlockKeys& keys_;
  DataNodeMetrics& metrics_;
  Group& group_;
  const net::Endpoint namenode_;
  const Options& options_;
  EventQueue events_;

  std::atomic<bool> stopping_{false};
  std::atomic<bool> wake_posted_{false};
  // The loop's:
  asio::steady_timer timer_;
  std::string address_;
  bool registered_ = false;
  bool has_registered_ = false;
  bool must_register_again_ = false;
  bool summoned_ = false;  // the NameNode has orders, or has just become the leader
  bool started_ = false;
  uint64_t epoch_ = 0;          // of the last reply
  uint64_t settled_epoch_ = 0;  // HeartbeatRequest.settledEpoch
  uint32_t newest_key_ = 0;     // of this NameNode
  bool report_due_ = false;     // of all
  std::set<uint16_t> buckets_due_;
  ReplicaProbes probes_;
  uint64_t next_message_ = 1;
  bool work_waiting_ = false;
  uint64_t next_report_id_;
  std::chrono::milliseconds heartbeat_;
  TimePoint next_heartbeat_;
  TimePoint next_full_report_;
  TimePoint next_registration_;  // not before: a NameNode that forgets at once must not be asked in a loop

  mutable std::mutex state_mutex_;
  State state_;
  std::vector<Block> failed_copies_;  // not told yet
  uint64_t settings_version_ = 0;     // of the live settings that it goes by
};

}  // namespace tusk::dfs::datanode
