#include "mapreduce/shuffle/nonblocking_socket.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/sendfile.h>
#include <sys/socket.h>

#include <array>
#include <cerrno>

#include "common/base/try.h"
#include "common/net/local_socket.h"
#include "common/net/token_state.h"
#include "common/net/wire_security.h"

namespace tusk::mr {

NonblockingSocket::NonblockingSocket(net::Socket socket, bool is_local) : socket_(std::move(socket)), is_local_(is_local) {
  // With kBulk, every idle connection would keep its large buffers.
  if (!is_local) tls_ = net::WireSecurity::Secure(socket_.fd(), net::TlsStream::Side::kServer, net::TlsStream::Use::kMessages);
}

Result<size_t> NonblockingSocket::Read(std::span<char> out) {
  if (is_secured()) return FinishTlsStep(tls_->Read(out));
  const ssize_t got = ::recv(socket_.fd(), out.data(), out.size(), 0);
  if (got == 0) return Unavailable("connection closed by peer");
  return FinishSystemCall(got, /*is_write=*/false);
}

Result<size_t> NonblockingSocket::Write(std::span<const char> data) {
  if (is_secured()) return FinishTlsStep(tls_->Write(data));
  return FinishSystemCall(::send(socket_.fd(), data.data(), data.size(), MSG_NOSIGNAL), /*is_write=*/true);
}

Result<size_t> NonblockingSocket::SendFile(int file_fd, uint64_t offset, size_t length) {
  auto position = static_cast<off_t>(offset);
  const ssize_t sent = ::sendfile(socket_.fd(), file_fd, &position, length);
  if (sent == 0) return IoError("the file has no byte at " + std::to_string(offset) + ", within the range to send");
  return FinishSystemCall(sent, /*is_write=*/true);
}

Result<bool> NonblockingSocket::SendDescriptor(int file_fd) {
  waits_to_write_ = true;
  const Status sent = net::SendDescriptors(socket_, std::array{file_fd});
  // This is the code of EAGAIN.
  if (sent.code() == Code::kDeadlineExceeded) return false;
  TUSK_TRY(sent);
  return true;
}

void NonblockingSocket::SetCorked(bool is_corked) {
  const int value = is_corked ? 1 : 0;
  // A failure costs only speed.
  if (is_secured()) ::setsockopt(socket_.fd(), IPPROTO_TCP, TCP_CORK, &value, sizeof(value));
}

Result<size_t> NonblockingSocket::FinishTlsStep(net::TlsStream::Step step) {
  if (step.wait == net::TlsStream::Wait::kEnd) {
    if (tls_->failure().empty()) return Unavailable("connection closed by peer");
    return peer_ ? Corruption("the connection ended: " + tls_->failure()) : net::HandshakeFailed(*tls_, "the peer");
  }
  if (!peer_ && step.bytes > 0) {
    TUSK_ASSIGN(peer_, net::PeerOf(tls_->get()));
  }
  if (peer_) TUSK_TRY(net::CheckNotRevoked(*peer_));
  waits_to_write_ = step.wait == net::TlsStream::Wait::kWritable;
  return size_t{step.bytes};
}

Result<size_t> NonblockingSocket::FinishSystemCall(ssize_t result, bool is_write) {
  waits_to_write_ = is_write;
  if (result >= 0) return static_cast<size_t>(result);
  if (errno == EAGAIN || errno == EINTR) return size_t{0};
  return FromErrno(errno, is_write ? "cannot write to the connection" : "cannot read from the connection");
}

}  // namespace tusk::mr
