#include "common/security/token_follower.h"

#include <glog/logging.h>
#include <signal.h>

#include <condition_variable>
#include <mutex>
#include <thread>

#include "common/base/try.h"
#include "common/net/wire_security.h"
#include "common/rpc/leader_client.h"
#include "common/security/token_methods.h"

namespace tusk::security {
namespace {

constexpr std::chrono::milliseconds kTokenSyncInterval{500}, kFirstTokenSyncInterval{50};
constexpr rpc::CallOptions kTokenSyncCall{.deadline = std::chrono::seconds(2), .retry = false};
constexpr rpc::CallOptions kTokenCommandCall{.deadline = std::chrono::seconds(10)};

struct RegistryConnection {
  explicit RegistryConnection(std::vector<net::Endpoint> namenodes) : leader(client, std::move(namenodes)) {}
  // The follower sets the pace of retries, so the client adds no pauses of its own.
  static rpc::Client::Options ClientOptions() {
    rpc::Client::Options options;
    options.name = "tokens";
    options.backoff_max = options.breaker_open = kFirstTokenSyncInterval;
    return options;
  }
  ~RegistryConnection() {
    client.Stop();
    loop.Stop();
  }
  LoopThread loop{"tokens"};
  rpc::Client client{loop, ClientOptions()};
  rpc::LeaderClient leader;
};

}  // namespace

struct TokenFollower::Impl {
  explicit Impl(Options given) : options(std::move(given)), connection(options.namenodes) {}

  Status Sync() {
    const net::RunningJobs jobs = options.running_jobs ? options.running_jobs() : net::RunningJobs{};
    const auto reply = connection.leader.CallBlocking(
        kSyncTokens,
        [&](auto request) {
          request.setVersion(version);
          request.setNewestJob(jobs.newest);
          auto list = request.initRunningJobs(static_cast<unsigned>(jobs.serials.size()));
          unsigned next = 0;
          for (const int64_t serial : jobs.serials) list.set(next++, serial);
        },
        kTokenSyncCall);
    // A NameNode of an earlier release has revoked nothing.
    if (reply.status().code() == Code::kUnimplemented && net::TokenStateInUse() == nullptr)
      net::UseTokenState(std::make_shared<const net::TokenState>());
    TUSK_TRY(reply.status());
    if ((*reply)->getVersion() == version) return OkStatus();
    TUSK_ASSIGN(auto state, net::ParseTokenState((*reply)->getState().cStr()));
    net::UseTokenState(std::make_shared<const net::TokenState>(std::move(state)));
    version = (*reply)->getVersion();
    return OkStatus();
  }

  void SyncForever(const std::stop_token& stop) {
    std::mutex mutex;
    std::condition_variable_any never;
    std::unique_lock lock(mutex);
    bool was_current = version != 0;
    const auto interval = [] { return net::TokenStateInUse() == nullptr ? kFirstTokenSyncInterval : kTokenSyncInterval; };
    while (!never.wait_for(lock, stop, interval(), [&stop] { return stop.stop_requested(); })) {
      const Status synced = Sync();
      if (std::exchange(was_current, synced.ok()) && !synced.ok() && !stop.stop_requested())
        LOG(INFO) << "cannot update the list of revoked tokens, so the last one stays in use: " << synced;
    }
  }

  const Options options;
  RegistryConnection connection;
  uint64_t version = 0;
  std::jthread thread;
};

TokenFollower::TokenFollower(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
TokenFollower::~TokenFollower() = default;

std::unique_ptr<TokenFollower> TokenFollower::Start(Options options) {
  if (net::WireSecurity::InUse() == nullptr) return nullptr;
  if (options.needs_namenode) net::UseTokenState(nullptr);
  // The daemon's main thread waits for SIGTERM later on, which works only if no other thread takes it.
  sigset_t all, before;
  sigfillset(&all);
  ::pthread_sigmask(SIG_BLOCK, &all, &before);
  auto impl = std::make_unique<Impl>(std::move(options));
  (void)impl->Sync();  // A failure is retried by the thread.
  impl->thread = std::jthread([self = impl.get()](const std::stop_token& stop) { self->SyncForever(stop); });
  ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
  return std::unique_ptr<TokenFollower>(new TokenFollower(std::move(impl)));
}

Status RevokeToken(const std::vector<net::Endpoint>& namenodes, const net::Identity& token) {
  RegistryConnection connection(namenodes);
  const auto fill = [&token](auto request) { request.setId(net::ToText(token)); };
  return connection.leader.CallBlocking(kRevokeToken, fill, kTokenCommandCall).status();
}

Result<net::TokenState> FetchTokenState(const std::vector<net::Endpoint>& namenodes) {
  RegistryConnection connection(namenodes);
  const auto fill = [](auto) {};
  TUSK_ASSIGN(const auto reply, connection.leader.CallBlocking(kSyncTokens, fill, kTokenCommandCall));
  return net::ParseTokenState(reply->getState().cStr());
}

}  // namespace tusk::security
