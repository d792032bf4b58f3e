#include "dfs/datanode/pipeline/data_service.h"

#include <glog/logging.h>

#include <optional>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "common/trace/spans.h"
#include "common/trace/trace.h"
#include "dfs/datanode/pipeline/block_receiver.h"
#include "dfs/datanode/pipeline/block_sender.h"
#include "dfs/datanode/pipeline/descriptor_sender.h"
#include "dfs/datanode/pipeline/replica_query.h"
#include "dfs/datanode/pipeline/wire_reply.h"
#include "dfs/protocol/convert.h"

namespace tusk::dfs::datanode {
namespace {

constexpr size_t kMaxRequestBytes = 256 << 10;  // a pipeline of 512 nodes fits

struct Wanted {
  BlockId block;
  uint8_t modes = 0;  // one of these must be allowed
};

Wanted WantedBy(wire::DataRequest::Reader request) {
  switch (request.which()) {
    case wire::DataRequest::WRITE: {
      const bool copy = request.getWrite().getStage() == wire::WriteBlock::Stage::TRANSFER;
      return {BlockId(request.getWrite().getBlock().getId()), copy ? uint8_t{kCopyAccess} : uint8_t{kWriteAccess}};
    }
    case wire::DataRequest::READ: return {BlockId(request.getRead().getBlock().getId()), kReadAccess};
    case wire::DataRequest::CHECKSUM: return {BlockId(request.getChecksum().getBlock().getId()), kReadAccess};
    case wire::DataRequest::REPLICA: {
      const bool look = request.getReplica().getAction() == wire::ReplicaQuery::Action::LOOK;
      return {BlockId(request.getReplica().getBlock().getId()), look ? uint8_t{kReadAccess | kCopyAccess} : uint8_t{kCopyAccess}};
    }
    case wire::DataRequest::HOLD: return {BlockId(), kCopyAccess};
    case wire::DataRequest::COPY: return {BlockId(request.getCopy().getBlock().getId()), kCopyAccess};
    case wire::DataRequest::OPEN: return {BlockId(request.getOpen().getBlock().getId()), kReadAccess};
  }
  return {};
}

std::string NameOf(wire::DataRequest::Reader request) {
  static constexpr const char* kNames[] = {"write", "read", "checksum", "replica", "open", "copy", "hold"};
  const auto which = static_cast<size_t>(request.which());
  return std::string(which < std::size(kNames) ? kNames[which] : "?") + " blk_" + std::to_string(WantedBy(request).block.value());
}

Status HoldWrites(PipelineContext& context, net::Socket& socket, std::chrono::milliseconds limit) {
  {
    const WriteHold::Scope held(*context.hold);
    TUSK_TRY(WriteErrorReply(socket, OkStatus()));
    // A longer hold would fail the pipelines.
    TUSK_TRY(
        AwaitReadable(socket, std::min(limit, context.timeout / 2)).WithContext("a backup has held the writes for too long"));
  }
  TUSK_TRY(net::ReadMessage(socket, kMaxRequestBytes));
  return WriteErrorReply(socket, OkStatus());
}

Status ServeRequest(PipelineContext& context, net::Socket& socket, CountedConnection connection,
                    wire::DataRequest::Reader request) {
  const std::string_view token = AsView(request.getToken());
  const Wanted wanted = WantedBy(request);
  context.keys.AwaitFirst(kPatienceForKeys);
  if (Status allowed = context.keys.Check(token, wanted.block, wanted.modes); !allowed.ok()) {
    context.metrics.refused.Increment();
    TUSK_TRY(WriteErrorReply(socket, allowed, context.self.value()));
    if (!request.isWrite() || !request.getWrite().getWhole()) return OkStatus();
    // A packet follows the request. Closing before it is read would reset the connection, and the writer would miss the reply.
    EndAfterError(socket);
    return allowed;
  }
  if (Status claimed = ClaimConnection(connection, token); !claimed.ok()) {
    TUSK_TRY(WriteErrorReply(socket, claimed, context.self.value()));
    EndAfterError(socket);
    return claimed;
  }
  const bool copy =
      request.which() == wire::DataRequest::WRITE && request.getWrite().getStage() == wire::WriteBlock::Stage::TRANSFER;
  std::optional<CopyPacer::ClientUse> use;
  if (!copy) use.emplace(context.pacer);
  switch (request.which()) {
    case wire::DataRequest::WRITE:
      return Timed(context.metrics.write_seconds, [&] { return ReceiveBlock(context, socket, request.getWrite(), token); });
    case wire::DataRequest::READ:
      return Timed(context.metrics.read_seconds, [&] { return SendBlock(context, socket, request.getRead(), token); });
    case wire::DataRequest::CHECKSUM: return SendChecksum(context, socket, request.getChecksum(), token);
    case wire::DataRequest::OPEN: return SendReplicaFiles(context, socket, request.getOpen());
    case wire::DataRequest::REPLICA: return AnswerReplicaQuery(context, socket, request.getReplica());
    case wire::DataRequest::COPY: return ServeCopy(context, socket, request.getCopy(), token);
    case wire::DataRequest::HOLD: return HoldWrites(context, socket, std::chrono::milliseconds(request.getHold()));
    default: break;
  }
  return WriteErrorReply(socket, Status(Code::kUnimplemented, "an unknown data request; the peer is newer than this DataNode"));
}

// With the id of the request that it is for, if that has one.
Status ServeTraced(PipelineContext& context, net::Socket& socket, CountedConnection connection) {
  TUSK_ASSIGN(auto message, net::ReadMessage(socket, kMaxRequestBytes));
  const auto request = message.As<wire::DataRequest>();
  if (request.getTrace() == 0) return ServeRequest(context, socket, connection, request);
  const trace::Scope scope({0, request.getTrace(), 0});
  const TimePoint begin = Clock::System().Now();
  Status served = ServeRequest(context, socket, connection, request);
  trace::RecordEnded(request.getTrace(), NameOf(request), socket.PeerName(), Clock::System().Now() - begin, served.message());
  return served;
}

}  // namespace

Status ClaimConnection(CountedConnection connection, std::string_view token) {
  if (connection == nullptr) return OkStatus();
  TUSK_ASSIGN(const BlockToken decoded, DecodeToken(token));
  if (connection->Claim(decoded.user)) return OkStatus();
  return Unavailable("this DataNode has as many connections as dfs.datanode_connections allows for " + decoded.user +
                     "; keep fewer files open, or try again later");
}

void ServeConnection(PipelineContext& context, net::Socket& socket, CountedConnection connection) {
  if (Status set = socket.SetTimeout(context.timeout); !set.ok()) {
    LOG(WARNING) << set.message();
    return;
  }
  while (!context.sockets.stopped()) {
    if (!AwaitReadable(socket, kIdleConnection).ok()) return;
    if (!socket.Fill().ok()) return;  // left in good order, as a rule
    if (Status served = ServeTraced(context, socket, connection); !served.ok()) {
      if (!context.sockets.stopped())
        LOG(INFO) << "closing the data connection of " << socket.PeerName() << ": " << served.message();
      return;
    }
  }
}

}  // namespace tusk::dfs::datanode
