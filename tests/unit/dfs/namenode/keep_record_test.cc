// The record of an S3 object counts as long as its file has the same bytes.
#include "dfs/namenode/namespace/xattrs.h"
#include "dfs/namenode/ops/atomic_change.h"
#include "dfs/protocol/atomic_change_wire.h"
#include "dfs/protocol/object_record.h"
#include "tests/unit/dfs/namenode/writer_fixture.h"

namespace tusk::dfs::namenode {
namespace {

class RecordOfObject : public WriterFixture {
 protected:
  void SetUp() override {
    block_id_ = WriteFile("/f", {100}).front().id;
    const Status written = Call<kAtomicChange>([&](auto request) {
      FillCaller(request.initCaller(), client);
      const AttributeChange change{
          .kind = AttributeChange::Kind::kVersionXattr, .path = "/f", .xattr = {std::string(kObjectRecordXattr), "1\netag 00\n"}};
      ToWire(change, request.initAttributes(1)[0]);
    });
    ASSERT_EQ(written, OkStatus());
    ASSERT_TRUE(Counts());
  }

  bool Counts() {
    const View& view = core->state->view();
    const Found file = *FindPath(view, "/f");
    EXPECT_FALSE(file.inode.under_construction);
    return FindXattrs(view, file.id, file.inode).at(0).value == "1\netag 00\n" + VersionOf(view, file.id, file.inode);
  }

  void AppendUpTo(uint64_t length) {
    const auto appended = AppendTo("/f", client);
    ASSERT_TRUE(appended.ok()) << appended.status();
    const std::vector<uint64_t> nodes = Ids(appended->last.locations);
    const Block last{block_id_, appended->generation, length};
    ASSERT_EQ(UpdateTo(appended->inode, client, last, nodes), OkStatus());
    for (const uint64_t node : nodes) Received(node, last);
    ASSERT_EQ(CompleteFile(appended->inode, client, last), OkStatus());
  }

  void RecoverWith(uint64_t length) {
    const auto order = TakeOrder();
    ASSERT_TRUE(order);
    const std::vector<uint64_t> nodes = Ids(order->command.targets);
    const Block last{block_id_, order->command.new_generation, length};
    ASSERT_EQ(Commit(order->primary, last, nodes), OkStatus());
    for (const uint64_t node : nodes) Received(node, last);
  }

  BlockId block_id_;
};

TEST_F(RecordOfObject, OutlastsAnAppendOfNothingButNotOfOneByte) {
  AppendUpTo(100);
  EXPECT_TRUE(Counts());
  AppendUpTo(101);
  EXPECT_FALSE(Counts());
}

TEST_F(RecordOfObject, OutlastsAWriterThatDiesBeforeItsFirstByte) {
  ASSERT_TRUE(AppendTo("/f", other).ok());
  ASSERT_FALSE(*TakeLease("/f", client));
  RecoverWith(100);
  EXPECT_TRUE(Counts());
  Restart();
  EXPECT_TRUE(Counts());
}

TEST_F(RecordOfObject, EndsWhenItsLastByteIsWrittenAgain) {
  ASSERT_FALSE(*TruncateTo("/f", 99, client));
  RecoverWith(99);
  AppendUpTo(100);
  EXPECT_FALSE(Counts());
  AppendUpTo(100);
  EXPECT_FALSE(Counts());
}

TEST_F(RecordOfObject, IsLeftAloneWhileAMemberWouldLeaveItAlone) {
  const std::string peer = "10.0.1.2:8020";
  replicated_log->peers = {peer};
  core->peer_levels.Note(peer, kErasureCodingLevel);
  AppendUpTo(100);
  EXPECT_FALSE(Counts());
}

}  // namespace
}  // namespace tusk::dfs::namenode
