// The parts of the block manager by themselves: tables in memory, a clock that the test moves, four nodes in two racks.
// Thread: one.
#pragma once

#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <vector>

#include "common/base/clock.h"
#include "dfs/namenode/blocks/block_options.h"
#include "dfs/namenode/blocks/block_table.h"
#include "dfs/namenode/blocks/generation_history.h"
#include "dfs/namenode/blocks/node_table.h"

namespace tusk::dfs::namenode {

class BlockParts : public ::testing::Test {
 protected:
  static constexpr uint64_t kBlockBytes = 8 << 20;

  BlockParts() {
    for (uint64_t id = 1; id <= 4; ++id) {
      const NodeIndex index = *nodes.FindOrAdd(DataNodeId(id));
      Node& node = nodes[index];
      node.info.host = "host" + std::to_string(id);
      node.info.rack = id % 2 == 0 ? "/even" : "/odd";
      node.live = true;
      node.instance = id * 10;
      node.last_contact = clock.Now();
      nodes.Reindex(index);
      nodes.SetFigures(index, {.capacity = 100 * kBlockBytes, .remaining = 100 * kBlockBytes});
      table.SetNode(index, Duty::kInService, static_cast<uint16_t>(id % 2));
    }
    table.SetRacks(2);
    table.StartQueues();
  }

  // A finished block of a file that wants three replicas, on these nodes.
  BlockId Finished(uint64_t id, const std::vector<NodeIndex>& on) {
    BlockEntry& entry = table.Put(InodeId(7), Record(id));
    for (const NodeIndex node : on) {
      entry.replicas.push_back(node);
      nodes[node].replicas.Put(Replica(id));
    }
    table.Refresh(BlockId(id));
    return BlockId(id);
  }
  static BlockRecord Record(uint64_t id) {
    BlockRecord record;
    record.id = BlockId(id);
    record.generation = Generation(5);
    record.length = kBlockBytes;
    record.replication = 3;
    return record;
  }
  static Block Replica(uint64_t id) { return {BlockId(id), Generation(5), kBlockBytes}; }

  SimulatedClock clock;
  BlockOptions options;
  std::unique_ptr<StateStore> store = [] {
    storage::KeyValueStore::Options in_memory;
    in_memory.in_memory = true;
    auto memory = storage::KeyValueStore::Open("/state", in_memory);
    EXPECT_TRUE(memory.ok()) << memory.status();
    StateStore::Options at_once;
    at_once.background = false;
    return std::make_unique<StateStore>(std::move(*memory), at_once);
  }();
  NodeTable nodes{*store};
  BlockTable table{*store, {}};
  GenerationHistory history;
};

}  // namespace tusk::dfs::namenode
