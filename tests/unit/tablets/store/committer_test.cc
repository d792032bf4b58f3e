#include "tablets/store/committer.h"

#include <deque>

#include "common/base/byte_codec.h"
#include "tests/unit/tablets/store/tablet_fixture.h"

namespace tusk::tablets {
namespace {

class CommitterTest : public TabletTest {
 protected:
  struct Increment {
    uint64_t sum() const { return BigEndian(results.at(0).row().families(0).columns(0).cells(0).value()); }

    wire::ChangeRequest request;
    Repeated<wire::ChangeResult> results;
    // Nothing while it waits.
    std::optional<Committer::Outcome> outcome;
  };

  Increment& NewIncrement(const std::string& row, const std::string& nonce = "") {
    wire::RowChange& change = *increments_.emplace_back().request.add_changes();
    change.set_row_key(row);
    change.set_nonce(nonce);
    change.add_rules()->set_family_name("f");
    change.mutable_rules(0)->set_increment_amount(1);
    return increments_.back();
  }

  Increment& Submit(Committer& committer, Increment& one) {
    committer.Submit(*tablet_, *table_, {one.request, no_test_, &one.results},
                     [&one](Committer::Outcome outcome) { one.outcome.emplace(std::move(outcome)); });
    return one;
  }

  uint64_t CommitAlone(Increment& one) {
    EXPECT_EQ(WriteGroup(*tablet_, *table_).CommitAlone({one.request, no_test_, &one.results}), OkStatus());
    return one.sum();
  }

  const RowTest no_test_;
  std::deque<Increment> increments_;
};

TEST_F(CommitterTest, WritesOfOneRoundSeeEachOtherAndSurviveACrash) {
  Committer committer(*log_, clock_);
  for (int i = 0; i < 10; ++i) Submit(committer, NewIncrement(i % 2 == 0 ? "a" : "b"));
  ASSERT_EQ(committer.RunRound(), 10U);
  for (size_t i = 0; i < 10; ++i) EXPECT_EQ(increments_[i].sum(), i / 2 + 1);
  Reopen({});
  EXPECT_EQ(CommitAlone(NewIncrement("a")), 6U);
}

TEST_F(CommitterTest, ALockedRowHoldsUpNoOtherAndIsDeclinedInTheEnd) {
  Committer committer(*log_, clock_);
  WriteGroup holder(*tablet_, *table_);
  ASSERT_TRUE(holder.TryLock(NewIncrement("a").request));
  const Increment& held = Submit(committer, NewIncrement("a"));
  const Increment& free = Submit(committer, NewIncrement("b"));
  ASSERT_EQ(committer.RunRound(), 1U);
  EXPECT_EQ(free.sum(), 1U);
  EXPECT_FALSE(held.outcome.has_value());
  clock_.Advance(std::chrono::seconds(3));
  ASSERT_EQ(committer.RunRound(), 1U);
  EXPECT_EQ(held.outcome, std::make_optional(Committer::Outcome()));
  EXPECT_FALSE(Read({}).contains("a"));
}

TEST_F(CommitterTest, AWriteThatNeedsATableFileIsDeclinedAndDoesNotStartFromZero) {
  CommitAlone(NewIncrement("a"));
  Reopen({});
  Reopen({});
  Committer committer(*log_, clock_);
  const Increment& cold = Submit(committer, NewIncrement("a"));
  ASSERT_EQ(committer.RunRound(), 1U);
  EXPECT_EQ(cold.outcome, std::make_optional(Committer::Outcome()));
  EXPECT_EQ(CommitAlone(NewIncrement("a")), 2U);
}

TEST_F(CommitterTest, IncrementsOfHbaseInOneMillisecondKeepTheirVersions) {
  for (const char* nonce : {"first", "second"}) CommitAlone(NewIncrement("a", nonce));
  EXPECT_EQ(Read({}).at("a").size(), 2U);
}

TEST_F(CommitterTest, ARepeatedNonceCountsOnceUntilItExpires) {
  Committer committer(*log_, clock_);
  for (const char* nonce : {"first", "other", "first"}) Submit(committer, NewIncrement("a", nonce));
  ASSERT_EQ(committer.RunRound(), 3U);
  EXPECT_EQ(increments_.back().sum(), 1U);
  Reopen({});
  clock_.Advance(std::chrono::minutes(59));
  CompactAll();
  EXPECT_EQ(CommitAlone(NewIncrement("a", "other")), 2U);
  EXPECT_EQ(Read({}).size(), 1U);
  clock_.Advance(std::chrono::minutes(2));
  CompactAll();
  EXPECT_EQ(CommitAlone(NewIncrement("a", "other")), 3U);
}

}  // namespace
}  // namespace tusk::tablets
