// The less urgent queues keep a share of the work, so that blocks that cannot be copied hold up no others.
#include "dfs/namenode/blocks/block_table.h"

#include <glog/logging.h>

#include <algorithm>
#include <optional>

namespace tusk::dfs::namenode {
namespace {

// A refill recounts each stripe that it meets, which takes about so many times as long.
constexpr size_t kCostOfStripes = 4;

// Takes up to `limit` ids from `queue`, from `*next` on and round.
void TakeRound(const std::set<BlockId>& queue, BlockId* next, size_t limit, std::vector<BlockId>* out) {
  const size_t count = std::min(limit, queue.size());
  auto it = queue.lower_bound(*next);
  for (size_t i = 0; i < count; ++i) {
    if (it == queue.end()) it = queue.begin();
    out->push_back(*it++);
  }
  *next = it == queue.end() ? BlockId() : *it;
}

// A share is kept for each queue, or urgent ids that cannot be served would stop the others.
std::vector<BlockId> TakeByUrgency(std::span<const std::set<BlockId>> queues, std::span<BlockId> next, size_t limit) {
  std::vector<BlockId> ids;
  for (size_t i = 0; i < queues.size(); ++i) {
    const size_t left = limit - std::min(limit, ids.size());
    TakeRound(queues[i], &next[i], std::max(left, limit / 4), &ids);
  }
  return ids;
}

}  // namespace

bool BlockTable::Load() {
  const auto bytes = store_.Look(kBlockCountsKey);
  if (!bytes) return false;
  const auto counts = DecodeBlockCounts(*bytes);
  CHECK(counts) << "the block map's counters in the applied state are broken; remove the NameNode's state folder: it is rebuilt";
  counts_ = *counts;
  if (counts_.min_replication == 1) return true;
  LOG(INFO) << "an earlier version counted safe blocks by dfs.min_replication: counting them again";
  counts_.min_replication = 1;
  std::vector<BlockId> ids;
  store_.Scan("N", {}, [&](std::string_view key, std::string_view) {
    ids.push_back(BlockEntryKeyId(key));
    return true;
  });
  for (const BlockId id : ids) {
    Refresh(id);
    Trim();
  }
  return true;
}

void BlockTable::Save() { store_.PutSoft(kBlockCountsKey, Encode(counts_)); }

BlockEntry BlockTable::Decode(BlockId id, std::string_view bytes) {
  auto stored = DecodeStoredBlock(bytes);
  CHECK(stored) << "the record of block " << id
                << " in the applied state is broken; remove the NameNode's state folder: it is rebuilt";
  BlockEntry entry;
  entry.id = id;
  entry.inode = stored->inode;
  entry.generation = stored->generation;
  entry.length = stored->length;
  entry.expected = stored->expected;
  entry.state = stored->state;
  entry.safe = stored->safe;
  entry.degree = stored->degree;
  entry.counted = stored->state != BlockState::kOpen;
  entry.replicas = std::move(stored->replicas);
  entry.role = stored->role;
  entry.has_fatal_rack = stored->has_fatal_rack;
  if (entry.role != StripeRole::kNone) entry.stripe = BlockId(id.value() + static_cast<uint64_t>(stored->stripe_offset));
  for (size_t i = 0; i < copies_.size(); ++i) {
    if (copies_[i].contains(id)) entry.queue = static_cast<int8_t>(i);
  }
  entry.surplus_queued = deletions_.contains(id);
  if (entry.state == BlockState::kOpen) open.try_emplace(id, std::move(stored->open));
  if (!stored->corrupt.empty()) corrupt.try_emplace(id, std::move(stored->corrupt));
  return entry;
}

BlockEntry* BlockTable::Find(BlockId id) {
  if (const auto it = young_.find(id); it != young_.end()) return &it->second;
  if (const auto it = old_.find(id); it != old_.end()) return &young_.insert(old_.extract(it)).position->second;
  const auto bytes = store_.Look(BlockEntryKey(id));
  if (!bytes) return nullptr;
  return &young_.emplace(id, Decode(id, *bytes)).first->second;
}

void BlockTable::Trim() {
  if (young_.size() < options_.cached_blocks / 2) return;
  old_ = std::exchange(young_, {});
}

BlockEntry& BlockTable::Put(InodeId inode, const BlockRecord& record) {
  BlockEntry* entry = Find(record.id);
  if (entry == nullptr) {
    entry = &young_[record.id];
    entry->id = record.id;
    counts_.highest = std::max(counts_.highest, record.id);
  }
  Count(*entry, -1);
  entry->inode = inode;
  entry->generation = record.generation;
  entry->length = record.stored();
  entry->expected = record.replication;
  if (record.under_construction) {
    entry->state = BlockState::kOpen;
  } else if (entry->state == BlockState::kOpen) {
    entry->state = BlockState::kMissing;
  }
  return *entry;
}

void BlockTable::Count(BlockEntry& entry, int64_t by) {
  if (by < 0 && !entry.counted) return;
  entry.counted = by > 0;
  const auto add = static_cast<uint64_t>(by);
  if (entry.role != StripeRole::kAuxiliary && entry.role != StripeRole::kUnverified) {
    counts_.blocks += add;
    counts_.by_degree[entry.degree] += add;
    if (entry.safe) counts_.safe += add;
  } else if (entry.role == StripeRole::kAuxiliary && entry.id == entry.stripe) {
    counts_.stripes_by_margin.at(entry.degree) += add;
    if (entry.degree > 0 && !entry.safe) counts_.degraded_stripes += add;
    if (entry.has_fatal_rack) counts_.rack_dependent_stripes += add;
  }
  switch (entry.state) {
    case BlockState::kMissing: counts_.missing += add; break;
    case BlockState::kUnder: counts_.under += add; break;
    case BlockState::kOver: counts_.over += add; break;
    case BlockState::kOpen:
    case BlockState::kOk: break;
  }
}

void BlockTable::Classify(BlockEntry& entry) const {
  const ReplicaTally tally = TallyOf(entry);
  const size_t live = tally.readable();
  entry.safe = live > 0;  // Safe mode must not wait for a second replica, because it prevents making one.
  entry.degree = static_cast<uint8_t>(std::min(live, BlockCounts::kDegrees - 1));
  entry.state = live == 0                           ? BlockState::kMissing
                : tally.Wanted(entry.wanted()) > 0  ? BlockState::kUnder
                : tally.Surplus(entry.wanted()) > 0 ? BlockState::kOver
                                                    : BlockState::kOk;
}

void BlockTable::Refresh(BlockId id) {
  BlockEntry* entry = Find(id);
  if (entry == nullptr) return;
  if (entry->role != StripeRole::kNone) return RefreshStripe(entry->stripe);
  Count(*entry, -1);
  if (entry->state != BlockState::kOpen) {
    Classify(*entry);
    Count(*entry, 1);
  }
  Write(*entry);
  if (queues_started_) Queue(*entry);
}

void BlockTable::Write(const BlockEntry& entry) {
  StoredBlock stored;
  stored.inode = entry.inode;
  stored.generation = entry.generation;
  stored.length = entry.length;
  stored.expected = entry.expected;
  stored.state = entry.state;
  stored.safe = entry.safe;
  stored.degree = entry.degree;
  stored.replicas = entry.replicas;
  stored.role = entry.role;
  stored.has_fatal_rack = entry.has_fatal_rack;
  if (entry.role != StripeRole::kNone) stored.stripe_offset = static_cast<int64_t>(entry.stripe.value() - entry.id.value());
  if (entry.state == BlockState::kOpen) {
    if (const auto it = open.find(entry.id); it != open.end()) stored.open = it->second;
  } else if (const auto it = corrupt.find(entry.id); it != corrupt.end()) {
    stored.corrupt = it->second;
  }
  const std::string key = BlockEntryKey(entry.id);
  const std::string bytes = Encode(stored);
  const auto before = store_.Look(key);
  if (before && *before == bytes) return;
  size_t corrupt_before = 0;
  if (before) corrupt_before = DecodeStoredBlock(*before)->corrupt.size();
  counts_.corrupt_replicas += stored.corrupt.size() - corrupt_before;
  store_.PutSoft(key, bytes);
}

void BlockTable::Queue(BlockEntry& entry) {
  const ReplicaTally tally = TallyOf(entry);
  const size_t live = tally.readable();
  // The stripe's planner looks after its members, except that a returning one is copied like any block.
  const bool is_member = entry.role != StripeRole::kNone;
  if (is_member && (entry.role != StripeRole::kReturning || live == 0)) return SetQueues(entry, -1, false);
  int8_t queue = -1;
  if (entry.state == BlockState::kUnder) {
    const auto it = pending.find(entry.id);
    const size_t coming = it == pending.end() ? 0 : it->second.targets.size();
    if (coming < tally.Wanted(entry.expected)) {
      queue = live == 1 || tally.in_service == 0 ? 0 : tally.in_service * 3 < entry.expected ? 1 : 2;
    }
  } else if (entry.state == BlockState::kOk && tally.absent == 0 && LacksSecondRack(entry) && !pending.contains(entry.id)) {
    queue = 3;
  }
  const bool bad_one = entry.state != BlockState::kOpen && live > 0 && corrupt.contains(entry.id);
  SetQueues(entry, queue, !is_member && (entry.state == BlockState::kOver || bad_one));
}

void BlockTable::SetQueues(BlockEntry& entry, int8_t queue, bool surplus) {
  const auto enter = [&](std::set<BlockId>& ids) {
    if (ids.size() >= options_.queued_blocks) {
      left_out_ = true;
      return false;
    }
    ids.insert(entry.id);
    return true;
  };
  if (queue != entry.queue) {
    if (entry.queue >= 0) copies_[static_cast<size_t>(entry.queue)].erase(entry.id);
    entry.queue = -1;
    if (queue >= 0 && enter(copies_[static_cast<size_t>(queue)])) entry.queue = queue;
  }
  if (surplus == entry.surplus_queued) return;
  if (surplus) {
    entry.surplus_queued = enter(deletions_);
  } else {
    deletions_.erase(entry.id);
    entry.surplus_queued = false;
  }
}

ReplicaTally BlockTable::TallyOf(const BlockEntry& entry) const {
  ReplicaTally tally;
  for (const NodeIndex node : entry.replicas) tally.Add(duty(node));
  return tally;
}

bool BlockTable::OnOneRack(const BlockEntry& entry) const {
  std::optional<uint16_t> rack;
  for (const NodeIndex node : entry.replicas) {
    const Place place = node < places_.size() ? places_[node] : Place();
    if (place.duty == Duty::kLeaving || place.duty == Duty::kDead) continue;
    if (rack && *rack != place.rack) return false;
    rack = place.rack;
  }
  return rack.has_value();
}

bool BlockTable::SetNode(NodeIndex node, Duty duty, uint16_t rack) {
  if (node >= places_.size()) places_.resize(node + size_t{1});
  const bool changed = places_[node].duty != duty || places_[node].rack != rack;
  if (rack >= serving_by_rack_.size()) serving_by_rack_.resize(rack + size_t{1});
  if (places_[node].duty == Duty::kInService) --serving_by_rack_[places_[node].rack];
  if (duty == Duty::kInService) ++serving_by_rack_[rack];
  places_[node] = {duty, rack};
  return changed;
}

void BlockTable::StartQueues() {
  if (queues_started_) return;
  queues_started_ = true;
  left_out_ = counts_.under + counts_.over + counts_.corrupt_replicas + counts_.stripes() > 0;
}

bool BlockTable::Refill(size_t limit) {
  if (!refilling_) {
    // Stripes may stay in a full queue for minutes, while they wait for a node.
    for (size_t i = 0; i < stripes_.size(); ++i) {
      if (stripes_[i].size() < options_.queued_blocks / 2 && std::exchange(stripes_left_out_[i], false)) left_out_ = true;
    }
    const bool drained =
        std::any_of(copies_.begin(), copies_.end(), [&](const auto& ids) { return ids.size() < options_.queued_blocks / 2; }) ||
        deletions_.size() < options_.queued_blocks / 2;
    if (!queues_started_ || !left_out_ || !drained) return false;
    refilling_ = true;
    left_out_ = false;
    refill_after_ = BlockId();
  }
  std::vector<std::pair<BlockId, std::string>> found;
  if (counts_.stripes() > 0) limit = (limit + kCostOfStripes - 1) / kCostOfStripes;
  size_t seen = 0;
  bool stopped = false;
  const auto scan = [&](std::string_view prefix) {
    const std::string after = refill_after_ == BlockId() ? std::string() : BlockEntryKey(refill_after_);
    store_.Scan(prefix, after, [&](std::string_view key, std::string_view value) {
      const auto state = StateOf(value);
      refill_after_ = BlockEntryKeyId(key);
      // Decoding a missing block also loads its corrupt replicas, from which it may be repaired.
      const bool is_hopeless = state == BlockState::kMissing && counts_.corrupt_replicas == 0;
      if (state != BlockState::kOpen && !is_hopeless) found.emplace_back(refill_after_, value);
      stopped = ++seen >= limit;
      return !stopped;
    });
  };
  // Scanning one range is cheap. Ids jump at each start, so most ranges are empty, and one scan of all ranges passes over them.
  const uint64_t range = refill_after_.value() >> kBlockRangeBits;
  scan(BlockRangePrefix(range));
  if (!stopped && range < counts_.highest.value() >> kBlockRangeBits) scan(BlockRangePrefix(range).substr(0, 1));
  for (const auto& [id, bytes] : found) {
    BlockEntry decoded;
    const bool known = young_.contains(id) || old_.contains(id);
    BlockEntry& entry = known ? *Find(id) : (decoded = Decode(id, bytes));
    entry.id == entry.stripe ? RefreshStripe(id) : Queue(entry);
  }
  refilling_ = stopped;
  return refilling_;
}

void BlockTable::Erase(BlockId id) {
  BlockEntry* entry = Find(id);
  if (entry == nullptr) return;
  Count(*entry, -1);
  SetQueues(*entry, -1, false);
  if (entry->stripe == id) SetStripeQueue(id, std::nullopt);
  if (const auto it = corrupt.find(id); it != corrupt.end()) {
    counts_.corrupt_replicas -= it->second.size();
    corrupt.erase(it);
  }
  open.erase(id);
  pending.erase(id);
  store_.DeleteSoft(BlockEntryKey(id));
  young_.erase(id);
}

std::vector<BlockId> BlockTable::NextForCopies(size_t limit) { return TakeByUrgency(copies_, copies_next_, limit); }

std::vector<BlockId> BlockTable::NextStripes(size_t limit) { return TakeByUrgency(stripes_, stripes_next_, limit); }

std::vector<BlockId> BlockTable::NextForDeletions(size_t limit) {
  std::vector<BlockId> ids;
  TakeRound(deletions_, &deletions_next_, limit, &ids);
  return ids;
}

void BlockTable::RemoveReplica(NodeIndex index, BlockId id) {
  BlockEntry* entry = Find(id);
  if (entry == nullptr) return;
  if (const auto it = std::find(entry->replicas.begin(), entry->replicas.end(), index); it != entry->replicas.end()) {
    entry->replicas.erase(it);
  }
  if (const auto bad = corrupt.find(id); bad != corrupt.end()) {
    std::erase(bad->second, index);
    if (bad->second.empty()) corrupt.erase(bad);
  }
  if (const auto written = open.find(id); written != open.end()) {
    std::erase_if(written->second.finished, [&](const auto& replica) { return replica.node == index; });
    std::erase_if(written->second.damaged, [&](const auto& replica) { return replica.node == index; });
  }
  Refresh(id);
}

std::optional<InodeId> BlockTable::FileOfOpen(BlockId id) const {
  const BlockEntry* entry = Find(id);
  if (entry == nullptr || entry->state != BlockState::kOpen) return std::nullopt;
  return entry->inode;
}

}  // namespace tusk::dfs::namenode
