// What people are told of a broken promise, what the numbers of log entries reveal, and histories as files.
#include "tests/faults/linearizability/judgement.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/faults/linearizability/histories.h"
#include "tests/faults/linearizability/zxid_order.h"

namespace tusk::linearizability {
namespace {

using ::testing::HasSubstr;
using History = std::vector<Operation>;

TEST(Contradiction, KeepsOnlyWhatMakesAnOrderImpossible) {
  History history = {Created({0, 1}, 1)};
  for (int64_t i = 1; i <= 50; ++i) {
    history.push_back(Got({i * 100, i * 100 + 50}, i, static_cast<int32_t>(i) - 1));
    history.push_back(Refused(Set({i * 100, i * 100 + 50}, 99, 0, 77), ZError::kBadVersion));
    history.push_back(Set({i * 100 + 60, i * 100 + 90}, i + 1, static_cast<int32_t>(i)));
  }
  history.insert(history.begin() + 100, Got({3400, 3450}, 2, 1));
  const auto found = FindContradiction(history);
  ASSERT_TRUE(found);
  EXPECT_EQ(found->operations[found->stuck].answer.value, 2);
  for (size_t i = 0; i < found->operations.size(); ++i) {
    EXPECT_TRUE(i == found->stuck || found->operations[i].call != Call::kGet) << Describe(found->operations[i]);
    EXPECT_LE(found->operations[i].begin, 3450);
  }
  EXPECT_THAT(found->ToString(), HasSubstr("get /a: ok, version 1, data 2"));
  EXPECT_THAT(found->ToString(), HasSubstr("version 33, data 34"));
}

TEST(Contradiction, IsNothingWhereAnOrderExists) {
  EXPECT_FALSE(FindContradiction(History{Created({0, 1}, 1), Got({2, 3}, 1, 0)}));
}

TEST(Judgement, ChecksEachZnodeAlone) {
  History history = {Created({0, 1}, 1), Created({2, 3}, 2)};
  history[0].answer.zxid = 1;
  history[1].answer.zxid = 2;
  history[1].znode = "/b";
  const Judgement good = Judge(history);
  EXPECT_FALSE(good.wrong) << *good.wrong;
  EXPECT_EQ(good.znodes, 2u);
  history[1].znode = "/a";
  EXPECT_THAT(Judge(history).wrong.value_or(""), HasSubstr("no order explains this answer"));
}

Operation At(int64_t zxid, Operation operation, int64_t mzxid = 0) {
  operation.answer.zxid = zxid;
  operation.answer.mzxid = mzxid;
  return operation;
}
Operation Plain(Operation operation) {
  operation.plain = true;
  return operation;
}
std::string DisorderOf(const History& history) { return FindDisorder(history).value_or("none"); }

TEST(ZxidOrder, LetsAPlainReadOfAnotherSessionShowThePast) {
  History history = {At(5, Created({0, 1}, 1)), At(6, Set({2, 3}, 2, 1)), Plain(At(5, Got({4, 5}, 1, 0), 5))};
  history[2].session = 1;
  EXPECT_EQ(DisorderOf(history), "none");
}

TEST(ZxidOrder, FindsAnOldAnswerBehindASync) {
  EXPECT_THAT(DisorderOf({At(5, Created({0, 1}, 1)), At(6, Set({2, 3}, 2, 1)), At(5, Got({4, 5}, 1, 0), 5)}),
              HasSubstr("claims to be older"));
}

TEST(ZxidOrder, FindsAChangeBelowWhatWasSeenBefore) {
  EXPECT_THAT(DisorderOf({At(6, Created({0, 1}, 1)), At(5, Set({2, 3}, 2, 1))}), HasSubstr("claims to be older"));
}

TEST(ZxidOrder, FindsASessionThatSeesThePastAgain) {
  History history = {At(5, Created({0, 1}, 1)), At(6, Set({2, 3}, 2, 1)), Plain(At(6, Got({4, 5}, 2, 1), 6)),
                     Plain(At(5, Got({6, 7}, 1, 0), 5))};
  EXPECT_THAT(DisorderOf(history), HasSubstr("saw the past again"));
  history[3].session = 1;
  EXPECT_EQ(DisorderOf(history), "none") << "another session has not seen it yet";
}

TEST(ZxidOrder, FindsTwoChangesWithOneEntry) {
  EXPECT_THAT(DisorderOf({At(5, Created({0, 9}, 1)), At(5, Refused(Created({0, 9}, 1), ZError::kNodeExists))}),
              HasSubstr("same entry"));
}

TEST(ZxidOrder, FindsReadsThatDoNotShowTheStateAtTheirEntry) {
  const Operation created = At(5, Created({0, 1}, 1)), set = At(6, Set({2, 3}, 2, 1)), lost = Set({2, kNever}, 3, 0);
  EXPECT_THAT(DisorderOf({created, set, Plain(At(6, Got({4, 5}, 1, 0), 5))}), HasSubstr("misses a change"));
  EXPECT_THAT(DisorderOf({created, set, Plain(At(6, Got({4, 5}, 1, 1), 6))}), HasSubstr("something else"));
  EXPECT_THAT(DisorderOf({created, Plain(At(5, Refused(Got({4, 5}, 0, 0), ZError::kNoNode)))}), HasSubstr("misses a znode"));
  EXPECT_THAT(DisorderOf({created, Plain(At(9, Got({4, 5}, 3, 1), 8))}), HasSubstr("nobody wrote"));
  EXPECT_EQ(DisorderOf({created, lost, Plain(At(9, Got({4, 5}, 3, 1), 8))}), "none") << "an unanswered change that happened";
}

TEST(HistoryText, ComesBackAsItWas) {
  History history = {At(5, Created({1, 2}, 1)), Set({3, kNever}, 2, 0, 4), Plain(At(5, Got({4, 5}, 1, 0), 5)),
                     Happened({6, 7}, Call::kList, 0, -1, {.children = 5})};
  history[1].answer = {};
  std::string text = "# seed 1\n";
  for (const Operation& operation : history) text += ToLine(operation) + "\n";
  const auto parsed = ParseHistory(text);
  ASSERT_TRUE(parsed.ok()) << parsed.status();
  EXPECT_EQ(*parsed, history);
  EXPECT_THAT(ParseHistory(text + "1 2 3 jump").status().ToString(), HasSubstr("line 6"));
}

}  // namespace
}  // namespace tusk::linearizability
