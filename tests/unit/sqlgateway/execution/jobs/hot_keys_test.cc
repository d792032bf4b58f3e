#include "sqlgateway/execution/jobs/hot_keys.h"

#include <gtest/gtest.h>

#include <numeric>

namespace tusk::sql::jobs {
namespace {

using Numbers = std::vector<uint64_t>;

std::vector<tables::DataFile> FilesWithRows(const Numbers& counts) {
  std::vector<tables::DataFile> files;
  for (const uint64_t rows : counts) files.emplace_back().stats = "{\"numRecords\":" + std::to_string(rows) + "}";
  return files;
}

// A hundred hashes: so many times this one, and others that are all different.
Numbers PlaceWith(uint64_t hash, size_t times, uint64_t others_from) {
  Numbers hashes(100);
  std::iota(hashes.begin(), hashes.end(), others_from);
  std::fill_n(hashes.begin(), times, hash);
  return hashes;
}

TEST(PlacesToSample, LieAtEvenDistancesInAllRows) {
  const auto places = PlacesToSample(FilesWithRows({25'000, 4'000, 131'000}));
  ASSERT_EQ(places.size(), 2u) << "no place falls into the small file";
  EXPECT_EQ(places.at(0), (Numbers{0, 10'000, 20'000}));
  EXPECT_EQ(places.at(2).front(), 1'000u);
  EXPECT_EQ(places.at(2).size(), kSamplePlaces - 3);
}

TEST(PlacesToSample, DoNotOverlapInASmallTable) {
  EXPECT_EQ(PlacesToSample(FilesWithRows({2'000})).at(0), (Numbers{0, kSampleRows}));
  EXPECT_TRUE(PlacesToSample({}).empty());
}

TEST(HotHashes, AreMoreThanHalfOfATasksShare) {
  const KeySample sample{PlaceWith(7, 20, 1000), PlaceWith(7, 20, 2000)};
  EXPECT_EQ(HotHashes(sample, 2), Numbers());
  EXPECT_EQ(HotHashes(sample, 3), Numbers{7});
  EXPECT_EQ(HotHashes(sample, 256), Numbers{7}) << "keys of a single row are never hot";
}

TEST(HotHashes, AreNotTheRunsOfASortedTable) {
  EXPECT_EQ(HotHashes({PlaceWith(7, 100, 0), PlaceWith(8, 100, 0), PlaceWith(9, 100, 0), PlaceWith(9, 100, 0)}, 16), Numbers{9});
}

}  // namespace
}  // namespace tusk::sql::jobs
