#include <gtest/gtest.h>

#include <capnp/message.h>

#include <algorithm>
#include <string>
#include <vector>

#include "dfs/datanode/hadoop/packet_batch.h"
#include "dfs/datanode/hadoop/write_request.h"
#include "dfs/datanode/store/chunk_checksums.h"
#include "dfs/hadoop_rpc/block_messages.h"

namespace tusk::dfs::datanode {
namespace {

using namespace std::string_literals;

constexpr ClientChecksum kNoClientChecksum{proto::CHECKSUM_NULL, 512};

std::span<const std::byte> WireBytes(std::string_view text) { return std::as_bytes(std::span(text)); }
DataPortProtocol GreetedBy(std::string_view text) { return ProtocolOf(WireBytes(text).first<kGreetingBytes>()); }

Status AddToBatch(PacketBatch& batch, uint64_t offset, std::string_view data) {
  std::ranges::copy(WireBytes(data), batch.room().begin());
  return batch.Add(offset, data.size(), kNoClientChecksum, {});
}

proto::OpWriteBlock ClientWriteIn(proto::OpWriteBlock::Stage stage) {
  proto::OpWriteBlock request;
  hadoop::ToProto(Block{BlockId(7), Generation(10), 128 << 20},
                  *request.mutable_header()->mutable_base_header()->mutable_block());
  request.set_stage(stage);
  request.set_min_bytes_rcvd(700);
  request.set_latest_generation_stamp(12);
  request.mutable_requested_checksum()->set_bytes_per_checksum(512);
  return request;
}

TEST(HadoopTransfer, TellsTheProtocolsApartByThreeBytes) {
  EXPECT_EQ(GreetedBy("\0\x1CP"s), DataPortProtocol::kTransfer);
  EXPECT_EQ(GreetedBy("hrpc"), DataPortProtocol::kRpc);
  EXPECT_EQ(GreetedBy("\xDE\xAD\xBE\xEF"), DataPortProtocol::kSasl);
  EXPECT_EQ(GreetedBy("\x16\3\1"), DataPortProtocol::kTusk);
  EXPECT_EQ(GreetedBy("\0\x1C\0\0"s), DataPortProtocol::kTusk) << "a request of 7168 bytes begins like version 28";
}

// The check values of the two CRCs are from the catalogue of CRC algorithms.
TEST(HadoopTransfer, VerifiesBothKindsOfChecksum) {
  const auto data = WireBytes("123456789");
  EXPECT_TRUE(VerifyClientChunks({proto::CHECKSUM_CRC32C, 512}, 0, data, WireBytes("\xE3\x06\x92\x83")).ok());
  EXPECT_TRUE(VerifyClientChunks({proto::CHECKSUM_CRC32, 512}, 0, data, WireBytes("\xCB\xF4\x39\x26")).ok());
  EXPECT_EQ(VerifyClientChunks({proto::CHECKSUM_CRC32, 512}, 0, data, WireBytes("\xE3\x06\x92\x83")).code(), Code::kCorruption);
  EXPECT_EQ(VerifyClientChunks({proto::CHECKSUM_CRC32, 512}, 0, data, {}).code(), Code::kInvalidArgument);
}

TEST(HadoopTransfer, RefusesAPacketWhoseLengthDoesNotFitItsData) {
  const ClientChecksum checksum{proto::CHECKSUM_CRC32C, 512};
  const auto decode = [&](uint32_t data_bytes, size_t checksum_bytes) {
    std::string head;
    AppendPacketHead({.data_bytes = data_bytes}, checksum_bytes, head);
    return DecodeClientPacket(WireBytes(head), checksum).ok();
  };
  EXPECT_TRUE(decode(513, 8));
  EXPECT_FALSE(decode(513, 4));
  EXPECT_FALSE(decode(kMaxClientPacketBytes, checksum.BytesFor(kMaxClientPacketBytes)));
}

TEST(HadoopTransfer, AnAckNamesTheFailedNodeByItsPosition) {
  std::string ack;
  AppendPipelineAck(kHeartbeatSeqno, 1, Code::kUnavailable, ack);
  EXPECT_EQ(ack, "\x08\x08\x01\x10\x00\x10\x01\x18\x00"s);
}

TEST(PacketBatch, DropsRepeatedBytesAndChecksumsTheStoredChunks) {
  std::vector<std::byte> buffer(kPacketBufferBytes);
  PacketBatch batch(buffer, 510, 512);
  ASSERT_TRUE(AddToBatch(batch, 508, "xxa").ok());
  ASSERT_TRUE(AddToBatch(batch, 508, "xxabcd").ok());
  ASSERT_TRUE(AddToBatch(batch, 0, "old").ok());
  PacketHeader header;
  const auto packet = batch.Finish(&header);
  EXPECT_EQ(header.offset, 510u);
  ASSERT_EQ(packet.size(), kPacketHeaderBytes + 8 + 4);
  EXPECT_TRUE(std::ranges::equal(packet.last(4), WireBytes("abcd")));
  EXPECT_TRUE(VerifyChunks(packet.last(4), 510, 512, packet.subspan(kPacketHeaderBytes, 8)).ok());
}

TEST(PacketBatch, RefusesAGap) {
  std::vector<std::byte> buffer(kPacketBufferBytes);
  PacketBatch batch(buffer, 510, 512);
  EXPECT_EQ(AddToBatch(batch, 511, "a").code(), Code::kFailedPrecondition);
}

TEST(PacketBatch, IsAValidPacketWhenEmptyAndWhenItFillsALargerBuffer) {
  std::vector<std::byte> buffer(2 * kPacketBufferBytes);
  for (const bool full : {false, true}) {
    PacketBatch batch(buffer, 1, kMinChunkBytes);
    ASSERT_TRUE(batch.Add(1, full ? batch.room().size() : 0, kNoClientChecksum, {}).ok());
    PacketHeader header;
    const auto decoded = DecodePacketHeader(batch.Finish(&header).first<kPacketHeaderBytes>());
    EXPECT_TRUE(decoded.ok()) << decoded.status();
  }
}

TEST(HadoopTransfer, ARecoveryResumesAtTheAcknowledgedBytesWithTheLatestStamp) {
  capnp::MallocMessageBuilder message;
  auto out = message.initRoot<wire::WriteBlock>();
  const auto write = TranslateWrite(ClientWriteIn(proto::OpWriteBlock::PIPELINE_CLOSE_RECOVERY), 16384, out);
  ASSERT_TRUE(write.ok()) << write.status();
  EXPECT_TRUE(write->closing);
  EXPECT_EQ(out.getStage(), wire::WriteBlock::Stage::RECOVER);
  EXPECT_EQ(out.getResumeAt(), 700u);
  EXPECT_EQ(out.getOldGeneration(), 10u);
  EXPECT_EQ(out.getBlock().getGeneration(), 12u);
  EXPECT_FALSE(out.getRelaxed()) << "closing is durable";
}

TEST(HadoopTransfer, RefusesStagesOfDataNodesAndChunksOfNoBytes) {
  capnp::MallocMessageBuilder message;
  auto out = message.initRoot<wire::WriteBlock>();
  EXPECT_EQ(TranslateWrite(ClientWriteIn(proto::OpWriteBlock::TRANSFER_RBW), 16384, out).status().code(), Code::kUnimplemented);
  auto request = ClientWriteIn(proto::OpWriteBlock::PIPELINE_SETUP_CREATE);
  request.mutable_requested_checksum()->set_bytes_per_checksum(0);
  EXPECT_EQ(TranslateWrite(request, 16384, out).status().code(), Code::kInvalidArgument);
}

}  // namespace
}  // namespace tusk::dfs::datanode
