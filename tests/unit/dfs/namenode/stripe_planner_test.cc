#include "dfs/namenode/blocks/stripe_planner.h"

#include <gmock/gmock.h>

#include <map>
#include <set>

#include "tests/harness/test_seed.h"

namespace tusk::dfs::namenode {
namespace {

using ::testing::IsEmpty;
using ::testing::SizeIs;

constexpr ErasureCode kSmallCode{3, 2};

// Tries every choice.
size_t MostKeepers(const MemberSites& members, size_t per_rack, size_t next, Keepers& chosen) {
  if (next == members.size()) return chosen.size();
  size_t most = MostKeepers(members, per_rack, next + 1, chosen);
  for (const Site site : members[next]) {
    if (chosen.Has(site.node) || chosen.InRack(site.rack) >= per_rack) continue;
    chosen.of_member[next] = site;
    most = std::max(most, MostKeepers(members, per_rack, next + 1, chosen));
    chosen.of_member[next].reset();
  }
  return most;
}

void ExpectValidKeepers(const MemberSites& members, const Keepers& keepers, size_t per_rack) {
  std::set<NodeIndex> nodes;
  for (size_t i = 0; i < members.size(); ++i) {
    const std::optional<Site> keeper = keepers.of_member[i];
    if (!keeper) continue;
    EXPECT_THAT(members[i], ::testing::Contains(*keeper));
    EXPECT_TRUE(nodes.insert(keeper->node).second);
    EXPECT_LE(keepers.InRack(keeper->rack), per_rack);
  }
  Keepers none;
  none.of_member.resize(members.size());
  EXPECT_EQ(keepers.size(), MostKeepers(members, per_rack, 0, none));
}

TEST(StripePlacement, FindsAsManyKeepersAsTryingEveryChoiceDoes) {
  Random random(TestSeed());
  for (int round = 0; round < 3'000 && !HasFailure(); ++round) {
    const uint64_t nodes = 3 + random.Below(8);
    const uint64_t racks = 1 + random.Below(4);
    MemberSites members(3 + random.Below(5));
    for (Sites& sites : members) {
      for (NodeIndex node = 0; node < nodes; ++node) {
        if (random.Below(nodes) < 2) sites.push_back({node, static_cast<uint16_t>(node % racks)});
      }
      std::shuffle(sites.begin(), sites.end(), random);
    }
    const size_t per_rack = 1 + random.Below(3);
    const Keepers spread = ChooseKeepers(members, per_rack);
    ExpectValidKeepers(members, spread, per_rack);
    ExpectValidKeepers(members, ExtendKeepers(members, spread), kAnyPerRack);
  }
}

TEST(StripePlacement, CountsMembersThatShareANodeOnce) {
  const auto margin = [](std::initializer_list<int> nodes) {
    MemberSites members;
    for (const int node : nodes) members.push_back(node < 0 ? Sites() : Sites{{static_cast<NodeIndex>(node), 0}});
    return MarginOf(kSmallCode, members);
  };
  EXPECT_EQ(margin({0, 1, 2, 3, 4}), 2);
  EXPECT_EQ(margin({0, 0, 2, 3, 4}), 1);
  EXPECT_EQ(margin({0, 0, 0, 0, 0}), 0);
  EXPECT_EQ(margin({0, 1, 2, -1, -1}), 0);
  EXPECT_EQ(margin({0, 1, -1, -1, -1}), -1);
}

class StripePlannerTest : public ::testing::Test {
 protected:
  StripePlannerTest() { SetRacks({0, 0, 0, 0, 0, 0}); }

  void SetRacks(const std::vector<uint16_t>& racks) {
    nodes.clear();
    for (const uint16_t rack : racks) {
      nodes.push_back({.live = true,
                       .host = {},
                       .rack = {},
                       .capacity = 1 << 30,
                       .remaining = 1 << 30,
                       .free_sends = 1 << 30,
                       .free_receives = 1 << 30,
                       .rack_number = rack});
    }
  }
  // Member i is block i + 1.
  void Hold(const std::vector<std::vector<NodeIndex>>& holders) {
    stripe = {kSmallCode, {}, false, true};
    for (const std::vector<NodeIndex>& live : holders) {
      PlannerBlock block;
      block.block = {BlockId(stripe.members.size() + 1), Generation(7), 1000};
      block.live = live;
      stripe.members.push_back({block});
    }
  }
  void Kill(NodeIndex node) {
    nodes[node].live = false;
    nodes[node].duty = Duty::kDead;
  }
  StripePlan Plan() { return PlanStripes({&stripe, 1}, nodes, random); }

