#include "tests/faults/simulation/bit_rot.h"

#include <algorithm>

#include <glog/logging.h>

#include "tests/faults/simulation/kernel/machine_disk.h"

namespace tusk::sim {
namespace {

using dfs::BlockId;

std::optional<std::byte> ByteAt(int node, const std::string& path, uint64_t offset) {
  auto file = MachineDisk::Of(node).disk().Open(path, storage::OpenMode::kRead);
  if (!file.ok()) return std::nullopt;
  std::byte value{};
  const auto read = (*file)->ReadAt(offset, std::span(&value, 1));
  if (!read.ok() || *read == 0) return std::nullopt;
  return value;
}

void FlipBit(int node, const std::string& path, uint64_t offset, Random& random) {
  LOG(INFO) << "simulation: a bit of " << path << " of node " << node << " flips at byte " << offset;
  MachineDisk::Of(node).disk().CorruptByte(path, offset, static_cast<std::byte>(1u << random.Below(8)));
}

// At length 0, the file may lose its name too.
void LoseEndOfFile(int node, const std::string& path, uint64_t length, Random& random) {
  storage::Disk& disk = MachineDisk::Of(node).disk();
  const auto file = disk.Open(path, storage::OpenMode::kReadWrite);
  if (!file.ok()) return;  // An earlier strike has removed it.
  const bool is_removed = length == 0 && random.OneIn(2);
  LOG(INFO) << "simulation: " << path << " of node " << node
            << (is_removed ? " is removed" : " is cut at " + std::to_string(length));
  CHECK((*file)->Truncate(length).ok() && (*file)->Sync().ok());
  if (is_removed) CHECK(disk.Remove(path).ok() && disk.SyncDirectory(storage::ParentPath(path)).ok());
}

template <class Map>
const auto& AnyOf(const Map& map, Random& random) {
  return *std::next(map.begin(), static_cast<long>(random.Below(map.size())));
}

}  // namespace

std::map<BlockId, BitRot::Holders> BitRot::FindHolders(StoredReplicas (*replicas_of)(int, const RunPlan&)) const {
  std::map<BlockId, Holders> blocks;
  for (const int node : datanodes_) {
    for (const auto& [id, replica] : replicas_of(node, plan_)) {
      Holders& holders = blocks[id];
      if (!holders.empty() && holders.begin()->second.generation > replica.generation) continue;
      if (!holders.empty() && holders.begin()->second.generation < replica.generation) holders.clear();
      holders[node] = replica;
    }
  }
  return blocks;
}

void BitRot::Flip(int node, BlockId block, const Place& place, uint64_t offset, Random& random) {
  const auto is_same = [&](const Spot& spot) {
    return spot.node == node && spot.place.path == place.path && spot.offset == offset;
  };
  if (std::ranges::any_of(spots_, is_same)) return;  // a second flip could undo the first
  FlipBit(node, place.path, offset, random);
  if (const auto now = ByteAt(node, place.path, offset)) spots_.push_back({node, block, place, offset, *now});
}

void BitRot::Strike(Random& random) {
  const NoPreemption at_once;
  if (plan_.replication < 3) return;
  auto blocks = FindHolders(FinalizedReplicasOf);
  std::erase_if(blocks, [this](const auto& item) { return !item.second.contains(victim_) || item.second.size() < 3; });
  if (blocks.empty()) return;
  const auto& [id, holders] = AnyOf(blocks, random);
  Damage(victim_, id, holders.at(victim_), random);
}

void BitRot::StrikeAnyOf(int node, Random& random) {
  const NoPreemption at_once;
  const StoredReplicas replicas = FinalizedReplicasOf(node, plan_);
  if (replicas.empty()) return;
  const auto& [id, replica] = AnyOf(replicas, random);
  Damage(node, id, replica, random);
}

void BitRot::Damage(int node, BlockId block, const StoredReplica& replica, Random& random) {
  const Place& place = random.OneIn(2) ? replica.data : replica.checksums;
  const uint64_t offset = place.begin + random.Below(place.size());
  // An unreadable segment would keep its whole folder from being opened.
  if (replica.is_packed || &place != &replica.data || random.OneIn(2)) return Flip(node, block, place, offset, random);
  LOG(INFO) << "simulation: byte " << offset << " of " << place.path << " of node " << node << " cannot be read any more";
  MachineDisk::Of(node).unreadable_bytes[place.path] = offset;
  spots_.push_back({node, block, place, offset, {}, true});
}

void BitRot::StrikeUnfinished(Random& random) const {
  if (plan_.replication < 3) return;
  const auto blocks = FindHolders(UnfinishedReplicasOf);
  std::vector<Place> places;
  bool may_hit_journal = true;  // Damage to the journal can concern any replica.
  for (const auto& [id, replica] : UnfinishedReplicasOf(victim_, plan_)) {
    const Holders& holders = blocks.at(id);
    // A snapshot may have taken the length of the longest replica.
    const auto is_as_long = [bytes = replica.data.size()](const auto& holder) { return holder.second.data.size() >= bytes; };
    if (holders.contains(victim_) && (holders.size() < 3 || std::ranges::count_if(holders, is_as_long) < 2)) {
      may_hit_journal = false;
      continue;
    }
    places.push_back({replica.checksums.path, 0, replica.checksums.end});
    if (replica.data.size() > 0) places.push_back(replica.data);
  }
  if (may_hit_journal) std::ranges::copy(PlacesInJournals(victim_, plan_), std::back_inserter(places));
  if (places.empty()) return;
  const Place& place = AnyOf(places, random);
  if (random.OneIn(5)) {
    // A replica that is cut behind its sync mark looks like one that was never longer.
    const bool keeps_some = place.path.ends_with("/journal") && random.OneIn(2);
    return LoseEndOfFile(victim_, place.path, keeps_some ? place.begin + random.Below(place.size()) : 0, random);
  }
  const uint64_t begin = place.begin + random.Below(place.size());
  const uint64_t end = std::min(place.end, begin + (random.OneIn(4) ? 1 + random.Below(512) : 1));
  for (uint64_t at = begin; at < end; ++at) FlipBit(victim_, place.path, at, random);
}

void BitRot::StrikeAllFinalized(Random& random) {
  const NoPreemption at_once;
  if (plan_.replication < 2) return;
  auto blocks = FindHolders(FinalizedReplicasOf);
  std::erase_if(blocks, [this](const auto& item) {
    const Holders& holders = item.second;
    return std::ssize(holders) < plan_.replication || holders.begin()->second.data.size() < holders.size() * plan_.chunk_bytes;
  });
  if (blocks.empty()) return;
  const auto& [id, holders] = AnyOf(blocks, random);
  const uint64_t chunks = holders.begin()->second.data.size() / plan_.chunk_bytes;
  uint64_t chunk = random.Below(chunks);
  // Two replicas may be bad in the same chunk, as long as a third has it.
  const int repeating = holders.size() == 3 && plan_.replication == 3 && random.OneIn(2) ? AnyOf(holders, random).first : 0;
  for (const auto& [node, replica] : holders) {
    if (node != repeating) chunk = (chunk + 1) % chunks;
    const uint64_t in_data = replica.data.begin + chunk * plan_.chunk_bytes + random.Below(plan_.chunk_bytes);
    const bool hits_data = !random.OneIn(4);
    Flip(node, id, hits_data ? replica.data : replica.checksums, hits_data ? in_data : replica.checksums.begin + 4 * chunk,
         random);
  }
}

void BitRot::StrikeAllUnfinished(Random& random) const {
  const auto synced_chunks = [this](const Holders& holders) {
    uint64_t bytes = UINT64_MAX;
    for (const auto& [node, replica] : holders) bytes = std::min({bytes, replica.synced_bytes, replica.data.size()});
    return bytes / plan_.chunk_bytes;
  };
  auto blocks = FindHolders(UnfinishedReplicasOf);
  std::erase_if(blocks,
                [&](const auto& item) { return item.second.size() < 3 || synced_chunks(item.second) < item.second.size(); });
  if (blocks.empty()) return;
  const Holders& holders = AnyOf(blocks, random).second;
  uint64_t chunk = random.Below(synced_chunks(holders));
  for (const auto& [node, replica] : holders) {
    chunk = (chunk + 1) % synced_chunks(holders);
    FlipBit(node, replica.data.path, chunk * plan_.chunk_bytes + random.Below(plan_.chunk_bytes), random);
  }
}

bool BitRot::IsVictimDispensable() const {
  std::map<int, std::vector<StoredReplicas>> stored;
  for (const int node : datanodes_) stored[node] = {FinalizedReplicasOf(node, plan_), UnfinishedReplicasOf(node, plan_)};
  const auto is_elsewhere = [&](const auto& mine) {
    if (plan_.replication < 3) return false;  // The other replicas may be surplus, and about to be deleted.
    const auto has_it = [&](const StoredReplicas& replicas) {
      const auto other = replicas.find(mine.first);
      return other != replicas.end() && other->second.generation >= mine.second.generation &&
             other->second.data.size() >= mine.second.data.size();
    };
    return std::ranges::count_if(datanodes_,
                                 [&](int node) { return node != victim_ && std::ranges::any_of(stored[node], has_it); }) >= 2;
  };
  return std::ranges::all_of(stored[victim_][0], is_elsewhere) && std::ranges::all_of(stored[victim_][1], is_elsewhere);
}

void BitRot::Forget() {
  const NoPreemption at_once;
  for (const Spot& spot : spots_) MachineDisk::Of(spot.node).disk().SyncDirectory(storage::ParentPath(spot.place.path)).ok();
  spots_.clear();
}

std::string BitRot::Remaining() const {
  const NoPreemption at_once;
  for (const Spot& spot : spots_) {
    const bool is_damaged = spot.is_unreadable ? MachineDisk::Of(spot.node).unreadable_bytes.contains(spot.place.path)
                                               : ByteAt(spot.node, spot.place.path, spot.offset) == spot.wrong;
    if (!is_damaged) continue;
    const StoredReplicas now = FinalizedReplicasOf(spot.node, plan_);
    const auto replica = now.find(spot.block);
    if (replica == now.end()) continue;
    const auto is_hit = [&](const Place& place) {
      return place.path == spot.place.path && place.begin == spot.place.begin && spot.offset < place.end;
    };
    if (!is_hit(replica->second.data) && !is_hit(replica->second.checksums)) continue;
    return "the replica of block " + std::to_string(spot.block.value()) + " on node " + std::to_string(spot.node) +
           " is still damaged at byte " + std::to_string(spot.offset) + " of " + spot.place.path;
  }
  return {};
}

}  // namespace tusk::sim
