#include "sqlgateway/server/gateway/client_socket.h"

#include <poll.h>

#include <boost/asio/buffer.hpp>

namespace tusk::sql::gateway {
namespace {

ClientSocket::Step ToStep(size_t bytes, const boost::system::error_code& error, ClientSocket::Wait wait) {
  if (!error) return {bytes};
  const bool later = error == boost::asio::error::would_block || error == boost::asio::error::try_again;
  return {0, later ? wait : ClientSocket::Wait::kEnd};
}

}  // namespace

ClientSocket::ClientSocket(boost::asio::ip::tcp::socket socket) : socket_(std::move(socket)) {
  boost::system::error_code error;
  socket_.non_blocking(true, error);
  socket_.set_option(boost::asio::ip::tcp::no_delay(true), error);
  socket_.set_option(boost::asio::socket_base::keep_alive(true), error);  // a machine that is gone says nothing by itself
  const auto peer = socket_.remote_endpoint(error);
  if (error) return;
  address = peer.address().to_string();
  port = peer.port();
}

void ClientSocket::BeginTls(std::shared_ptr<const net::TlsContext> context) {
  tls_ = std::make_unique<net::TlsStream>(std::move(context), socket_.native_handle());
}

ClientSocket::Step ClientSocket::Read(std::span<char> out) {
  if (tls_ != nullptr) return tls_->Read(out);
  boost::system::error_code error;
  const size_t size = socket_.read_some(boost::asio::buffer(out.data(), out.size()), error);
  return ToStep(size, error, Wait::kReadable);
}

ClientSocket::Step ClientSocket::Write(std::span<const char> data) {
  if (tls_ != nullptr) return tls_->Write(data);
  boost::system::error_code error;
  const size_t size = socket_.write_some(boost::asio::buffer(data.data(), data.size()), error);
  return ToStep(size, error, Wait::kWritable);
}

bool ClientSocket::HasInput() {
  pollfd look{socket_.native_handle(), POLLIN, 0};
  return ::poll(&look, 1, 0) > 0;
}

bool ClientSocket::PeerHasGone() {
  pollfd look{socket_.native_handle(), POLLRDHUP, 0};
  return ::poll(&look, 1, 0) > 0;
}

void ClientSocket::Close() {
  if (tls_ != nullptr) tls_->End();
  boost::system::error_code error;
  socket_.shutdown(boost::asio::socket_base::shutdown_both, error);
  socket_.close(error);
}

}  // namespace tusk::sql::gateway
