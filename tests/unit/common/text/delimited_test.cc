#include <gtest/gtest.h>

#include "common/text/delimited.h"

namespace tusk::text {
namespace {

// The columns are Python's split("\n"), splitlines() and split().
TEST(DelimitedLists, AreSplitAndJoinedAsInPython) {
  const struct {
    std::string_view list;
    std::vector<std::string_view> all, terminated, non_empty;
  } cases[] = {{"", {""}, {}, {}},
               {"\n", {"", ""}, {""}, {}},
               {"a b", {"a b"}, {"a b"}, {"a", "b"}},
               {"\na\n\nb\n", {"", "a", "", "b", ""}, {"", "a", "", "b"}, {"a", "b"}}};
  for (const auto& [list, all, terminated, non_empty] : cases) {
    EXPECT_EQ(Split(list, '\n'), all);
    EXPECT_EQ(SplitTerminated(list, '\n'), terminated);
    EXPECT_EQ(SplitNonEmpty(list, " \n"), non_empty);
    EXPECT_EQ(Join({all.begin(), all.end()}, "\n"), list);
  }
  EXPECT_EQ(Join({}), "");
}

}  // namespace
}  // namespace tusk::text
