// A client of the coordination service that does random things to a few znodes, whatever happens to the servers, and writes down
// what it did and what it was answered.
//
// It keeps its session across servers. What had no answer is never repeated: whether it happened stays open. Now and then it
// sends several changes without waiting; of those that one connection sent, a beginning must have happened, with all that were
// answered. Thread: its own; history() and counts when it has ended.
#pragma once

#include <array>
#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "common/base/random.h"
#include "common/net/endpoint.h"
#include "coordination/client/client_channel.h"
#include "tests/faults/linearizability/znode_history.h"

namespace tusk::chaos {

struct ClientOptions {
  std::vector<net::Endpoint> servers;
  std::string prefix;  // of this round's znodes: "/r7-"
  int znodes = 8;
  std::chrono::steady_clock::time_point epoch;  // 0 of the history's clock
};

class ZnodeClient {
 public:
  ZnodeClient(const ClientOptions& options, int number, uint64_t seed);

  void Run(const std::atomic<bool>& stop);
  // When all is well again, with any connection: kCorruption when changes that were sent together did not happen in their order.
  Status CheckBursts(coordination::ClientChannel& channel) const;
  // So that a long run has no larger state than a short one.
  Status DeleteBursts(coordination::ClientChannel& channel) const;

  const std::vector<linearizability::Operation>& history() const { return history_; }
  uint64_t sent_in_bursts() const;
  uint64_t sessions() const { return sessions_; }

 private:
  using Operation = linearizability::Operation;
  using Channel = coordination::ClientChannel;
  struct Burst {
    int64_t sent = 0, answered = 0;
  };
  int64_t Now() const;
  Status Connect();
  Operation Choose();
  void Send(const Operation& operation);
  Status Carry(Operation operation);  // an error: the connection is of no more use
  Status SendBurst();
  std::string BurstPath() const { return options_.prefix + "bursts-" + std::to_string(number_); }

  const ClientOptions options_;
  const int number_;
  Random random_;
  Channel channel_;
  bool connected_ = false;
  uint64_t sessions_ = 0;
  int64_t next_value_ = 0;
  std::vector<int32_t> versions_;  // the last seen of each znode
  std::vector<Operation> history_;
  std::vector<Burst> bursts_;
};

}  // namespace tusk::chaos
