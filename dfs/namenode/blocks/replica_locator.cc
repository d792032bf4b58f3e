// The reader's own host comes first, then its rack. Among equals the order is random, which spreads readers.
#include "dfs/namenode/blocks/replica_locator.h"

#include <algorithm>
#include <tuple>

namespace tusk::dfs::namenode {

std::vector<NodeIndex> ReplicaLocator::HoldersOf(const BlockEntry& entry) const {
  std::vector<NodeIndex> nodes(entry.replicas.begin(), entry.replicas.end());
  const auto open = table_.open.find(entry.id);
  if (open == table_.open.end()) return nodes;
  for (const DataNodeId id : open->second.targets) {
    if (const auto node = nodes_.Find(id); node && !open->second.IsLost(id)) nodes.push_back(*node);
  }
  for (const auto& copy : open->second.finished) {
    if (copy.generation >= entry.generation && std::ranges::count(nodes, copy.node) == 0) nodes.push_back(copy.node);
  }
  return nodes;
}

LocatedBlock ReplicaLocator::Locate(const BlockRecord& record, uint64_t offset, std::string_view host) {
  LocatedBlock located;
  located.block = {record.id, record.generation, record.length};
  located.offset = offset;
  const BlockEntry* entry = table_.Find(record.id);
  if (entry == nullptr) return located;
  located.block.generation = entry->generation;             // that of a snapshot's record may be older
  std::vector<NodeIndex> nodes = LiveHoldersOf(record.id);  // A snapshot may have the beginning of an open block.
  Decoders decoders;
  if (const std::optional<Stripe> stripe = table_.StripeOf(*entry)) {
    located.stripe = table_.StatusOf(*stripe);
    decoders = ChooseDecoders(*stripe, record.id, host);
  }
  for (const NodeIndex node : decoders.nodes) {
    located.decoders.push_back(nodes_[node].info);
    located.decoders.back().local_socket.clear();
  }
  if (nodes.empty() && (decoders.nodes.empty() || decoders.need_corrupt_replicas)) {
    nodes = LiveCorruptOf(record.id);
    located.corrupt = !nodes.empty() || !decoders.nodes.empty();
  }
  Order(nodes, host);
  for (const NodeIndex node : nodes) {
    located.locations.push_back(nodes_[node].info);
    located.locations.back().storage = nodes_[node].StorageOf(record.id);
  }
  return located;
}

void ReplicaLocator::Order(std::vector<NodeIndex>& nodes, std::string_view host) {
  std::string_view rack;
  if (const auto local = nodes_.OnHost(host); !local.empty()) rack = nodes_[local.front()].info.rack;
  // Among equally near ones a random order spreads readers.
  for (size_t i = nodes.size(); i > 1; --i) std::swap(nodes[i - 1], nodes[random_.Below(i)]);
  const auto distance = [&](NodeIndex index) {
    const DataNodeInfo& info = nodes_[index].info;
    return info.host == host ? 0 : !rack.empty() && info.rack == rack ? 1 : 2;
  };
  const auto rank = [&](NodeIndex index) {
    return std::tuple(standing_.Silent(index), nodes_[index].slow, nodes_[index].duty != Duty::kInService, distance(index));
  };
  std::stable_sort(nodes.begin(), nodes.end(), [&](NodeIndex a, NodeIndex b) { return rank(a) < rank(b); });
}

std::vector<NodeIndex> ReplicaLocator::LiveHoldersOf(BlockId id) const {
  const BlockEntry* entry = table_.Find(id);
  if (entry == nullptr) return {};
  std::vector<NodeIndex> nodes = HoldersOf(*entry);
  std::erase_if(nodes, [this](NodeIndex node) { return !nodes_[node].live; });
  return nodes;
}

std::vector<NodeIndex> ReplicaLocator::LiveCorruptOf(BlockId id) const {
  const auto corrupt = table_.corrupt.find(id);
  if (corrupt == table_.corrupt.end()) return {};
  std::vector<NodeIndex> nodes = corrupt->second;
  std::erase_if(nodes, [this](NodeIndex node) { return !nodes_[node].live; });
  return nodes;
}

// They are holders of other members, which saves one read over the network. Together with the block's own holders they are one
// more than the nodes that may fail. Corrupt replicas count as sources, since most of their chunks are usually good.
ReplicaLocator::Decoders ReplicaLocator::ChooseDecoders(const Stripe& stripe, BlockId id, std::string_view host) {
  const std::vector<NodeIndex> own = LiveHoldersOf(id);
  const std::vector<NodeIndex> corrupt = LiveCorruptOf(id);
  std::vector<NodeIndex> nodes;
  size_t good = 0;
  size_t sources = 0;
  for (const StripeMember& member : stripe.members) {
    if (member.block.id == id) continue;
    const std::vector<NodeIndex> holders = LiveHoldersOf(member.block.id);
    if (!holders.empty()) ++good;
    if (!holders.empty() || !LiveCorruptOf(member.block.id).empty()) ++sources;
    for (const NodeIndex node : holders) {
      const auto times = std::ranges::count(nodes, node) + std::ranges::count(own, node) + std::ranges::count(corrupt, node);
      if (times == 0 && nodes_[node].decodes) nodes.push_back(node);
    }
  }
  const size_t wanted = stripe.code.parity + size_t{1};
  if (sources < stripe.code.data || own.size() >= wanted) return {};
  Order(nodes, host);
  nodes.resize(std::min(nodes.size(), wanted - own.size()));
  return {std::move(nodes), good < stripe.code.data};
}

StripeLayout ReplicaLocator::LayoutOf(const Stripe& stripe) const {
  const auto is_prompt = [this](NodeIndex node) { return !standing_.Silent(node) && !nodes_[node].slow; };
  StripeLayout layout{stripe.code, {}};
  for (const StripeMember& member : stripe.members) {
    std::vector<NodeIndex> nodes = LiveHoldersOf(member.block.id);
    std::stable_partition(nodes.begin(), nodes.end(), is_prompt);
    StripeLayout::Member& told =
        layout.members.emplace_back(StripeLayout::Member{member.block, member.crc32c, member.chunk_bytes});
    told.is_last_resort = nodes.empty() || !is_prompt(nodes.front());
    for (const NodeIndex node : nodes) told.nodes.push_back(nodes_[node].info);
    for (const NodeIndex node : LiveCorruptOf(member.block.id)) told.nodes.push_back(nodes_[node].info);
  }
  return layout;
}

LocatedBlock ReplicaLocator::LocateToReopen(const BlockRecord& record) {
  LocatedBlock located = Locate(record, 0, {});
  std::erase_if(located.locations, [this](const DataNodeInfo& node) { return nodes_.IsDecommissioned(*nodes_.Find(node.id)); });
  return located;
}

std::vector<DataNodeId> ReplicaLocator::MayHaveReplica(const BlockRecord& record) const {
  std::vector<DataNodeId> nodes = record.nodes;
  if (table_.Find(record.id) == nullptr) return nodes;
  if (const auto open = table_.open.find(record.id); open != table_.open.end()) {
    for (const auto& replica : open->second.finished) {
      if (nodes_.IsDecommissioned(replica.node)) continue;
      const DataNodeId id = nodes_[replica.node].info.id;
      if (replica.generation >= record.generation && std::find(nodes.begin(), nodes.end(), id) == nodes.end())
        nodes.push_back(id);
    }
  }
  return nodes;
}

LocatedBlock ReplicaLocator::LocateOpen(const BlockRecord& record, uint64_t offset, std::string_view host) const {
  LocatedBlock located{{record.id, record.generation, record.length}, offset, {}, false};
  located.under_construction = true;
  for (const DataNodeInfo& node : nodes_.Infos(MayHaveReplica(record))) {
    const auto open = table_.open.find(record.id);
    const bool is_lost = open != table_.open.end() && open->second.IsLost(node.id);
    if (nodes_.IsLive(node.id) && !is_lost) located.locations.push_back(node);
  }
  std::stable_partition(located.locations.begin(), located.locations.end(),
                        [&](const DataNodeInfo& node) { return node.host == host; });
  return located;
}

}  // namespace tusk::dfs::namenode
