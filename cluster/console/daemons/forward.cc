#include "cluster/console/daemons/forward.h"

#include <algorithm>
#include <optional>

#include "cluster/console/daemons/directory.h"
#include "common/base/try.h"
#include "common/http/url.h"
#include "common/net/scoped_credentials.h"
#include "common/text/ascii.h"

namespace tusk::console {
namespace {

constexpr std::chrono::milliseconds kForwardConnectTimeout{1'500}, kPageTimeout{10'000}, kTransferTimeout{120'000};
constexpr size_t kUploadPieceBytes = 256 << 10;

Result<http::ClientConnection> ConnectAsUser(const Daemon& daemon, const Caller& caller, std::chrono::milliseconds timeout) {
  std::optional<net::ScopedCredentials> scope;
  TUSK_ASSIGN(auto credentials, CredentialsOf(caller));
  if (credentials != nullptr) scope.emplace(std::move(credentials));
  return http::ClientConnection::Open(
      daemon.pages,
      {.connect_timeout = kForwardConnectTimeout, .idle_timeout = timeout, .authenticate = true, .streams_only_success = true});
}

// Whatever a file contains, it is never a page of the console.
http::Response WebHdfsResponse(int status, std::string content_type, std::string body) {
  return {status,
          std::move(content_type),
          {{"Cache-Control", "no-store"}, {"Content-Security-Policy", "default-src 'none'; sandbox"}},
          std::move(body)};
}

Result<http::ClientResponse> UploadBody(http::Exchange& exchange, http::ClientConnection& connection,
                                        http::ClientRequest request) {
  return connection.Upload(std::move(request), [&](const auto& write) -> Status {
    std::vector<std::byte> piece(kUploadPieceBytes);
    while (true) {
      TUSK_ASSIGN(const size_t got, exchange.Read(piece));
      if (got == 0) return OkStatus();
      TUSK_TRY(write(std::span(piece).first(got)));
    }
  });
}

Status PassWebHdfs(http::Exchange& exchange, http::ClientConnection& connection, const Caller& caller) {
  const http::Request& request = exchange.request();
  // The NameNode would judge the console's address, and derive a token from the one that the console has made.
  for (const auto& [name, value] : request.query) {
    const bool fetches_token = text::EqualsIgnoreCase(name, "op") && text::EqualsIgnoreCase(value, "GETDELEGATIONTOKEN");
    if (!caller.token.empty() && (fetches_token || (text::EqualsIgnoreCase(name, "doas") && !value.empty())))
      return exchange.Answer(
          http::Response::Error(403, "the console passes on neither doas nor GETDELEGATIONTOKEN; ask a NameNode"));
  }
  auto query = request.query;
  std::erase_if(query, [](const auto& one) { return text::EqualsIgnoreCase(one.first, "user.name"); });
  if (caller.token.empty() || caller.is_daemon) query.emplace("user.name", caller.user);
  const bool is_download = request.method == "GET" && std::ranges::any_of(query, [](const auto& one) {
                             return text::EqualsIgnoreCase(one.first, "op") && text::EqualsIgnoreCase(one.second, "OPEN");
                           });
  http::ClientRequest forwarded{.method = request.method, .target = EncodeTarget(request.path, query)};
  bool has_begun = false;
  const http::ClientConnection::BodyConsumer pass_on = [&](std::string_view piece) {
    if (!std::exchange(has_begun, true) &&
        !exchange.Begin(WebHdfsResponse(200, "application/octet-stream", ""), std::nullopt).ok())
      return false;
    return exchange.Write(std::as_bytes(std::span(piece))).ok();
  };
  TUSK_ASSIGN(http::ClientResponse response, exchange.has_body()
                                                 ? UploadBody(exchange, connection, std::move(forwarded))
                                                 : connection.Send(std::move(forwarded), is_download ? pass_on : nullptr));
  if (has_begun) return OkStatus();
  const char* const type = response.body.starts_with('{') ? "application/json" : "application/octet-stream";
  http::Response answer = WebHdfsResponse(response.status, type, std::move(response.body));
  // The NameNode redirects a transfer to itself, and the client must stay with the console.
  if (const size_t path = response.location.find("/webhdfs/v1"); response.status == 307 && path != std::string::npos)
    answer.headers["Location"] = response.location.substr(path);
  return exchange.Answer(std::move(answer));
}

}  // namespace

Result<std::shared_ptr<const net::WireSecurity>> CredentialsOf(const Caller& caller) {
  if (net::WireSecurity::InUse() == nullptr || caller.is_daemon) return std::shared_ptr<const net::WireSecurity>();
  net::WireSecurity::Credentials credentials;
  TUSK_ASSIGN(credentials.token, net::ParseToken(caller.token));
  return net::WireSecurity::Make(credentials);
}

std::string EncodeTarget(const std::string& path, const std::multimap<std::string, std::string>& query) {
  std::string target = http::PercentEncode(path, "/");
  char separator = '?';
  for (const auto& [name, value] : query)
    target += std::exchange(separator, '&') + http::PercentEncode(name, "") + "=" + http::PercentEncode(value, "");
  return target;
}

Result<http::ClientResponse> GetAsUser(const std::vector<Daemon>& daemons, const std::string& target, const Caller& caller) {
  std::string failure;
  for (const Daemon& daemon : daemons) {
    auto connection = ConnectAsUser(daemon, caller, kPageTimeout);
    auto response = connection.ok() ? connection->Send({.target = target}) : Result<http::ClientResponse>(connection.status());
    if (response.ok() && response->status != 307 && response->status != 503) return response;
    if (!failure.empty()) continue;
    failure = response.ok() ? daemon.name + " cannot serve this now: " + response->body
                            : DescribeSilentDaemon(daemon, response.status().message());
  }
  return Unavailable(failure);
}

void ForwardWebHdfs(http::Exchange& exchange, const std::vector<Daemon>& namenodes, const Caller& caller) {
  std::string failure;
  for (const Daemon& namenode : namenodes) {
    auto connection = ConnectAsUser(namenode, caller, kTransferTimeout);
    if (!connection.ok()) {
      if (failure.empty()) failure = DescribeSilentDaemon(namenode, connection.status().message());
      continue;
    }
    const Status passed = PassWebHdfs(exchange, *connection, caller);
    if (passed.ok()) return;
    failure = "the request to " + namenode.name + " broke off, and may or may not have taken effect: " + passed.message();
    break;
  }
  // If a download has begun, this ends the connection instead, so that the browser does not take a part for the whole file.
  static_cast<void>(exchange.Answer(http::Response::Error(503, failure)));
}

}  // namespace tusk::console
