#include "dfs/protocol/user_path.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tusk::dfs {
namespace {

std::string PathOf(const char* word, const char* uri = "hdfs://nn:9000", const char* directory = "/user/ann") {
  const auto path = AbsolutePath({uri}, directory, word);
  return path.ok() ? *path : std::string(CodeName(path.status().code()));
}

TEST(UserPath, IsAbsoluteOrBeginsInTheWorkingDirectory) {
  EXPECT_EQ(PathOf("/a/b"), "/a/b");
  EXPECT_EQ(PathOf("b"), "/user/ann/b");
  EXPECT_EQ(PathOf("b", "hdfs://nn:9000", "/"), "/b");
}

TEST(UserPath, ResolvesDotsAndDoubledSlashes) {
  EXPECT_EQ(PathOf("."), "/user/ann");
  EXPECT_EQ(PathOf("../bob/./x"), "/user/bob/x");
  EXPECT_EQ(PathOf("//a///b/"), "/a/b/");  // a directory is meant
  EXPECT_EQ(PathOf("/../.."), "/");
  EXPECT_EQ(PathOf("/..."), "/...");
}

TEST(UserPath, NamesTheClusterOrNone) {
  EXPECT_EQ(PathOf("hdfs://nn:9000/a"), "/a");
  EXPECT_EQ(PathOf("hdfs://nn:9000"), "/");
  EXPECT_EQ(PathOf("hdfs:///a"), "/a");
  EXPECT_EQ(PathOf("hdfs:/a"), "/a");
  EXPECT_EQ(PathOf("hdfs://nn/a", "hdfs://nn:8020"), "/a");
}

TEST(UserPath, RefusesOtherFileSystemsAndSaysWhichOneThisIs) {
  EXPECT_EQ(PathOf("hdfs://nn/a"), "INVALID_ARGUMENT");  // port 8020 is meant
  EXPECT_EQ(PathOf("hdfs://other:9000/a"), "INVALID_ARGUMENT");
  EXPECT_EQ(PathOf("file:///a"), "INVALID_ARGUMENT");
  EXPECT_EQ(PathOf("webhdfs://nn:9000/a"), "INVALID_ARGUMENT");
  const auto path = AbsolutePath({"hdfs://nn:9000"}, "/", "s3://bucket/a");
  EXPECT_THAT(path.status().message(),
              ::testing::AllOf(::testing::HasSubstr("s3://bucket/a"), ::testing::HasSubstr("hdfs://nn:9000")));
}

// RFC 3986, section 4.2.
TEST(UserPath, TakesHostAndPortAfterTwoSlashesForAnAuthority) {
  EXPECT_EQ(PathOf("//nn:9000/a"), "/a");
  EXPECT_EQ(PathOf("//other:9000/a"), "INVALID_ARGUMENT");
}

// RFC 3986, section 6.2.2.1.
TEST(UserPath, IgnoresTheCaseOfSchemeAndHost) { EXPECT_EQ(PathOf("HDFS://NN:9000/A"), "/A"); }

TEST(UserPath, AcceptsExactlyTheOldNamesThatAreDeclared) {
  const ClusterNames cluster{"hdfs://nn:9000", *ParseOldClusterNames("old, hdfs://older:9000/,s3a://bucket")};
  for (const char* word : {"hdfs://old/a", "dfs://old:8020/a", "hdfs://older:9000/a", "s3a://bucket/a"})
    EXPECT_EQ(*PathInCluster(cluster, word), "/a") << word;
  for (const char* word : {"hdfs://old:1/a", "hdfs://older/a", "webhdfs://old/a", "hdfs://bucket/a", "file:/a", "jar:file:/a"})
    EXPECT_THAT(PathInCluster(cluster, word).status().message(), ::testing::HasSubstr("paths.old_cluster_names")) << word;
}

TEST(UserPath, RefusesAnOldNameThatCouldNeverMatch) {
  for (const char* list : {"hdfs://old/data", "old/data", "a b", "*", "file:"})
    EXPECT_FALSE(ParseOldClusterNames(list).ok()) << list;
}

// RFC 8089, section 2.
TEST(UserPath, IsLocalOnlyIfItNamesThisMachine) {
  for (const char* word : {"/a", "file:/a", "file:///a", "file://localhost/a"}) EXPECT_EQ(*LocalPath(word), "/a") << word;
  EXPECT_EQ(*LocalPath("12:30/a"), "12:30/a");
  for (const char* word : {"s3://bucket/a", "hdfs:/a", "file://other/a"}) EXPECT_FALSE(LocalPath(word).ok()) << word;
}

TEST(UserPath, ANameMayHaveAColon) {
  EXPECT_EQ(PathOf("/a:b"), "/a:b");
  EXPECT_EQ(PathOf("a:b"), "/user/ann/a:b");
  EXPECT_EQ(PathOf("dir/a:/b"), "/user/ann/dir/a:/b");
}

TEST(UserPath, RefusesNothing) { EXPECT_EQ(PathOf(""), "INVALID_ARGUMENT"); }

}  // namespace
}  // namespace tusk::dfs
