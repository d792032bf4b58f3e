// A NameNode's real core, with its state in a LevelDB on disk, among simulated DataNodes and clients and under a simulated clock.
//
// Requests are the real messages and go to the real operations. There is no network and no log: an entry is committed as soon as
// it is proposed. A DataNode only lists its replicas, and carries out an order in the tick after it has received it.
//
// Errors: a request that fails ends the process, because the figures would mean nothing.
// Thread: one, and LevelDB's own.
#pragma once

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "dfs/namenode/core.h"
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/inventory_digest.h"

namespace tusk::dfs::namenode {

class SimulatedDataNodes {
 public:
  static constexpr uint64_t kBlocksPerFile = 4;

  struct Options {
    std::string directory{};
    uint32_t nodes = 0;
    uint32_t racks = 0;
    uint64_t cache_bytes = 0;
    uint64_t seed = 0;
  };
  // Starts the NameNode and registers all DataNodes.
  explicit SimulatedDataNodes(Options options);
  ~SimulatedDataNodes();

  // By a client on a random node.
  void WriteFile();
  void LocateFile();
  // Two ticks of the NameNode, and a heartbeat of each DataNode. True: the NameNode's background work is not finished.
  bool PassSecond();

  // Returns how many nodes fall silent.
  uint32_t LoseRack();
  void StopNameNode();
  void StartNameNode();
  // Each DataNode registers as a new process, with the digest of its replicas.
  void RegisterAll();
  void ReportAll();

  const Core& core() const { return *core_; }
  uint64_t files() const { return files_; }
  uint64_t copies() const { return copies_; }
  // The memory of the DataNodes' lists, which is not the NameNode's.
  uint64_t ListedBytes() const;

 private:
  class InstantLog;
  struct FakeNode {
    DataNodeInfo info{};
    uint64_t instance = 0;
    bool up = true;
    bool summoned = false;
    std::vector<std::pair<BlockId, Generation>> replicas{};
    InventoryDigest digest{};
  };
  struct Order {
    DataNodeId node{};
    Block block{};
    bool is_deletion = false;
  };

  template <const auto& method, class Fill, class Take>
  void Call(Fill fill, Take take);
  void FillCaller(wire::CallerId::Builder caller, const FakeNode& host);
  FakeNode& NodeOf(DataNodeId id) { return nodes_[id.value() - 1]; }
  FakeNode& AnyNode() { return nodes_[random_.Below(nodes_.size())]; }
  void Beat(FakeNode& node);
  void CarryOut(const Order& order);
  void TakeOrders(const FakeNode& node, capnp::List<wire::Command>::Reader commands);
  Task<void> AwaitOrders(FakeNode* node);

  const Options options_;
  Random random_;
  SimulatedClock clock_;
  asio::io_context context_{1};
  asio::executor_work_guard<asio::io_context::executor_type> work_{context_.get_executor()};
  std::unique_ptr<InstantLog> log_;
  std::unique_ptr<Core> core_;
  CallContext call_;
  std::vector<FakeNode> nodes_;
  std::vector<Order> orders_;
  uint64_t epoch_ = 0;
  uint64_t sequence_ = 0;
  uint64_t files_ = 0;
  uint64_t copies_ = 0;
};

}  // namespace tusk::dfs::namenode
