#include "sqlgateway/server/gateway/metastore_server.h"

#include <glog/logging.h>

#include "common/base/try.h"
#include "common/net/idle_socket.h"
#include "common/net/wire_security.h"
#include "common/thrift/refusal.h"
#include "dfs/client/file_system.h"
#include "sqlgateway/values/protocol/metastore_settings.h"
#include "sqlgateway/values/protocol/settings.h"

namespace tusk::sql::gateway {
namespace {

constexpr size_t kMaxMetastoreConnections = 1000;
// This is how long a client may take to log in, pause within a message, or not read its reply.
constexpr std::chrono::milliseconds kMetastorePatience{30'000};
constexpr size_t kMaxBytesBeforeLogin = 128 << 10;

Status CheckMetastoreSettings(const config::Config& config, const login::Logins* logins) {
  if (net::WireSecurity::InUse() != nullptr && (logins == nullptr || logins->hadoop_protection() == 0))
    return InvalidArgument("on a secured cluster, metastore.port needs login.hadoop_protection");
  if (logins == nullptr && config.Get(kAuthentication) != "trust")
    return InvalidArgument(
        "metastore.port would let clients bypass sql.authentication; secure the cluster, or remove one of the two");
  TUSK_ASSIGN(const dfs::ClientOptions client, dfs::ClientOptions::FromConfig(config));
  if (client.NameNodes().size() > 1 && client.nameservice.empty())
    return InvalidArgument("with several NameNodes, metastore.port needs dfs.nameservice, so that locations outlast a failover");
  return OkStatus();
}

bool BeginsWithSasl(const net::Socket& socket) {
  char first = 0;
  return net::HasEvent(socket, POLLIN, kMetastorePatience.count()) && ::recv(socket.fd(), &first, 1, MSG_PEEK) == 1 &&
         first == thrift::kSaslStart;
}

}  // namespace

MetastoreServer::MetastoreServer(WorkerAccess workers)
    : workers_(std::move(workers)),
      share_(kMaxMetastoreConnections),
      connections_({"metastore", share_.max_sockets(), {.foreign = true}}, [this](net::Socket& socket) {
        const std::string peer = socket.PeerName();
        const Status ended = Serve(socket);
        if (ended.ok() || ended.code() == Code::kUnavailable) return;
        LOG_EVERY_T(WARNING, 1) << "closed the metastore connection of " << peer << ": " << ended;
      }) {}

Status MetastoreServer::Start(const config::Config& config, const std::string& host) {
  if (!config.Has(kMetastorePort) || config.Get(kMetastorePort) == 0) return OkStatus();
  if (net::WireSecurity::InUse() != nullptr) logins_ = login::Logins::InUse();
  TUSK_TRY(CheckMetastoreSettings(config, logins_));
  const net::PortRules rules{logins_ != nullptr, thrift::RefuseFirstCall(metastore::EncodeFailure)};
  return connections_.Start({host, static_cast<uint16_t>(config.Get(kMetastorePort))}, rules).WithContext("metastore.port");
}

void MetastoreServer::Stop() {
  is_stopping_ = true;
  connections_.Stop();
}

Result<std::string> MetastoreServer::Answer(const net::Socket& socket, MetastoreUser& user, const thrift::ThriftMessage& call) {
  TUSK_ASSIGN(const std::string name, user.Name());
  TUSK_ASSIGN(const metastore::Request request, metastore::DecodeRequest(call));
  if (metastore::IsAboutUser(request.operation)) {
    TUSK_ASSIGN(thrift::ThriftValue result, user.Answer(request));
    return metastore::EncodeReply(call.header, std::move(result));
  }
  return CallWorker(workers_, name, thrift::EncodeMessage(call.header, *call.body),
                    [&] { return is_stopping_ || net::HasEvent(socket, POLLRDHUP, 0); });
}

Status MetastoreServer::Serve(net::Socket& socket) {
  net::ConnectionShare::Connection connection(share_, socket);
  net::EnableKeepAlive(socket);
  TUSK_TRY(socket.SetTimeout(kMetastorePatience));
  const std::string peer = socket.PeerName();
  MetastoreUser user(logins_, peer.substr(0, peer.rfind(':')));
  const TimePoint login_deadline = Clock::System().Now() + kMetastorePatience;
  size_t bytes = 0;
  const auto read_some = [&](std::span<std::byte> out) -> Result<size_t> {
    if (user.must_log_in() && (bytes > kMaxBytesBeforeLogin || Clock::System().Now() > login_deadline))
      return login::Denied("the client does not log in");
    TUSK_ASSIGN(const size_t count, socket.ReadSome(out));
    bytes += count;
    return count;
  };
  thrift::Transport transport(read_some, [&socket](std::span<const std::byte> data) { return socket.WriteFully(data); });
  if (BeginsWithSasl(socket))
    TUSK_TRY(transport.AcceptLogin([&user](const std::string& name) { return user.FindMechanism(name); }));
  thrift::ThriftReader reader([&transport](std::span<std::byte> out) { return transport.ReadSome(out); },
                              user.must_log_in() ? thrift::MessageLimits{kMaxBytesBeforeLogin, 1000} : metastore::kCallLimits);
  for (;;) {
    const bool may_idle = !user.must_log_in() && !reader.has_more() && !transport.has_more();
    if (may_idle && !net::HasEvent(socket, POLLIN, -1)) continue;
    TUSK_ASSIGN(const thrift::ThriftMessage call, reader.Read());
    // Hive's client says this before it closes the connection.
    if (call.header.method == "shutdown") return OkStatus();
    if (call.header.kind != thrift::MessageKind::kCall) return InvalidArgument("its message is no call");
    // The call that names the user is counted only afterwards, because it may come from somebody who still has room.
    const Result<std::string> name = user.Name();
    const bool has_room = call.header.method == "set_ugi" || !name.ok() || connection.Claim(*name);
    const Result<std::string> reply =
        has_room
            ? Answer(socket, user, call)
            : Status(Code::kResourceExhausted, "the gateway has 1000 metastore connections; close some, or use another gateway");
    TUSK_TRY(reply.ok() ? transport.Write(*reply) : transport.Write(metastore::EncodeFailure(call.header, reply.status())));
    if (const Result<std::string> named = user.Name(); call.header.method == "set_ugi" && named.ok()) connection.Claim(*named);
    // A client logs in again when its connection is closed. It must have been told why.
    if (!has_room || (!reply.ok() && !user.must_log_in() && !user.Name().ok())) return reply.status();
  }
}

}  // namespace tusk::sql::gateway
