#include "dfs/shell/spelling.h"

#include <gtest/gtest.h>

#include "dfs/protocol/user_path.h"

namespace tusk::dfs::shell {
namespace {

// What `path` is called after a command line with these words.
std::string Called(const std::vector<std::string>& words, const std::string& path) {
  Spelling spelling;
  for (const std::string& word : words) {
    spelling.Add(word, *AbsolutePath({"hdfs://host:8020"}, "/user/ann", word), "/user/ann");
  }
  return spelling.Of(path);
}

TEST(Spelling, FollowsTheWordThatAPathComesFrom) {
  EXPECT_EQ(Called({"/a"}, "/a/b"), "/a/b");
  EXPECT_EQ(Called({"hdfs://host:8020/a"}, "/a/b"), "hdfs://host:8020/a/b");
  EXPECT_EQ(Called({"hdfs:///a*"}, "/ab/c"), "hdfs:///ab/c");
  EXPECT_EQ(Called({"hdfs:/a"}, "/a"), "hdfs:/a");
  EXPECT_EQ(Called({"hdfs://host:8020"}, "/b"), "hdfs://host:8020/b");
  EXPECT_EQ(Called({"dir"}, "/user/ann/dir/f"), "dir/f");
  EXPECT_EQ(Called({"d?r"}, "/user/ann/dir"), "dir");
  EXPECT_EQ(Called({"."}, "/user/ann"), ".");
  EXPECT_EQ(Called({"."}, "/user/ann/f"), "f");
  EXPECT_EQ(Called({"/x", "y", "hdfs:///z"}, "/z/f"), "hdfs:///z/f");
}

TEST(Spelling, LeavesOtherPathsAsTheyAre) {
  EXPECT_EQ(Called({}, "/a"), "/a");
  EXPECT_EQ(Called({"dir"}, "/a"), "/a");
  EXPECT_EQ(Called({"../ann*"}, "/user/anna/f"), "/user/anna/f");
  EXPECT_EQ(Called({"../bob"}, "/user/bob/f"), "/user/bob/f");
}

}  // namespace
}  // namespace tusk::dfs::shell
