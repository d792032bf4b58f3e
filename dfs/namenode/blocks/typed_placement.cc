// A replica's storage type is part of what a DataNode says it holds, not of the log, so that clusters without types pay nothing.
#include "dfs/namenode/blocks/typed_placement.h"

#include <algorithm>

namespace tusk::dfs::namenode {
namespace {

StorageTypeSet SetOf(std::span<const StorageType> types) {
  StorageTypeSet set = 0;
  for (const StorageType type : types) set |= BitOf(type);
  return set;
}

// The first wanted type that the node has room on.
const StorageType* FirstWithRoom(std::span<const StorageType> wanted, const StorageRoom& room, uint64_t bytes) {
  for (const StorageType& type : wanted) {
    if (RoomOn(room, type) >= bytes) return &type;
  }
  return nullptr;
}

uint64_t MostRoom(std::span<const StorageType> wanted, const StorageRoom& room) {
  uint64_t most = 0;
  for (const StorageType type : wanted) most = std::max(most, RoomOn(room, type));
  return most;
}

}  // namespace

std::vector<TypedTarget> ChooseTypedTargets(TypedRequest request, Random& random) {
  PlacementRequest where = std::move(request.where);
  const size_t count = where.count;
  std::vector<PlacementNode> nodes(where.candidates.begin(), where.candidates.end());
  std::vector<StorageRoom> rooms(request.rooms.begin(), request.rooms.end());
  std::vector<TypedTarget> chosen;
  StorageTypeSet unavailable = 0;
  while (chosen.size() < count) {
    const auto wanted = MissingStorage({request.policy, request.replication, request.there, unavailable, request.creating});
    if (wanted.empty()) break;
    for (size_t i = 0; i < nodes.size(); ++i) nodes[i].remaining = MostRoom(wanted, rooms[i]);
    const StorageTypeSet types = SetOf(wanted);
    const bool alike = types == BitOf(wanted.front());
    where.candidates = nodes;
    where.count = alike ? std::min(count - chosen.size(), wanted.size()) : 1;
    const std::vector<NodeIndex> picked = ChooseTargets(where, random);
    for (const NodeIndex node : picked) {
      const auto at = std::find_if(nodes.begin(), nodes.end(), [&](const PlacementNode& each) { return each.node == node; });
      const auto room = rooms.begin() + (at - nodes.begin());
      const StorageType storage = *FirstWithRoom(wanted, *room, where.block_bytes);
      chosen.push_back({node, storage});
      request.there.push_back(storage);
      where.taken_racks.push_back(at->rack);
      nodes.erase(at);
      rooms.erase(room);
    }
    if (picked.size() < where.count) unavailable |= types;
  }
  return chosen;
}

std::vector<StorageType> AssignTypes(const StoragePolicy& policy, std::span<const StorageRoom> nodes, uint64_t block_bytes) {
  std::vector<StorageType> assigned;
  for (const StorageRoom& room : nodes) {
    StorageTypeSet unavailable = 0;
    const StorageType* type = nullptr;
    while (type == nullptr) {
      const auto wanted = MissingStorage({&policy, nodes.size(), assigned, unavailable, true});
      if (wanted.empty()) break;
      type = FirstWithRoom(wanted, room, block_bytes);
      if (type != nullptr) assigned.push_back(*type);
      unavailable |= SetOf(wanted);
    }
    if (type == nullptr) assigned.push_back(policy.types.front());  // its room is gone since it was chosen: the node will see
  }
  return assigned;
}

}  // namespace tusk::dfs::namenode
