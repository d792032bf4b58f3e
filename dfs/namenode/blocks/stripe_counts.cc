// How the block table counts and queues the members of stripes. Whether one can be read depends on the others, so a change of
// any member recounts them all.
//
//   member                                                      state
//   a file's, without a readable replica, and not decodable     missing
//   without a keeper (stripe_placement.h) on a node that stays  under-replicated
//   only on a node in maintenance, while the nodes in service   under-replicated
//   cannot decode the stripe
//   with a spare replica on a node in service                   over-replicated
#include <glog/logging.h>

#include <algorithm>

#include "dfs/namenode/blocks/block_table.h"
#include "dfs/namenode/namespace/stripes.h"

namespace tusk::dfs::namenode {
namespace {

bool IsServing(Duty duty) { return duty == Duty::kInService; }
bool IsStaying(Duty duty) { return duty != Duty::kLeaving && duty != Duty::kDead; }

StripeRole RoleOf(const Stripe& stripe, size_t index) {
  if (stripe.state == StripeState::kEncoding) return index < stripe.code.data ? StripeRole::kNone : StripeRole::kUnverified;
  if (!stripe.members[index].is_owned()) return StripeRole::kAuxiliary;
  return stripe.state == StripeState::kActive ? StripeRole::kEncoded : StripeRole::kReturning;
}

}  // namespace

std::optional<Stripe> BlockTable::StripeOf(const BlockEntry& entry) const {
  if (entry.role == StripeRole::kNone) return std::nullopt;
  return FindStripe(store_, entry.stripe);
}

bool BlockTable::StaysEncoded(BlockId id) const {
  const BlockEntry* entry = Find(id);
  return entry != nullptr && entry->role == StripeRole::kEncoded;
}

StripeStatus BlockTable::StatusOf(const Stripe& stripe) const {
  return {stripe.id().value(), stripe.code, static_cast<int8_t>(Find(stripe.id())->degree - 1),
          stripe.state == StripeState::kDissolving};
}

void BlockTable::PutStripe(const Stripe& stripe) {
  const auto owned = std::ranges::find_if(stripe.members, &StripeMember::is_owned);
  for (size_t i = 0; i < stripe.members.size(); ++i) {
    const StripeRole role = RoleOf(stripe, i);
    if (role == StripeRole::kNone) continue;
    const Block& block = stripe.members[i].block;
    BlockEntry* entry = Find(block.id);
    if (!stripe.members[i].is_owned()) {
      // It follows the storage policy of a file in its stripe.
      const InodeId file = role == StripeRole::kAuxiliary ? Find(owned->block.id)->inode : InodeId();
      entry =
          &Put(file,
               {.id = block.id, .generation = block.generation, .next_generation = {}, .length = block.length, .replication = 1});
    }
    CHECK(entry != nullptr) << "block " << block.id << " of stripe " << stripe.id() << " is not in the block map";
    Count(*entry, -1);
    entry->role = role;
    entry->stripe = stripe.id();
  }
  RefreshStripe(stripe.id());
}

void BlockTable::LeaveStripe(BlockId id) {
  BlockEntry* entry = Find(id);
  if (entry == nullptr) return;
  Count(*entry, -1);
  entry->role = StripeRole::kNone;
  entry->stripe = BlockId();
  Refresh(id);
}

MemberSites BlockTable::SitesOf(const Stripe& stripe, bool (*includes)(Duty)) const {
  MemberSites members(stripe.members.size());
  for (size_t i = 0; i < members.size(); ++i) {
    for (const NodeIndex node : Find(stripe.members[i].block.id)->replicas) {
      if (includes(duty(node))) members[i].push_back(SiteOf(node));
    }
  }
  return members;
}

void BlockTable::RefreshStripe(BlockId id) {
  // While the effects of an entry are applied, the state is ahead of the table. The effect on the stripe then follows.
  const std::optional<Stripe> stripe = FindStripe(store_, id);
  if (!stripe) return;
  boost::container::small_vector<BlockEntry*, 9> members;
  for (size_t i = stripe->state == StripeState::kEncoding ? stripe->code.data : 0; i < stripe->members.size(); ++i) {
    members.push_back(Find(stripe->members[i].block.id));
    if (members.back() == nullptr || members.back()->role != RoleOf(*stripe, i)) return;
  }
  for (BlockEntry* entry : members) Count(*entry, -1);
  ClassifyMembers(*stripe, {members.data(), members.size()});
  for (BlockEntry* entry : members) {
    Count(*entry, 1);
    Write(*entry);
    if (queues_started_) Queue(*entry);
  }
  if (queues_started_ && stripe->state != StripeState::kEncoding) QueueStripe(*stripe, {members.data(), members.size()});
}

void BlockTable::ClassifyMembers(const Stripe& stripe, std::span<BlockEntry* const> members) const {
  if (stripe.state == StripeState::kEncoding) {
    for (BlockEntry* entry : members) entry->state = BlockState::kOk;
    return;
  }
  const MemberSites readable = SitesOf(stripe, IsReadable);
  const int margin = MarginOf(stripe.code, readable);
  members[stripe.code.data]->has_fatal_rack = margin >= 0 && racks_ > 1 && !SurvivesRackLoss(stripe.code, readable);
  const MemberSites kept = WithoutSpareReplicas(stripe.code, SitesOf(stripe, IsServing), PerRack(stripe.code));
  const auto failures = static_cast<uint8_t>(margin + 1);
  const Keepers keepers = ChooseKeepers(SitesOf(stripe, IsStaying), kAnyPerRack);
  const auto serving = std::ranges::count_if(members, [this](const BlockEntry* entry) { return TallyOf(*entry).in_service > 0; });
  for (size_t i = 0; i < members.size(); ++i) {
    BlockEntry& entry = *members[i];
    Classify(entry);
    const bool is_missing = entry.state == BlockState::kMissing && margin < 0 && entry.role != StripeRole::kAuxiliary;
    if (entry.role == StripeRole::kReturning) {
      if (entry.state == BlockState::kMissing && !is_missing) entry.state = BlockState::kUnder;
    } else if (!is_missing) {
      const size_t in_service = TallyOf(entry).in_service;
      const bool is_lacking = !keepers.of_member[i] || (in_service == 0 && serving < stripe.code.data);
      entry.state = is_lacking ? BlockState::kUnder : in_service > kept[i].size() ? BlockState::kOver : BlockState::kOk;
    }
    const bool is_auxiliary = entry.role == StripeRole::kAuxiliary;
    entry.degree = is_auxiliary ? failures : std::max(entry.degree, failures);
    entry.safe = is_auxiliary ? margin == stripe.code.parity : entry.degree > 0;
  }
}

void BlockTable::QueueStripe(const Stripe& stripe, std::span<BlockEntry* const> members) {
  bool is_lacking = false;
  bool is_untidy = false;
  for (const BlockEntry* entry : members) {
    const bool is_copied_as_block = entry->role == StripeRole::kReturning && TallyOf(*entry).readable() > 0;
    const bool is_short = entry->state == BlockState::kUnder || entry->state == BlockState::kMissing;
    is_lacking = is_lacking || (is_short && !is_copied_as_block);
    is_untidy = is_untidy || entry->state == BlockState::kOver || corrupt.contains(entry->id);
  }
  if (is_lacking) return SetStripeQueue(stripe.id(), StatusOf(stripe).margin + 1 < stripe.code.parity ? 0 : 1);
  if (!is_untidy && racks_ > 1) {
    const MemberSites staying = SitesOf(stripe, IsStaying);
    const bool can_spread = RoomFor(stripe.code) >= members.size();
    is_untidy =
        can_spread ? !ChooseKeepers(staying, PerRack(stripe.code)).is_complete() : !SurvivesRackLoss(stripe.code, staying);
  }
  SetStripeQueue(stripe.id(), is_untidy && stripe.state == StripeState::kActive ? std::optional<size_t>(2) : std::nullopt);
}

void BlockTable::SetStripeQueue(BlockId id, std::optional<size_t> queue) {
  for (size_t i = 0; i < stripes_.size(); ++i) {
    if (i != queue) stripes_[i].erase(id);
  }
  if (!queue) return;
  std::set<BlockId>& ids = stripes_[*queue];
  if (ids.size() < options_.queued_blocks) ids.insert(id);
  if (!ids.contains(id)) stripes_left_out_[*queue] = true;
}

bool BlockTable::HoldsBack(const BlockEntry& member, NodeOrder order) const {
  const std::optional<Stripe> stripe = StripeOf(member);
  if (!stripe || stripe->state == StripeState::kEncoding || order == NodeOrder::kInService) return false;
  if (order == NodeOrder::kMaintenance) {
    return TallyOf(member).in_service == 0 && MarginOf(stripe->code, SitesOf(*stripe, IsServing)) < 0;
  }
  // A node that is down for maintenance may never return.
  if (const ReplicaTally tally = TallyOf(member); tally.in_service + tally.maintenance == 0) return true;
  const MemberSites readable = SitesOf(*stripe, IsReadable);
  const MemberSites staying = SitesOf(*stripe, IsStaying);
  if (racks_ > 1 && SurvivesRackLoss(stripe->code, readable) && !SurvivesRackLoss(stripe->code, staying)) return true;
  const bool keeps_rack_rule = ChooseKeepers(readable, PerRack(stripe->code)).is_complete();
  const Keepers keepers = ChooseKeepers(staying, keeps_rack_rule ? PerRack(stripe->code) : kAnyPerRack);
  // This member may have taken the place of another one.
  for (size_t i = 0; i < staying.size(); ++i) {
    if (!keepers.of_member[i] && (!staying[i].empty() || stripe->members[i].block.id == member.id)) return true;
  }
  return false;
}

std::optional<Keepers> BlockTable::KeepersAtRest(const Stripe& stripe) const {
  if (stripe.state != StripeState::kActive) return std::nullopt;
  for (const StripeMember& member : stripe.members) {
    const BlockEntry& entry = *Find(member.block.id);
    if (entry.state != BlockState::kOk || pending.contains(entry.id) || corrupt.contains(entry.id)) return std::nullopt;
    if (TallyOf(entry).in_service > 1) return std::nullopt;
  }
  Keepers keepers = ChooseKeepers(SitesOf(stripe, IsServing), kAnyPerRack);
  if (!keepers.is_complete()) return std::nullopt;
  return keepers;
}

}  // namespace tusk::dfs::namenode
