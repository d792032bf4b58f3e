#include "sqlgateway/execution/warehouse/files/compaction.h"

#include <gtest/gtest.h>

namespace tusk::sql::warehouse {
namespace {

std::shared_ptr<tables::Snapshot> TableOf(size_t files) {
  auto table = std::make_shared<tables::Snapshot>();
  table->version = 8;
  for (size_t i = 0; i < files; ++i) table->files.push_back({.path = "f" + std::to_string(i), .partition = {}, .size = 1000});
  return table;
}

TEST(SmallFiles, AreJoinedWhenThereAreMany) {
  EXPECT_TRUE(CompactionCandidates(*TableOf(7)).empty());
  const auto groups = CompactionCandidates(*TableOf(8));
  ASSERT_EQ(groups.size(), 1u);
  EXPECT_EQ(groups[0].size(), 8u);
}

TEST(SmallFiles, StayWhereTheTableSaysSo) {
  const auto table = TableOf(100);
  table->metadata.configuration["autovacuum_enabled"] = "false";
  EXPECT_TRUE(CompactionCandidates(*table).empty());
}

TEST(SmallFiles, AreLookedForAfterOneCommitInSoMany) {
  TableChange change;
  change.added.push_back({.path = "new", .partition = {}});
  const auto table = TableOf(20);
  change.base_snapshot = table;
  EXPECT_TRUE(MayNeedCompaction(change));
  table->version = 9;
  EXPECT_FALSE(MayNeedCompaction(change));
  table->version = 16;
  change.operation = "OPTIMIZE";
  EXPECT_FALSE(MayNeedCompaction(change)) << "that is the joining itself";
}

}  // namespace
}  // namespace tusk::sql::warehouse
