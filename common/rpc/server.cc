#include "common/rpc/server.h"

#include <glog/logging.h>

#include "common/base/try.h"
#include "common/net/socket_address.h"
#include "common/rpc/refusal.h"
#include "common/rpc/server_impl.h"

namespace tusk::rpc {

Server::Server(LoopThread& loop, Options options) : impl_(std::make_shared<Impl>(loop, std::move(options))) {}

Server::~Server() { Stop(); }

Status CheckUser(const CallContext& call, std::string_view user) {
  if (call.identity == nullptr || call.identity->daemon() || call.identity->user == user) return OkStatus();
  return Status(Code::kPermissionDenied, "the request says that it comes from " + std::string(user) + ", but the connection is " +
                                             call.identity->user + "'s; use a token of that user, or leave the name out");
}

void Server::HandleRaw(uint16_t method, std::string name, RawHandler handler, Callers callers) {
  CHECK(!impl_->started) << "methods are registered before the server starts";
  CHECK_NE(method, 0) << "method 0 belongs to keepalives";
  const bool fresh = impl_->methods.emplace(method, Impl::Method{name, callers, std::move(handler)}).second;
  CHECK(fresh) << "method " << method << " (" << name << ") is registered twice";
}

void Server::HandleOthers(Status refusal) { impl_->refusal_of_others = std::move(refusal); }

void Server::HandOver(std::string magic, Adopter adopt, net::RefusalWriter refuse) {
  CHECK(!impl_->started) << "the other protocol is registered before the server starts";
  impl_->other_magic = std::move(magic);
  impl_->adopt_other = std::move(adopt);
  impl_->refuse_other = std::move(refuse);
}

Status Server::Start(const net::Endpoint& local) {
  constexpr int kBacklog = 512;
  impl_->rules = net::OwnProtocolRules(
      [magic = impl_->other_magic, other = impl_->refuse_other](std::string_view received, const Status& why) {
        return other && received.starts_with(magic) ? other(received, why) : RefuseRequests(received, why);
      });
  TUSK_ASSIGN(const net::ListeningSocket listening, net::OpenListeningSocket(local, kBacklog, impl_->rules));
  impl_->started = true;
  impl_->port = listening.port;
  impl_->loop.CallBlocking([impl = impl_, listening] { impl->Open(listening.fd, listening.port); });
  return OkStatus();
}

uint16_t Server::port() const { return impl_->port; }

void Server::Stop() {
  if (!impl_->started) return;
  impl_->loop.CallBlocking([impl = impl_] { impl->Shut(); });
  impl_->tasks.CancelAndWait();
  // One more round: what the last handlers posted has run when Stop returns. Runners are left only if they never started.
  impl_->loop.CallBlocking([impl = impl_] {
    impl->connections.clear();
    impl->runners.clear();
  });
}

}  // namespace tusk::rpc
