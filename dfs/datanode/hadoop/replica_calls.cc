#include "dfs/datanode/hadoop/replica_calls.h"

#include <array>
#include <string>

#include "common/base/try.h"
#include "dfs/datanode/hadoop/transfer_frames.h"
#include "dfs/datanode/pipeline/data_service.h"
#include "dfs/datanode/pipeline/replica_query.h"
#include "dfs/datanode/pipeline/wire_reply.h"
#include "dfs/datanode/store/layout.h"
#include "dfs/hadoop_rpc/block_messages.h"
#include "dfs/hadoop_rpc/delimited.h"
#include "dfs/hadoop_rpc/rpc_session.h"

namespace tusk::dfs::datanode {
namespace {

Result<uint64_t> VisibleLength(PipelineContext& context, const std::string& encoded, const std::string& token) {
  proto::GetReplicaVisibleLengthRequest request;
  if (!hadoop::ParseWhole(encoded, request)) return InvalidArgument("the request of getReplicaVisibleLength cannot be read");
  const Block block = hadoop::FromProto(request.block());
  if (!token.empty()) TUSK_TRY(context.keys.Check(token, block.id, kReadAccess));
  const auto found = LookForReader(context, block.id);
  // If no node has the replica, the client takes the block for empty, even if the NameNode has told it of bytes.
  if (found.status().code() == Code::kNotFound && block.length > 0) return Corruption(found.status().message());
  TUSK_ASSIGN(const auto replica, found);
  // Hadoop's client believes the first answer.
  if (replica.integrity != ReplicaIntegrity::kSound) {
    return Unavailable(BlockName(block) + " ends in a torn write or in damage; recover the file's lease to learn its length");
  }
  if (replica.generation >= block.generation) return replica.length;
  return FailedPrecondition(BlockName(block) + " is here with the older generation " +
                            std::to_string(replica.generation.value()));
}

void AnswerReplicaCall(PipelineContext& context, const hadoop::RpcCall& call, const std::string& token, std::string& out) {
  if (call.method != "getReplicaVisibleLength") return hadoop::AppendNoSuchMethod(call, "DataNode", out);
  const auto length = VisibleLength(context, call.request, token);
  if (!length.ok()) {
    // If no DataNode has a replica yet, the client takes the block for empty.
    const bool missing = length.status().code() == Code::kNotFound;
    return hadoop::AppendError(
        call, missing ? "org.apache.hadoop.hdfs.server.datanode.ReplicaNotFoundException" : "java.io.IOException",
        length.status().message(), out);
  }
  proto::GetReplicaVisibleLengthResponse response;
  response.set_length(*length);
  hadoop::AppendResponse(call, response, out);
}

// `token` gets the block token with which the client logs in.
hadoop::RpcSession NewReplicaSession(PipelineContext& context, bool secured, std::string& token) {
  if (hadoop::HadoopLogins() == nullptr) return hadoop::RpcSession(secured);
  const auto find_token = [&](std::string_view identifier) -> Result<hadoop::ClaimedLogin> {
    TUSK_ASSIGN(const BlockToken claimed, hadoop::BlockTokenOfIdentifier(identifier));
    context.keys.AwaitFirst(kPatienceForKeys);
    TUSK_ASSIGN(token, context.keys.Sign(claimed));
    return hadoop::ClaimedLogin{{{claimed.user, 0}}, token};
  };
  return hadoop::RpcSession(hadoop::RpcLogin::Options{*hadoop::HadoopLogins(), find_token});
}

}  // namespace

Status ServeReplicaCalls(PipelineContext& context, net::Socket& socket, bool secured) {
  std::string token;
  hadoop::RpcSession session = NewReplicaSession(context, secured, token);
  std::array<char, 4096> received;
  while (!session.ended()) {
    if (!AwaitReadable(socket, kIdleConnection).ok()) return OkStatus();
    const auto size = socket.ReadSome(std::as_writable_bytes(std::span(received)));
    if (!size.ok() || *size == 0) return OkStatus();
    session.Feed({received.data(), *size});
    std::string out;
    while (const auto call = session.Next(out)) {
      std::string reply;
      AnswerReplicaCall(context, *call, token, reply);
      session.Protect(reply, out);
    }
    TUSK_TRY(socket.WriteFully(std::as_bytes(std::span(out))));
  }
  if (secured) context.metrics.refused.Increment();
  EndAfterError(socket);
  return InvalidArgument(session.failure());
}

}  // namespace tusk::dfs::datanode
