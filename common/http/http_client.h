// A blocking HTTP/1.1 client, for the pages of Tusk's daemons, the HTTP sinks of streams, and WebHDFS.
//
// Errors: those of net::Socket and of ResponseParser. A response with any status code is a success. After an error a connection
//         is of no more use, and the server may or may not have acted on the request.
// Thread: one for each connection. Resolving a host name is not bounded by the timeouts.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "common/base/clock.h"
#include "common/base/result.h"
#include "common/http/client_message.h"
#include "common/http/tls_socket.h"
#include "common/net/endpoint.h"
#include "common/net/socket.h"

namespace tusk::http {

inline constexpr uint16_t kHttpsPort = 443;

struct ClientOptions {
  std::chrono::milliseconds connect_timeout{20'000};
  // The longest time for which the server may send or take nothing.
  std::chrono::milliseconds idle_timeout{20'000};
  // The longest time from connecting to the end of the last response, if there is one.
  std::optional<std::chrono::milliseconds> total_timeout = {};
  uint64_t max_body_bytes = 64 << 20;
  // In a secured cluster (common/net/wire_security.h), connects with TLS and this process's credentials.
  bool authenticate = false;
  // Sends the calling thread's trace context, if it has one, as the header traceparent.
  bool propagate_trace = false;
  // For callers that need only the status code: a response is accepted even if what follows its status line is malformed.
  bool only_status_matters = false;
  // A consumer gets only the body of a success, which then has no limit. Any other body is returned.
  bool streams_only_success = false;
};

struct ServerAndTarget {
  net::Endpoint server;
  std::string target;
};
// Splits "http://host:port/path?query". The port is 80 and the path is "/" unless the URL has them.
Result<ServerAndTarget> SplitHttpUrl(const std::string& url);

// A connection carries several requests, one after the other, if they ask for keep-alive.
class ClientConnection {
 public:
  // Receives the next part of a body, and returns whether to go on.
  using BodyConsumer = std::function<bool(std::string_view)>;
  // Passes the parts of a body to the function that it is given.
  using BodyProducer = std::function<Status(const std::function<Status(std::span<const std::byte>)>&)>;

  static Result<ClientConnection> Open(const net::Endpoint& server, const ClientOptions& options);
  // HTTPS to a server outside the cluster. The options must have no total timeout.
  static Result<ClientConnection> OpenTls(const net::Endpoint& server, Trust trust, const ClientOptions& options);

  // With a consumer, the body is passed to it and not returned. If the consumer stops early, the connection is of no more use.
  Result<ClientResponse> Send(ClientRequest request, const BodyConsumer& consumer = {});
  // Sends a body of unknown length. If the producer fails, the body is left unfinished, and its error is returned.
  Result<ClientResponse> Upload(ClientRequest request, const BodyProducer& producer);

  const net::Socket& socket() const { return socket_; }

 private:
  ClientConnection(net::Socket socket, std::string host, const ClientOptions& options, TimePoint opened);
  Status WriteRequest(ClientRequest& request);
  Result<ClientResponse> ReadResponse(const ClientRequest& request, const BodyConsumer& consumer);
  Result<ClientResponse> ReadRefusal(const ClientRequest& request, const Status& write_failure);
  Status ArmTimeout(const ClientRequest& request);
  void AwaitClose();

  net::Socket socket_;
  std::unique_ptr<TlsSocket> tls_;  // It takes the place of the socket.
  std::string host_;
  ClientOptions options_;
  TimePoint opened_;
  std::string buffer_;
};

// Sends one request on a connection of its own.
Result<ClientResponse> Fetch(const net::Endpoint& server, ClientRequest request, const ClientOptions& options);

// Gets a page from one of Tusk's daemons. A secured daemon redirects to HTTPS, so the request is then repeated with
// authentication. It goes to the same server, whatever the redirect names.
Result<ClientResponse> GetFromDaemon(const net::Endpoint& server, const std::string& target, ClientOptions options);

}  // namespace tusk::http
