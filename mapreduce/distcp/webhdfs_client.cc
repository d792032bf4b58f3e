#include "mapreduce/distcp/webhdfs_client.h"

#include <algorithm>
#include <thread>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/http/https_client.h"
#include "common/http/url.h"
#include "common/rpc/backoff.h"
#include "mapreduce/distcp/webhdfs_replies.h"

namespace tusk::mr::distcp {
namespace {

constexpr std::string_view kWebHdfsPrefix = "/webhdfs/v1";
constexpr int kHttpTemporaryRedirect = 307;
constexpr std::chrono::seconds kFailoverTimeout{10};
// Servers close idle connections later than this.
constexpr std::chrono::seconds kMaxIdleTime{2};

// A DataNode sends nothing while it computes the checksum of a large file.
constexpr http::ClientOptions kWebHdfsHttpOptions{
    .idle_timeout = std::chrono::minutes(5), .max_body_bytes = 256 * kMiB, .streams_only_success = true};

bool IsHttpSuccess(int status) { return status / 100 == 2; }

// An unknown host is kNotFound for a socket, which callers would take for a missing file.
Result<http::ClientConnection> ConnectToWebHdfs(const net::Endpoint& server, const http::Trust& trust) {
  auto connection = trust ? http::ClientConnection::OpenTls(server, trust, kWebHdfsHttpOptions)
                          : http::ClientConnection::Open(server, kWebHdfsHttpOptions);
  if (connection.status().code() == Code::kPermissionDenied)
    return Status(Code::kPermissionDenied, connection.status().message() + " with --ca-file");
  if (!connection.ok()) return Unavailable(connection.status().message());
  return connection;
}

// HDFS normalizes the path in a redirect to Unicode's NFC, which makes it the name of another file. So the path that was asked
// for takes its place.
Result<http::ServerAndTarget> DataNodeOf(const http::ClientResponse& redirect, const WebHdfsRequest& request, bool uses_tls) {
  const std::string without_token = redirect.location.substr(0, redirect.location.find('?'));
  if (!without_token.starts_with(uses_tls ? "https://" : "http://"))
    return IoError("the server redirects to " + without_token + "; write swebhdfs:// for HTTPS, and webhdfs:// for HTTP");
  TUSK_ASSIGN(http::ServerAndTarget datanode,
              uses_tls ? http::SplitHttpsUrl(redirect.location) : http::SplitHttpUrl(redirect.location));
  if (std::ranges::all_of(request.path, [](char byte) { return static_cast<unsigned char>(byte) < 0x80; })) return datanode;
  const size_t prefix = datanode.target.find(kWebHdfsPrefix), query = datanode.target.find('?');
  if (prefix >= query) return IoError("the redirect for " + request.path + " is not a URL of WebHDFS: " + without_token);
  const size_t path = prefix + kWebHdfsPrefix.size();
  datanode.target.replace(path, query - path, http::PercentEncode(request.path, "/"));
  return datanode;
}

}  // namespace

Result<http::ClientConnection> WebHdfsClient::TakeConnection(size_t server) {
  {
    const std::lock_guard lock(mutex_);
    const TimePoint oldest = Clock::System().Now() - kMaxIdleTime;
    std::erase_if(idle_, [&](const IdleConnection& idle) { return idle.server != server || idle.since < oldest; });
    if (!idle_.empty()) {
      http::ClientConnection connection = std::move(idle_.back().connection);
      idle_.pop_back();
      return connection;
    }
  }
  return ConnectToWebHdfs(servers_[server], trust_);
}

Result<http::ClientResponse> WebHdfsClient::AskActiveNameNode(const WebHdfsRequest& request, const Consumer& consumer) {
  std::string target =
      std::string(kWebHdfsPrefix) + http::PercentEncode(request.path, "/") + "?op=" + request.operation + "&" + credential_;
  for (const auto& [name, value] : request.parameters) target += "&" + name + "=" + http::PercentEncode(value, "");
  bool consumed = false, stopped = false;
  const Consumer watched = [&](std::string_view bytes) {
    consumed = true;
    stopped = !consumer(bytes);
    return !stopped;
  };
  const TimePoint deadline = Clock::System().Now() + kFailoverTimeout;
  rpc::Backoff backoff(std::chrono::milliseconds(2), std::chrono::seconds(1), SecureRandom64());
  for (size_t server = active_;; server = (server + 1) % servers_.size()) {
    auto connection = TakeConnection(server);
    Status failure = connection.status();
    if (connection.ok()) {
      auto response =
          connection->Send({.method = request.method, .target = target, .keep_alive = true}, consumer ? watched : nullptr);
      // After a lost reply, a change may have been made, and a sink may have taken bytes.
      if (!response.ok() && (request.method != "GET" || consumed)) return response;
      if (response.ok() && !stopped && response->keep_alive) {
        const std::lock_guard lock(mutex_);
        idle_.push_back({*std::move(connection), server, Clock::System().Now()});
      }
      if (response.ok() && (IsHttpSuccess(response->status) || response->status == kHttpTemporaryRedirect)) {
        active_ = server;
        return response;
      }
      failure = response.ok() ? ParseErrorReply(response->status, response->body) : response.status();
    }
    if (!IsRetryable(failure.code())) return failure;
    if (Clock::System().Now() > deadline) {
      return Unavailable("no active NameNode answers WebHDFS at " + servers_[server].ToString() + ": " + failure.message());
    }
    std::this_thread::sleep_for(backoff.Next());
  }
}

Result<std::string> WebHdfsClient::CallAndFollow(const WebHdfsRequest& request, const Consumer& consumer) {
  TUSK_ASSIGN(http::ClientResponse response, AskActiveNameNode(request, consumer));
  if (response.status == kHttpTemporaryRedirect) {
    TUSK_ASSIGN(const http::ServerAndTarget datanode, DataNodeOf(response, request, trust_ != nullptr));
    TUSK_ASSIGN(http::ClientConnection connection, ConnectToWebHdfs(datanode.server, trust_));
    TUSK_ASSIGN(response, connection.Send({.method = request.method, .target = datanode.target}, consumer));
  }
  if (!IsHttpSuccess(response.status)) return ParseErrorReply(response.status, response.body);
  return std::move(response.body);
}

Result<std::string> WebHdfsClient::Call(const WebHdfsRequest& request) { return CallAndFollow(request, nullptr); }

Status WebHdfsClient::Download(const WebHdfsRequest& request, const Sink& sink) {
  Status consumed;
  const auto body = CallAndFollow(request, [&](std::string_view bytes) {
    consumed = sink(std::as_bytes(std::span(bytes)));
    return consumed.ok();
  });
  return consumed.ok() ? body.status() : consumed;
}

Status WebHdfsClient::Upload(const WebHdfsRequest& request, const Producer& producer) {
  TUSK_ASSIGN(const http::ClientResponse redirect, AskActiveNameNode(request, nullptr));
  if (redirect.status != kHttpTemporaryRedirect) return IoError("the server names no DataNode for " + request.operation);
  TUSK_ASSIGN(const http::ServerAndTarget datanode, DataNodeOf(redirect, request, trust_ != nullptr));
  TUSK_ASSIGN(http::ClientConnection connection, ConnectToWebHdfs(datanode.server, trust_));
  const http::ClientRequest upload{
      .method = request.method, .target = datanode.target, .headers = {{"Content-Type", "application/octet-stream"}}};
  TUSK_ASSIGN(const http::ClientResponse response, connection.Upload(upload, producer));
  return IsHttpSuccess(response.status) ? OkStatus() : ParseErrorReply(response.status, response.body);
}

}  // namespace tusk::mr::distcp
