#include "common/security/token_registry.h"

#include <glog/logging.h>

#include <mutex>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/net/cancelled_token.h"
#include "common/net/token_state.h"
#include "common/net/wire_security.h"
#include "common/runtime/worker_pool.h"
#include "common/security/make_files.h"
#include "common/security/token_methods.h"
#include "common/storage/disk.h"

namespace tusk::security {

struct TokenRegistry::Impl {
  Impl(std::string path, Replication group) : file(std::move(path)), replication(std::move(group)) {}

  void Publish(net::TokenState next) {
    const std::lock_guard lock(mutex);
    state = std::make_shared<const net::TokenState>(std::move(next));
    version = SecureRandom64() | 1;
    net::UseTokenState(state);
  }

  std::shared_ptr<const net::TokenState> Current() {
    const std::lock_guard lock(mutex);
    return state;
  }

  // The group's log has the text, so it takes effect even if it cannot be stored.
  void Replace(const std::string& text) {
    if (text == net::ToText(*state)) return;
    auto next = net::ParseTokenState(text);
    const Status stored = next.ok() ? Store(*next) : next.status();
    LOG_IF(WARNING, !stored.ok()) << "cannot keep the leader's list of revoked tokens: " << stored;
    if (next.ok()) Publish(*std::move(next));
  }

  Status Store(const net::TokenState& next) const { return WriteFileDurably(file, net::ToText(next), 0600); }

  Status Load(bool has_secret) {
    const auto text = storage::ReadFile(storage::Disk::Posix(), file, net::TokenState::kMaxTextBytes);
    if (!text.ok() && text.status().code() != Code::kNotFound) return text.status();
    auto loaded = text.ok() ? net::ParseTokenState(*text) : Result<net::TokenState>(net::TokenState{});
    if (!loaded.ok()) {
      return Corruption("cannot read the revoked tokens in " + file + ": " + loaded.status().message() +
                        "; restore the file from a backup, or delete it and revoke the tokens again");
    }
    if (!has_secret && !loaded->job_key) {
      loaded->job_key = RandomKey();
      TUSK_TRY(Store(*loaded));
    }
    Publish(*std::move(loaded));
    return OkStatus();
  }

  Status Revoke(std::string_view id) {
    TUSK_ASSIGN(const net::Identity identity, net::ParseIdentity(id));
    if (identity.daemon()) return InvalidArgument("daemons have no token to revoke; replace the secret instead");
    net::TokenState next = *state;
    net::DropExpiredCancellations(next, net::SecondsNow());
    next.revoked.insert(net::ToText(identity));
    // Any user can cancel tokens, and must not keep an administrator from revoking one.
    if (net::IsCancellation(identity) && next.revoked.size() > net::TokenState::kMaxRevoked / 2)
      return FailedPrecondition("too many tokens are cancelled; this one stays valid until it expires");
    if (next.revoked.size() > net::TokenState::kMaxRevoked)
      return FailedPrecondition("the list of revoked tokens is full; replace the secret and delete " + file);
    TUSK_TRY(Store(next).WithContext("the token was not revoked"));
    Publish(std::move(next));
    LOG(INFO) << "revoked the token " << net::ToText(identity);
    return OkStatus();
  }

  // The JobTracker repeats this list, so it takes effect even if it cannot be stored.
  // Returns whether it has changed.
  bool SetJobs(net::RunningJobs jobs) {
    if (jobs == state->jobs) return false;
    net::TokenState next = *state;
    next.jobs = std::move(jobs);
    if (const Status stored = Store(next); !stored.ok()) {
      LOG_EVERY_N(WARNING, 100) << stored;
    }
    Publish(std::move(next));
    return true;
  }

  Task<Status> ServeSync(wire::SyncTokensRequest::Reader request, wire::SyncTokensReply::Builder reply) {
    TUSK_CO_ASSIGN(const uint64_t term, co_await replication.confirm_lead());
    bool changed = false;
    net::RunningJobs jobs;
    jobs.newest = request.getNewestJob();
    for (const int64_t serial : request.getRunningJobs()) jobs.serials.insert(serial);
    uint64_t known = request.getVersion();
    std::string text;
    const Status status = co_await thread.Run([this, &jobs, &known, &text, &changed] {
      if (jobs.newest != 0) changed = SetJobs(std::move(jobs));
      if (std::exchange(known, version) != version) text = net::ToText(*state);
      return OkStatus();
    });
    if (changed) {
      TUSK_CO_TRY(co_await replication.publish(term));
    }
    reply.setVersion(known);
    reply.setState(text);
    co_return status;
  }

  Task<Status> ServeRevoke(std::string id) {
    TUSK_CO_ASSIGN(const uint64_t term, co_await replication.confirm_lead());
    Status revoked = co_await thread.Run([this, &id] { return Revoke(id); });
    TUSK_CO_TRY(std::move(revoked));
    co_return co_await replication.publish(term);
  }

  const std::string file;
  const Replication replication;
  std::mutex mutex;  // Only the registry's thread changes the state, and it reads the state without this.
  std::shared_ptr<const net::TokenState> state;
  uint64_t version = 0;
  WorkerPool thread{{"tokens", 1, 65'536}};
};

TokenRegistry::TokenRegistry(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
TokenRegistry::~TokenRegistry() = default;

std::string TokenRegistry::Text() const { return net::ToText(*impl_->Current()); }

void TokenRegistry::Replace(std::string text) {
  impl_->thread.Submit([self = impl_.get(), text = std::move(text)] { self->Replace(text); });
}

bool TokenRegistry::holds_key() const { return impl_->Current()->job_key.has_value(); }

Result<std::unique_ptr<TokenRegistry>> TokenRegistry::Open(const std::string& directory, rpc::Server& server,
                                                           Replication replication) {
  const net::WireSecurity* const security = net::WireSecurity::InUse();
  if (security == nullptr) return std::unique_ptr<TokenRegistry>();
  auto impl = std::make_unique<Impl>(directory + "/tokens", std::move(replication));
  TUSK_TRY(impl->Load(security->secret().has_value()));
  server.Handle(kSyncTokens, [self = impl.get()](const rpc::CallContext&, auto request, auto reply) {
    return self->ServeSync(request, reply);
  });
  server.Handle(kRevokeToken, [self = impl.get()](const rpc::CallContext&, auto request, auto) {
    return self->ServeRevoke(request.getId().cStr());
  });
  return std::unique_ptr<TokenRegistry>(new TokenRegistry(std::move(impl)));
}

}  // namespace tusk::security
