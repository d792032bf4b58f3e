// A table's own settings of its files and of the cache.
#include <gtest/gtest.h>

#include "tests/unit/tablets/store/tablet_fixture.h"

namespace tusk::tablets {
namespace {

class TunedTablet : public TabletTest {
 protected:
  // Writes a file of 100 rows of 2,000 bytes.
  void FlushRows() {
    wire::TableRecord record = table_->record();
    *record.mutable_tuning() = tuning_;
    table_ = std::make_shared<const Table>("id", record);
    Reopen({});
    for (int row = 0; row < 100; ++row) ASSERT_EQ(Put(std::to_string(row), 0, std::string(2000, 'v')), OkStatus());
    ASSERT_EQ(tablet_->Checkpoint(commit_), OkStatus());
  }

  bool AreRowsCached() {
    uint64_t bytes = 0;
    EXPECT_TRUE(Database().GetIntProperty(rocksdb::DB::Properties::kBlockCacheUsage, &bytes));
    return bytes > 100'000;
  }

  wire::StorageTuning tuning_;
};

TEST_F(TunedTablet, ByDefaultOnlyReadsFillTheCache) {
  FlushRows();
  EXPECT_FALSE(AreRowsCached());
  EXPECT_EQ(Read({}).size(), 100U);
  EXPECT_TRUE(AreRowsCached());
}

TEST_F(TunedTablet, ReadsCanBypassTheCache) {
  tuning_.set_reads_bypass_cache(true);
  FlushRows();
  EXPECT_EQ(Read({}).size(), 100U);
  EXPECT_FALSE(AreRowsCached());
}

TEST_F(TunedTablet, FlushesCanFillTheCacheWithSmallerBlocks) {
  tuning_.set_flushes_fill_cache(true);
  tuning_.set_block_bytes(1024);
  FlushRows();
  EXPECT_TRUE(AreRowsCached());
  rocksdb::TablePropertiesCollection files;
  ASSERT_TRUE(Database().GetPropertiesOfAllTables(&files).ok());
  ASSERT_EQ(files.size(), 1U);
  EXPECT_EQ(files.begin()->second->num_data_blocks, 100U);
  EXPECT_EQ(Read({}).size(), 100U);
}

}  // namespace
}  // namespace tusk::tablets
