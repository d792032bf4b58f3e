#include "mapreduce/distcp/webhdfs_replies.h"

#include <gtest/gtest.h>

namespace tusk::mr::distcp {
namespace {

std::string ListingWithName(const std::string& name, const std::string& rest = R"(,"remainingEntries":2)") {
  return R"({"DirectoryListing":{"partialListing":{"FileStatuses":{"FileStatus":[{"accessTime":1,"blockSize":1024,"group":"g",)"
         R"("length":5,"modificationTime":2,"owner":"o","permission":"1640","replication":3,"type":"FILE","pathSuffix":")" +
         name + R"("}]}})" + rest + "}}";
}

TEST(WebHdfsReplies, AListingSaysWhetherMoreFollows) {
  const auto page = ParseListingReply(ListingWithName("f"), "/d");
  ASSERT_TRUE(page.ok()) << page.status();
  EXPECT_TRUE(page->more);
  EXPECT_EQ(page->entries.at(0).path, "/d/f");
  EXPECT_EQ(page->entries.at(0).mode, 01640);
  EXPECT_EQ(ParseListingReply(ListingWithName("f", ""), "/d").status().code(), Code::kCorruption);
  EXPECT_EQ(ParseListingReply("{}", "/d").status().code(), Code::kCorruption);
}

TEST(WebHdfsReplies, NoNameLeadsOutOfItsDirectory) {
  for (const char* name : {"..", ".", "a/b", "/a", "a\\u0000"})
    EXPECT_FALSE(ParseListingReply(ListingWithName(name), "/d").ok()) << name;
  for (const std::string path : {"", "../a"}) {
    EXPECT_FALSE(
        ParseSnapshotDiffReply(R"({"SnapshotDiffReport":{"diffList":[{"type":"DELETE","sourcePath":")" + path + R"("}]}})").ok());
  }
}

TEST(WebHdfsReplies, AChecksumEndsAtItsLength) {
  EXPECT_EQ(ParseChecksumReply(R"({"FileChecksum":{"algorithm":"MD5","bytes":"12ab0000","length":2}})")->hdfs, "12ab");
}

TEST(WebHdfsReplies, OnlyTheServersOwnExceptionMeansThatAFileIsMissing) {
  EXPECT_EQ(ParseErrorReply(404, R"({"RemoteException":{"exception":"FileNotFoundException","message":"no\n\tat X"}})"),
            NotFound("FileNotFoundException: no"));
  EXPECT_EQ(ParseErrorReply(404, "<html>Not Found</html>").code(), Code::kIoError);
  EXPECT_EQ(ParseErrorReply(403, R"({"RemoteException":{"exception":"StandbyException","message":null}})").code(),
            Code::kNotLeader);
  EXPECT_EQ(ParseErrorReply(401, "").code(), Code::kPermissionDenied);
}

}  // namespace
}  // namespace tusk::mr::distcp
