// IndexCache over a file. A damaged byte shows whether a lookup has read it.
#include "mapreduce/shuffle/index_cache.h"

#include <gtest/gtest.h>

#include "common/storage/memory_disk.h"

namespace tusk::mr {
namespace {

class CachedIndexes : public ::testing::Test {
 protected:
  static SegmentInfo EntryOf(uint64_t begin, uint64_t partition) {
    return {begin + partition, partition + 1, partition + 2, ~partition};
  }

  void Write(uint64_t at, const std::string& bytes) {
    ASSERT_EQ(file_->WriteAt(at, std::as_bytes(std::span(bytes))), OkStatus());
  }
  void WriteIndex(uint64_t begin, uint32_t partitions) {
    std::vector<SegmentInfo> index;
    for (uint32_t i = 0; i < partitions; ++i) index.push_back(EntryOf(begin, i));
    Write(begin, EncodeIndex(index));
  }
  bool Finds(IndexCache& cache, uint64_t begin, uint32_t partition) {
    const auto found = cache.FindSegment(*file_, begin, partition);
    return found.ok() && *found == EntryOf(begin, partition);
  }

  storage::MemoryDisk disk_;
  std::unique_ptr<storage::File> file_ = disk_.Open("/indexes", storage::OpenMode::kTruncate).value();
};

TEST_F(CachedIndexes, GiveEachPartitionItsEntry) {
  for (const uint32_t partitions : {0u, 1u, 256u, 257u, 10'001u}) {
    IndexCache cache(2000);
    WriteIndex(7, partitions);
    for (uint32_t i = 0; i < partitions; ++i) {
      ASSERT_TRUE(Finds(cache, 7, i)) << i << " of " << partitions;
      Write(7, "x");
    }
    EXPECT_EQ(cache.FindSegment(*file_, 7, partitions).status().code(), Code::kInvalidArgument);
  }
}

TEST_F(CachedIndexes, AreReadWholeOnlyOnceForThousandsOfMaps) {
  IndexCache cache(4 << 20);
  for (uint64_t map = 0; map < 5000; ++map) {
    WriteIndex(map * 100, 2);
    ASSERT_TRUE(Finds(cache, map * 100, 0));
    Write(map * 100, "x");
  }
  for (uint64_t map = 0; map < 5000; ++map) ASSERT_TRUE(Finds(cache, map * 100, 1)) << map;
}

TEST_F(CachedIndexes, AreDroppedInTheOrderOfTheirLastUse) {
  IndexCache cache(2000);
  for (uint64_t map = 0; map < 20; ++map) {
    WriteIndex(map * 100, 2);
    ASSERT_TRUE(Finds(cache, map * 100, 0));
    Write(map * 100, "x");
    ASSERT_TRUE(Finds(cache, 0, 0));
  }
  EXPECT_FALSE(Finds(cache, 100, 0));
}

TEST_F(CachedIndexes, DoNotTakeAnEntryThatWasZeroedLaterForAnEmptySegment) {
  IndexCache cache(2000);
  WriteIndex(0, 2);
  ASSERT_TRUE(Finds(cache, 0, 0));
  Write(0, std::string(IndexBytes(2), '\0'));
  EXPECT_EQ(cache.FindSegment(*file_, 0, 1).status().code(), Code::kCorruption);
}

}  // namespace
}  // namespace tusk::mr
