// Keeps one JobTracker informed: registers, and sends heartbeats. The leader is also told about attempts, and about an attempt's
// end at once and until it has acknowledged it. A standby only learns that this TaskTracker is alive, and where.
//
// Recovery: when the leader does not know this tracker (its term is new, or it gave the tracker up) the reporter registers again,
//           with everything that runs here and every map output that lies here. It obeys the leader's epoch before it makes these
//           lists, so that no earlier leader can start an attempt that they lack.
// Thread:   tasktracker loop.
// Owner:    JobTrackers.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "common/rpc/client.h"
#include "common/runtime/wakeup.h"
#include "mapreduce/protocol/jobtracker.capnp.h"
#include "mapreduce/tasktracker/attempt_table.h"
#include "mapreduce/tasktracker/epoch_fence.h"

namespace tusk::mr::tasktracker {

struct DiskHealth {
  // It names the disks that have failed or are full.
  std::string problem{};
  bool has_no_disk = false;
};

class Reporter {
 public:
  struct Identity {
    std::string name, host, rack;
    uint16_t rpc_port = 0, http_port = 0, shuffle_port = 0;
    uint32_t map_slots = 0, reduce_slots = 0;
    uint64_t instance = 0;
    uint64_t memory = 0;  // bytes for all tasks together
  };
  // What the reporters of all masters share.
  struct Context {
    Identity identity;
    std::chrono::milliseconds heartbeat;
    LoopThread& loop;
    const Clock& clock;
    rpc::Client& client;
    AttemptTable& table;
    EpochFence& fence;
    std::function<void(const std::string& job)> forget = {};
    std::function<DiskHealth()> disks = {};
    std::function<void(const std::vector<net::Endpoint>& members)> learn_masters = {};
    std::function<void(const net::Endpoint& leader)> found_leader = {};
    std::function<bool()> has_leader = {};
  };
  Reporter(const Context& context, net::Endpoint jobtracker);

  Task<void> RunForever();
  void ReportNow();
  // Begins no further report.
  void Stop() { stopped_ = true; }
  // Whether this tracker has registered with this master as the leader of the highest epoch that it has seen.
  bool reports_to_leader() const { return registered_epoch_ != 0 && registered_epoch_ == context_.fence.highest(); }
  const Status& contact() const { return contact_; }  // of the last try

 private:
  Task<Status> Heartbeat();
  Task<Status> Register(bool with_leader);
  void FillRegistration(wire::TrackerRegisterRequest::Builder request, bool with_leader) const;
  void LearnMasters(wire::TrackerHeartbeatReply::Reader reply) const;

  const Context& context_;
  const net::Endpoint jobtracker_;
  std::chrono::milliseconds heartbeat_;
  Wakeup wakeup_;
  bool is_due_ = false;
  bool stopped_ = false;
  // The epoch in which this master, as the leader, has taken the lists of attempts; 0: it has not.
  uint64_t registered_epoch_ = 0;
  Status contact_ = Unavailable("not registered yet");
  uint64_t sequence_ = 0;
};

}  // namespace tusk::mr::tasktracker
