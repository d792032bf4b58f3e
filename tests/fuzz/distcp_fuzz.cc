// What distcp parses: its command line, paths and filters, the replies of WebHDFS servers, and its maps' input and output.
#include <glog/logging.h>

#include "dfs/protocol/path.h"
#include "mapreduce/distcp/filters.h"
#include "mapreduce/distcp/location.h"
#include "mapreduce/distcp/snapshot_diff.h"
#include "mapreduce/distcp/webhdfs_replies.h"
#include "mapreduce/distcp/work.h"
#include "tests/fuzz/seeds.h"
#include "tests/harness/fake_file_system.h"

namespace tusk::fuzz {
namespace {

namespace distcp = mr::distcp;

void CheckIsNormal(const std::string& path) {
  const auto normal = dfs::NormalizePath(path);
  CHECK(normal.ok() && *normal == path) << path;
}

void CheckCommandLine(std::string_view text) {
  static const testing::FakeFileSystem kOwn;
  const std::vector<std::string_view> lines = distcp::NonEmptyLines(text);
  if (const auto options = distcp::ParseOptions({lines.begin(), lines.end()}); options.ok() && !options->help) {
    CHECK(options->maps > 0 && options->sources.empty() != options->source_list.empty());
    CHECK(!options->copy.compare_only || !options->delete_missing);
    if (const auto target = distcp::ParseLocation(options->target, kOwn); target.ok()) CheckIsNormal(target->path);
  }
  if (const auto filters = distcp::Filters::Parse(text.substr(0, 100)); filters.ok())
    static_cast<void>(filters->Excludes("hdfs://host", text));
}

void CheckReplies(std::string_view text) {
  if (const auto page = distcp::ParseListingReply(text, "/d"); page.ok()) {
    for (const dfs::FileStatus& file : page->entries) {
      CheckIsNormal(file.path);
      CHECK(file.path == "/d" || dfs::PathParent(file.path) == "/d") << file.path;
    }
  }
  if (const auto changes = distcp::ParseSnapshotDiffReply(text); changes.ok()) {
    for (const auto& [old_key, new_key] : distcp::PlanSnapshotSync(*changes).removals) {
      CheckIsNormal(old_key);
      CHECK_NE(old_key, "/");
      if (!new_key.empty()) CheckIsNormal(new_key);
    }
  }
  if (const auto file = distcp::ParseFileStatusReply(text, "/f"); file.ok()) CHECK_LE(file->mode, 01777);
  static_cast<void>(distcp::ParseChecksumReply(text));
  static_cast<void>(distcp::ParseAclReply(text));
  static_cast<void>(distcp::ParseXattrsReply(text));
  static_cast<void>(distcp::ParseBooleanReply(text));
  CHECK(!distcp::ParseErrorReply(404, text).ok());
}

void CheckWork(std::string_view bytes) {
  if (const auto list = distcp::DecodeWorkList(bytes); list.ok()) {
    const std::string encoded = distcp::EncodeWorkList(*list);
    CHECK_EQ(distcp::EncodeWorkList(*distcp::DecodeWorkList(encoded)), encoded);
    for (const distcp::WorkItem& item : list->items) CHECK_LE(item.bytes(), item.source.length);
  }
  if (const auto results = distcp::DecodeResults(bytes); results.ok()) {
    CHECK(*distcp::DecodeResults(distcp::EncodeResults(*results)) == *results);
  }
}

}  // namespace

std::vector<std::string> Seeds() {
  const std::string status =
      R"({"accessTime":1,"aclBit":true,"blockSize":1024,"fileId":7,"group":"g","length":5,"modificationTime":2,)"
      R"("owner":"o","pathSuffix":"a.b","permission":"644","replication":3,"type":"FILE"})";
  dfs::FileStatus file;
  file.path = "/s/file";
  file.length = 5000;
  return {
      "-update\n-delete\n-pugp\n-m\n5\n-bandwidth\n1.5\n/a/*\nwebhdfs://a:1,b/c/../d",
      "-update\n-diff\na\n.\n-f\n/list\nhdfs://h:8020/t",
      ".*\\.tmp\n.*/(a|b)[0-9]+",
      R"({"FileStatus":)" + status + "}",
      R"({"DirectoryListing":{"partialListing":{"FileStatuses":{"FileStatus":[)" + status + R"(]}},"remainingEntries":1}})",
      R"({"SnapshotDiffReport":{"diffList":[{"type":"RENAME","sourcePath":"a/b","targetPath":"c"},{"type":"CREATE","sourcePath":"a/b/d"}]}})",
      R"({"AclStatus":{"entries":["user:a:rw-"]},"XAttrs":[{"name":"user.a","value":"0x00ff"}],"boolean":true})",
      R"({"FileChecksum":{"algorithm":"MD5","bytes":"00","length":1},"RemoteException":{"exception":"StandbyException","message":"a\nb"}})",
      distcp::EncodeWorkList({"webhdfs://a", "", {}, {{distcp::Action::kCopyChunk, file, "/t/file", 1024, 1024}}}),
      distcp::EncodeResults({{distcp::Outcome::kCopied, 5, "text", {5, 7, {{}, {}}}}})};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::string_view text = tusk::fuzz::View(data, size);
  tusk::fuzz::CheckCommandLine(text);
  tusk::fuzz::CheckReplies(text);
  tusk::fuzz::CheckWork(text);
  return 0;
}
