// The bytes of an HTTP connection: as they are, or in TLS. What Beast and Asio ask of a stream. Internal to common/http.
//
// Buffers and handlers lose their types here: else sockets, timeouts and TLS are compiled anew for each place that reads or writes.
// Thread: the I/O thread.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/beast/core/tcp_stream.hpp>
#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace tusk::http {

class SessionStream {
 public:
  using executor_type = boost::beast::tcp_stream::executor_type;
  using Done = std::function<void(boost::system::error_code error, size_t bytes)>;

  explicit SessionStream(boost::asio::ip::tcp::socket socket) : tcp_(std::move(socket)) {}

  executor_type get_executor() { return tcp_.get_executor(); }
  boost::asio::ip::tcp::socket& socket() { return tcp_.socket(); }
  void expires_after(std::chrono::steady_clock::duration time) { tcp_.expires_after(time); }
  void expires_never() { tcp_.expires_never(); }
  void close() { tcp_.close(); }

  // From here on all is in TLS; `came` holds the first bytes of it. The connection object is taken over.
  void Secure(SSL* connection, boost::asio::const_buffer came, Done done);
  // The peer hears that nothing follows; at once where there is no TLS.
  void SayEnd(std::function<void(boost::system::error_code)> done);
  const SSL* tls() { return tls_ ? tls_->native_handle() : nullptr; }

  template <class Buffer, class Handler>
  void async_read_some(const Buffer& buffer, Handler&& handler) {
    ReadSome(buffer, Copyable(std::forward<Handler>(handler)));
  }
  template <class Buffers, class Handler>
  void async_write_some(const Buffers& buffers, Handler&& handler) {
    // The handler may own the sequence, which moves with it.
    Pieces pieces(boost::asio::buffer_sequence_begin(buffers), boost::asio::buffer_sequence_end(buffers));
    WriteSome(pieces, Copyable(std::forward<Handler>(handler)));
  }

 private:
  using Pieces = std::vector<boost::asio::const_buffer>;

  // The socket under TLS, whose reads and writes pass through the same two functions.
  struct Plain {
    using executor_type = SessionStream::executor_type;
    using lowest_layer_type = boost::asio::ip::tcp::socket;

    executor_type get_executor() { return stream.get_executor(); }
    lowest_layer_type& lowest_layer() { return stream.socket(); }
    template <class Handler>
    void async_read_some(boost::asio::mutable_buffer buffer, Handler&& handler) {
      stream.tcp_.async_read_some(buffer, Copyable(std::forward<Handler>(handler)));
    }
    template <class Handler>
    void async_write_some(boost::asio::const_buffer buffer, Handler&& handler) {
      stream.tcp_.async_write_some(Pieces{buffer}, Copyable(std::forward<Handler>(handler)));
    }

    SessionStream& stream;
  };

  // Beast's handlers can only be moved.
  template <class Handler>
  static Done Copyable(Handler handler) {
    return [held = std::make_shared<Handler>(std::move(handler))](boost::system::error_code error, size_t bytes) {
      (*held)(error, bytes);
    };
  }

  void ReadSome(boost::asio::mutable_buffer buffer, Done done);
  void WriteSome(const Pieces& pieces, Done done);

  boost::beast::tcp_stream tcp_;
  std::optional<boost::asio::ssl::stream<Plain>> tls_;
};

}  // namespace tusk::http
