#include <gmock/gmock.h>

#include <cmath>
#include <random>

#include "common/base/random.h"
#include "dfs/namenode/stripes/decisions.h"
#include "tests/harness/test_seed.h"

namespace tusk::dfs::namenode {
namespace {

using ::testing::HasSubstr;

std::vector<ColdBlock> ColdBlocksOf(const std::vector<uint64_t>& lengths) {
  std::vector<ColdBlock> blocks;
  blocks.reserve(lengths.size());
  for (const uint64_t length : lengths)
    blocks.push_back({InodeId(blocks.size() + 2), 0, {BlockId(blocks.size() + 1), Generation(7), length}});
  return blocks;
}

TEST(StripeGroups, TakeBlocksOfSimilarLengthAndKeepEqualOnesInOrder) {
  std::vector<ColdBlock> blocks = ColdBlocksOf({100, 9'000, 5, 100, 100, 6, 100, 100, 100, 7, 1});
  std::vector<std::vector<uint64_t>> ids;
  for (const BlockGroup& group : TakeGroups({3, 2}, blocks)) {
    ids.push_back({group.blocks[0].block.id.value(), group.blocks[1].block.id.value(), group.blocks[2].block.id.value()});
  }
  EXPECT_EQ(ids, (std::vector<std::vector<uint64_t>>{{1, 4, 5}, {7, 8, 9}, {10, 6, 3}}));
  ASSERT_EQ(blocks.size(), 2U);
  EXPECT_EQ(blocks[0].block.length, 9'000U);
  EXPECT_EQ(blocks[1].block.length, 1U);
}

TEST(StripeGroups, StoreLittleMoreThanTheCodeDemandsForFilesOfUsualSizes) {
  Random random(TestSeed());
  std::lognormal_distribution<double> size(std::log(32 << 20), 1);
  std::vector<uint64_t> lengths;
  for (int file = 0; file < 200; ++file) {
    for (auto left = static_cast<uint64_t>(size(random)); left > 0; left -= lengths.back())
      lengths.push_back(std::min<uint64_t>(left, 128 << 20));
  }
  std::vector<ColdBlock> blocks = ColdBlocksOf(lengths);
  const uint64_t bytes = BlockGroup{{}, blocks}.bytes();
  uint64_t stored = 0;
  for (const BlockGroup& group : TakeGroups({6, 3}, blocks)) stored += group.bytes() + 3 * group.blocks[0].block.length;
  stored += 3 * BlockGroup{{}, blocks}.bytes();
  EXPECT_LT(static_cast<double>(stored) / static_cast<double>(bytes), 1.6);
}

TEST(StripeObstacle, NamesWhatTheClusterLacks) {
  EXPECT_EQ(FindObstacle({6, 3}, {10, 0, 9}), "");
  EXPECT_THAT(FindObstacle({6, 3}, {9, 0, 9}),
              HasSubstr("needs 10 DataNodes in service, and the cluster has 9; add DataNodes, or choose RS-3-2"));
  EXPECT_THAT(FindObstacle({3, 2}, {5, 0, 5}), ::testing::EndsWith("has 5; add DataNodes"));
  EXPECT_THAT(FindObstacle({6, 3}, {10, 0, 6}), HasSubstr("at least 3 racks"));
  EXPECT_THAT(FindObstacle({6, 3}, {10, 2, 9}), HasSubstr("upgrade"));
}

Stripe EqualStripe(size_t deleted) {
  Stripe stripe{{6, 3}, StripeState::kActive, deleted > 0 ? 1'000 : 0};
  for (size_t i = 0; i < 9; ++i) {
    const bool is_owned = i >= deleted && i < 6;
    stripe.members.push_back({{BlockId(100 + i), Generation(i < 6 ? 50 + i : 60), 4096},
                              0xC0FFEE00 + static_cast<uint32_t>(i),
                              512,
                              static_cast<uint16_t>(is_owned ? 3 : 0)});
  }
  return stripe;
}

TEST(StripeDissolution, FollowsDeletionsWhenTheyAreOldOrTheStripeNoLongerSaves) {
  StripeSituation situation{.now_ms = 1'500, .reclaim_after = std::chrono::seconds(1)};
  EXPECT_EQ(DecideDissolution(EqualStripe(3), situation).reason, "");
  EXPECT_NE(DecideDissolution(EqualStripe(4), situation).reason, "");
  situation.now_ms = 2'000;
  EXPECT_EQ(DecideDissolution(EqualStripe(0), situation).reason, "");
  EXPECT_NE(DecideDissolution(EqualStripe(1), situation).reason, "");
}

TEST(StripeDissolution, IsUrgentWhenReplicasWouldBeSafer) {
  EXPECT_EQ(DecideDissolution(EqualStripe(0), {.usable_nodes = 8}).reason, "");
  EXPECT_TRUE(DecideDissolution(EqualStripe(0), {.usable_nodes = 7}).is_urgent);
  EXPECT_TRUE(DecideDissolution(EqualStripe(0), {.is_lost = true}).is_urgent);
}

TEST(StripeRecord, IsReadAsWrittenAndRefusedWhenCut) {
  const Stripe stripe = EqualStripe(2);
  const std::string bytes = Encode(stripe);
  EXPECT_EQ(DecodeStripe(stripe.id(), bytes), stripe);
  for (size_t size = 0; size < bytes.size(); ++size) EXPECT_FALSE(DecodeStripe(stripe.id(), bytes.substr(0, size))) << size;
}

TEST(ErasurePolicyName, IsTakenInTheSpellingsThatUsersKnow) {
  for (const char* name : {"RS-6-3", "rs-6-3", "RS(6,3)", "RS-6-3-1024k"})
    EXPECT_EQ(ParseErasurePolicy(name).value(), (ErasureCode{6, 3}));
  EXPECT_EQ(ParseErasurePolicy("replication").value(), kReplicated);
  EXPECT_THAT(ParseErasurePolicy("RS-10-4-1024k").status().message(), HasSubstr("choose RS-3-2, RS-6-3 or REPLICATION"));
}

}  // namespace
}  // namespace tusk::dfs::namenode
