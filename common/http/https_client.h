// Keeps a ClientConnection with TLS to a server outside the cluster for the next request, and opens it again when necessary.
//
// Errors: kPermissionDenied: the certificate is not trusted; otherwise as http_client.h. A request that fails on a connection that
//         was used before is sent once more on a new one, so it must be safe to repeat.
// Thread: one.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "common/http/http_client.h"
#include "common/http/tls_socket.h"

namespace tusk::http {

// Splits "https://host:port/path?query". The port is 443 and the path is "/" unless the URL has them.
Result<ServerAndTarget> SplitHttpsUrl(const std::string& url);

class HttpsClient {
 public:
  // `ca_file` has the certificates to trust, as PEM. If it is empty, the system's are trusted. Of the options, the timeouts for
  // connecting and for idleness and the limit of the body apply.
  static Result<std::unique_ptr<HttpsClient>> Make(net::Endpoint server, const std::string& ca_file,
                                                   const ClientOptions& options);

  Result<ClientResponse> Send(ClientRequest request);

 private:
  HttpsClient(net::Endpoint server, Trust trust, const ClientOptions& options)
      : server_(std::move(server)), trust_(std::move(trust)), options_(options) {}

  const net::Endpoint server_;
  const Trust trust_;
  const ClientOptions options_;
  std::optional<ClientConnection> connection_;
};

}  // namespace tusk::http
