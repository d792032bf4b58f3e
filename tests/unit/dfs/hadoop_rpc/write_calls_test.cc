#include "dfs/hadoop_rpc/block_messages.h"
#include "tests/unit/dfs/hadoop_rpc/calls_fixture.h"

namespace tusk::dfs::hadoop {
namespace {

class HadoopWriter : public HadoopCalls {
 protected:
  proto::CreateRequest CreateOf(bool overwrite) const {
    proto::CreateRequest request;
    request.set_src("/f");
    request.mutable_masked()->set_perm(0644);
    request.set_client_name(writer);
    request.set_create_flag(overwrite ? 3 : 1);
    request.set_create_parent(true);
    request.set_replication(3);
    request.set_block_size(1024);
    return request;
  }
  uint64_t Create(bool overwrite = false) { return Ask<proto::FileStatusResponse>("create", CreateOf(overwrite)).fs().file_id(); }
  // The requests of addBlock and complete begin with the same three fields.
  proto::CompleteRequest After(const proto::LocatedBlock* block = nullptr) const {
    proto::CompleteRequest request;
    request.set_src("/f");
    request.set_client_name(writer);
    if (block != nullptr) *request.mutable_last() = block->b();
    return request;
  }
  proto::LocatedBlock AddBlock(const proto::LocatedBlock* previous = nullptr) {
    return Ask<proto::LocatedBlockResponse>("addBlock", After(previous)).block();
  }
  void Report(proto::LocatedBlock& block, uint64_t length) {
    block.mutable_b()->set_num_bytes(length);
    for (const auto& node : block.locs()) Received(IdOf(node.id()).value(), FromProto(block.b()));
  }
  proto::FsyncRequest FsyncOf(int64_t length) const {
    proto::FsyncRequest request;
    request.set_src("/f");
    request.set_client(writer);
    request.set_last_block_length(length);
    return request;
  }
  proto::LocatedBlocks Locate(uint64_t offset, uint64_t length) {
    proto::GetBlockLocationsRequest request;
    request.set_src("/f");
    request.set_offset(offset);
    request.set_length(length);
    return Ask<proto::GetBlockLocationsResponse>("getBlockLocations", request).locations();
  }

