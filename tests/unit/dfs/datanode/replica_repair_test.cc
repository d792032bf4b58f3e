#include "dfs/datanode/store/replica_repair.h"

#include "tests/unit/dfs/datanode/folders_fixture.h"

namespace tusk::dfs::datanode {
namespace {

class ChunkRepair : public FoldersFixture {
 protected:
  ChunkRepair() : FoldersFixture(1) {}
  void Damage(const std::string& path, uint64_t offset) { disks_[0]->CorruptByte(path, offset, std::byte{4}); }
  Status Repair(const Block& block, ReplicaState state) {
    return folders_->Repair(block, state, [this](uint64_t offset, std::span<std::byte> out) {
      fetched_.push_back(offset);
      while_fetching_();
      std::ranges::copy(std::span(data_).subspan(offset, out.size()), out.begin());
      return source_status_;
    });
  }

  const std::vector<std::byte> data_ = Pattern(1, 5 * kTestChunk + 100);
  const Block block_ = MakeBlock(1, 5, data_.size());
  const Layout layout_{Root(0)};
  std::vector<uint64_t> fetched_;
  std::function<void()> while_fetching_ = [] {};
  Status source_status_;
};

TEST_F(ChunkRepair, FetchesOnlyTheDamagedChunksAndSurvivesAPowerCut) {
  Open();
  WriteInFolder(0, block_, data_);
  Damage(layout_.FinalizedData(block_.id), 5 * kTestChunk + 99);
  Damage(layout_.FinalizedMeta(block_.id, block_.generation), MetaOffset(kTestChunk, kTestChunk));
  folders_->ReportDamage(block_);
  ASSERT_TRUE(Repair(block_, ReplicaState::kFinalized).ok());
  EXPECT_EQ(fetched_, (std::vector<uint64_t>{kTestChunk, 5 * kTestChunk}));
  EXPECT_EQ(events_.back(), (BlockEvent{ReplicaChange::kRepaired, block_}));
  EXPECT_TRUE(folders_->Damaged().empty());
  disks_[0]->PowerCutLosingAll();
  Open();
  ExpectContent(block_.id, block_.generation, data_);
}

TEST_F(ChunkRepair, LeavesTheReplicaDamagedIfNobodyHasTheChunk) {
  Open();
  WriteInFolder(0, block_, data_);
  Damage(layout_.FinalizedData(block_.id), 0);
  folders_->ReportDamage(block_);
  source_status_ = Unavailable("no peer");
  EXPECT_EQ(Repair(block_, ReplicaState::kFinalized).code(), Code::kUnavailable);
  EXPECT_EQ(folders_->Damaged(), std::vector<Block>{block_});
  EXPECT_TRUE(folders_->Invalidate(block_).ok());
}

TEST_F(ChunkRepair, KeepsDeletionsAndRecoveriesAwayMeanwhile) {
  Open();
  WriteInFolder(0, block_, data_);
  Damage(layout_.FinalizedData(block_.id), 0);
  while_fetching_ = [this] {
    EXPECT_EQ(folders_->Invalidate(block_).code(), Code::kUnavailable);
    EXPECT_EQ(folders_->Recover(MakeBlock(1, 6), block_.generation, block_.length, 0).status().code(), Code::kUnavailable);
  };
  ASSERT_TRUE(Repair(block_, ReplicaState::kFinalized).ok());
  EXPECT_EQ(fetched_.size(), 1u);
}

TEST_F(ChunkRepair, GivesALeftOverReplicaItsSyncedLengthBack) {
  Open();
  {
    const auto writer = folders_->Create(block_, kTestChunk, BlockStore::Purpose::kWrite, 0).value();
    ASSERT_TRUE(Fill(*writer, data_).ok());
    ASSERT_TRUE(writer->Sync().ok());
  }
  Damage(layout_.RbwData(block_.id), 2 * kTestChunk + 1);
  Open();
  EXPECT_EQ(folders_->Look(block_.id)->integrity, ReplicaIntegrity::kDamaged);
  EXPECT_EQ(Repair(MakeBlock(1, 5, 2 * kTestChunk), ReplicaState::kWaiting).code(), Code::kFailedPrecondition);
  ASSERT_TRUE(Repair(MakeBlock(1, 5, 3 * kTestChunk), ReplicaState::kWaiting).ok());
  EXPECT_EQ(folders_->Look(block_.id)->integrity, ReplicaIntegrity::kSound);
  EXPECT_EQ(folders_->Look(block_.id)->length, data_.size());
}

}  // namespace
}  // namespace tusk::dfs::datanode
