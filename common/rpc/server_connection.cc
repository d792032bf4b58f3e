#include <glog/logging.h>

#include "common/base/try.h"
#include "common/net/token_state.h"
#include "common/net/wire_security.h"
#include "common/observe/logging.h"
#include "common/rpc/server_impl.h"

namespace tusk::rpc {
namespace {

// A peer that asks and never reads the answers: no further request is taken while this much waits to be written.
constexpr size_t kMaxUnwrittenBytes = 16u << 20;

}  // namespace

ServerConnection::ServerConnection(TcpSocket socket, std::shared_ptr<Server::Impl> server)
    : Connection(std::move(socket), net::TlsStream::Side::kServer),
      server_(std::move(server)),
      peer_host_(peer_name().substr(0, peer_name().rfind(':'))) {}

Status ServerConnection::OnFrame(const FrameHeader& header, kj::Array<capnp::word> body) {
  if ((header.flags & kReply) != 0) return Corruption("a reply came to a server");
  if ((header.flags & kKeepalive) != 0) {
    FrameHeader answer;
    answer.flags = kKeepalive | kReply;
    answer.request_id = header.request_id;
    answer.trace = header.trace;
    SendBare(answer);
    return OkStatus();
  }
  ++in_flight_;
  if (plain_) {
    server_->ReplyError(*this, header,
                        Status(Code::kPermissionDenied,
                               server_->options.name + " at port " + std::to_string(server_->port) +
                                   " talks to secured peers alone; give this program the cluster's security.* settings, or a "
                                   "token (security.token_file)"));
    RequestEnded();
    return OkStatus();
  }
  if (const Status valid = identity() != nullptr ? net::CheckNotRevoked(*identity()) : OkStatus(); !valid.ok()) {
    server_->ReplyError(*this, header, valid);
    RequestEnded();
    return OkStatus();
  }
  server_->Dispatch(std::static_pointer_cast<ServerConnection>(shared_from_this()), header, std::move(body));
  return OkStatus();
}

Status ServerConnection::OnSecured(const net::TlsStream& stream) {
  TUSK_ASSIGN(identity_, net::PeerOf(stream.get()));
  return OkStatus();
}

void ServerConnection::OnFirstBytes(std::string_view received) {
  if (!server_->adopt_other || !received.starts_with(server_->other_magic)) return;
  const int fd = Release();
  server_->connections.erase(std::static_pointer_cast<ServerConnection>(shared_from_this()));
  if (fd >= 0) server_->adopt_other(fd, received);
}

void ServerConnection::OnClosed(const Status& why) {
  if (why.code() == Code::kCorruption || why.code() == Code::kPermissionDenied) {
    LOG(WARNING) << server_->options.name << ": closed the connection of " << peer_name() << ": " << why.message();
  } else {
    VLOG(1) << observe::kDebug << server_->options.name << ": " << peer_name() << ": " << why.message();
  }
  if (!server_->shutting) server_->connections.erase(std::static_pointer_cast<ServerConnection>(shared_from_this()));
}

bool ServerConnection::MayTakeMore() const {
  return in_flight_ < server_->options.max_in_flight && unwritten() < kMaxUnwrittenBytes;
}

void ServerConnection::RequestEnded() {
  --in_flight_;
  Continue();
}

}  // namespace tusk::rpc
