// What a Hadoop client may send to a DataNode's data port: requests of DataTransferProtocol with their packets, and calls of
// Hadoop RPC. Whatever comes, each replica that the node then calls complete matches its checksums.
#include "common/base/byte_codec.h"
#include "dfs/datanode/hadoop/transfer_frames.h"
#include "dfs/hadoop_rpc/block_messages.h"
#include "dfs/hadoop_rpc/delimited.h"
#include "dfs/hadoop_rpc/proto/rpc.pb.h"
#include "tests/fuzz/data_node.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {
namespace {

using WriteOp = proto::OpWriteBlock;

void FillBaseHeader(uint64_t id, uint64_t length, proto::BaseHeader& header) {
  LocatedBlock located;
  located.block = {BlockId(id), Generation(10), length};
  located.token = MintToken(
      {.expires_ms = INT64_MAX / 2, .block = BlockId(id), .modes = kReadAccess | kWriteAccess | kCopyAccess, .user = "ann"},
      Key());
  proto::LocatedBlock encoded;
  hadoop::ToProto(located, encoded);
  *header.mutable_block() = encoded.b();
  *header.mutable_token() = encoded.block_token();
}

template <class Request>
Request ClientRequest(uint64_t id) {
  Request request;
  FillBaseHeader(id, 0, *request.mutable_header()->mutable_base_header());
  request.mutable_header()->set_client_name("ann");
  return request;
}

std::string Operation(char code, const google::protobuf::MessageLite& request) {
  std::string bytes{'\0', static_cast<char>(kTransferVersion), code};
  hadoop::AppendDelimited(request, bytes);
  return bytes;
}

// A DataNode connects only to targets whose UUID, field 3, is a number. An input that may name one is not served.
bool MayNameAnotherNode(std::span<const uint8_t> input) {
  for (; !input.empty(); input = input.subspan(1)) {
    google::protobuf::io::CodedInputStream in(input.data(), static_cast<int>(input.size()));
    uint32_t size = 0;
    char first = 0;
    if (in.ReadTag() == (3 << 3 | 2) && in.ReadVarint32(&size) && in.ReadRaw(&first, 1) && first >= '0' && first <= '9')
      return true;
  }
  return false;
}

std::string WriteOperation(uint64_t id, WriteOp::Stage stage, uint64_t acknowledged, proto::ChecksumType type) {
  auto request = ClientRequest<WriteOp>(id);
  request.set_stage(stage);
  request.set_min_bytes_rcvd(acknowledged);
  request.set_latest_generation_stamp(11);
  request.mutable_requested_checksum()->set_type(type);
  request.mutable_requested_checksum()->set_bytes_per_checksum(100);
  return Operation(80, request);
}

std::string DataPacket(ClientPacket packet, proto::ChecksumType type) {
  const std::string data = Content(packet.offset + packet.data_bytes).substr(packet.offset);
  std::string crcs;
  for (size_t at = 0; type != proto::CHECKSUM_NULL && at < data.size(); at += 100) {
    AppendBigEndian32(SlowCrc32c(data.substr(at, 100)), &crcs);
  }
  std::string bytes;
  AppendPacketHead(packet, crcs.size(), bytes);
  return bytes + crcs + data;
}

std::string RpcFrame(int32_t call_id, std::initializer_list<const google::protobuf::MessageLite*> messages) {
  proto::RpcRequestHeader header;
  header.set_rpc_kind(2);
  header.set_call_id(call_id);
  header.set_client_id("0123456789abcdef");
  std::string body;
  hadoop::AppendDelimited(header, body);
  for (const auto* message : messages) hadoop::AppendDelimited(*message, body);
  std::string frame;
  AppendBigEndian32(static_cast<uint32_t>(body.size()), &frame);
  return frame + body;
}

std::string VisibleLengthCall() {
  const proto::IpcConnectionContext context;
  proto::RequestHeader names;
  names.set_method_name("getReplicaVisibleLength");
  names.set_declaring_class_protocol_name("org.apache.hadoop.hdfs.protocol.ClientDatanodeProtocol");
  names.set_client_protocol_version(1);
  proto::GetReplicaVisibleLengthRequest request;
  hadoop::ToProto(Block{BlockId(kUnfinished), Generation(10), 0}, *request.mutable_block());
  return std::string("hrpc\11\0\0", 7) + RpcFrame(-3, {&context}) + RpcFrame(0, {&names, &request});
}

}  // namespace

std::vector<std::string> Seeds() {
  std::vector<std::string> seeds{VisibleLengthCall(), "\xDE\xAD\xBE\xEF",
                                 Operation(86, ClientRequest<proto::OpTransferBlock>(kComplete))};
  for (const auto type : {proto::CHECKSUM_CRC32C, proto::CHECKSUM_NULL}) {
    seeds.push_back(WriteOperation(kNew, WriteOp::PIPELINE_SETUP_CREATE, 0, type) +
                    DataPacket({.offset = 0, .seqno = 0, .data_bytes = 650, .sync = true}, type) +
                    DataPacket({.seqno = kHeartbeatSeqno}, type) +
                    DataPacket({.offset = 600, .seqno = 1, .data_bytes = 700}, type) +
                    DataPacket({.offset = 1300, .seqno = 2, .last = true}, type));
  }
  for (const uint64_t id : {kComplete, kUnfinished, kPacked}) {
    const auto type = proto::CHECKSUM_NULL;
    seeds.push_back(WriteOperation(id, WriteOp::PIPELINE_SETUP_STREAMING_RECOVERY, 650, type) +
                    DataPacket({.offset = 600, .seqno = 5, .data_bytes = 300, .last = true}, type));
    seeds.push_back(WriteOperation(id, WriteOp::PIPELINE_CLOSE_RECOVERY, 700, type));
    auto read = ClientRequest<proto::OpReadBlock>(id);
    read.set_offset(513);
    read.set_len(100);
    proto::ClientReadStatus done;
    done.set_status(proto::CHECKSUM_OK);
    std::string stream = Operation(81, read);
    hadoop::AppendDelimited(done, stream);
    proto::OpBlockChecksum checksum;
    FillBaseHeader(id, 600, *checksum.mutable_header());
    stream += Operation(85, checksum);
    checksum.mutable_block_checksum_options()->set_block_checksum_type(proto::BlockChecksumOptions::COMPOSITE_CRC);
    seeds.push_back(stream + Operation(85, checksum));
  }
  return seeds;
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk;
  if (size < fuzz::kGreetingBytes || fuzz::MayNameAnotherNode({data, size})) return 0;
  // Tusk's own protocol has another target.
  const auto greeting = std::as_bytes(std::span(data, size)).first<fuzz::kGreetingBytes>();
  if (fuzz::ProtocolOf(greeting) != fuzz::DataPortProtocol::kTusk) fuzz::ServeStream({data, data + size});
  return 0;
}