  std::string writer = "DFSClient_1";
};

TEST_F(HadoopWriter, NoLocalWriteUsesTheWritersHostOnlyIfThereAreTooFewOthers) {
  Create();
  call.peer_host = AddBlock().locs(0).id().host_name();
  proto::AddBlockRequest request;
  request.set_src("/f");
  request.set_client_name(writer);
  request.add_flags(1);
  const auto is_local = [&](const auto& node) { return node.id().host_name() == call.peer_host; };
  proto::LocatedBlock block;
  for (int i = 0; i < 20; ++i) {
    Create(true);
    block = Ask<proto::LocatedBlockResponse>("addBlock", request).block();
    EXPECT_EQ(std::ranges::count_if(block.locs(), is_local), 0);
  }
  *request.add_exclude_nodes() = block.locs(0);
  Create(true);
  block = Ask<proto::LocatedBlockResponse>("addBlock", request).block();
  EXPECT_EQ(std::ranges::count_if(block.locs(), is_local), 1);
}

TEST_F(HadoopWriter, CompleteWaitsForTheLastBlockAndMayBeRepeated) {
  Create();
  proto::LocatedBlock block = AddBlock();
  block.mutable_b()->set_num_bytes(100);
  Start("complete", After(&block));
  EXPECT_EQ(replies, "");
  Report(block, 100);
  EXPECT_TRUE(Take<proto::BoolResponse>().result());
  EXPECT_TRUE(Holds("complete", After(&block)));
  block.mutable_b()->set_num_bytes(200);
  EXPECT_EQ(Thrown("complete", After(&block)), "LeaseExpiredException");
  EXPECT_EQ(Info("/f").length(), 100u);
}

TEST_F(HadoopWriter, ALeaseBelongsToOneClientNameOfOneUser) {
  Create();
  user = "bob";
  EXPECT_EQ(Thrown("addBlock", After()), "LeaseExpiredException");
  user = "ann";
  writer = "DFSClient_2";
  EXPECT_EQ(Thrown("addBlock", After()), "LeaseExpiredException");
  EXPECT_EQ(Thrown("fsync", FsyncOf(-1)), "LeaseExpiredException");
  EXPECT_EQ(Thrown("create", CreateOf(false)), "AlreadyBeingCreatedException");
  EXPECT_EQ(Thrown("append", Two("/f", writer)), "AlreadyBeingCreatedException");
}

TEST_F(HadoopWriter, OverwritingTakesAnOpenFileFromItsWriterExactlyOnce) {
  const uint64_t first = Create();
  writer = "DFSClient_2";
  const uint64_t second = Create(true);
  EXPECT_NE(second, first);
  --next_call_id;
  EXPECT_EQ(Create(true), second);
  EXPECT_EQ(Info("/f").file_id(), second);
}

TEST_F(HadoopWriter, MissingParentsTakeTheModeOfTheDirectoryAboveThem) {
  proto::SetPermissionRequest shared;
  shared.set_src("/");
  shared.mutable_permission()->set_perm(01775);
  Ask("setPermission", shared);
  proto::CreateRequest request = CreateOf(false);
  request.set_src("/a/b/f");
  Ask("create", request);
  EXPECT_EQ(Info("/a").permission().perm(), 0775u);
  EXPECT_EQ(Info("/a/b").permission().perm(), 0775u);
}

TEST_F(HadoopWriter, ThatReconnectsAndCountsFromZeroGetsNoOldAnswer) {
  Create();
  rpc_client = "another client..";
  next_call_id = 0;
  EXPECT_EQ(AddBlock().locs_size(), 3);
}

TEST_F(HadoopWriter, ARepeatedAddBlockReturnsTheSameBlock) {
  Create();
  const uint64_t id = AddBlock().b().block_id();
  --next_call_id;
  EXPECT_EQ(AddBlock().b().block_id(), id);
}

TEST_F(HadoopWriter, LocationsOfARangeNameTheLastBlockOfTheFile) {
  const std::vector<Block> blocks = WriteFile("/f", {100, 200, 300});
  const proto::LocatedBlocks located = Locate(0, 50);
  ASSERT_EQ(located.blocks_size(), 1);
  EXPECT_EQ(located.blocks(0).b().block_id(), blocks[0].id.value());
  EXPECT_EQ(located.last_block().b().block_id(), blocks[2].id.value());
  EXPECT_EQ(located.last_block().offset(), 300u);
  EXPECT_EQ(located.file_length(), 600u);
  EXPECT_TRUE(located.is_last_block_complete());
}

TEST_F(HadoopWriter, AReaderOfAnAppendedFileDoesNotCountTheOpenBlockTwice) {
  constexpr uint64_t kBlock = 1 << 20;
  WriteFile("/f", {kBlock, 200});
  const auto appended = Ask<proto::AppendResponse>("append", Two("/f", writer));
  EXPECT_EQ(appended.stat().length(), kBlock + 200);
  EXPECT_EQ(appended.block().b().num_bytes(), 200u);
  const proto::LocatedBlocks located = Locate(0, 10);
  EXPECT_EQ(located.file_length(), kBlock);
  EXPECT_FALSE(located.is_last_block_complete());
  EXPECT_EQ(located.last_block().offset(), kBlock);
  EXPECT_EQ(Thrown("recoverLease", One("/none")), "FileNotFoundException");
  EXPECT_FALSE(Holds("recoverLease", One("/f")));
  EXPECT_EQ(Thrown("append", Two("/f", "DFSClient_2")), "RecoveryInProgressException");
}

TEST_F(HadoopWriter, AnAppendBeginsANewBlockIfTheLastOneIsNotAligned) {
  WriteFile("/f", {100, 200});
  EXPECT_FALSE(Ask<proto::AppendResponse>("append", Two("/f", writer)).has_block());
  EXPECT_EQ(AddBlock().offset(), 300u);
}

TEST_F(HadoopWriter, AnAppendInANewBlockKeepsTheReplicasOfTheOldOne) {
  WriteFile("/f", {200});
  const proto::LocatedBlock old = Ask<proto::AppendResponse>("append", Two("/f", writer)).block();
  proto::LocatedBlock added = AddBlock(&old);
  EXPECT_EQ(added.offset(), 200u);
  Report(added, 50);
  EXPECT_TRUE(Holds("complete", After(&added)));
  EXPECT_EQ(Holders("/f").size(), 3u);
  EXPECT_EQ(Info("/f").length(), 250u);
}

TEST_F(HadoopWriter, AnAppendWithoutAWriteCanBeClosed) {
  WriteFile("/f", {200});
  const proto::LocatedBlock old = Ask<proto::AppendResponse>("append", Two("/f", writer)).block();
  EXPECT_TRUE(Holds("complete", After(&old)));
  EXPECT_EQ(Holders("/f").size(), 3u);
}

TEST_F(HadoopWriter, SyncedBytesCountInContentSummaries) {
  ASSERT_TRUE(Mkdir("/f2").ok());
  Create();
  AddBlock();
  Ask("fsync", FsyncOf(70));
  const auto length = [&](const std::string& path) {
    return Ask<proto::GetContentSummaryResponse>("getContentSummary", One(path)).summary().length();
  };
  EXPECT_EQ(length("/"), 70u);
  EXPECT_EQ(length("/f"), 70u);
  EXPECT_EQ(length("/f2"), 0u);
  ASSERT_TRUE(RenamePath("/f", "/f2/moved").ok());
  EXPECT_EQ(length("/f2"), 70u);
}

TEST_F(HadoopWriter, RecoversItsPipelineAndKeepsItsSyncedLength) {
  Create();
  const proto::LocatedBlock block = AddBlock();
  Ask("fsync", FsyncOf(70));
  EXPECT_EQ(Info("/f").length(), 70u);

  proto::GetAdditionalDatanodeRequest more;
  *more.mutable_blk() = block.b();
  *more.add_excludes() = block.locs(0);
  for (const int survivor : {1, 2}) *more.add_existings() = block.locs(survivor);
  more.set_num_additional_nodes(2);  // Only one other node exists.
  more.set_client_name(writer);
  proto::LocatedBlock recovered = Ask<proto::LocatedBlockResponse>("getAdditionalDatanode", more).block();
  ASSERT_EQ(recovered.locs_size(), 3);
  for (const auto& old : block.locs()) EXPECT_NE(IdOf(recovered.locs(2).id()), IdOf(old.id()));

  proto::UpdateBlockForPipelineRequest bump;
  *bump.mutable_block() = block.b();
  bump.set_client_name(writer);
  *recovered.mutable_b() = Ask<proto::LocatedBlockResponse>("updateBlockForPipeline", bump).block().b();
  EXPECT_GT(recovered.b().generation_stamp(), block.b().generation_stamp());
  recovered.mutable_b()->set_num_bytes(70);

  proto::UpdatePipelineRequest update;
  update.set_client_name(writer);
  *update.mutable_old_block() = block.b();
  *update.mutable_new_block() = recovered.b();
  for (const auto& node : recovered.locs()) *update.add_new_nodes() = node.id();
  Report(recovered, 70);  // In a recovery during the close, the replicas are reported before updatePipeline.
  Ask("updatePipeline", update);
  EXPECT_EQ(Info("/f").length(), 70u);
  EXPECT_TRUE(Holds("complete", After(&recovered)));
  EXPECT_EQ(Holders("/f").size(), 3u);
}

TEST_F(HadoopWriter, GetsTheStoragePolicyOfItsLazyPersistFlag) {
  proto::CreateRequest request = CreateOf(false);
  request.set_create_flag(0x11);
  EXPECT_EQ(Ask<proto::FileStatusResponse>("create", request).fs().storage_policy(), 15U);
  EXPECT_EQ(Info("/f").storage_policy(), 15U);
  EXPECT_EQ(AddBlock().locs_size(), 3);
}

}  // namespace
}  // namespace tusk::dfs::hadoop
