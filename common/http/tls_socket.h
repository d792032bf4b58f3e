// A blocking TLS connection to a server outside the cluster, whose certificate and name are verified.
//
// Errors: kPermissionDenied: the certificate is not trusted; otherwise as net::Socket.
// Thread: one.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <span>
#include <string>

#include "common/net/socket.h"
#include "common/net/tls.h"

namespace tusk::http {

using Trust = std::shared_ptr<const net::TlsContext>;
// The certificates to trust, in a PEM file or as PEM text. If that is empty, the system's are trusted.
Result<Trust> TrustFile(const std::string& ca_file);
Result<Trust> TrustText(const std::string& pem);

class TlsSocket {
 public:
  static Result<std::unique_ptr<TlsSocket>> Connect(const net::Endpoint& server, Trust trust,
                                                    std::chrono::milliseconds connect_timeout,
                                                    std::chrono::milliseconds idle_timeout);
  // Returns 0 at the end.
  Result<size_t> Read(std::span<char> out);
  // kUnavailable: the server has ended the connection, and may have answered before.
  Status Write(std::string_view bytes);
  Status Ended(const std::string& during) const;

 private:
  TlsSocket(net::Endpoint server, net::Socket socket, Trust trust, std::chrono::milliseconds idle_timeout);
  Status Handshake();
  // Repeats a step of TLS until it has moved bytes, and returns their number, or 0 if the connection has ended.
  Result<size_t> Drive(const std::function<net::TlsStream::Step()>& step);

  const net::Endpoint server_;
  const std::chrono::milliseconds idle_timeout_;
  net::Socket socket_;
  net::TlsStream tls_;
};

}  // namespace tusk::http
