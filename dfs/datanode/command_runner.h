// Carries out the NameNode's orders: repairs, moves and deletions, each on a bounded pool of its own, so that slow ones do not
// hold up the others. The caller has checked the epoch, and an order that still waits when the node hears of a higher one is
// dropped.
//
// Orders may be repeated: a copy of a block that is under way or waiting is not begun twice. An order that finds its pool full is
// dropped; the NameNode is told of a copy, and gives a deletion again when it sees no effect. Thread: any; does not block. Owner:
// DataNode; the context outlives it.
#pragma once

#include <condition_variable>
#include <functional>
#include <mutex>
#include <optional>
#include <set>
#include <span>
#include <vector>

#include "common/runtime/worker_pool.h"
#include "dfs/datanode/pipeline/pipeline_context.h"
#include "dfs/protocol/datanode.capnp.h"

namespace tusk::dfs::datanode {

class CommandRunner {
 public:
  // `failed` is told of each copy that was ordered and not made; it must not block.
  CommandRunner(PipelineContext& context, size_t copy_streams, std::function<void(const Block&)> failed = {});
  void Copy(const Block& block, std::vector<DataNodeInfo> targets, std::string token, const CopyRate& rate, uint64_t epoch,
            bool is_open = false);
  // Replaces the damaged chunks of the node's own replica. It counts as a copy.
  void Repair(const Block& block, std::vector<DataNodeInfo> peers, std::string token, uint64_t epoch);
  // Encodes, verifies or rebuilds. It counts as a copy of the order's member.
  void RunCoding(wire::Command::Coding::Reader order, uint64_t epoch);
  void Interrupt(const Block& block, DataNodeId blamed) { context_.writes->Interrupt(block, blamed); }
  // Between the node's own folders.
  void Relocate(const Block& block, StorageType storage, uint64_t bytes_per_second, uint64_t epoch);
  void Invalidate(std::vector<Block> blocks, uint64_t epoch);
  // Blocks until no deletion of an epoch below the node's is running. None can begin afterwards.
  void AwaitStaleDeletions();
  // Open connections must be shut down before (OpenSockets), or this waits for the copies under way.
  void Stop();

 private:
  bool IsOver(uint64_t epoch) const;  // also when the DataNode stops
  void Delete(std::span<const Block> blocks, uint64_t epoch);
  void RunCopy(WorkerPool& pool, const Block& block, uint64_t epoch, std::string what, std::function<Status()> copy);
  void EndCopy(const Block& block, bool made);
  PipelineContext& context_;
  const std::function<void(const Block&)> failed_;
  std::mutex mutex_;
  std::condition_variable deleted_;
  std::optional<uint64_t> deleting_epoch_;  // of the deletion that is running
  std::set<BlockId> copying_;               // under way or waiting
  WorkerPool copies_;
  WorkerPool moves_;
  WorkerPool deletions_;
};

}  // namespace tusk::dfs::datanode
