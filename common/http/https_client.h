// A blocking HTTPS client for servers outside the cluster. It verifies the server's certificate and name, and keeps its
// connection for the next request.
//
// Errors: kPermissionDenied: the certificate is not trusted; otherwise as http_client.h. A request that fails on a connection that
//         was used before is sent once more on a new one, so it must be safe to repeat.
// Thread: one.
#pragma once

#include <memory>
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
  HttpsClient(net::Endpoint server, std::shared_ptr<const net::TlsContext> context, const ClientOptions& options)
      : server_(std::move(server)), context_(std::move(context)), options_(options) {}
  Status Connect();
  Result<ClientResponse> Exchange(std::string_view request, bool is_head_request);

  const net::Endpoint server_;
  const std::shared_ptr<const net::TlsContext> context_;
  const ClientOptions options_;
  std::unique_ptr<TlsSocket> tls_;
};

}  // namespace tusk::http
