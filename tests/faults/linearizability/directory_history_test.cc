#include "tests/faults/linearizability/directory_history.h"

#include <gtest/gtest.h>

#include <vector>

namespace tusk::linearizability {
namespace {

using DirectoryCall = DirectoryModel::Call;
using DirectoryAnswer = DirectoryModel::Answer;

bool HasDirectoryOrder(const std::vector<DirectoryModel::Operation>& history) {
  return Check<DirectoryModel>(history).outcome == Outcome::kLinearizable;
}

constexpr DirectoryModel::Operation kFirstLink{.call = DirectoryCall::kLink, .begin = 1, .end = 2, .target = 7};

TEST(DirectoryHistory, AReadMayMissAChangeOnlyWhileItOverlaps) {
  EXPECT_TRUE(HasDirectoryOrder({kFirstLink, {.call = DirectoryCall::kList, .begin = 1, .end = 3}}));
  EXPECT_FALSE(HasDirectoryOrder({kFirstLink, {.call = DirectoryCall::kList, .begin = 3, .end = 4}}));
  EXPECT_FALSE(HasDirectoryOrder(
      {kFirstLink, {.call = DirectoryCall::kStat, .begin = 3, .end = 4, .answer = DirectoryAnswer::kNotFound}}));
  EXPECT_TRUE(HasDirectoryOrder({kFirstLink, {.call = DirectoryCall::kStat, .begin = 3, .end = 4, .target = 7}}));
}

TEST(DirectoryHistory, AChangeThatRanTwiceAndGaveItsSecondAnswerHasNoOrder) {
  EXPECT_FALSE(HasDirectoryOrder(
      {{.call = DirectoryCall::kLink, .begin = 1, .end = 2, .target = 7, .answer = DirectoryAnswer::kAlreadyExists}}));
  EXPECT_FALSE(HasDirectoryOrder(
      {kFirstLink, {.call = DirectoryCall::kRename, .begin = 3, .end = 4, .new_name = 1, .answer = DirectoryAnswer::kNotFound}}));
}

TEST(DirectoryHistory, AChangeWithoutAnAnswerHappensAtMostOnce) {
  const DirectoryModel::Operation unanswered{.call = DirectoryCall::kLink, .begin = 1, .target = 7};
  const DirectoryModel::Operation moved{.call = DirectoryCall::kRename, .begin = 3, .end = 4, .new_name = 1};
  EXPECT_TRUE(HasDirectoryOrder({unanswered, {.call = DirectoryCall::kList, .begin = 5, .end = 6}}));
  EXPECT_TRUE(HasDirectoryOrder({unanswered, moved, {.call = DirectoryCall::kList, .begin = 5, .end = 6, .listing = {0, 7, 0}}}));
  EXPECT_FALSE(
      HasDirectoryOrder({unanswered, moved, {.call = DirectoryCall::kList, .begin = 5, .end = 6, .listing = {7, 7, 0}}}));
}

}  // namespace
}  // namespace tusk::linearizability
