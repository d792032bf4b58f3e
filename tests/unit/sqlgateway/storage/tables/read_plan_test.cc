#include "sqlgateway/storage/tables/read_plan.h"

#include <gtest/gtest.h>

namespace tusk::sql::tables {
namespace {

std::vector<LogFile> Listing(const std::vector<std::string>& names) {
  std::vector<LogFile> files;
  for (const std::string& name : names) files.push_back({ParseLogName(name), name, 100, dfs::InodeId(files.size() + 1)});
  return files;
}

std::string Checkpoint(int64_t version, const std::string& rest) { return VersionPrefix(version) + ".checkpoint." + rest; }

TEST(LogName, TellsTheKindsApart) {
  using Kind = LogName::Kind;
  EXPECT_EQ(ParseLogName("00000000000000000012.json"), (LogName{Kind::kCommit, 12}));
  EXPECT_EQ(ParseLogName("00000000000000000012.crc"), (LogName{Kind::kChecksum, 12}));
  EXPECT_EQ(ParseLogName(CheckpointName(3)), (LogName{Kind::kCheckpoint, 3}));
  EXPECT_EQ(ParseLogName(Checkpoint(3, "80a083e8-7026-4e79-81be-64bd76c43a11.json")), (LogName{Kind::kJsonCheckpoint, 3}));
  EXPECT_EQ(ParseLogName(Checkpoint(3, "0000000002.0000000003.parquet")), (LogName{Kind::kCheckpointPart, 3, 2, 3}));
  EXPECT_EQ(ParseLogName("00000000000000000004.00000000000000000006.compacted.json"), (LogName{Kind::kCompacted, 4}));
  EXPECT_EQ(ParseLogName(UnfinishedName()).kind, Kind::kUnfinished);
  for (const std::string name :
       {"", "_last_checkpoint", "12.json", "0000000000000000001x.json", "99999999999999999999.json",
        "00000000000000000012.json.tmp", "00000000000000000003.checkpoint.0000000004.0000000003.parquet"}) {
    EXPECT_EQ(ParseLogName(name), LogName{}) << name;
  }
}

TEST(ReadPlan, BeginsWithTheNewestWholeCheckpoint) {
  const auto files = Listing({CommitName(0), CommitName(1), Checkpoint(1, "parquet"), CommitName(2),
                              Checkpoint(2, "0000000001.0000000002.parquet"), CommitName(3)});
  const auto plan = PlanRead("/t", files, -1, kNewest);
  ASSERT_TRUE(plan.ok()) << plan.status();
  EXPECT_EQ(plan->checkpoint, 1);
  EXPECT_EQ(plan->checkpoint_files, std::vector<std::string>{CheckpointName(1)});
  EXPECT_EQ(plan->commits.size(), 2);
  EXPECT_EQ(plan->version, 3);
}

TEST(ReadPlan, TakesACheckpointInPartsWhenAllAreThere) {
  const auto files = Listing({Checkpoint(5, "0000000001.0000000002.parquet"), Checkpoint(5, "0000000002.0000000002.parquet")});
  const auto plan = PlanRead("/t", files, -1, kNewest);
  ASSERT_TRUE(plan.ok()) << plan.status();
  EXPECT_EQ(plan->checkpoint_files.size(), 2);
  EXPECT_EQ(plan->version, 5);
}

TEST(ReadPlan, GoesNoFurtherThanTheWantedVersion) {
  const auto files = Listing({CommitName(0), CommitName(1), CommitName(2), Checkpoint(2, "parquet")});
  const auto plan = PlanRead("/t", files, -1, 1);
  ASSERT_TRUE(plan.ok()) << plan.status();
  EXPECT_EQ(plan->checkpoint, -1);
  EXPECT_EQ(plan->version, 1);
  EXPECT_EQ(PlanRead("/t", files, -1, 3).status().code(), Code::kNotFound);
}

TEST(ReadPlan, ToldAHoleFromAnEndAndFromWhatWasCleanedUp) {
  const auto hole = PlanRead("/t", Listing({CommitName(0), CommitName(2)}), -1, kNewest).status();
  EXPECT_EQ(hole.code(), Code::kCorruption);
  EXPECT_NE(hole.message().find(CommitName(1)), std::string::npos) << hole;
  EXPECT_EQ(PlanRead("/t", Listing({CommitName(1)}), -1, kNewest).status().code(), Code::kCorruption);
  EXPECT_EQ(PlanRead("/t", Listing({CommitName(7), CheckpointName(9)}), -1, 7).status().code(), Code::kNotFound);
  EXPECT_EQ(PlanRead("/t", {}, -1, kNewest).status().code(), Code::kNotFound);
}

TEST(ReadPlan, TimesOfCommitsNeverGoBack) {
  auto files = Listing({CommitName(4), CommitName(5), CommitName(6), CommitName(7)});
  files[1].modified_ms = 90;
  files[3].modified_ms = 200;
  EXPECT_EQ(CommitTimes(files), (std::vector<VersionTime>{{4, 100}, {5, 101}, {6, 102}, {7, 200}}));
}

}  // namespace
}  // namespace tusk::sql::tables
