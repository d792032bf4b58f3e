#include "dfs/namenode/blocks/node_table.h"

#include <algorithm>

namespace tusk::dfs::namenode {

NodeStorage StorageOf(const NodeFigures& figures) {
  NodeStorage storage{.types = 0};
  for (const FolderFigures& folder : figures.folders) {
    if (!folder.failed.empty()) continue;
    storage.types |= BitOf(folder.storage);
    storage.room[static_cast<size_t>(folder.storage)] += folder.remaining;
  }
  if ((storage.types & ~kOnlyDisks) == 0) return {.room = {figures.remaining}};
  return storage;
}

StorageType Node::StorageOf(BlockId id) const {
  for (const StorageType type : kStorageTypes) {
    if (storage.types == BitOf(type)) return type;
  }
  const auto replica = replicas.Find(id);
  return replica ? replica->storage : StorageType::kDisk;
}

StorageRoom Node::Room() const {
  StorageRoom room = storage.room;
  for (uint64_t& bytes : room) bytes -= std::min(bytes, receiving);
  return room;
}

std::optional<NodeIndex> NodeTable::Find(DataNodeId id) const {
  const auto it = by_id_.find(id);
  if (it == by_id_.end()) return std::nullopt;
  return it->second;
}

Result<NodeIndex> NodeTable::FindOrAdd(DataNodeId id) {
  if (const auto known = Find(id)) return *known;
  if (nodes_.size() > UINT16_MAX) return ResourceExhausted("this NameNode has seen 65536 DataNodes, the most it can tell apart");
  const auto index = static_cast<NodeIndex>(nodes_.size());
  nodes_.push_back(std::make_unique<Node>(store_, index));
  nodes_.back()->info.id = id;
  by_id_.emplace(id, index);
  indexed_.emplace_back();
  ++rack_changes_;
  return index;
}

size_t NodeTable::live() const {
  return static_cast<size_t>(std::count_if(nodes_.begin(), nodes_.end(), [](const auto& node) { return node->live; }));
}

bool NodeTable::IsReplaced(NodeIndex index) const {
  const Node& node = *nodes_[index];
  const auto has_its_place = [&](NodeIndex other) {
    const Node& successor = *nodes_[other];
    const bool has_its_socket = !node.info.local_socket.empty() && successor.info.local_socket == node.info.local_socket;
    return (successor.live || other > index) && (successor.info.data_port == node.info.data_port || has_its_socket);
  };
  return !node.live && std::ranges::any_of(OnHost(node.info.host), has_its_place);
}

std::vector<NodeIndex> NodeTable::Listed() const {
  std::vector<NodeIndex> listed;
  for (size_t i = 0; i < nodes_.size(); ++i) {
    if (!IsReplaced(static_cast<NodeIndex>(i))) listed.push_back(static_cast<NodeIndex>(i));
  }
  return listed;
}

bool NodeTable::IsDecommissioned(NodeIndex index) const {
  return StateOf(nodes_[index]->order, nodes_[index]->admin_complete) == AdminState::kDecommissioned;
}

size_t NodeTable::dead() const {
  return static_cast<size_t>(
      std::ranges::count_if(Listed(), [this](NodeIndex index) { return !nodes_[index]->live && !IsDecommissioned(index); }));
}

size_t NodeTable::in_service() const {
  return static_cast<size_t>(
      std::count_if(nodes_.begin(), nodes_.end(), [](const auto& node) { return node->live && node->duty == Duty::kInService; }));
}

bool NodeTable::IsLive(DataNodeId id) const {
  const auto index = Find(id);
  return index && nodes_[*index]->live;
}

uint64_t NodeTable::LiveInstance(DataNodeId id) const {
  const auto index = Find(id);
  return index && nodes_[*index]->live ? nodes_[*index]->instance : 0;
}

std::vector<DataNodeInfo> NodeTable::Infos(const std::vector<DataNodeId>& ids) const {
  std::vector<DataNodeInfo> infos;
  for (const DataNodeId id : ids) {
    if (const auto node = Find(id)) infos.push_back(nodes_[*node]->info);
  }
  return infos;
}

bool NodeTable::HasHeardAll() const {
  return std::none_of(nodes_.begin(), nodes_.end(),
                      [](const auto& node) { return node->awaited || (node->live && node->figures.capacity == 0); });
}

void NodeTable::SetFigures(NodeIndex index, const NodeFigures& figures) {
  Node& node = *nodes_[index];
  node.figures = figures;
  node.storage = StorageOf(figures);
  typed_ = typed_ || node.storage.types != kOnlyDisks;
}

void NodeTable::AddDeletion(NodeIndex index, const Block& replica) {
  nodes_[index]->deletions[replica.id] = {replica, 0, {}};
  deletions_.emplace(replica.id, index);
}

bool NodeTable::EraseDeletion(NodeIndex index, BlockId id) {
  if (nodes_[index]->deletions.erase(id) == 0) return false;
  deletions_.erase({id, index});
  return true;
}

std::vector<NodeIndex> NodeTable::Deleting(BlockId id) const {
  std::vector<NodeIndex> deleting;
  for (auto it = deletions_.lower_bound({id, NodeIndex{0}}); it != deletions_.end() && it->first == id; ++it) {
    deleting.push_back(it->second);
  }
  return deleting;
}

void NodeTable::Reindex(NodeIndex index) {
  const Node& node = *nodes_[index];
  Indexed now{.host = node.info.host, .rack = node.info.rack};
  now.serving = node.live && node.duty == Duty::kInService;
  now.unconfirmed = node.awaited || (node.live && node.unreported.any());
  now.doubtful = now.unconfirmed || node.overcounted;
  const Indexed before = std::exchange(indexed_[index], now);

  if (now.serving) ++serving_by_rack_[now.rack];
  if (before.serving && --serving_by_rack_[before.rack] == 0) serving_by_rack_.erase(before.rack);
  if (now.unconfirmed) ++unconfirmed_;
  if (before.unconfirmed) --unconfirmed_;
  if (now.doubtful) ++doubtful_;
  if (before.doubtful) --doubtful_;
  if (now.rack != before.rack) ++rack_changes_;
  if (now.host == before.host) return;
  if (const auto left = by_host_.find(before.host); left != by_host_.end()) {
    std::erase(left->second, index);
    if (left->second.empty()) by_host_.erase(left);
  }
  std::vector<NodeIndex>& joined = by_host_[now.host];
  joined.insert(std::ranges::lower_bound(joined, index), index);
}

std::span<const NodeIndex> NodeTable::OnHost(std::string_view host) const {
  const auto found = by_host_.find(host);
  if (found == by_host_.end()) return {};
  return found->second;
}

}  // namespace tusk::dfs::namenode
