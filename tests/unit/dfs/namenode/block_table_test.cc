#include "dfs/namenode/blocks/block_table.h"

#include "tests/unit/dfs/namenode/block_parts_fixture.h"

namespace tusk::dfs::namenode {
namespace {

class BlockTableTest : public BlockParts {};

TEST_F(BlockTableTest, RecountsWhatAnEarlierVersionCountedByMinReplication) {
  const std::string key = BlockEntryKey(Finished(1, {0}));
  StoredBlock block = DecodeStoredBlock(store->Look(key).value()).value();
  block.safe = false;
  store->PutSoft(key, Encode(block));
  BlockCounts counts = table.counts();
  counts.safe = 0;
  counts.min_replication = 2;
  store->PutSoft(kBlockCountsKey, Encode(counts));

  BlockTable reopened(*store, {});
  reopened.SetNode(0, Duty::kInService, 0);
  ASSERT_TRUE(reopened.Load());
  EXPECT_EQ(reopened.counts().blocks, 1u);
  EXPECT_EQ(reopened.counts().safe, 1u);
  EXPECT_EQ(reopened.counts().min_replication, 1u);
}

}  // namespace
}  // namespace tusk::dfs::namenode
