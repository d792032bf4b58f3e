#include "common/http/session_stream.h"

namespace tusk::http {

void SessionStream::Secure(SSL* connection, boost::asio::const_buffer came, Done done) {
  tls_.emplace(Plain{*this}, connection);
  tls_->async_handshake(boost::asio::ssl::stream_base::server, came, std::move(done));
}

void SessionStream::SayEnd(std::function<void(boost::system::error_code)> done) {
  if (tls_) return tls_->async_shutdown(std::move(done));
  boost::system::error_code error;
  socket().shutdown(boost::asio::ip::tcp::socket::shutdown_send, error);
  done(error);
}

void SessionStream::ReadSome(boost::asio::mutable_buffer buffer, Done done) {
  if (tls_) return tls_->async_read_some(buffer, std::move(done));
  tcp_.async_read_some(buffer, std::move(done));
}

void SessionStream::WriteSome(const Pieces& pieces, Done done) {
  if (tls_) return tls_->async_write_some(pieces, std::move(done));
  tcp_.async_write_some(pieces, std::move(done));
}

}  // namespace tusk::http
