#include "tablets/hbase/thrift_server.h"

#include <glog/logging.h>

#include <thread>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/net/idle_socket.h"
#include "common/net/wire_security.h"
#include "common/serve/call_resources.h"
#include "common/thrift/refusal.h"
#include "tablets/hbase/calls.h"
#include "tablets/protocol/settings.h"

namespace tusk::tablets::hbase {
namespace {

constexpr uint16_t kDefaultThriftPort = 9090;
constexpr size_t kMaxConnections = 1000;
// This is how long a client may pause within a message, or not read its reply.
constexpr std::chrono::seconds kMessagePatience{60};

}  // namespace

ThriftServer::ThriftServer(Router& router, TableAdmin& tables, serve::MemoryBudget& memory)
    : router_(router),
      tables_(tables),
      memory_(memory),
      share_(kMaxConnections),
      connections_({"thrift", share_.max_sockets(), {.foreign = true}}, [this](net::Socket& socket) {
        const Status ended = Serve(socket);
        if (ended.code() == Code::kUnavailable) return;
        LOG_EVERY_N(WARNING, 100) << "closed the Thrift connection of " << socket.PeerName() << ": " << ended;
      }) {}

Status ThriftServer::Start(const config::Config& config) {
  const std::string address = config.Get(kTabletThriftAddress);
  const bool is_secured = net::WireSecurity::InUse() != nullptr;
  if (address == "off" || (address.empty() && is_secured)) return OkStatus();
  if (is_secured) {
    return {Code::kUnimplemented,
            "tablets.thrift_address cannot be used in a secured cluster, because HBase's Thrift API has no "
            "authentication; remove the setting, and use Bigtable's API"};
  }
  TUSK_ASSIGN(const net::Endpoint own, net::ParseEndpoint(config.Get(kTabletAddress)));
  const bool has_host = !address.empty() && !address.starts_with(':');
  const Result<net::Endpoint> endpoint =
      has_host ? net::ParseEndpoint(address) : net::ParseEndpoint(own.host + address, kDefaultThriftPort);
  if (!endpoint.ok()) return endpoint.status().WithContext("tablets.thrift_address must be HOST:PORT, :PORT or off");
  const Status started = connections_.Start(*endpoint, {.refuse = thrift::RefuseFirstCall(RefuseCall)});
  if (started.code() != Code::kAlreadyExists) return started.WithContext("tablets.thrift_address");
  return AlreadyExists("cannot serve HBase's Thrift API at " + endpoint->ToString() +
                       ": the port is in use, perhaps by another tablet server or by Prometheus; set tablets.thrift_address to "
                       "another port, such as :9190, or to off");
}

void ThriftServer::Stop() {
  is_stopping_ = true;
  connections_.Stop();
}

Status ThriftServer::AwaitMemory(serve::Reservation& reservation, size_t bytes) const {
  for (std::chrono::milliseconds waited{0}; !reservation.TryResize(bytes); waited += serve::kMemoryPause) {
    if (waited >= serve::kMemoryPatience || is_stopping_) return serve::NoRoomForRequest(bytes);
    std::this_thread::sleep_for(serve::kMemoryPause);
  }
  return OkStatus();
}

Status ThriftServer::Serve(net::Socket& socket) {
  EnableKeepAlive(socket);
  TUSK_TRY(socket.SetTimeout(kMessagePatience));
  const std::string peer = socket.PeerName();
  const std::string address = peer.substr(0, peer.rfind(':'));
  net::ConnectionShare::Connection connection(share_, socket);
  // The protocol has no users, so each client address has a share.
  const bool has_room = connection.Claim(address);
  const auto account = memory_.OpenAccount(address);
  serve::Reservation scanner_bytes(account, serve::Reservation::Use::kStaging);
  serve::Reservation reply_bytes(account, serve::Reservation::Use::kReply);
  Session session{router_, tables_, [&] { return is_stopping_ || HasEvent(socket, POLLRDHUP, 0); },
                  [&](size_t bytes) { return reply_bytes.TryResize(bytes) ? OkStatus() : serve::NoRoomForReply(); },
                  OpenScanners(SecureRandom64(), [&](size_t bytes) { return scanner_bytes.TryResize(bytes); })};
  serve::Reservation request_bytes(account, serve::Reservation::Use::kRequest);
  size_t received = 0;
  // A message need not announce its size, so it is counted as it arrives. The reader discards what exceeds the limit.
  ThriftReader reader([&](std::span<std::byte> out) -> Result<size_t> {
    TUSK_ASSIGN(const size_t bytes, socket.ReadSome(out));
    received = std::min(received + bytes, kMaxRequestBytes);
    TUSK_TRY(AwaitMemory(request_bytes, received));
    return bytes;
  });
  const auto send = [&](const std::string& reply) { return socket.WriteFully(std::as_bytes(std::span(reply))); };
  for (;;) {
    if (has_room && !reader.has_more() && !HasEvent(socket, POLLIN, -1)) continue;
    TUSK_ASSIGN(ThriftMessage call, reader.Read());
    if (call.header.kind != MessageKind::kCall) return InvalidArgument("its message is no call");
    if (!has_room) {
      Status full(Code::kResourceExhausted, "this tablet server has 1000 Thrift connections; close some, or use another server");
      TUSK_TRY(send(RefuseCall(call.header, full)));
      return full;
    }
    const MessageHeader header = call.header;
    const std::string reply = AnswerCall(session, std::move(call));
    received = 0;
    request_bytes.Resize(0);
    if (!reply_bytes.TryResize(reply.size())) {
      // The connection ends, because a scanner that has moved past the rows must not be used again.
      TUSK_TRY(send(RefuseCall(header, serve::NoRoomForReply())));
      return ResourceExhausted(serve::NoRoomForReply().message());
    }
    TUSK_TRY(send(reply));
    reply_bytes.Resize(0);
  }
}

}  // namespace tusk::tablets::hbase
