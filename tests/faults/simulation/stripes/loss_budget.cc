#include "tests/faults/simulation/stripes/loss_budget.h"

#include <algorithm>

#include "tests/faults/simulation/stored_replicas.h"

namespace tusk::sim {

void LossBudget::BeginRound(bool is_outage) {
  victims_ = cluster_.Present();
  for (size_t i = victims_.size(); i > 1; --i) std::swap(victims_[i - 1], victims_[random_.Below(i)]);
  if (is_outage && plan_.run.racks > 1 && random_.OneIn(2)) {
    const int rack = RackOf(victims_.front(), plan_.run);
    std::erase_if(victims_, [&](int node) { return RackOf(node, plan_.run) != rack; });
  } else {
    victims_.resize(is_outage && random_.OneIn(3) ? 1 : static_cast<size_t>(plan_.tolerated_losses));
  }
  struck_ = 0;
  lost_replicas_.clear();
  young_blocks_.clear();
  has_rotted_ = false;
}

void LossBudget::EndWrite(const std::vector<dfs::LocatedBlock>& blocks) {
  const NoPreemption at_once;
  for (const dfs::LocatedBlock& located : blocks) {
    if (located.stripe.id == 0) young_blocks_.push_back(located.block);
  }
  if (struck_ < victims_.size()) ForgetSafeBlocks();
  is_writing_ = false;
}

void LossBudget::ForgetSafeBlocks() {
  for (const int node : cluster_.Present()) {
    if (young_blocks_.empty()) return;
    if (std::ranges::count(victims_, node) > 0) continue;
    const StoredReplicas replicas = FinalizedReplicasOf(node, plan_.run);
    std::erase_if(young_blocks_, [&](const dfs::Block& block) {
      const auto replica = replicas.find(block.id);
      return replica != replicas.end() && replica->second.generation >= block.generation;
    });
  }
}

bool LossBudget::Admit(int node) {
  ForgetSafeBlocks();
  if (is_writing_ || !young_blocks_.empty() || !cluster_.IsUp(node)) return false;
  const StoredReplicas replicas = FinalizedReplicasOf(node, plan_.run);
  const auto is_last = [this](const auto& replica) {
    const auto lost = lost_replicas_.find(replica.first);
    return lost != lost_replicas_.end() && lost->second + 1 >= plan_.run.replication;
  };
  if (std::ranges::any_of(replicas, is_last)) return false;
  for (const auto& replica : replicas) ++lost_replicas_[replica.first];
  return true;
}

bool LossBudget::StrikeNext() {
  const NoPreemption at_once;
  if (struck_ == victims_.size() || !Admit(victims_[struck_])) return false;
  const int node = victims_[struck_++];
  if (plan_.has_rot && !random_.OneIn(4)) {
    has_rotted_ = true;
    for (uint64_t i = 1 + random_.Below(4); i > 0; --i) cluster_.nemesis().bit_rot().StrikeAnyOf(node, random_);
    return true;
  }
  if (plan_.run.folders > 1 && random_.OneIn(3)) {
    cluster_.nemesis().ReplaceDisk(cluster_.MachineOf(node));
    return true;
  }
  const uint64_t fate = random_.Below(4);
  if (fate < 2) cluster_.SendAway(node);
  if (fate > 0) cluster_.Wipe(node);
  return true;
}

void LossBudget::StrikeAll() {
  const NoPreemption at_once;
  for (; struck_ < victims_.size(); ++struck_) {
    const int node = victims_[struck_];
    if (!Admit(node)) continue;
    cluster_.SendAway(node);
    if (random_.OneIn(2)) cluster_.Wipe(node);
  }
}

Status LossBudget::CheckNothingElseIsLost(const OwedFiles& owed) const {
  const NoPreemption at_once;
  std::map<dfs::BlockId, const std::string*> unseen;
  for (const auto& [path, file] : owed.files) {
    for (const dfs::BlockId block : file.blocks) {
      if (!lost_replicas_.contains(block)) unseen[block] = &path;
    }
  }
  const std::vector<int> nodes = cluster_.Present();
  if (!std::ranges::all_of(nodes, [this](int node) { return cluster_.IsUp(node); })) return OkStatus();
  const auto has_seen_all = [&](StoredReplicas (*replicas_of)(int, const RunPlan&)) {
    return std::ranges::any_of(nodes, [&](int node) {
      for (const auto& replica : replicas_of(node, plan_.run)) unseen.erase(replica.first);
      return unseen.empty();
    });
  };
  // A snapshot may have a block to which its file appends.
  if (has_seen_all(FinalizedReplicasOf) || has_seen_all(UnfinishedReplicasOf)) return OkStatus();
  return Internal("no disk has block " + std::to_string(unseen.begin()->first.value()) + " of " + *unseen.begin()->second +
                  " any more, although no fault has hit it");
}

void LossBudget::EndRound() {
  std::vector<int> away(cluster_.away().begin(), cluster_.away().end());
  const auto has_enough = [this](const std::vector<int>& nodes) {
    return plan_.keeps_racks_short ? nodes.size() >= plan_.code.members() : cluster_.CanHold(nodes, plan_.code);
  };
  while (!away.empty() && (!has_enough(cluster_.Present()) || random_.OneIn(3))) {
    const auto node = away.begin() + static_cast<long>(random_.Below(away.size()));
    cluster_.BringBack(*node);
    away.erase(node);
  }
}

}  // namespace tusk::sim
