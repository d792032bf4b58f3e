#include "dfs/datanode/hadoop/transfer_service.h"

#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <string>

#include "common/base/try.h"
#include "dfs/datanode/hadoop/client_reader.h"
#include "dfs/datanode/hadoop/client_writer.h"
#include "dfs/datanode/hadoop/transfer_stream.h"
#include "dfs/datanode/pipeline/block_copier.h"
#include "dfs/datanode/pipeline/block_receiver.h"
#include "dfs/datanode/pipeline/block_sender.h"
#include "dfs/datanode/pipeline/data_service.h"
#include "dfs/datanode/pipeline/wire_reply.h"
#include "dfs/hadoop_rpc/block_messages.h"

namespace tusk::dfs::datanode {
namespace {

// Half of the longest timeout that Java's settings can hold.
constexpr std::chrono::milliseconds kIdleHadoopWriter{INT32_MAX / 2};

enum TransferOperation : uint8_t { kWriteBlock = 80, kReadBlock = 81, kBlockChecksum = 85, kTransferBlock = 86 };

std::string TransferOperationName(uint8_t operation) {
  switch (operation) {
    case 83: return "REPLACE_BLOCK; use `tusk balancer`";
    case 84: return "COPY_BLOCK; use `tusk balancer`";
    case 87: return "REQUEST_SHORT_CIRCUIT_FDS";
    case 88: return "RELEASE_SHORT_CIRCUIT_FDS";
    case 89: return "REQUEST_SHORT_CIRCUIT_SHM";
    case 90: return "BLOCK_GROUP_CHECKSUM";
    default: return std::to_string(operation);
  }
}

// Tells the client why, and ends the connection, on which more bytes may be waiting.
Status RefuseTransfer(ClientStream& stream, Status why) {
  if (WriteDelimited(stream, ResponseOf(why)).ok()) EndAfterError(stream.socket());
  return why;
}

Status ServeClientWrite(PipelineContext& context, ClientStream& stream, const proto::OpWriteBlock& request) {
  capnp::MallocMessageBuilder message;
  auto translated = message.initRoot<wire::WriteBlock>();
  auto write = TranslateWrite(request, context.chunk_bytes, translated);
  if (!write.ok()) return RefuseTransfer(stream, write.status());
  ClientWriter source(context, stream, std::move(write).value());
  // An idle client sends a heartbeat after half of its own timeout, which it does not tell. TCP notices one that is gone.
  const int on = 1;
  if (::setsockopt(stream.socket().fd(), SOL_SOCKET, SO_KEEPALIVE, &on, sizeof on) == 0) source.set_idle_limit(kIdleHadoopWriter);
  return ReceiveBlock(context, source, translated.asReader(), hadoop::TokenOf(request.header().base_header().token()));
}

// Copies the acknowledged bytes to a node that joins the pipeline.
Status TransferReplica(PipelineContext& context, const proto::OpTransferBlock& request) {
  const proto::BaseHeader& header = request.header().base_header();
  Block block = hadoop::FromProto(header.block());
  TUSK_ASSIGN(const auto targets, TranslateTargets(request.targets(), request.target_storage_types()));
  TUSK_ASSIGN(const auto replica, OpenForClient(context, block));
  // hdfs-native also counts bytes that it has not sent. The write that follows checks that no acknowledged byte is missing.
  block.length = std::min(block.length, replica.block().length);
  return CopyBegunBlock(context, block, targets, hadoop::TokenOf(header.token()));
}

Status ServeClientTransfer(PipelineContext& context, ClientStream& stream, const proto::OpTransferBlock& request) {
  return WriteDelimited(stream, ResponseOf(TransferReplica(context, request)));
}

const proto::BaseHeader& BaseHeaderOf(const proto::BaseHeader& header) { return header; }
const proto::BaseHeader& BaseHeaderOf(const proto::ClientOperationHeader& header) { return header.base_header(); }

template <class Request>
Status ServeAuthorized(PipelineContext& context, ClientStream& stream, CountedConnection connection, BlockAccess access,
                       Status (*serve)(PipelineContext&, ClientStream&, const Request&)) {
  Request request;
  if (Status read = ReadDelimited(stream, request); !read.ok()) return RefuseTransfer(stream, std::move(read));
  const proto::BaseHeader& header = BaseHeaderOf(request.header());
  context.keys.AwaitFirst(kPatienceForKeys);
  if (Status allowed = context.keys.Check(hadoop::TokenOf(header.token()), BlockId(header.block().block_id()), access);
      !allowed.ok()) {
    context.metrics.refused.Increment();
    return RefuseTransfer(stream, std::move(allowed));
  }
  if (Status claimed = ClaimConnection(connection, hadoop::TokenOf(header.token())); !claimed.ok())
    return RefuseTransfer(stream, std::move(claimed));
  const CopyPacer::ClientUse use(context.pacer);
  return serve(context, stream, request);
}

Status ServeTransferRequest(PipelineContext& context, ClientStream& stream, CountedConnection connection) {
  std::array<std::byte, kGreetingBytes> greeting{};
  TUSK_TRY(stream.ReadFully(greeting));
  const unsigned version = static_cast<unsigned>(greeting[0]) << 8 | static_cast<unsigned>(greeting[1]);
  if (version != kTransferVersion) {
    return RefuseTransfer(stream, Status(Code::kUnimplemented, "the client speaks version " + std::to_string(version) +
                                                                   " of DataTransferProtocol, and Tusk speaks version 28; use a "
                                                                   "client of Hadoop 2.2 or later"));
  }
  switch (const auto operation = static_cast<uint8_t>(greeting[2])) {
    case kWriteBlock:
      return Timed(context.metrics.write_seconds,
                   [&] { return ServeAuthorized(context, stream, connection, kWriteAccess, ServeClientWrite); });
    case kReadBlock:
      return Timed(context.metrics.read_seconds,
                   [&] { return ServeAuthorized(context, stream, connection, kReadAccess, ServeClientRead); });
    case kBlockChecksum: return ServeAuthorized(context, stream, connection, kReadAccess, ServeClientChecksum);
    case kTransferBlock: return ServeAuthorized(context, stream, connection, kCopyAccess, ServeClientTransfer);
    default:
      return RefuseTransfer(stream, Status(Code::kUnimplemented,
                                           "Tusk's DataNode does not support the operation " + TransferOperationName(operation)));
  }
}

}  // namespace

Status ServeTransferConnection(PipelineContext& context, ClientStream& stream, CountedConnection connection) {
  while (!context.sockets.stopped() && (stream.filled() || AwaitReadable(stream.socket(), kIdleConnection).ok()) &&
         stream.Fill().ok()) {
    Status served = ServeTransferRequest(context, stream, connection);
    if (!served.ok()) return served.code() == Code::kCancelled ? OkStatus() : served;
  }
  return OkStatus();
}

}  // namespace tusk::dfs::datanode
