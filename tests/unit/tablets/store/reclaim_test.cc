// The compactions that a tablet makes without further writes.
#include <gtest/gtest.h>

#include "tablets/store/compaction_plan.h"
#include "tests/unit/tablets/store/tablet_fixture.h"

namespace tusk::tablets {
namespace {

class Reclaiming : public TabletTest {
 protected:
  Reclaiming() { CHECK(Database().SetOptions({{"disable_auto_compactions", "true"}}).ok()); }

  void PutRows(int first, int end, int64_t timestamp = 0) {
    for (int row = first; row < end; ++row) ASSERT_EQ(Put(std::to_string(row), timestamp, std::string(200, 'v')), OkStatus());
    ASSERT_EQ(tablet_->Checkpoint(commit_), OkStatus());
  }

  void DropRows(const KeyRange& rows) {
    wire::TabletRequest request;
    wire::TabletReply reply;
    rows.CopyTo(request.mutable_drop());
    ASSERT_EQ(tablet_->Execute(*table_, request, &reply), OkStatus());
  }

  // Returns the entries that the files have afterwards.
  uint64_t Reclaim() {
    EXPECT_EQ(tablet_->Reclaim({}), OkStatus());
    rocksdb::TablePropertiesCollection files;
    EXPECT_TRUE(Database().GetPropertiesOfAllTables(&files).ok());
    uint64_t entries = 0;
    for (const auto& [path, file] : files) entries += file->num_entries;
    return entries;
  }
};

TEST_F(Reclaiming, FreesALargeDropButLeavesASmallOne) {
  PutRows(1000, 3000);
  EXPECT_EQ(Reclaim(), 2000U);
  DropRows({"", "1010"});
  EXPECT_EQ(Reclaim(), 2000U);
  DropRows({"", "2000"});
  EXPECT_EQ(Reclaim(), 1000U);
  const uint64_t file_changes = tablet_->store().file_changes();
  Reclaim();
  EXPECT_EQ(tablet_->store().file_changes(), file_changes);
}

TEST_F(Reclaiming, FreesWhatAnEarlierOwnerHasDropped) {
  PutRows(100, 200);
  DropRows({});
  Reopen({});
  EXPECT_EQ(Reclaim(), 0U);
}

TEST_F(Reclaiming, FreesDeletedCells) {
  PutRows(1000, 3000);
  for (int row = 1000; row < 2500; ++row) ASSERT_EQ(Delete(std::to_string(row), 0), OkStatus());
  EXPECT_EQ(Reclaim(), 500U);
}

TEST_F(Reclaiming, DoesNotKeepRewritingLargeCellsForSmallDeletions) {
  Random random(1);
  std::string value(2 << 20, '\0');
  for (char& c : value) c = static_cast<char>(random());
  ASSERT_TRUE(Put("large", 0, value).ok() && tablet_->Flush().ok());
  const auto delete_small = [&] { return Put("small", 0, "").ok() && Delete("small", 0).ok() && tablet_->Flush().ok(); };
  ASSERT_TRUE(delete_small());
  EXPECT_EQ(Reclaim(), 1U);
  ASSERT_TRUE(delete_small());
  EXPECT_EQ(Reclaim(), 2U);
  DropRows({});
  EXPECT_EQ(Reclaim(), 0U);
}

TEST_F(Reclaiming, FreesCellsOnceTheyHaveExpiredOrLostTheirFamily) {
  const int64_t now_us = clock_.WallMillis() * 1000;
  PutRows(100, 200, now_us);
  PutRows(200, 250, now_us + 60'000'000);
  wire::TableRecord record = table_->record();
  record.mutable_families()->at("f").mutable_definition()->mutable_gc_rule()->mutable_max_age()->set_seconds(10);
  table_ = std::make_shared<const Table>("id", record);
  EXPECT_EQ(Reclaim(), 150U);
  clock_.Advance(std::chrono::seconds(11));
  EXPECT_EQ(Reclaim(), 50U);
  record.clear_families();
  table_ = std::make_shared<const Table>("id", record);
  EXPECT_EQ(Reclaim(), 0U);
}

TEST_F(Reclaiming, KeepsCellsThatHaveExpiredByOnlyOneClock) {
  wire::TableRecord record = table_->record();
  record.mutable_families()->at("f").mutable_definition()->mutable_gc_rule()->mutable_max_age()->set_seconds(10);
  table_ = std::make_shared<const Table>("id", record);
  const int64_t written_ms = clock_.WallMillis();
  PutRows(100, 200, written_ms * 1000);
  resources_.expiry_clock.SetNameNodeTime(written_ms + 3'600'000);
  CompactAll();
  EXPECT_EQ(Reclaim(), 100U) << "the NameNode's clock is ahead";
  clock_.Advance(std::chrono::hours(1));
  resources_.expiry_clock.SetNameNodeTime(written_ms);
  CompactAll();
  EXPECT_EQ(Reclaim(), 100U) << "the server's clock is ahead";
  clock_.Advance(std::chrono::seconds(11));
  EXPECT_EQ(Reclaim(), 0U);
}

TEST(CompactionPlan, KeepsRisingKeysInFewFilesAtAFewRewritesOfEachByte) {
  constexpr uint64_t kFlushBytes = 300 << 10, kFlushes = 1000;
  StoreContents contents{.levels = {{}, {}}};
  std::vector<StoredFile>& files = contents.levels[1];
  uint64_t rewritten_bytes = 0;
  for (uint64_t i = 0; i < kFlushes; ++i) {
    files.push_back({std::to_string(kFlushes + i), std::to_string(kFlushes + i), kFlushBytes});
    while (const auto planned = PlanCompaction(contents)) {
      const auto first = std::ranges::find(files, planned->first_key, &StoredFile::first_key);
      while (first->last_key != planned->last_key) {
        first->bytes += first[1].bytes;
        first->last_key = first[1].last_key;
        files.erase(first + 1);
      }
      rewritten_bytes += first->bytes;
    }
    ASSERT_LT(files.size(), 30U);
  }
  EXPECT_LT(rewritten_bytes, 6 * kFlushes * kFlushBytes);
}

TEST(CompactionPlan, DoesNotRewriteALargeFileForASmallExpiredOneAboveIt) {
  EXPECT_EQ(PlanCompaction({.levels = {{{"a", "z", 1 << 20, true}}, {{"b", "y", 64 << 20}}}}), std::nullopt);
}

}  // namespace
}  // namespace tusk::tablets
