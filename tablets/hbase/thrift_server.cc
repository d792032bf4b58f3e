#include "tablets/hbase/thrift_server.h"

#include <glog/logging.h>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/net/idle_socket.h"
#include "common/net/wire_security.h"
#include "tablets/hbase/calls.h"
#include "tablets/protocol/settings.h"

namespace tusk::tablets::hbase {
namespace {

constexpr uint16_t kDefaultThriftPort = 9090;
// The spare connections are accepted only to tell their clients that there is no room.
constexpr size_t kMaxConnections = 1000, kSpareConnections = 24;
// This is how long a client may pause within a message, or not read its reply.
constexpr std::chrono::seconds kMessagePatience{60};

}  // namespace

ThriftServer::ThriftServer(Router& router, TableAdmin& tables)
    : router_(router),
      tables_(tables),
      connections_({"thrift", kMaxConnections + kSpareConnections, {.foreign = true}}, [this](net::Socket& socket) {
        const Status ended = Serve(socket, connections_.connections() <= kMaxConnections);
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
  const Status started = connections_.Start(*endpoint);
  if (started.code() != Code::kAlreadyExists) return started.WithContext("tablets.thrift_address");
  return AlreadyExists("cannot serve HBase's Thrift API at " + endpoint->ToString() +
                       ": the port is in use, perhaps by another tablet server or by Prometheus; set tablets.thrift_address to "
                       "another port, such as :9190, or to off");
}

void ThriftServer::Stop() {
  is_stopping_ = true;
  connections_.Stop();
}

Status ThriftServer::Serve(net::Socket& socket, bool has_room) {
  EnableKeepAlive(socket);
  TUSK_TRY(socket.SetTimeout(kMessagePatience));
  Session session{router_, tables_, [&] { return is_stopping_ || HasEvent(socket, POLLRDHUP, 0); },
                  OpenScanners(SecureRandom64())};
  ThriftReader reader([&](std::span<std::byte> out) { return socket.ReadSome(out); });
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
    TUSK_TRY(send(AnswerCall(session, std::move(call))));
  }
}

}  // namespace tusk::tablets::hbase
