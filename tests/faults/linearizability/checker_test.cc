// The checker on histories whose verdict is known, and beside a search that simply tries every order.
#include "tests/faults/linearizability/checker.h"

#include <gtest/gtest.h>

#include "common/base/random.h"
#include "tests/faults/linearizability/histories.h"

namespace tusk::linearizability {
namespace {

using History = std::vector<Operation>;

bool IsLinearizable(const History& history) {
  const auto verdict = Check<ZnodeModel>(history);
  EXPECT_NE(verdict.outcome, Outcome::kUndecided);
  return verdict.outcome == Outcome::kLinearizable;
}

TEST(Linearizability, HoldsForWhatHappensOneAtATime) {
  EXPECT_TRUE(IsLinearizable({}));
  EXPECT_TRUE(IsLinearizable({Created({0, 1}, 7), Got({2, 3}, 7, 0), Set({4, 5}, 8, 1, 0), Got({6, 7}, 8, 1), Deleted({8, 9}, 1),
                              Refused(Got({10, 11}, 0, 0), ZError::kNoNode), Created({12, 13}, 9), Got({14, 15}, 9, 0)}));
}

TEST(Linearizability, LetsOverlappingOperationsHappenInAnyOrder) {
  EXPECT_TRUE(IsLinearizable({Created({0, 1}, 1), Set({2, 9}, 2, 1), Got({3, 4}, 1, 0), Got({5, 6}, 2, 1)}));
  EXPECT_TRUE(IsLinearizable({Created({0, 1}, 1), Set({2, 9}, 2, 2), Set({2, 9}, 3, 1), Got({10, 11}, 2, 2)}));
  EXPECT_TRUE(IsLinearizable({Created({0, 1}, 1), Set({2, 3}, 2, 1), Got({3, 4}, 1, 0)})) << "ends and begins at the same time";
}

TEST(Linearizability, FindsAStaleRead) {
  EXPECT_FALSE(IsLinearizable({Created({0, 1}, 1), Set({2, 3}, 2, 1), Got({4, 5}, 1, 0)}));
}

TEST(Linearizability, FindsTwoReadsThatSeeAChangeInTheWrongOrder) {
  EXPECT_FALSE(IsLinearizable({Created({0, 1}, 1), Set({2, 9}, 2, 1), Got({3, 4}, 2, 1), Got({5, 6}, 1, 0)}));
}

TEST(Linearizability, FindsALostUpdate) {
  EXPECT_FALSE(IsLinearizable({Created({0, 1}, 1), Set({2, 3}, 2, 1), Set({4, 5}, 3, 1)})) << "both made the same version";
  EXPECT_FALSE(IsLinearizable({Created({0, 1}, 1), Set({2, 3}, 2, 1), Refused(Got({4, 5}, 0, 0), ZError::kNoNode)}));
}

TEST(Linearizability, FindsAReadOfWhatNobodyWrote) {
  EXPECT_FALSE(IsLinearizable({Created({0, 1}, 1), Set({2, kNever}, 2, 0), Got({4, 5}, 3, 1)}));
}

TEST(Linearizability, FindsTwoThatBothReplacedTheSameVersion) {
  EXPECT_FALSE(IsLinearizable({Created({0, 1}, 1), Set({2, 9}, 2, 1, 0), Set({2, 9}, 3, 1, 0)}));
  EXPECT_TRUE(IsLinearizable({Created({0, 1}, 1), Set({2, 9}, 2, 1, 0), Refused(Set({2, 9}, 3, 0, 0), ZError::kBadVersion)}));
}

TEST(Linearizability, FindsTwoThatBothCreatedOrDeleted) {
  EXPECT_FALSE(IsLinearizable({Created({0, 9}, 1), Created({0, 9}, 2)}));
  EXPECT_FALSE(IsLinearizable({Created({0, 1}, 1), Deleted({2, 9}), Deleted({2, 9})}));
}

TEST(Linearizability, LetsAnUnansweredChangeHappenLaterOrNever) {
  const Operation created = Created({0, 1}, 1), lost = Set({2, kNever}, 2, 0);
  EXPECT_TRUE(IsLinearizable({created, lost, Got({4, 5}, 1, 0), Got({6, 7}, 1, 0)}));
  EXPECT_TRUE(IsLinearizable({created, lost, Got({4, 5}, 1, 0), Got({6, 7}, 2, 1), Set({8, 9}, 3, 2)}));
}

TEST(Linearizability, LetsAnUnansweredChangeHappenOnlyOnceAndNotBeforeItBegan) {
  const Operation created = Created({0, 1}, 1), lost = Set({2, kNever}, 2, 0);
  EXPECT_FALSE(IsLinearizable({created, lost, Got({4, 5}, 2, 1), Set({6, 7}, 3, 2), Got({8, 9}, 2, 3)})) << "used twice";
  EXPECT_FALSE(IsLinearizable({created, lost, Got({4, 5}, 2, 1), Got({6, 7}, 1, 0)})) << "undone";
  EXPECT_FALSE(IsLinearizable({created, Set({6, kNever}, 2, 0), Got({4, 5}, 2, 1)})) << "before it began";
}

TEST(Linearizability, ChecksAZnodeTogetherWithItsChildren) {
  const auto list = [](Time time, uint64_t children) { return Happened(time, Call::kList, 0, -1, {.children = children}); };
  const History begin = {Created({0, 1}, 1), Happened({2, 3}, Call::kAddChild, 5), Happened({4, 9}, Call::kRemoveChild, 5)};
  const auto with = [&](const History& more) {
    History history = begin;
    history.insert(history.end(), more.begin(), more.end());
    return history;
  };
  EXPECT_TRUE(IsLinearizable(with({list({4, 5}, 1 << 5), list({6, 7}, 0)})));
  EXPECT_FALSE(IsLinearizable(with({list({4, 5}, 0), list({6, 7}, 1 << 5)})));
  EXPECT_TRUE(IsLinearizable(with({Refused(Deleted({4, 5}), ZError::kNotEmpty), Deleted({6, 7})})));
  EXPECT_FALSE(IsLinearizable(with({Deleted({4, 5}), list({6, 7}, 0)}))) << "deleted, yet there";
}

TEST(Linearizability, NamesTheOperationThatFindsNoPlaceAndTheStateUntilThen) {
  const auto verdict = Check<ZnodeModel>(History{Created({0, 1}, 1), Set({2, 3}, 2, 1), Got({4, 5}, 1, 0), Got({6, 7}, 2, 1)});
  ASSERT_EQ(verdict.outcome, Outcome::kNotLinearizable);
  EXPECT_EQ(verdict.stuck, 2u);
  ASSERT_EQ(verdict.states.size(), 1u);
  EXPECT_EQ(verdict.states[0], (ZnodeModel::State{.exists = true, .version = 1, .value = 2, .children = 0}));
}

TEST(Linearizability, IsUndecidedWhenTooMuchOverlaps) {
  History history;
  for (size_t i = 0; i <= kMaxOpen; ++i) history.push_back(Created({0, 1}, 1));
  EXPECT_EQ(Check<ZnodeModel>(history).outcome, Outcome::kUndecided);
}

TEST(Linearizability, TakesLongHistoriesWithManyUnansweredChanges) {
  History history = {Created({0, 1}, 0)};
  ZnodeModel::State state{.exists = true, .version = 0, .value = 0, .children = 0};
  for (int64_t i = 1; i < 20'000; ++i) {
    const bool lost = i % 1000 == 0;
    Operation set = Set({i * 10, i * 10 + 15}, i, 0);
    if (!lost || i % 2000 == 0) set.answer = ZnodeModel::Answer(&state, set);
    if (lost) set.end = kNever;
    history.push_back(set);
  }
  EXPECT_TRUE(IsLinearizable(history));
}

// Any order that keeps what ended before another began; nothing is remembered, nothing is postponed.
bool HasOrder(const History& left, const ZnodeModel::State& state) {
  int64_t first_end = kNever;
  for (const Operation& operation : left) first_end = std::min(first_end, operation.end);
  if (first_end == kNever) return true;
  for (size_t i = 0; i < left.size(); ++i) {
    if (left[i].begin > first_end) continue;
    const auto next = ZnodeModel::Apply(state, left[i]);
    if (!next) continue;
    History rest = left;
    rest.erase(rest.begin() + static_cast<std::ptrdiff_t>(i));
    if (HasOrder(rest, *next)) return true;
  }
  return false;
}

// What a real znode answers at a moment between begin and end, sometimes with a false answer or none.
History RandomHistory(uint64_t seed) {
  Random random(seed);
  struct Drawn {
    int64_t at = 0;
    Operation operation;
  };
  std::vector<Drawn> drawn(2 + random.Below(5));
  for (Drawn& one : drawn) {
    one.at = static_cast<int64_t>(random.Below(40));
    one.operation.znode = "/a";
    one.operation.call = random.OneIn(4) ? Call::kCreate : static_cast<Call>(random.Below(8));
    one.operation.begin = one.at - static_cast<int64_t>(random.Below(12));
    one.operation.end = one.at + static_cast<int64_t>(random.Below(12));
    one.operation.value = static_cast<int64_t>(random.Below(3));
    one.operation.version = static_cast<int32_t>(random.Below(3)) - 1;
  }
  std::sort(drawn.begin(), drawn.end(), [](const Drawn& a, const Drawn& b) { return a.at < b.at; });
  ZnodeModel::State state;
  History history;
  for (Drawn& one : drawn) {
    Operation& operation = one.operation;
    const bool lost = random.OneIn(6);
    if (!lost || random.OneIn(2)) operation.answer = ZnodeModel::Answer(&state, operation);
    if (lost) operation.end = kNever;
    if (random.OneIn(10)) operation.answer.version = static_cast<int32_t>(random.Below(3));
    if (random.OneIn(10)) operation.answer.value = static_cast<int64_t>(random.Below(3));
    if (random.OneIn(15)) operation.answer.error = random.OneIn(2) ? ZError::kOk : ZError::kNoNode;
    history.push_back(operation);
  }
  return history;
}

TEST(Linearizability, AgreesWithTryingEveryOrder) {
  int linearizable = 0;
  constexpr int kHistories = 20'000;
  for (uint64_t seed = 1; seed <= kHistories; ++seed) {
    const History history = RandomHistory(seed);
    const bool expected = HasOrder(history, {});
    linearizable += expected ? 1 : 0;
    std::string text;
    for (const Operation& operation : history) text += Describe(operation) + "\n";
    ASSERT_EQ(IsLinearizable(history), expected) << "seed " << seed << "\n" << text;
  }
  EXPECT_GT(linearizable, kHistories / 5);
  EXPECT_LT(linearizable, kHistories * 4 / 5);
}

}  // namespace
}  // namespace tusk::linearizability
