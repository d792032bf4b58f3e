#include "mapreduce/tasktracker/job_files.h"

#include <gtest/gtest.h>

#include <fstream>

#include "tests/harness/temporary_folder.h"

namespace tusk::mr::tasktracker {
namespace {

const AttemptId kPrinting{{"job_5_0001", TaskKind::kMap, 3}, 1};

void Print(const JobFiles& files, const std::string& text) {
  std::filesystem::create_directories(files.AttemptFolder(kPrinting));  // as the task does
  std::ofstream(files.AttemptFolder(kPrinting) + "/stdout", std::ios::app) << text;
}

std::string Printed(const JobFiles& files, size_t limit = 100, std::optional<uint64_t> from = {}) {
  return files.logs().Read(kPrinting.ToString(), "stdout", limit, from).value_or(LogPiece{"(none)"}).text;
}

TEST(AttemptLogs, AreReadFromAnOffsetOrFromTheirEnd) {
  const testing::TemporaryFolder folder;
  const auto files = JobFiles::Open(folder.path()).value();
  Print(*files, "one two three");
  const auto read = [&](size_t limit, std::optional<uint64_t> from) { return Printed(*files, limit, from); };
  EXPECT_EQ(read(100, {}), "one two three");
  EXPECT_EQ(read(5, {}), "three");
  EXPECT_EQ(read(3, 4), "two");
  EXPECT_EQ(read(100, 13), "");
  EXPECT_EQ(read(100, 1000), "");
  EXPECT_FALSE(files->logs().Read("../../etc", "stdout", 100).has_value());
}

TEST(MapOutputs, LieInTheFolderOfTheirAttemptOrInAPackOfTheirJob) {
  const testing::TemporaryFolder folder;
  const auto files = JobFiles::Open(folder.path()).value();
  const AttemptId large{{"job_5_0001", TaskKind::kMap, 4}, 0};
  files->SetPacked(kPrinting, 77, 4000);
  EXPECT_EQ(files->PlaceOf(kPrinting).file, folder.path() + "/jobs/job_5_0001/packs/77.seg");
  EXPECT_EQ(files->PlaceOf(kPrinting).begin, 4000u);
  EXPECT_EQ(files->PlaceOf(large).file, files->AttemptFolder(large) + "/output.seg");
  EXPECT_EQ(files->PlaceOf(large).begin, 0u);
  ASSERT_TRUE(files->ForgetJob("job_5_0001").ok());
  EXPECT_EQ(files->PlaceOf(kPrinting).file, files->AttemptFolder(kPrinting) + "/output.seg");
}

TEST(AttemptFiles, AreMeasuredAndDiscardedWithoutFollowingLinks) {
  const testing::TemporaryFolder folder, other;
  const auto files = JobFiles::Open(folder.path()).value();
  Print(*files, "kept");
  std::ofstream(other.path() + "/large") << std::string(4 << 20, 'x');
  std::ofstream(files->AttemptFolder(kPrinting) + "/spill0.seg") << std::string(1 << 20, 'x');
  std::filesystem::create_symlink(other.path(), files->AttemptFolder(kPrinting) + "/link");
  EXPECT_EQ(files->MeasureAttempt(kPrinting) >> 20, 1u);
  files->DiscardAttempt(kPrinting);
  EXPECT_EQ(files->MeasureAttempt(kPrinting) >> 20, 0u);
  EXPECT_EQ(Printed(*files), "kept");
  EXPECT_TRUE(std::filesystem::exists(other.path() + "/large"));
}

TEST(AttemptLogs, OutliveTheirJobAndTheProcess) {
  const testing::TemporaryFolder folder;
  auto files = JobFiles::Open(folder.path()).value();
  Print(*files, "before the restart");
  files.reset();
  files = JobFiles::Open(folder.path()).value();
  EXPECT_FALSE(std::filesystem::exists(files->AttemptFolder(kPrinting)));
  EXPECT_EQ(Printed(*files), "before the restart");
  Print(*files, "after it");
  ASSERT_TRUE(files->ForgetJob("job_5_0001").ok());
  EXPECT_EQ(Printed(*files), "after it");
  files->logs().Prune(std::chrono::milliseconds(-1000));
  EXPECT_EQ(Printed(*files), "(none)");
}

TEST(AttemptLogs, KeepTheirEndAndTheirOffsetsWhenTrimmed) {
  constexpr size_t kLimit = 64 << 10;
  const testing::TemporaryFolder folder;
  const auto files = JobFiles::Open(folder.path(), 0, kLimit).value();
  Print(*files, std::string(10 * kLimit, 'x') + "end");
  files->logs().Trim(kPrinting.ToString(), kLimit);
  const auto from_start = files->logs().Read(kPrinting.ToString(), "stdout", 100, 0).value();
  EXPECT_EQ(from_start.dropped, 9 * kLimit);
  EXPECT_EQ(from_start.text, "");
  EXPECT_EQ(Printed(*files, 100, 10 * kLimit), "end");
  EXPECT_TRUE(Printed(*files, 100 * kLimit) == std::string(kLimit, 'x') + "end");
  Print(*files, std::string(10 * kLimit, 'y'));
  ASSERT_TRUE(files->ForgetJob("job_5_0001").ok());
  EXPECT_TRUE(Printed(*files, 100 * kLimit) == std::string(kLimit + 3, 'y'));
}

TEST(AttemptLogs, KeepTheirOwnerAfterTheJob) {
  const testing::TemporaryFolder folder;
  const auto files = JobFiles::Open(folder.path()).value();
  Print(*files, "text");
  EXPECT_EQ(files->logs().OwnerOf(kPrinting.ToString()), "");
  ASSERT_TRUE(files->logs().RecordOwner("job_5_0001", "ann").ok());
  EXPECT_EQ(files->logs().OwnerOf(kPrinting.ToString()), "ann");
  ASSERT_TRUE(files->ForgetJob("job_5_0001").ok());
  EXPECT_EQ(files->logs().OwnerOf(kPrinting.ToString()), "ann");
}

TEST(AttemptLogs, AreNotReadTrimmedOrMovedThroughSymbolicLinks) {
  for (const bool links_folder : {false, true}) {
    const testing::TemporaryFolder folder, other;
    const auto files = JobFiles::Open(folder.path(), 0, 0).value();
    const std::string target = other.path() + "/stdout";
    std::ofstream(target) << std::string(1 << 20, 's');
    const std::filesystem::path link = files->AttemptFolder(kPrinting) + (links_folder ? "" : "/stdout");
    std::filesystem::create_directories(link.parent_path());
    std::filesystem::create_symlink(links_folder ? other.path() : target, link);
    EXPECT_EQ(Printed(*files), "(none)");
    files->logs().Trim(kPrinting.ToString(), 0);
    ASSERT_TRUE(files->ForgetJob("job_5_0001").ok());
    EXPECT_EQ(Printed(*files), "(none)");
    EXPECT_EQ(std::ifstream(target).get(), 's');
  }
}

}  // namespace
}  // namespace tusk::mr::tasktracker
