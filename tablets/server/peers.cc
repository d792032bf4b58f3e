#include "tablets/server/peers.h"

#include <glog/logging.h>

#include <cerrno>

#include "common/base/try.h"
#include "common/net/socket_address.h"
#include "common/net/wire_security.h"
#include "tablets/catalog/placement.h"
#include "tablets/protocol/channel.h"

namespace tusk::tablets {
namespace {

constexpr std::chrono::milliseconds kPeerPollInterval{100};

// gRPC reads its sockets only while somebody polls. Otherwise an idle channel stays ready for five seconds after its server has
// died, which delays the takeover and leaves the outcome of the next write unknown.
void NoticeClosedConnections() {
  thread_local grpc::CompletionQueue idle;
  void* tag = nullptr;
  bool is_ok = false;
  CHECK_EQ(idle.AsyncNext(&tag, &is_ok, gpr_inf_past(GPR_CLOCK_MONOTONIC)), grpc::CompletionQueue::TIMEOUT);
}

}  // namespace

Result<Credentials> PeerCredentials(const config::Config& config) {
  const net::WireSecurity* const in_use = net::WireSecurity::InUse();
  if (in_use == nullptr) return Credentials();
  TUSK_ASSIGN(Credentials credentials, Credentials::FromConfig(config, "tabletserver"));
  credentials.signing_key = AdministratorKey(in_use->secret().value());
  return credentials;
}

Result<std::shared_ptr<Peers::Peer>> Peers::Connect(const std::string& server) {
  const std::shared_ptr<const CatalogView> view = context_.follower.view();
  const auto record = view->servers().find(server);
  if (record == view->servers().end()) return Status(Code::kNotLeader, "no tablet server has taken over the tablet yet");
  std::unique_lock lock(mutex_);
  if (!peers_.contains(server)) {
    std::erase_if(peers_, [&](const auto& peer) { return !view->servers().contains(peer.first); });
    grpc::ChannelArguments arguments;
    arguments.SetMaxReceiveMessageSize(kMaxPeerMessageBytes);
    arguments.SetInt(GRPC_ARG_ENABLE_RETRIES, 0);
    arguments.SetInt(GRPC_ARG_MAX_RECONNECT_BACKOFF_MS, 1000);
    // A server that starts again at the same address must not inherit the back-off of its predecessor.
    arguments.SetInt(GRPC_ARG_USE_LOCAL_SUBCHANNEL_POOL, 1);
    TUSK_ASSIGN(const auto channel, OpenChannel(credentials_, record->second.address(), arguments));
    peers_[server] = std::make_shared<Peer>(Peer{channel, wire::TabletServer::NewStub(channel)});
  }
  const std::shared_ptr<Peer> peer = peers_[server];
  lock.unlock();
  NoticeClosedConnections();
  // Without a connection nothing has been sent, so even an increment can safely be tried again.
  if (peer->channel->GetState(true) == GRPC_CHANNEL_READY ||
      peer->channel->WaitForConnected(std::chrono::system_clock::now() + kPeerPollInterval)) {
    return peer;
  }
  return Status(Code::kNotLeader, "cannot connect to the tablet server at " + record->second.address());
}

template <class Start>
Status Peers::Call(const std::string& server, Start start, wire::TabletReply* reply) {
  constexpr std::chrono::minutes kMaxCallTime{2};
  TUSK_ASSIGN(const std::shared_ptr<Peer> peer, Connect(server));
  thread_local grpc::CompletionQueue queue;
  grpc::ClientContext call;
  call.set_deadline(std::chrono::system_clock::now() + kMaxCallTime);
  grpc::Status status;
  const auto reader = start(*peer->stub, &call, &queue);
  reader->Finish(reply, &status, &call);
  void* tag = nullptr;
  bool is_ok = false;
  while (queue.AsyncNext(&tag, &is_ok, std::chrono::system_clock::now() + kPeerPollInterval) == grpc::CompletionQueue::TIMEOUT) {
    if (!context_.follower.view()->servers().contains(server)) call.TryCancel();
  }
  if (status.ok()) return ToStatus(reply->failure());
  return Unavailable("the tablet's server did not answer (" + status.error_message() +
                     "); a write may or may not have taken effect");
}

Status Peers::Execute(const std::string& server, const wire::TabletRequest& request, wire::TabletReply* reply) {
  const auto start = [&](auto& stub, auto* call, auto* queue) {
    if (request.has_compact()) call->set_deadline(std::chrono::system_clock::now() + std::chrono::hours(1));
    return stub.AsyncExecute(call, request, queue);
  };
  return Call(server, start, reply);
}

Status Peers::Refresh(const std::string& server) {
  wire::TabletReply reply;
  return Call(
      server, [](auto& stub, auto* call, auto* queue) { return stub.AsyncRefresh(call, {}, queue); }, &reply);
}

Status Peers::GetUsage(const std::string& server, wire::TabletReply* reply) {
  const auto start = [](auto& stub, auto* call, auto* queue) { return stub.AsyncGetUsage(call, {}, queue); };
  return Call(server, start, reply);
}

Status Peers::StepSnapshot(const std::string& server, const wire::SnapshotStep& step) {
  wire::TabletReply reply;
  return Call(
      server, [&](auto& stub, auto* call, auto* queue) { return stub.AsyncStepSnapshot(call, step, queue); }, &reply);
}

Status Peers::WatchNextServer() {
  const std::shared_ptr<const CatalogView> view = context_.follower.view();
  const std::optional<std::string> next = NextServer(*view, context_.id());
  if (!next || Connect(*next).ok()) return OkStatus();
  const std::string& address = view->servers().at(*next).address();
  TUSK_ASSIGN(const net::Endpoint endpoint, net::ParseEndpoint(address));
  const Status connected = net::Socket::Connect(endpoint, kPeerPollInterval, {.foreign = true}).status();
  if (connected != net::ConnectError(endpoint, ECONNREFUSED)) return OkStatus();
  LOG(WARNING) << "nothing listens at " << address << ", so the tablets of server " << *next << " are taken over";
  return context_.catalog.DeclareDead(*next);
}

}  // namespace tusk::tablets
