// A DataNode receives a copy from a source that hangs.
#include <gtest/gtest.h>

#include "common/net/message_stream.h"
#include "dfs/protocol/convert.h"
#include "dfs/protocol/data_transfer.capnp.h"
#include "tests/fuzz/data_node.h"

namespace tusk::fuzz {
namespace {

TEST(StalledCopy, IsDiscardedSoThatAnotherCanTakeItsPlace) {
  int fds[2];
  ASSERT_EQ(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, fds), 0);
  net::Socket source(fds[0]), target(fds[1]);
  const Block block{BlockId(kNew), Generation(11), 2000};
  capnp::MallocMessageBuilder message;
  auto request = message.initRoot<wire::DataRequest>();
  request.setToken(
      AsData(MintToken({.expires_ms = INT64_MAX / 2, .block = block.id, .modes = kCopyAccess, .user = "ann"}, Key())));
  auto write = request.initWrite();
  ToWire(block, write.initBlock());
  write.setStage(wire::WriteBlock::Stage::TRANSFER);
  write.setChunkBytes(kChunk);
  ASSERT_TRUE(net::WriteMessage(source, message).ok());

  // A writer would be waited for longer than this test may run.
  Node node;
  node.Serve(target);
  auto reply = net::ReadMessage(source, net::kMaxMessageBytes, std::chrono::seconds(60));
  ASSERT_TRUE(reply.ok()) << reply.status();
  EXPECT_EQ(reply->As<wire::DataReply>().getCode(), 0);
  EXPECT_FALSE(node.store->StateOf(block.id));
}

}  // namespace
}  // namespace tusk::fuzz
