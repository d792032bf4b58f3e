#include "ingest/databases/capture/change_files.h"

#include <gtest/gtest.h>

#include "sqlgateway/storage/tables/log_names.h"
#include "tests/harness/fake_file_system.h"

namespace tusk::databases::capture {
namespace {

TEST(ChangeFiles, StayUntilALaterCommitHasExpired) {
  constexpr int64_t kHour = 3'600'000;
  tusk::testing::FakeFileSystem fake;
  dfs::FileSystem& files = fake;
  const std::string log = sql::tables::LogFolder("/t") + "/", first = "/t/_change_data/first", slow = "/t/_change_data/slow";
  // The second version's file was written long before its commit.
  const std::pair<std::string, int64_t> written[] = {{first, kHour},
                                                     {log + sql::tables::CommitName(0), 2 * kHour},
                                                     {slow, 3 * kHour},
                                                     {log + sql::tables::CommitName(1), 9 * kHour}};
  for (const auto& [path, time_ms] : written) {
    ASSERT_TRUE(dfs::WriteWholeFile(files, path, "x", {}).ok());
    ASSERT_TRUE(files.SetTimes(path, time_ms, time_ms).ok());
  }
  sql::tables::Metadata metadata;
  const auto stay = [&](int64_t now_ms) {
    EXPECT_TRUE(DeleteExpiredChangeFiles(files, "/t", metadata, now_ms).ok());
    return std::pair(*files.Exists(first), *files.Exists(slow));
  };
  EXPECT_EQ(stay(99 * kHour), std::pair(true, true));
  metadata.configuration["delta.deletedFileRetentionDuration"] = "interval 1 hours";
  EXPECT_EQ(stay(3 * kHour), std::pair(true, true));
  EXPECT_EQ(stay(10 * kHour), std::pair(false, true));
  EXPECT_EQ(stay(11 * kHour), std::pair(false, false));
}

}  // namespace
}  // namespace tusk::databases::capture
