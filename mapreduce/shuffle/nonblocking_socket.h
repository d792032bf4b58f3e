// The server's end of a connection, whose calls never wait for the peer. It is secured if this process is, unless it is local.
//
// A call that moves 0 bytes must be repeated with the same data once the descriptor is ready; waits_to_write() says for what.
// Errors: kUnavailable when the peer has gone. Reads and writes fail once the peer's token has been revoked.
// Thread: one at a time.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>

#include "common/net/socket.h"
#include "common/net/tls.h"
#include "common/net/token.h"

namespace tusk::mr {

class NonblockingSocket {
 public:
  // The socket must be plain, and have O_NONBLOCK.
  NonblockingSocket(net::Socket socket, bool is_local);

  // The spans must not be empty.
  Result<size_t> Read(std::span<char> out);
  Result<size_t> Write(std::span<const char> data);
  // These two need a plain connection. SendDescriptor returns false if it must be repeated.
  Result<size_t> SendFile(int file_fd, uint64_t offset, size_t length);
  Result<bool> SendDescriptor(int file_fd);
  // While a secured connection is corked, its records share packets.
  void SetCorked(bool is_corked);

  bool waits_to_write() const { return waits_to_write_; }
  // Whether bytes have arrived that polling the descriptor would not show.
  bool has_buffered_input() const { return is_secured() && tls_->pending(); }
  bool is_local() const { return is_local_; }
  bool is_secured() const { return tls_ != nullptr; }
  // On a secured connection, the peer is known once bytes have been read.
  const std::optional<net::Identity>& peer() const { return peer_; }
  std::string PeerName() const { return socket_.PeerName(); }

 private:
  Result<size_t> FinishTlsStep(net::TlsStream::Step step);
  Result<size_t> FinishSystemCall(ssize_t result, bool is_write);

  net::Socket socket_;
  const bool is_local_;
  std::unique_ptr<net::TlsStream> tls_;
  std::optional<net::Identity> peer_;
  bool waits_to_write_ = false;
};

}  // namespace tusk::mr
