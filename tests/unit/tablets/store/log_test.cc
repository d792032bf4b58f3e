#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tablets/store/log_format.h"
#include "tablets/store/log_recovery.h"
#include "tablets/store/write_ahead_log.h"
#include "tests/harness/fake_file_system.h"

namespace tusk::tablets {
namespace {

class TabletLog : public ::testing::Test {
 protected:
  TabletLog() { CHECK(dfs_->Mkdirs("/log", true, {}).ok()); }

  std::string Recovered(uint64_t first_sequence = 1) {
    Result<RecoveredLog> log = RecoverLog(*dfs_, "/log", first_sequence);
    if (!log.ok()) return log.status().ToString();
    std::string batches;
    for (const RecoveredEntry& entry : (*log)["t"]) batches += entry.batch;
    return batches;
  }

  void AppendAll(std::string_view batches) {
    for (const char batch : batches) ASSERT_TRUE(log_.Append("t", {&batch, 1}).ok());
  }

  const std::shared_ptr<tusk::testing::FakeFileSystem> dfs_ = std::make_shared<tusk::testing::FakeFileSystem>();
  std::function<Status()> confirm_alive_ = OkStatus;
  // Two entries fill a segment.
  WriteAheadLog log_{dfs_, "/log", 20, [this] { return confirm_alive_(); }};
};

TEST_F(TabletLog, KeepsWhatFollowsATruncationPoint) {
  AppendAll("abcdefg");
  EXPECT_EQ(Recovered(), "abcdefg");
  EXPECT_EQ(log_.flush_horizon(), 5U);
  EXPECT_EQ(log_.TruncationPoint(2), std::nullopt);
  ASSERT_EQ(log_.TruncationPoint(6), 5U);
  ASSERT_TRUE(log_.Truncate(5).ok());
  EXPECT_EQ(Recovered(5), "efg");
}

TEST_F(TabletLog, ReportsAMissingSegmentInsteadOfSkippingIt) {
  AppendAll("abcdefg");
  ASSERT_TRUE(dfs_->Delete("/log/" + SegmentName(3, 2), false, dfs::Trash::kSkip).ok());
  EXPECT_THAT(Recovered(), ::testing::HasSubstr("lacks entry 3"));
}

TEST_F(TabletLog, RepeatsAFailedWriteInANewSegment) {
  AppendAll("a");
  bool has_failed = false;
  dfs_->SetFault([&](std::string_view operation, const std::string&) {
    return operation == "sync" && !std::exchange(has_failed, true) ? IoError("the pipeline broke") : OkStatus();
  });
  AppendAll("bc");
  EXPECT_TRUE(has_failed);
  EXPECT_EQ(log_.flush_horizon(), 2U) << "the failed segment should soon be unneeded";
  EXPECT_EQ(Recovered(), "abc");
}

TEST_F(TabletLog, AbandonsAWriteOnAFullDiskAndResumesWithoutIt) {
  AppendAll("a");
  dfs_->SetFault([&](std::string_view operation, const std::string&) {
    return operation == "sync" ? Status(Code::kNoSpace, "the disk is full") : OkStatus();
  });
  const Status abandoned = log_.Append("t", "b"), refused = log_.Append("t", "c");
  EXPECT_EQ(abandoned.code(), Code::kResourceExhausted);
  EXPECT_THAT(abandoned.message(), ::testing::ContainsRegex("may or may not.*the disk is full"));
  EXPECT_EQ(refused.code(), Code::kResourceExhausted);
  EXPECT_THAT(refused.message(), ::testing::ContainsRegex("nothing was written.*the disk is full"));
  log_.Resume();
  EXPECT_EQ(log_.problem(), refused);
  ASSERT_EQ(Recovered(), "ab") << "the failed segment should have the abandoned entry";

  dfs_->SetFault({});
  log_.Resume();
  AppendAll("d");
  EXPECT_EQ(Recovered(), "ad");
}

TEST_F(TabletLog, AcknowledgesTheFirstEntryOfASegmentOnlyIfTheServerOutlivesItsSync) {
  AppendAll("ab");
  confirm_alive_ = [&] {
    EXPECT_EQ(Recovered(), "abc");
    log_.Stop();
    return NotFound("dead");
  };
  EXPECT_EQ(log_.Append("t", "c").code(), Code::kUnavailable);
}

TEST_F(TabletLog, KeepsItsSegmentWhileTheCatalogDoesNotAnswer) {
  bool has_failed = false;
  confirm_alive_ = [&] { return std::exchange(has_failed, true) ? OkStatus() : Unavailable("no coordinator"); };
  AppendAll("a");
  EXPECT_THAT(dfs_->AllPaths(), ::testing::ElementsAre("/log", "/log/" + SegmentName(1, 1)));
}

TEST_F(TabletLog, RecoveryDoesNotWaitForASegmentThatWasNeverSynced) {
  AppendAll("ab");
  dfs_->SetFault([&](std::string_view operation, const std::string& path) {
    if (operation == "sync") log_.Stop();
    const bool is_stuck = operation == "recover_lease" && path != "/log/" + SegmentName(1, 1);
    return operation == "sync" || operation == "close" || is_stuck ? Unavailable("the DataNode is gone") : OkStatus();
  });
  EXPECT_EQ(log_.Append("t", "c").code(), Code::kUnavailable);
  EXPECT_EQ(Recovered(), "ab");
}

TEST_F(TabletLog, NoSegmentReachesASecondBlock) {
  AppendAll("a");
  ASSERT_TRUE(log_.Append("t", std::string(5 << 20, 'b')).ok());
  const std::vector<dfs::FileStatus> segments = dfs_->List("/log").value();
  ASSERT_EQ(segments.size(), 2U);
  for (const dfs::FileStatus& segment : segments) EXPECT_LT(dfs_->Get(segment.path).size(), segment.block_size);
}

TEST_F(TabletLog, SkipsRepeatedEntriesAndOneThatIsCutOff) {
  std::string first(kSegmentHeader), second(kSegmentHeader);
  for (const LogEntry& entry : {LogEntry{1, "t", "a"}, {2, "t", "b"}, {3, "t", "c"}}) AppendLogEntry(entry, &first);
  for (const LogEntry& entry : {LogEntry{2, "t", "b"}, {3, "t", "c"}, {4, "t", "d"}}) AppendLogEntry(entry, &second);
  dfs_->Put("/log/" + SegmentName(1, 1), first.substr(0, first.size() - 1));
  dfs_->Put("/log/" + SegmentName(2, 2), second.substr(0, second.size() - 1));
  EXPECT_EQ(Recovered(), "abc");
}

}  // namespace
}  // namespace tusk::tablets
