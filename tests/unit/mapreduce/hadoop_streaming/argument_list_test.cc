#include "mapreduce/hadoop_streaming/argument_list.h"

#include <gtest/gtest.h>

namespace tusk::mr {
namespace {

TEST(ArgumentList, GivesBackWhateverWasPutIn) {
  const std::vector<std::string> entries = {"a=b", "", "delimiter=\n\n", "\\n", "C:\\", "\\", "last"};
  std::string list;
  for (const std::string& entry : entries) AppendEntry(entry, &list);
  EXPECT_EQ(EntriesOf(list), entries);
  EXPECT_TRUE(EntriesOf("").empty());
  EXPECT_EQ(EntriesOf("a\nb"), (std::vector<std::string>{"a", "b"}));
}

}  // namespace
}  // namespace tusk::mr
