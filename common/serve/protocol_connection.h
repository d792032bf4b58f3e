// Moves bytes between a socket and its Protocol. All requests that have arrived are handled before one write sends the replies.
//
// Thread: its loop.
#pragma once

#include <boost/asio/posix/stream_descriptor.hpp>
#include <memory>

#include "common/net/tls.h"
#include "common/serve/protocol.h"

namespace tusk::serve {

class ProtocolConnection : public std::enable_shared_from_this<ProtocolConnection> {
 public:
  // It owns the descriptor. `tls` may be null.
  ProtocolConnection(asio::io_context& loop, int fd, std::shared_ptr<net::TlsStream> tls)
      : socket_(loop, fd), tls_(std::move(tls)) {}

  void Start(std::shared_ptr<Protocol> protocol);
  void Wake();
  void Tick(TimePoint now);
  void Close();
  // Null after Close.
  Protocol* protocol() const { return protocol_.get(); }

 private:
  void Read();
  void Write();
  void Await(net::TlsStream::Wait event);

  asio::posix::stream_descriptor socket_;
  std::shared_ptr<net::TlsStream> tls_;
  std::shared_ptr<Protocol> protocol_;
  std::string output_;
  size_t sent_ = 0;
  int ticks_after_end_ = 0;
  bool is_woken_ = false, awaits_readable_ = false, awaits_writable_ = false;
};

}  // namespace tusk::serve
