#include "common/http/https_client.h"

#include <algorithm>
#include <array>

#include "common/base/try.h"

namespace tusk::http {
namespace {

constexpr uint16_t kHttpsPort = 443;

}  // namespace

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
  TUSK_ASSIGN(const std::string bytes, SerializeRequest(request, server_.port == kHttpsPort ? server_.host : server_.ToString()));
  while (true) {
    const bool is_reused = tls_ != nullptr;
    const Status connected = is_reused ? OkStatus() : Connect();
    Result<ClientResponse> response =
        connected.ok() ? Exchange(bytes, request.method == "HEAD") : Result<ClientResponse>(connected);
    if (!response.ok()) tls_.reset();
    if (response.ok() || !is_reused) return response;
  }
}

Status HttpsClient::Connect() {
  TUSK_ASSIGN(tls_, TlsSocket::Connect(server_, context_, options_.connect_timeout, options_.idle_timeout));
  return OkStatus();
}

Result<ClientResponse> HttpsClient::Exchange(std::string_view request, bool is_head_request) {
  Status written = tls_->Write(request);
  if (!written.ok() && written.code() != Code::kUnavailable) return written;
  // A server may answer and close before it has taken a request that is too large, so its answer is read in any case.
  ResponseParser parser(options_.max_body_bytes, is_head_request);
  std::array<char, 16 << 10> buffer{};
  bool is_reusable = written.ok();
  while (!parser.done()) {
    TUSK_ASSIGN(const size_t bytes, tls_->Read(buffer));
    if (bytes == 0 && parser.response().status == 0) return written.ok() ? tls_->Ended("the wait for the response") : written;
    TUSK_TRY(bytes == 0 ? parser.Finish() : parser.Add({buffer.data(), bytes}));
    is_reusable = is_reusable && bytes > 0;
  }
  if (!is_reusable) tls_.reset();
  return std::move(parser.response());
}

}  // namespace tusk::http