  // Carries out plans until one is empty. Returns false if none is.
  bool Settle() {
    for (int round = 0; round < 30; ++round) {
      const StripePlan plan = Plan();
      if (plan.rebuilds.empty() && plan.transfers.empty() && plan.invalidates.empty()) return true;
      for (const RebuildDecision& rebuild : plan.rebuilds) HoldersOf(rebuild.block).push_back(rebuild.target.node);
      for (const TransferDecision& copy : plan.transfers) HoldersOf(copy.block).push_back(copy.targets.at(0));
      for (const InvalidateDecision& gone : plan.invalidates) std::erase(HoldersOf(gone.block), gone.node);
    }
    return false;
  }
  std::vector<NodeIndex>& HoldersOf(const Block& block) { return stripe.members[block.id.value() - 1].replicas.live; }
  size_t CountReplicas() const {
    size_t count = 0;
    for (const PlannerMember& member : stripe.members) count += member.replicas.live.size();
    return count;
  }
  size_t CountMembersOutside(uint16_t rack) const {
    return static_cast<size_t>(std::ranges::count_if(stripe.members, [&](const PlannerMember& member) {
      return std::ranges::any_of(member.replicas.live, [&](NodeIndex node) { return nodes[node].rack_number != rack; });
    }));
  }

  Random random{TestSeed()};
  std::vector<PlannerNode> nodes;
  PlannerStripe stripe;
};

TEST_F(StripePlannerTest, ADoubledMemberDoesNotHideAMissingOne) {
  Hold({{0, 1}, {2}, {3}, {4}, {}});
  const StripePlan plan = Plan();
  ASSERT_THAT(plan.rebuilds, SizeIs(1));
  EXPECT_EQ(plan.rebuilds[0].block.id, BlockId(5));
  EXPECT_THAT(plan.invalidates, IsEmpty());
}

TEST_F(StripePlannerTest, TrimmingLeavesEachMemberOnceOnANodeOfItsOwnAndSurvivesARack) {
  SetRacks({0, 0, 0, 1, 1, 1, 2, 2, 2});
  size_t trimmed = 0;
  for (int round = 0; round < 2'000 && !HasFailure(); ++round) {
    std::vector<std::vector<NodeIndex>> holders(5);
    for (auto& live : holders) {
      for (NodeIndex node = 0; node < nodes.size(); ++node) {
        if (random.OneIn(4)) live.push_back(node);
      }
    }
    Hold(holders);
    const StripePlan plan = Plan();
    if (plan.invalidates.empty()) continue;
    ++trimmed;
    for (const InvalidateDecision& gone : plan.invalidates) std::erase(holders[gone.block.id.value() - 1], gone.node);
    std::set<NodeIndex> used;
    std::map<uint16_t, int> in_rack;
    for (const auto& live : holders) {
      ASSERT_THAT(live, SizeIs(1));
      EXPECT_TRUE(used.insert(live[0]).second);
      EXPECT_LE(++in_rack[nodes[live[0]].rack_number], 2);
    }
  }
  EXPECT_GT(trimmed, 200U);
}

TEST_F(StripePlannerTest, DeletesNothingThatANodeHasNotConfirmedOrThatIsDissolving) {
  Hold({{0, 5}, {1}, {2}, {3}, {4}});
  EXPECT_THAT(Plan().invalidates, SizeIs(1));
  stripe.is_confirmed = false;
  EXPECT_THAT(Plan().invalidates, IsEmpty());
  stripe.is_confirmed = true;
  nodes[1].silent = true;
  EXPECT_THAT(Plan().invalidates, IsEmpty());
  nodes[1].silent = false;
  stripe.is_dissolving = true;
  EXPECT_THAT(Plan().invalidates, IsEmpty());
}

TEST_F(StripePlannerTest, KeepsReplicasInTwoRacksIfTheStripeCouldNotSurviveTheLossOfOne) {
  SetRacks({0, 0, 0, 1, 1, 1});
  Hold({{0, 3}, {1, 4}, {2, 5}, {0}, {3}});
  EXPECT_THAT(Plan().invalidates, IsEmpty());
}

TEST_F(StripePlannerTest, WaitsForTheNodeOfASingleMissingMemberButNotOfTwo) {
  SetRacks({0, 0, 0, 0, 0, 0, 0});
  Hold({{}, {1}, {2}, {3}, {4}});
  Kill(0);
  stripe.members[0].is_awaited = true;
  EXPECT_THAT(Plan().rebuilds, IsEmpty());
  Kill(1);
  stripe.members[1].replicas.live.clear();
  stripe.members[1].is_awaited = true;
  const StripePlan plan = Plan();
  ASSERT_THAT(plan.rebuilds, SizeIs(2));
  EXPECT_EQ(std::set({plan.rebuilds[0].target.node, plan.rebuilds[1].target.node}), std::set<NodeIndex>({5, 6}));
}

TEST_F(StripePlannerTest, RebuildsACorruptMemberInPlaceIfNoOtherNodeIsFree) {
  Hold({{}, {1}, {2}, {3}, {4}});
  stripe.members[0].replicas.corrupt = {0};
  Kill(5);
  const StripePlan plan = Plan();
  ASSERT_THAT(plan.rebuilds, SizeIs(1));
  EXPECT_EQ(plan.rebuilds[0].target.node, 0);
  EXPECT_THAT(plan.invalidates, IsEmpty());
}

TEST_F(StripePlannerTest, ALeavingMemberStaysRatherThanCrowdARackButALostOneIsRebuiltThere) {
  SetRacks({0, 0, 0, 1, 1, 2});
  Hold({{0}, {1}, {3}, {4}, {5}});
  nodes[5].duty = Duty::kLeaving;
  EXPECT_THAT(Plan().transfers, IsEmpty());
  Kill(5);
  stripe.members[4].replicas.live.clear();
  const StripePlan plan = Plan();
  ASSERT_THAT(plan.rebuilds, SizeIs(1));
  EXPECT_EQ(plan.rebuilds[0].target.node, 2);
}

TEST_F(StripePlannerTest, ACrowdedRackCostsOneMoreReplicaUntilANodeJoinsAnother) {
  SetRacks({0, 0, 0, 1, 1, 2, 2});
  Kill(5);
  Kill(6);
  Hold({{0}, {1}, {3}, {4}, {}});
  stripe.members[4].is_awaited = true;
  EXPECT_THAT(Plan().transfers, IsEmpty());
  stripe.members[4].is_awaited = false;
  ASSERT_TRUE(Settle());
  EXPECT_EQ(CountReplicas(), 6U);
  EXPECT_EQ(CountMembersOutside(0), 3U);
  EXPECT_EQ(CountMembersOutside(1), 3U);
  SetRacks({0, 0, 0, 1, 1, 2});
  ASSERT_TRUE(Settle());
  EXPECT_EQ(CountReplicas(), 5U);
  EXPECT_EQ(CountMembersOutside(0), 3U);
}

TEST_F(StripePlannerTest, EveryLayoutOnSeveralRacksSettlesAndThenSurvivesEachRack) {
  for (int round = 0; round < 2'000 && !HasFailure(); ++round) {
    std::vector<uint16_t> racks{0, 1};
    for (uint64_t more = 2 + random.Below(5); more > 0; --more) racks.push_back(static_cast<uint16_t>(random.Below(3)));
    SetRacks(racks);
    std::vector<std::vector<NodeIndex>> holders(5);
    for (size_t i = 0; i < holders.size(); ++i) {
      for (NodeIndex node = 0; node < nodes.size(); ++node) {
        if (random.OneIn(5)) holders[i].push_back(node);
      }
      if (i < kSmallCode.data && holders[i].empty()) holders[i].push_back(static_cast<NodeIndex>(random.Below(nodes.size())));
    }
    SCOPED_TRACE(::testing::PrintToString(racks) + ::testing::PrintToString(holders));
    Hold(holders);
    ASSERT_TRUE(Settle());
    for (const uint16_t rack : racks) EXPECT_GE(CountMembersOutside(rack), 3U);
    if (nodes.size() < 5) continue;
    EXPECT_LE(CountReplicas(), 7U);
  }
}

TEST_F(StripePlannerTest, AMemberIsRebuiltOnAnotherTypeOfStorageOnlyIfNoFreeNodeHasTheWantedOne) {
  SetRacks({0, 0, 0, 0, 0, 0, 0});
  Hold({{}, {1}, {2}, {3}, {4}});
  stripe.members[0].replicas.policy = FindStoragePolicy("COLD");
  for (const size_t node : {1U, 6U}) nodes[node].room = StorageRoom{1 << 20, 0, 1 << 20, 0};
  EXPECT_EQ(Plan().rebuilds.at(0).target, (TypedTarget{6, StorageType::kArchive}));
  nodes[6].free_receives = 0;
  EXPECT_THAT(Plan().rebuilds, IsEmpty());
  Kill(6);
  EXPECT_EQ(Plan().rebuilds.at(0).target.storage, StorageType::kDisk);
}

TEST_F(StripePlannerTest, ParityGoesToNodesAndRacksThatTheDataBlocksLeaveFree) {
  SetRacks({0, 0, 0, 1, 1, 2});
  Hold({{0}, {1}, {3}, {}, {}});
  const auto plan = PlanParity(stripe, nodes, random);
  ASSERT_TRUE(plan);
  EXPECT_EQ(std::set({plan->targets[0].node, plan->targets[1].node}), std::set<NodeIndex>({4, 5}));
  nodes[5].remaining = 999;
  EXPECT_FALSE(PlanParity(stripe, nodes, random));
}

}  // namespace
}  // namespace tusk::dfs::namenode
