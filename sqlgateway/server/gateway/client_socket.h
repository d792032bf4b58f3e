// The socket of a client, with TLS or without: does what is possible now, and says what to wait for (common/net/tls.h).
//
// Thread: the gateway's loop.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <memory>
#include <span>
#include <utility>

#include "common/net/tls.h"

namespace tusk::sql::gateway {

class ClientSocket {
 public:
  using Step = net::TlsStream::Step;
  using Wait = net::TlsStream::Wait;
  explicit ClientSocket(boost::asio::ip::tcp::socket socket);

  void BeginTls(std::shared_ptr<const net::TlsContext> context);
  bool encrypted() const { return tls_ != nullptr; }
  Step Read(std::span<char> out);
  Step Write(std::span<const char> data);
  // Calls `then` with an error code when that is possible which `wait` names.
  template <class Then>
  void Await(Wait wait, Then then) {
    using boost::asio::socket_base;
    // The socket does not become readable for bytes that were taken from it already.
    if (wait == Wait::kReadable && tls_ != nullptr && tls_->pending()) {
      return boost::asio::post(socket_.get_executor(), [then = std::move(then)] { then(boost::system::error_code()); });
    }
    socket_.async_wait(wait == Wait::kWritable ? socket_base::wait_write : socket_base::wait_read, std::move(then));
  }
  bool HasInput();  // that was not read yet
  // Whether the peer has closed its end, even if there is more to read before that.
  bool PeerHasGone();
  void Close();

  std::string address;  // the client's
  uint16_t port = 0;

 private:
  boost::asio::ip::tcp::socket socket_;
  std::unique_ptr<net::TlsStream> tls_;  // null: plain
};

}  // namespace tusk::sql::gateway
