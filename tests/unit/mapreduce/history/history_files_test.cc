#include "mapreduce/history/history_files.h"

#include <gmock/gmock.h>

#include "tests/harness/fake_file_system.h"
#include "tests/unit/mapreduce/history/example_job.h"

namespace tusk::mr::history {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

constexpr char kFolder[] = "/tmp/tusk/history";

JobRecord NamedJob(const std::string& id) {
  JobRecord record = ExampleJob({.maps = 2, .reduces = 1});
  record.job.id = id;
  return record;
}

std::vector<std::string> IdsIn(dfs::FileSystem& fs) {
  const auto jobs = ListRecords(fs, kFolder);
  std::vector<std::string> ids;
  for (const KeptJob& job : jobs.value()) ids.push_back(job.id);
  return ids;
}

TEST(HistoryFiles, KeepOneJobEach) {
  testing::FakeFileSystem fs;
  ASSERT_TRUE(PrepareFolder(fs, kFolder).ok());
  JobRecord record = NamedJob("job_5_0001");
  record.job.user = "bob";  // The file system's user is ann.
  ASSERT_TRUE(WriteRecord(fs, kFolder, record).ok());
  EXPECT_TRUE(ReadRecord(fs, kFolder, "job_5_0001").value() == record);
  EXPECT_TRUE(ReadSummary(fs, kFolder, "job_5_0001").value() == record.job);
  const dfs::AclStatus acl = fs.GetAcl("/tmp/tusk/history/job_5_0001.jsonl").value();
  EXPECT_EQ(acl.mode, 0640) << "the bits of the group are the ACL's mask";
  EXPECT_TRUE(acl.entries == (dfs::AclEntries{{dfs::AclScope::kAccess, dfs::AclType::kUser, record.job.user, 4},
                                              {dfs::AclScope::kAccess, dfs::AclType::kGroup, "", 0}}));
  EXPECT_TRUE(WriteRecord(fs, kFolder, record).ok()) << "again";
}

TEST(HistoryFiles, CreateNoDirectory) {
  testing::FakeFileSystem fs;
  EXPECT_EQ(WriteRecord(fs, kFolder, NamedJob("job_5_0001")).code(), Code::kNotFound);
  EXPECT_EQ(fs.Stat("/tmp/tusk").status().code(), Code::kNotFound);
}

TEST(HistoryFiles, LongFirstLinesAreReadToTheirEnd) {
  testing::FakeFileSystem fs;
  ASSERT_TRUE(PrepareFolder(fs, kFolder).ok());
  JobRecord record = NamedJob("job_5_0001");
  record.job.arguments.emplace_back("WORDS", std::string(300'000, 'w'));
  ASSERT_TRUE(WriteRecord(fs, kFolder, record).ok());
  EXPECT_TRUE(ReadSummary(fs, kFolder, "job_5_0001").value() == record.job);
}

TEST(HistoryFiles, AreListedByAgeAndNotByName) {
  testing::FakeFileSystem fs;
  EXPECT_THAT(IdsIn(fs), ElementsAre());
  ASSERT_TRUE(PrepareFolder(fs, kFolder).ok());
  for (const char* id : {"job_1764000000_10000", "job_1764000000_9999", "job_999999999_0001"}) {
    ASSERT_TRUE(WriteRecord(fs, kFolder, NamedJob(id)).ok());
  }
  fs.Put(std::string(kFolder) + "/notes.txt", "somebody's");
  EXPECT_THAT(IdsIn(fs), ElementsAre("job_999999999_0001", "job_1764000000_9999", "job_1764000000_10000"));
}

TEST(HistoryFiles, ThatAreTooOldOrTooManyGo) {
  testing::FakeFileSystem fs;
  ASSERT_TRUE(PrepareFolder(fs, kFolder).ok());
  constexpr int64_t kHour = 3'600'000;
  const int64_t start = 1'764'000'000'000;
  for (int i = 1; i <= 5; ++i) {
    fs.SetNow(start + i * kHour);
    ASSERT_TRUE(WriteRecord(fs, kFolder, NamedJob("job_" + std::to_string(i) + "_0001")).ok());
  }
  fs.SetNow(start);
  fs.Put(std::string(kFolder) + "/job_9_0001.jsonl.0123456789abcdef._COPYING_", "half");
  const int64_t now = start + 5 * kHour;
  fs.SetNow(now);
  EXPECT_EQ(Prune(fs, kFolder, {.jobs = 4, .age = std::chrono::hours(100)}, now).value(), 1u);
  EXPECT_THAT(IdsIn(fs), ElementsAre("job_2_0001", "job_3_0001", "job_4_0001", "job_5_0001"));
  EXPECT_EQ(fs.AllPaths().size(), 7u) << "what was left half written is gone too";
  EXPECT_EQ(Prune(fs, kFolder, {.jobs = 4, .age = std::chrono::hours(2)}, now).value(), 2u);
  EXPECT_THAT(IdsIn(fs), ElementsAre("job_4_0001", "job_5_0001"));
}

TEST(HistoryFiles, StayIfOnlyTheJobTrackersClockFindsThemOld) {
  testing::FakeFileSystem fs;
  const int64_t start = 1'764'000'000'000, next_day = start + 86'400'000;
  fs.SetNow(start);
  ASSERT_TRUE(PrepareFolder(fs, kFolder).ok());
  ASSERT_TRUE(WriteRecord(fs, kFolder, NamedJob("job_1_0001")).ok());
  fs.Put(std::string(kFolder) + "/job_2_0001.jsonl.0123456789abcdef._COPYING_", "half");
  const auto before = fs.AllPaths();
  EXPECT_EQ(Prune(fs, kFolder, {.jobs = 4, .age = std::chrono::hours(2)}, next_day).value(), 0u);
  EXPECT_EQ(fs.AllPaths(), before);
}

TEST(HistoryFiles, TellWhoAsksForAnUnknownJob) {
  testing::FakeFileSystem fs;
  const Status unknown = ReadRecord(fs, kFolder, "job_5_0001").status();
  EXPECT_EQ(unknown.code(), Code::kNotFound);
  EXPECT_THAT(unknown.message(), HasSubstr("there is no history of job_5_0001 in /tmp/tusk/history"));
  EXPECT_EQ(ReadRecord(fs, kFolder, "../../etc").status().code(), Code::kInvalidArgument);
  fs.Put(std::string(kFolder) + "/job_5_0001.jsonl", "{\"format\":");
  EXPECT_EQ(ReadSummary(fs, kFolder, "job_5_0001").status().code(), Code::kCorruption);
}

TEST(HistoryFiles, AreNotWrittenIntoWhatSomebodyElseHasMade) {
  testing::FakeFileSystem fs;
  ASSERT_TRUE(fs.Mkdirs(kFolder, true).ok());
  ASSERT_TRUE(fs.SetOwner(kFolder, "bob", "").ok());
  EXPECT_THAT(PrepareFolder(fs, kFolder).message(), HasSubstr("it belongs to bob"));
  ASSERT_TRUE(fs.CreateSymlink("/user/bob", "/tmp/link", true).ok());
  EXPECT_FALSE(PrepareFolder(fs, "/tmp/link").ok());
}

}  // namespace
}  // namespace tusk::mr::history
