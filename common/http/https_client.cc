#include "common/http/https_client.h"

#include <algorithm>

#include "common/base/try.h"

namespace tusk::http {

Result<ServerAndTarget> SplitHttpsUrl(const std::string& url) {
  constexpr std::string_view kScheme = "https://";
  if (!url.starts_with(kScheme)) return InvalidArgument("\"" + url + "\" is not an https:// address");
  const size_t path = std::min(url.find_first_of("/?", kScheme.size()), url.size());
  TUSK_ASSIGN(net::Endpoint server, net::ParseEndpoint(url.substr(kScheme.size(), path - kScheme.size()), kHttpsPort));
  return ServerAndTarget{std::move(server), (url[path] == '/' ? "" : "/") + url.substr(path)};
}

Result<std::unique_ptr<HttpsClient>> HttpsClient::Make(net::Endpoint server, const std::string& ca_file,
                                                       const ClientOptions& options) {
  TUSK_ASSIGN(Trust context, TrustFile(ca_file));
  return std::unique_ptr<HttpsClient>(new HttpsClient(std::move(server), std::move(context), options));
}

Result<ClientResponse> HttpsClient::Send(ClientRequest request) {
  request.keep_alive = true;
  while (true) {
    const bool is_reused = connection_.has_value();
    if (!is_reused) {
      TUSK_ASSIGN(connection_, ClientConnection::OpenTls(server_, trust_, options_));
    }
    Result<ClientResponse> response = connection_->Send(request);
    if (!response.ok() || !response->keep_alive) connection_.reset();
    if (response.ok() || !is_reused) return response;
  }
}

}  // namespace tusk::http
