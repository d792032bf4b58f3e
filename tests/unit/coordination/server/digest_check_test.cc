#include "coordination/server/digest_check.h"

#include <gtest/gtest.h>

#include "coordination/tree/tree.h"

namespace tusk::coordination {
namespace {

constexpr LogIndex kRound = DigestCheck::kInterval;
using Verdict = DigestCheck::Verdict;

class StateCheckTest : public ::testing::Test {
 protected:
  Verdict Hear(raft::NodeId member, uint64_t digest, LogIndex index = kRound) {
    return check_.Take({.version = Tree::kDigestVersion, .member = member, .index = index, .digest = digest}, voters_);
  }
  DigestCheck check_{1, 0};
  std::vector<raft::NodeId> voters_ = {1, 2, 3};
};

TEST_F(StateCheckTest, TheOthersAreToldOfEachRound) {
  EXPECT_EQ(check_.OnApplied(kRound - 1, 7), std::nullopt);
  EXPECT_EQ(check_.OnApplied(kRound, 7),
            (DigestReport{.version = Tree::kDigestVersion, .member = 1, .index = kRound, .digest = 7}));
}

TEST_F(StateCheckTest, WhatWasInTheLogBeforeIsNotCompared) {
  DigestCheck restarted(1, kRound);
  EXPECT_EQ(restarted.OnApplied(kRound, 7), std::nullopt);
  EXPECT_NE(restarted.OnApplied(2 * kRound, 7), std::nullopt);
  voters_ = {1};
  const DigestReport old{.version = Tree::kDigestVersion, .member = 1, .index = 2 * kRound, .digest = 8};
  EXPECT_EQ(restarted.Take(old, voters_), Verdict::kFine) << "its own note is no witness against it";
  voters_ = {2};
  const DigestReport other{.version = Tree::kDigestVersion + 1, .member = 2, .index = 2 * kRound, .digest = 8};
  EXPECT_EQ(restarted.Take(other, voters_), Verdict::kFine) << "another version's";
}

TEST_F(StateCheckTest, WhoDiffersFromAMajorityIsWrong) {
  check_.OnApplied(kRound, 7);
  EXPECT_EQ(Hear(2, 8), Verdict::kDiffers) << "who of the two is right?";
  EXPECT_EQ(Hear(2, 8), Verdict::kDiffers) << "that it says so twice proves nothing";
  EXPECT_EQ(Hear(1, 7), Verdict::kFine);
  EXPECT_EQ(Hear(3, 8), Verdict::kWrong);
}

TEST_F(StateCheckTest, WhoAgreesWithAMajorityIsNot) {
  check_.OnApplied(kRound, 7);
  EXPECT_EQ(Hear(1, 7), Verdict::kFine);
  EXPECT_EQ(Hear(2, 8), Verdict::kDiffers);
  EXPECT_EQ(Hear(3, 7), Verdict::kFine);
}

TEST_F(StateCheckTest, OnlyVotersAndKnownRoundsCount) {
  check_.OnApplied(kRound, 7);
  EXPECT_EQ(Hear(8, 8), Verdict::kFine);
  EXPECT_EQ(Hear(9, 8), Verdict::kFine);
  EXPECT_EQ(Hear(2, 8, 2 * kRound), Verdict::kFine);
  check_.Forget();
  EXPECT_EQ(Hear(2, 8), Verdict::kFine);
  EXPECT_EQ(Hear(3, 8), Verdict::kFine);
}

}  // namespace
}  // namespace tusk::coordination
