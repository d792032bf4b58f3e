#include "sqlgateway/storage/tables/compact.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace tusk::sql::tables {
namespace {

using Groups = std::vector<std::vector<std::string>>;

DataFile Sized(const std::string& path, uint64_t size, const std::string& partition = "1") {
  return {.path = path, .partition = {{"p", partition}}, .size = size};
}

TEST(Compaction, JoinsSmallFilesOfOnePartition) {
  EXPECT_EQ(ChooseCompaction({Sized("a", 10), Sized("b", 10, "2"), Sized("c", 10), Sized("d", 90)}, 100), (Groups{{"a", "c"}}));
  EXPECT_EQ(ChooseCompaction({Sized("a", 40), Sized("b", 40), Sized("c", 40), Sized("d", 40)}, 100),
            (Groups{{"a", "b"}, {"c", "d"}}));
}

TEST(Compaction, LeavesWhatWouldHardlyGrow) {
  EXPECT_EQ(ChooseCompaction({}, 100), Groups{});
  EXPECT_EQ(ChooseCompaction({Sized("a", 1), Sized("b", 50)}, 100), Groups{});
  EXPECT_EQ(ChooseCompaction({Sized("a", 1), Sized("b", 30), Sized("c", 31)}, 100), (Groups{{"a", "b", "c"}}));
}

TEST(Compaction, WritesEachByteAFewTimesOnly) {
  constexpr uint64_t kInsert = 1, kTarget = 1024;
  std::vector<DataFile> files;
  uint64_t written = 0, number = 0;
  for (int insert = 0; insert < 4096; ++insert) {
    files.push_back(Sized(std::to_string(number++), kInsert));
    for (const auto& group : ChooseCompaction(files, kTarget)) {
      uint64_t bytes = 0;
      std::erase_if(files, [&](const DataFile& file) {
        const bool joined = std::ranges::count(group, file.path) != 0;
        bytes += joined ? file.size : 0;
        return joined;
      });
      written += bytes;
      files.push_back(Sized(std::to_string(number++), bytes));
    }
  }
  EXPECT_LE(written, 4096 * 11);
  EXPECT_LE(files.size(), 4096 / (kTarget / 2) + 10);
}

}  // namespace
}  // namespace tusk::sql::tables
