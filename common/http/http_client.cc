#include "common/http/http_client.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <span>
#include <utility>

#include "common/base/try.h"
#include "common/trace/trace.h"

namespace tusk::http {
namespace {

constexpr size_t kClientBufferBytes = 64 << 10;
constexpr std::chrono::milliseconds kServerCloseTimeout{100};
constexpr int kFirstFinalStatus = 200;
constexpr int kStatusTemporaryRedirect = 307;
constexpr int kFirstErrorStatus = 400;

}  // namespace

Result<ServerAndTarget> SplitHttpUrl(const std::string& url) {
  constexpr std::string_view kScheme = "http://";
  if (!url.starts_with(kScheme)) return InvalidArgument("\"" + url + "\" is not an http:// address");
  const size_t slash = std::min(url.find('/', kScheme.size()), url.size());
  TUSK_ASSIGN(net::Endpoint server, net::ParseEndpoint(url.substr(kScheme.size(), slash - kScheme.size()), 80));
  return ServerAndTarget{std::move(server), slash == url.size() ? "/" : url.substr(slash)};
}

ClientConnection::ClientConnection(net::Socket socket, std::string host, const ClientOptions& options, TimePoint opened)
    : socket_(std::move(socket)), host_(std::move(host)), options_(options), opened_(opened), buffer_(kClientBufferBytes, '\0') {}

Result<ClientConnection> ClientConnection::Open(const net::Endpoint& server, const ClientOptions& options) {
  const TimePoint opened = Clock::System().Now();
  const auto timeout = std::min(options.connect_timeout, options.total_timeout.value_or(options.connect_timeout));
  TUSK_ASSIGN(net::Socket socket, net::Socket::Connect(server, timeout, {.foreign = !options.authenticate}));
  return ClientConnection(std::move(socket), server.ToString(), options, opened);
}

Result<ClientConnection> ClientConnection::OpenTls(const net::Endpoint& server, Trust trust, const ClientOptions& options) {
  ClientConnection connection(net::Socket(), server.port == kHttpsPort ? server.host : server.ToString(), options,
                              Clock::System().Now());
  TUSK_ASSIGN(connection.tls_, TlsSocket::Connect(server, std::move(trust), options.connect_timeout, options.idle_timeout));
  return connection;
}

Result<ClientResponse> ClientConnection::Send(ClientRequest request, const BodyConsumer& consumer) {
  const Status written = WriteRequest(request);
  return written.ok() ? ReadResponse(request, consumer) : ReadRefusal(request, written);
}

Result<ClientResponse> ClientConnection::Upload(ClientRequest request, const BodyProducer& producer) {
  request.chunked = true;
  TUSK_TRY(WriteRequest(request));
  Status written;
  const auto write_chunk = [&](std::span<const std::byte> bytes) {
    std::array<char, 24> size{};
    std::array<char, 2> line_end{'\r', '\n'};
    const auto size_bytes = static_cast<size_t>(std::snprintf(size.data(), size.size(), "%zx\r\n", bytes.size()));
    std::array<iovec, 3> parts{
        {{size.data(), size_bytes}, {const_cast<std::byte*>(bytes.data()), bytes.size()}, {line_end.data(), line_end.size()}}};
    if (!tls_) written = socket_.WriteFully(parts);
    for (const iovec& part : parts) {
      if (tls_ && written.ok()) written = tls_->Write({static_cast<const char*>(part.iov_base), part.iov_len});
    }
    return written;
  };
  // An empty chunk ends the body.
  Status produced = producer([&](std::span<const std::byte> bytes) { return bytes.empty() ? OkStatus() : write_chunk(bytes); });
  if (produced.ok()) produced = write_chunk({});
  if (produced.ok()) return ReadResponse(request, {});
  return written.ok() ? produced : ReadRefusal(request, written);
}

// A server that refuses the request may close the connection early, and its response says why.
Result<ClientResponse> ClientConnection::ReadRefusal(const ClientRequest& request, const Status& write_failure) {
  if (write_failure.code() != Code::kUnavailable) return write_failure;
  auto refusal = ReadResponse(request, {});
  if (!refusal.ok() || refusal->status < kFirstErrorStatus) return write_failure;
  refusal->keep_alive = false;
  return refusal;
}

Status ClientConnection::WriteRequest(ClientRequest& request) {
  if (const trace::Context context = trace::Current(); options_.propagate_trace && context.short_id() != 0) {
    request.headers.emplace_back("traceparent", trace::FormatTraceparent(context));
  }
  TUSK_ASSIGN(const std::string bytes, SerializeRequest(request, host_));
  TUSK_TRY(ArmTimeout(request));
  return tls_ ? tls_->Write(bytes) : socket_.WriteFully(std::as_bytes(std::span(bytes)));
}

Result<ClientResponse> ClientConnection::ReadResponse(const ClientRequest& request, const BodyConsumer& consumer) {
  ResponseParser parser(options_.max_body_bytes, request.method == "HEAD");
  if (consumer && options_.streams_only_success) parser.AllowAnySuccessBody();
  ClientResponse& response = parser.response();
  while (!parser.done()) {
    TUSK_TRY(ArmTimeout(request));
    TUSK_ASSIGN(const size_t got, tls_ ? tls_->Read(buffer_) : socket_.ReadSome(std::as_writable_bytes(std::span(buffer_))));
    if (tls_ && got == 0 && response.status == 0) return tls_->Ended("the wait for the response");
    const Status parsed = got == 0 ? parser.Finish() : parser.Add({buffer_.data(), got});
    if (!parsed.ok() && options_.only_status_matters && response.status >= kFirstFinalStatus)
      return ClientResponse{response.status, {}};
    // The query can hold a token.
    if (!parsed.ok())
      return parsed.WithContext((tls_ ? "https://" : "http://") + host_ + request.target.substr(0, request.target.find('?')));
    if (consumer && !response.body.empty() && (!options_.streams_only_success || response.status / 100 == 2)) {
      const bool wants_more = consumer(response.body);
      response.body.clear();
      if (!wants_more) return std::move(response);
    }
  }
  if (!request.keep_alive && !tls_) AwaitClose();
  return std::move(response);
}

Status ClientConnection::ArmTimeout(const ClientRequest& request) {
  if (tls_) return OkStatus();
  if (!options_.total_timeout) return socket_.SetTimeout(options_.idle_timeout);
  const auto left = std::chrono::ceil<std::chrono::milliseconds>(opened_ + *options_.total_timeout - Clock::System().Now());
  if (left.count() > 0) return socket_.SetTimeout(std::min(left, options_.idle_timeout));
  return DeadlineExceeded("no whole answer from http://" + host_ + request.target + " within " +
                          std::to_string(options_.total_timeout->count()) + " ms");
}

// The side that closes first keeps its port in TIME_WAIT, and a client that sends many requests would run out of ports.
void ClientConnection::AwaitClose() {
  if (socket_.SetTimeout(kServerCloseTimeout).ok()) (void)socket_.ReadSome(std::as_writable_bytes(std::span(buffer_)));
}

Result<ClientResponse> Fetch(const net::Endpoint& server, ClientRequest request, const ClientOptions& options) {
  TUSK_ASSIGN(ClientConnection connection, ClientConnection::Open(server, options));
  return connection.Send(std::move(request));
}

Result<ClientResponse> GetFromDaemon(const net::Endpoint& server, const std::string& target, ClientOptions options) {
  TUSK_ASSIGN(ClientResponse response, Fetch(server, {.target = target}, options));
  if (response.status != kStatusTemporaryRedirect) return response;
  options.authenticate = true;
  return Fetch(server, {.target = target}, options);
}

}  // namespace tusk::http
