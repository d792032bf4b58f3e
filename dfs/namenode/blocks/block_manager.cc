#include "dfs/namenode/blocks/block_manager.h"

#include <glog/logging.h>

#include <algorithm>
#include <set>

#include "common/base/try.h"
#include "dfs/namenode/namespace/stripes.h"

namespace tusk::dfs::namenode {

BlockManager::BlockManager(const Options& options, const Clock& clock, StateStore& store)
    : options_(options),
      clock_(clock),
      store_(store),
      random_(options.seed),
      nodes_(store),
      table_(store, {}),
      standing(options_, clock, store, nodes_, table_),
      orders(options_, clock, store, nodes_, table_, history),
      copies(options_, clock, nodes_, table_, orders),
      view(nodes_, table_, standing, copies, balancer),
      moves({options_, clock, random_, nodes_, table_, standing, orders, copies, view, balancer}),
      targets(options_, clock, random_, nodes_, standing),
      locator(random_, nodes_, table_, standing),
      open_blocks({options_, clock, nodes_, table_, standing, orders, targets}) {
  standing.OnCountOpen([this](NodeIndex node) { return open_blocks.CountBlocking(node); });
  store_.BeforeSoftFlush([this] {
    table_.Save();
    for (size_t i = 0; i < nodes_.size(); ++i) nodes_[static_cast<NodeIndex>(i)].replicas.Save();
  });
  balancer.running = options.balance;
  balancer.bandwidth = options.balance_bandwidth;
  balancer.threshold = options.balance_threshold;
}

// What an operator has told the balancer stays, unless the setting itself has changed.
void BlockManager::Change(const Options& options) {
  const auto take = [](auto& setting, const auto& value, auto& in_use) {
    if (setting != value) setting = in_use = value;
  };
  take(options_.balance, options.balance, balancer.running);
  take(options_.balance_bandwidth, options.balance_bandwidth, balancer.bandwidth);
  take(options_.balance_threshold, options.balance_threshold, balancer.threshold);
  options_.dead_after = options.dead_after;
  options_.pending_timeout = options.pending_timeout;
  options_.unknown_grace = options.unknown_grace;
  options_.repair_bandwidth = options.repair_bandwidth;
  options_.repair_delay = options.repair_delay;
}

BlockManager::~BlockManager() {
  table_.Save();
  for (size_t i = 0; i < nodes_.size(); ++i) nodes_[static_cast<NodeIndex>(i)].replicas.Save();
  store_.BeforeSoftFlush(nullptr);
}

bool BlockManager::Restore() {
  std::vector<std::pair<NodeIndex, NodeRecord>> found;
  store_.Scan(kNodePrefix, {}, [&](std::string_view key, std::string_view value) {
    const auto parts = ParseNodeKey(key);
    CHECK(parts) << "a key of the block map in the applied state is broken; remove the NameNode's state folder: it is rebuilt";
    switch (parts->kind) {
      case NodeKeyParts::Kind::kCounts: break;
      case NodeKeyParts::Kind::kNode: {
        const auto record = DecodeNodeRecord(value);
        CHECK(record && parts->node == nodes_.size()) << "the record of a DataNode in the applied state is broken; remove the "
                                                         "NameNode's state folder: it is rebuilt";
        const auto index = nodes_.FindOrAdd(record->info.id);
        Node& node = nodes_[*index];
        node.info = record->info;
        node.duty = record->duty;
        node.awaited = record->duty != Duty::kDead && record->duty != Duty::kAbsent;
        node.overcounted = record->recount && !IsReadable(record->duty);
        node.last_contact = clock_.Now();
        found.emplace_back(*index, *record);
        break;
      }
      case NodeKeyParts::Kind::kBucket:
        CHECK_LT(parts->node, nodes_.size()) << "the applied state has an inventory of a DataNode that it does not know; remove "
                                                "the NameNode's state folder: it is rebuilt";
        nodes_[parts->node].replicas.Restore(parts->bucket, DecodeBucketRecord(value).value());
        break;
      case NodeKeyParts::Kind::kDeletion: {
        CHECK_LT(parts->node, nodes_.size())
            << "the applied state has a deletion for a DataNode that it does not know; remove the "
               "NameNode's state folder: it is rebuilt";
        const Block replica = DecodeReplica(parts->block, value).value();
        history.Observe(replica, nodes_[parts->node].info.name);
        orders.RestoreDeletion(parts->node, replica);
        break;
      }
    }
    return true;
  });
  for (const auto& [index, record] : found) standing.Restore(index, record);
  return table_.Load();
}

void BlockManager::Load(InodeId inode, const BlockRecord& record) {
  table_.Put(inode, record);
  if (record.under_construction) table_.open[record.id].targets = record.nodes;
  table_.Refresh(record.id);
}

void BlockManager::Apply(const Effects& effects) {
  table_.Trim();
  for (const NodeChange& change : effects.nodes) standing.SetOrder(change.node, change.record);
  for (const BlockChange& change : effects.blocks) {
    switch (change.kind) {
      case BlockChange::Kind::kAllocated:
        table_.Put(change.inode, change.record);
        table_.open[change.record.id].targets = change.targets;
        table_.Refresh(change.record.id);
        break;
      case BlockChange::Kind::kChanged: Changed(change); break;
      case BlockChange::Kind::kRemoved: Removed(change); break;
    }
  }
  for (const StripeChange& change : effects.stripes) {
    if (change.is_dropped) Dropped(change.stripe);
    // The entry may have changed the stripe again.
    if (const std::optional<Stripe> now = FindStripe(store_, change.stripe.id())) table_.PutStripe(*now);
  }
}

void BlockManager::Load(const Stripe& stripe) {
  table_.Trim();
  table_.PutStripe(stripe);
}

void BlockManager::Dropped(const Stripe& stripe) {
  for (const StripeMember& member : stripe.members) {
    const Block& block = member.block;
    if (!member.is_owned()) {
      Removed({BlockChange::Kind::kRemoved, InodeId(), {block.id, block.generation, Generation(), block.length}, {}});
    } else if (stripe.state != StripeState::kEncoding) {
      table_.LeaveStripe(block.id);
    }
  }
}

void BlockManager::Changed(const BlockChange& change) {
  const BlockId id = change.record.id;
  table_.Find(id);  // and what is known of it while it is open
  const auto open = table_.open.find(id);
  table_.Put(change.inode, change.record);
  if (open == table_.open.end()) {
    if (change.record.under_construction) Reopened(change);
  } else {
    if (change.record.under_construction) {
      if (!change.targets.empty()) {
        DropFromPipeline(change, open->second.targets);
        open->second.targets = change.targets;
        open->second.lost.clear();
      }
      // What was finished with an older generation is garbage from now on.
      std::vector<OpenBlock::Replica> left;
      std::swap(left, open->second.finished);
      for (const auto& replica : left) {
        if (replica.generation >= change.record.generation) {
          open->second.finished.push_back(replica);
        } else {
          orders.Delete(replica.node, {id, replica.generation, replica.length});
        }
      }
      std::erase_if(open->second.damaged, [&](const OpenBlock::Replica& replica) {
        if (replica.generation >= change.record.generation) return false;
        orders.Delete(replica.node, {id, replica.generation, replica.length});
        return true;
      });
    } else {
      OpenBlock done = std::move(open->second);
      table_.open.erase(open);
      Finish(id, std::move(done));
    }
  }
  table_.Refresh(id);
}

// A finished block is written again (append, truncate): its replicas, of the old generation, are where the writer goes on, and
// what a recovery begins with.
void BlockManager::Reopened(const BlockChange& change) {
  const BlockId id = change.record.id;
  BlockEntry* entry = table_.Find(id);
  if (entry == nullptr) return;
  OpenBlock open;
  open.targets = change.targets;
  for (const NodeIndex node : entry->replicas) open.finished.push_back({node, entry->generation, entry->length});
  entry->replicas.clear();
  if (table_.pending.contains(id)) copies.End(id);
  if (const auto corrupt = table_.corrupt.find(id); corrupt != table_.corrupt.end()) {
    for (const NodeIndex node : corrupt->second) open.damaged.push_back({node, entry->generation, entry->length});
    table_.corrupt.erase(corrupt);
  }
  table_.open[id] = std::move(open);
}

// Nodes that are no longer in the pipeline hold an older generation: garbage from now on.
void BlockManager::DropFromPipeline(const BlockChange& change, const std::vector<DataNodeId>& before) {
  const Generation older(change.record.generation.value() - 1);
  for (const DataNodeId id : before) {
    if (std::find(change.targets.begin(), change.targets.end(), id) != change.targets.end()) continue;
    if (const auto node = nodes_.Find(id)) orders.Delete(*node, {change.record.id, older, 0});
  }
}

// Counts the replicas that were reported while the block was written; those that its pipeline still owes are expected soon.
void BlockManager::Finish(BlockId id, OpenBlock open) {
  BlockEntry* entry = table_.Find(id);
  for (const auto& replica : open.finished) {
    if (replica.generation == entry->generation && replica.length == entry->length) {
      entry->replicas.push_back(replica.node);
    } else if (replica.generation < entry->generation) {
      orders.Delete(replica.node, {id, replica.generation, replica.length});
    } else {
      table_.corrupt[id].push_back(replica.node);
    }
  }
  for (const auto& replica : open.damaged) {
    if (replica.generation < entry->generation) {
      orders.Delete(replica.node, {id, replica.generation, replica.length});
    } else {
      table_.corrupt[id].push_back(replica.node);
    }
  }
  std::vector<NodeIndex> owed;
  for (const DataNodeId target : open.targets) {
    const auto node = nodes_.Find(target);
    if (node && nodes_[*node].live && !nodes_[*node].replicas.contains(id)) owed.push_back(*node);
  }
  copies.Expect(id, std::move(owed));
}

void BlockManager::Removed(const BlockChange& change) {
  const BlockId id = change.record.id;
  BlockEntry* entry = table_.Find(id);
  if (entry == nullptr) return;
  moves.Forget(id);
  const Block doomed{id, std::max(change.record.generation, change.record.next_generation), change.record.length};
  std::set<NodeIndex> doomed_nodes;
  const auto remove = [&](NodeIndex node) {
    if (doomed_nodes.insert(node).second) orders.Delete(node, doomed);
  };
  for (const NodeIndex node : entry->replicas) remove(node);
  if (const auto corrupt = table_.corrupt.find(id); corrupt != table_.corrupt.end()) {
    for (const NodeIndex node : corrupt->second) remove(node);
  }
  if (const auto open = table_.open.find(id); open != table_.open.end()) {
    for (const auto& replica : open->second.finished) remove(replica.node);
    for (const auto& replica : open->second.damaged) remove(replica.node);
    for (const DataNodeId target : open->second.targets) {
      if (const auto node = nodes_.Find(target)) remove(*node);  // what it had begun to write
    }
  }
  if (const auto pending = table_.pending.find(id); pending != table_.pending.end()) {
    for (const NodeIndex node : pending->second.targets) remove(node);
    copies.End(id);
  }
  table_.Erase(id);
}

bool BlockManager::HasEnough(BlockId id, const Block* expected) const {
  const BlockEntry* entry = table_.Find(id);
  if (entry == nullptr) return true;  // deleted meanwhile: the operation that waits will see it
  if (entry->role != StripeRole::kNone && entry->safe) return true;
  auto live = static_cast<size_t>(
      std::count_if(entry->replicas.begin(), entry->replicas.end(), [this](NodeIndex node) { return nodes_[node].live; }));
  if (entry->state == BlockState::kOpen) {
    live = 0;
    const auto open = table_.open.find(id);
    if (expected == nullptr || open == table_.open.end()) return false;
    for (const auto& replica : open->second.finished) {
      if (nodes_[replica.node].live && replica.generation == expected->generation && replica.length == expected->length) ++live;
    }
  }
  return live >= std::min<size_t>(options_.min_replication, entry->expected);
}

}  // namespace tusk::dfs::namenode
