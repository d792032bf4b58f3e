#include "dfs/datanode/hadoop/data_port.h"

#include <fcntl.h>
#include <glog/logging.h>
#include <sys/socket.h>

#include <array>
#include <cerrno>

#include "common/base/try.h"
#include "common/net/wire_security.h"
#include "dfs/datanode/hadoop/data_login.h"
#include "dfs/datanode/hadoop/replica_calls.h"
#include "dfs/datanode/hadoop/transfer_frames.h"
#include "dfs/datanode/hadoop/transfer_service.h"
#include "dfs/datanode/hadoop/transfer_stream.h"
#include "dfs/datanode/pipeline/data_service.h"
#include "dfs/datanode/pipeline/wire_reply.h"
#include "dfs/hadoop_rpc/rpc_session.h"

namespace tusk::dfs::datanode {
namespace {

// Leaves the bytes in the socket.
DataPortProtocol PeekProtocol(const net::Socket& socket) {
  std::array<std::byte, kGreetingBytes> greeting{};
  ssize_t size = 0;
  do {
    size = ::recv(socket.fd(), greeting.data(), greeting.size(), MSG_PEEK | MSG_WAITALL);
  } while (size < 0 && errno == EINTR);
  return size == std::ssize(greeting) ? ProtocolOf(greeting) : DataPortProtocol::kTusk;
}

std::string HadoopDataRefusal(DataPortProtocol protocol, const Status& why) {
  using SaslMessage = proto::DataTransferEncryptorMessage;
  std::string bytes;
  if (protocol == DataPortProtocol::kSasl) {
    SaslMessage refusal;
    refusal.set_status(why.code() == Code::kNotFound ? SaslMessage::ERROR_UNKNOWN_KEY : SaslMessage::ERROR);
    refusal.set_message(why.message());
    hadoop::AppendDelimited(refusal, bytes);
  } else {
    // ERROR_ACCESS_TOKEN would make the client try again with a new token.
    hadoop::AppendDelimited(ResponseOf(FailedPrecondition(why.message())), bytes);
  }
  return bytes;
}

// It is framed as in common/net/message_stream.h.
std::string OwnDataRefusal(const Status& why) {
  capnp::MallocMessageBuilder message;
  auto reply = message.initRoot<wire::DataReply>();
  reply.setCode(static_cast<uint16_t>(why.code()));
  reply.setMessage(why.message().c_str());
  const kj::Array<capnp::word> words = capnp::messageToFlatArray(message);
  const auto size = static_cast<uint32_t>(words.asChars().size());
  return std::string(reinterpret_cast<const char*>(&size), sizeof(size)).append(words.asChars().begin(), size);
}

Status RefuseDataClient(ClientStream& stream, DataPortProtocol protocol, Status why) {
  std::string refusal = HadoopDataRefusal(protocol, why);
  TUSK_TRY(stream.Write(refusal));
  EndAfterError(stream.socket());
  return why;
}

Status AdmitDataClient(ClientStream& stream, DataPortProtocol protocol) {
  if (hadoop::HadoopLogins() == nullptr) return login::Denied(std::string(hadoop::kSecuredRefusal));
  if (protocol == DataPortProtocol::kSasl) return LogInDataClient(*hadoop::HadoopLogins(), stream);
  return login::Denied(
      "this Tusk cluster is secured, and transfers blocks only encrypted; set dfs.encrypt.data.transfer to true");
}

Status ServeWhenSecured(PipelineContext& context, const net::Socket& socket, DataPortProtocol protocol,
                        CountedConnection connection) {
  net::Socket plain(::fcntl(socket.fd(), F_DUPFD_CLOEXEC, 0));  // The socket itself would reply in TLS.
  if (!plain.valid() || ::fcntl(plain.fd(), F_SETFL, 0) != 0) return FromErrno(errno, "cannot reply to a Hadoop client");
  TUSK_TRY(plain.SetTimeout(context.timeout));
  if (protocol == DataPortProtocol::kRpc) return ServeReplicaCalls(context, plain, true);
  ClientStream stream(plain);
  Status admitted = AdmitDataClient(stream, protocol);
  if (admitted.ok()) return ServeTransferConnection(context, stream, connection);
  context.metrics.refused.Increment();
  return RefuseDataClient(stream, protocol, std::move(admitted));
}

Status ServeHadoopClient(PipelineContext& context, net::Socket& socket, DataPortProtocol protocol, CountedConnection connection) {
  if (net::WireSecurity::InUse() != nullptr) return ServeWhenSecured(context, socket, protocol, connection);
  if (protocol == DataPortProtocol::kRpc) return ServeReplicaCalls(context, socket, false);
  ClientStream stream(socket);
  if (protocol == DataPortProtocol::kTransfer) return ServeTransferConnection(context, stream, connection);
  return RefuseDataClient(
      stream, protocol,
      Status(Code::kUnimplemented,
             "this DataNode is not secured, and does not support SASL; remove dfs.data.transfer.protection from the client's "
             "configuration"));
}

void ServeAndLog(PipelineContext& context, net::Socket& socket, DataPortProtocol protocol, CountedConnection connection) {
  const std::string peer = socket.PeerName();
  if (Status served = ServeHadoopClient(context, socket, protocol, connection); !served.ok() && !context.sockets.stopped()) {
    LOG(INFO) << "closing the connection of the Hadoop client " << peer << ": " << served.message();
  }
}

}  // namespace

void ServeDataPort(PipelineContext& context, net::Socket& socket, CountedConnection connection) {
  if (!socket.SetTimeout(context.timeout).ok() || !AwaitReadable(socket, kIdleConnection).ok()) return;
  const DataPortProtocol protocol = PeekProtocol(socket);
  if (protocol == DataPortProtocol::kTusk) return ServeConnection(context, socket, connection);
  ServeAndLog(context, socket, protocol, connection);
}

net::Refusal RefuseDataPortClient(std::string_view received, const Status& why) {
  if (received.size() < kGreetingBytes) return {};
  const DataPortProtocol protocol = ProtocolOf(std::as_bytes(std::span(received)).first<kGreetingBytes>());
  if (protocol == DataPortProtocol::kRpc) return hadoop::RefuseRpcClient(received, why);
  return {protocol == DataPortProtocol::kTusk ? OwnDataRefusal(why) : HadoopDataRefusal(protocol, why), true};
}

void ServeIpcPort(PipelineContext& context, net::Socket& socket) {
  if (socket.SetTimeout(context.timeout).ok()) ServeAndLog(context, socket, DataPortProtocol::kRpc, nullptr);
}

}  // namespace tusk::dfs::datanode
