#include "dfs/datanode/recovery_decision.h"

#include <gtest/gtest.h>

namespace tusk::dfs::datanode {
namespace {

using Kind = RecoveryAnswer::Kind;
using Step = RecoveryDecision::Step;

RecoveryAnswer Is(Kind kind, uint64_t generation = 10, uint64_t length = 0) { return {kind, Generation(generation), length}; }
RecoveryDecision Decide(std::vector<RecoveryAnswer> answers, uint64_t known = 0, std::optional<uint64_t> truncate_to = {}) {
  return DecideRecovery({{BlockId(1), Generation(10), known}, truncate_to, std::move(answers)});
}

TEST(RecoveryDecision, TheShortestReplicaOfARunningNodeWins) {
  const auto decision = Decide({Is(Kind::kBeingWritten, 10, 300), Is(Kind::kBeingWritten, 10, 200), Is(Kind::kAway)});
  EXPECT_EQ(decision.step, Step::kCommit);
  EXPECT_EQ(decision.length, 200u);
  EXPECT_EQ(decision.participants, (std::vector<size_t>{0, 1}));
}

TEST(RecoveryDecision, OnlyAValidReplicaOfARunningPipelineShortensTheWaitForOtherNodes) {
  const Block block{BlockId(1), Generation(10), 100};
  EXPECT_TRUE(IsOfRunningPipeline(Is(Kind::kBeingWritten, 10, 100), block));
  EXPECT_FALSE(IsOfRunningPipeline(Is(Kind::kBeingWritten, 9, 100), block));
  EXPECT_FALSE(IsOfRunningPipeline(Is(Kind::kBeingWritten, 10, 99), block));
  for (const Kind kind : {Kind::kAway, Kind::kNone, Kind::kFormerProcess, Kind::kFinished}) {
    EXPECT_FALSE(IsOfRunningPipeline(Is(kind, 10, 100), block));
  }
}

RecoveryAnswer Doubtful(uint64_t length) { return {Kind::kFormerProcess, Generation(10), length, ReplicaIntegrity::kDoubtful}; }
RecoveryAnswer Damaged(Kind kind, uint64_t length) { return {kind, Generation(10), length, ReplicaIntegrity::kDamaged}; }

TEST(RecoveryDecision, AFinishedReplicaWithBadChunksTakesPartOnlyIfNoOtherCanDecide) {
  const RecoveryAnswer rotten = Damaged(Kind::kFinished, 300);
  EXPECT_EQ(Decide({rotten, Is(Kind::kBeingWritten, 10, 200)}).participants, std::vector<size_t>{1});
  EXPECT_EQ(Decide({rotten, Is(Kind::kAway)}).step, Step::kWait);
  const auto decision = Decide({rotten, Is(Kind::kNone), rotten});
  EXPECT_EQ(decision.length, 300u);
  EXPECT_EQ(decision.participants, (std::vector<size_t>{0, 2}));
}

TEST(RecoveryDecision, AReplicaThatHasLostSyncedBytesNeverDecides) {
  const RecoveryAnswer damaged = Damaged(Kind::kFormerProcess, 100);
  EXPECT_EQ(Decide({damaged, Is(Kind::kAway), Is(Kind::kAway)}).step, Step::kWait);
  EXPECT_EQ(Decide({damaged, damaged, Is(Kind::kNone)}).step, Step::kWait);
  EXPECT_EQ(Decide({Damaged(Kind::kFormerProcess, 0)}).step, Step::kWait);
  EXPECT_EQ(Decide({damaged, Is(Kind::kFormerProcess, 10, 300), Is(Kind::kAway)}).length, 300u);
}

TEST(RecoveryDecision, ADoubtfulReplicaNeedsAnotherOneOrAllAnswers) {
  EXPECT_EQ(Decide({Doubtful(100), Is(Kind::kAway)}).step, Step::kWait);
  EXPECT_EQ(Decide({Doubtful(100), Doubtful(300), Is(Kind::kAway)}).length, 300u);
  EXPECT_EQ(Decide({Doubtful(100), Is(Kind::kNone)}).length, 100u);
}

TEST(RecoveryDecision, ForceGivesUpABlockOnlyIfEveryNodeLacksItsKnownBytes) {
  const auto force = [](std::vector<RecoveryAnswer> answers) {
    return DecideRecovery({{BlockId(1), Generation(10), 100}, {}, std::move(answers), false, true});
  };
  const RecoveryDecision decision = force({Damaged(Kind::kFormerProcess, 70), Is(Kind::kNone)});
  EXPECT_EQ(decision.step, Step::kGiveUp);
  EXPECT_EQ(decision.length, 100u);
  EXPECT_EQ(force({Damaged(Kind::kFormerProcess, 70), Is(Kind::kAway)}).step, Step::kWait);
}

TEST(RecoveryDecision, ARunningReplicaWithWrongBytesDoesNotDisplaceIntactOnes) {
  const RecoveryAnswer damaged = Damaged(Kind::kBeingWritten, 300);
  EXPECT_EQ(Decide({damaged, Is(Kind::kAway)}).step, Step::kWait);
  const auto with_intact = Decide({damaged, Is(Kind::kFormerProcess, 10, 200)});
  EXPECT_EQ(with_intact.length, 200u);
  EXPECT_EQ(with_intact.participants, std::vector<size_t>{1});
  EXPECT_EQ(Decide({damaged, damaged}).participants, (std::vector<size_t>{0, 1})) << "their other chunks can be read";
}

TEST(RecoveryDecision, AnOperatorCanForceTheLongestReplicaOrNone) {
  RecoveryQuestion question{.block = {BlockId(1), Generation(10), 0}, .truncate_to = {}, .answers = {}, .is_forced = true};
  question.answers = {Damaged(Kind::kFormerProcess, 100), Damaged(Kind::kFormerProcess, 200), Is(Kind::kAway)};
  EXPECT_EQ(DecideRecovery(question).length, 200u);
  question.answers = {Damaged(Kind::kFormerProcess, 0), Is(Kind::kAway)};
  EXPECT_EQ(DecideRecovery(question).step, Step::kDrop);
}

TEST(RecoveryDecision, AFinishedReplicaWins) {
  const auto decision =
      Decide({Is(Kind::kBeingWritten, 10, 300), Is(Kind::kFinished, 10, 300), Is(Kind::kBeingWritten, 10, 100)});
  EXPECT_EQ(decision.length, 300u);
  EXPECT_EQ(decision.participants, (std::vector<size_t>{0, 1})) << "what is too short is garbage";
}

TEST(RecoveryDecision, OfFinishedOnesTheNewestGenerationWins) {
  const auto decision = Decide({Is(Kind::kFinished, 10, 300), Is(Kind::kFinished, 12, 280)});
  EXPECT_EQ(decision.length, 280u);
  EXPECT_EQ(decision.participants, (std::vector<size_t>{0, 1}));
}

TEST(RecoveryDecision, AStaleGenerationIsGarbage) {
  const auto decision = Decide({Is(Kind::kFinished, 9, 500), Is(Kind::kBeingWritten, 11, 100), Is(Kind::kBeingWritten, 9, 50)});
  EXPECT_EQ(decision.length, 100u);
  EXPECT_EQ(decision.participants, std::vector<size_t>{1});
}

TEST(RecoveryDecision, ReplicasOfFormerProcessesCountOnlyWithoutARunningOne) {
  EXPECT_EQ(Decide({Is(Kind::kFormerProcess, 10, 80), Is(Kind::kBeingWritten, 10, 200)}).length, 200u);
  const auto decision = Decide({Is(Kind::kFormerProcess, 10, 80), Is(Kind::kFormerProcess, 10, 120), Is(Kind::kAway)});
  EXPECT_EQ(decision.step, Step::kCommit);
  EXPECT_EQ(decision.length, 120u) << "one that has lost its tail must not cost the bytes that another one has on disk";
  EXPECT_EQ(decision.participants, std::vector<size_t>{1});
}

TEST(RecoveryDecision, WhatTheNameNodeKnowsToBeThereIsNeverGivenUp) {
  const auto decision = Decide({Is(Kind::kBeingWritten, 10, 90), Is(Kind::kBeingWritten, 11, 100)}, /*known=*/100);
  EXPECT_EQ(decision.length, 100u);
  EXPECT_EQ(decision.participants, std::vector<size_t>{1});
  EXPECT_EQ(Decide({Is(Kind::kBeingWritten, 10, 90)}, 100).step, Step::kWait);
  EXPECT_EQ(Decide({Is(Kind::kNone), Is(Kind::kNone)}, 100).step, Step::kWait);
}

TEST(RecoveryDecision, TheBlockIsDroppedOnlyWhenNobodyCanHaveAByte) {
  EXPECT_EQ(Decide({Is(Kind::kNone), Is(Kind::kNone)}).step, Step::kDrop);
  EXPECT_EQ(Decide({Is(Kind::kNone), Is(Kind::kBeingWritten, 9, 50)}).step, Step::kDrop);
  EXPECT_EQ(Decide({Is(Kind::kNone), Is(Kind::kAway)}).step, Step::kWait);
  EXPECT_EQ(Decide({Is(Kind::kBeingWritten, 10, 0), Is(Kind::kAway)}).step, Step::kDrop) << "it would have acknowledged bytes";
  EXPECT_EQ(Decide({Is(Kind::kFormerProcess, 10, 0), Is(Kind::kAway)}).step, Step::kWait);
  EXPECT_EQ(Decide({Is(Kind::kFormerProcess, 10, 0), Is(Kind::kNone)}).step, Step::kDrop);
}

TEST(RecoveryDecision, AValidReplicaDecidesAloneOnceTheNodesThatAreAwayAreGivenUp) {
  const auto decide = [](std::vector<RecoveryAnswer> answers, uint64_t known = 0) {
    return DecideRecovery({{BlockId(1), Generation(10), known}, {}, std::move(answers), true}).step;
  };
  EXPECT_EQ(decide({Is(Kind::kFormerProcess, 10, 0), Is(Kind::kAway)}), Step::kDrop);
  EXPECT_EQ(decide({Is(Kind::kFormerProcess, 10, 70), Is(Kind::kAway)}, 70), Step::kCommit);
  EXPECT_EQ(decide({Is(Kind::kFormerProcess, 10, 60), Is(Kind::kAway)}, 70), Step::kWait) << "it lacks known bytes";
  EXPECT_EQ(decide({Is(Kind::kFormerProcess, 9, 70), Is(Kind::kAway)}), Step::kWait) << "of an older pipeline";
  EXPECT_EQ(decide({Is(Kind::kNone), Is(Kind::kAway)}), Step::kWait) << "no replica at all";
}

TEST(RecoveryDecision, TruncationCutsEveryReplicaThatIsLongEnough) {
  const auto decision =
      Decide({Is(Kind::kFinished, 10, 1000), Is(Kind::kAway), Is(Kind::kFinished, 11, 400), Is(Kind::kFormerProcess, 11, 300)},
             400, 400);
  EXPECT_EQ(decision.step, Step::kCommit);
  EXPECT_EQ(decision.length, 400u);
  EXPECT_EQ(decision.participants, (std::vector<size_t>{0, 2}));
}

}  // namespace
}  // namespace tusk::dfs::datanode
