#include "common/http/https_client.h"

#include <fcntl.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <poll.h>

#include <algorithm>
#include <array>
#include <cerrno>

#include "common/base/errno_code.h"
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
  SSL_CTX* const raw = SSL_CTX_new(TLS_client_method());
  if (raw == nullptr) return ResourceExhausted("cannot set up TLS");
  std::shared_ptr<const net::TlsContext> context = net::TlsContext::Own(raw);
  SSL_CTX_set_min_proto_version(raw, TLS1_2_VERSION);
  SSL_CTX_set_mode(raw, SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);
  SSL_CTX_set_verify(raw, SSL_VERIFY_PEER, nullptr);
  if (ca_file.empty() ? SSL_CTX_set_default_verify_paths(raw) != 1 : SSL_CTX_load_verify_file(raw, ca_file.c_str()) != 1) {
    return InvalidArgument("cannot read trusted certificates from " + (ca_file.empty() ? "the system" : ca_file) +
                           "; name a PEM file that exists on this machine");
  }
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
  TUSK_ASSIGN(socket_, net::Socket::Connect(server_, options_.connect_timeout, {.foreign = true}));
  if (::fcntl(socket_.fd(), F_SETFL, ::fcntl(socket_.fd(), F_GETFL) | O_NONBLOCK) != 0)
    return FromErrno(errno, "cannot set up the connection to " + server_.ToString());
  tls_ = std::make_unique<net::TlsStream>(context_, socket_.fd(), net::TlsStream::Side::kClient);
  SSL* const ssl = tls_->get();
  const char* const host = server_.host.c_str();
  const bool is_address = X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(ssl), host) == 1;
  // The control call is SSL_set_tlsext_host_name, whose macro has a C cast.
  if (!is_address && (SSL_set1_host(ssl, host) != 1 ||
                      SSL_ctrl(ssl, SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name, const_cast<char*>(host)) != 1))
    return InvalidArgument("\"" + server_.host + "\" cannot be the name of a TLS server");
  TUSK_ASSIGN(const size_t done, Drive([this] { return tls_->Handshake(); }));
  if (const long verified = SSL_get_verify_result(ssl); verified != X509_V_OK) {
    return Status(Code::kPermissionDenied, "the certificate of " + server_.ToString() +
                                               " is not trusted: " + X509_verify_cert_error_string(verified) +
                                               "; check the host name, or name its CA file");
  }
  return done > 0 ? OkStatus() : Ended("the TLS handshake");
}

Result<ClientResponse> HttpsClient::Exchange(std::string_view request, bool is_head_request) {
  Status written;
  while (written.ok() && !request.empty()) {
    TUSK_ASSIGN(const size_t bytes, Drive([&] { return tls_->Write(request); }));
    if (bytes == 0) written = Ended("the request");
    request.remove_prefix(bytes);
  }
  // A server may answer and close before it has taken a request that is too large, so its answer is read in any case.
  ResponseParser parser(options_.max_body_bytes, is_head_request);
  std::array<char, 16 << 10> buffer{};
  bool is_reusable = written.ok();
  while (!parser.done()) {
    TUSK_ASSIGN(const size_t bytes, Drive([&] { return tls_->Read(buffer); }));
    if (bytes == 0 && parser.response().status == 0) return written.ok() ? Ended("the wait for the response") : written;
    TUSK_TRY(bytes == 0 ? parser.Finish() : parser.Add({buffer.data(), bytes}));
    is_reusable = is_reusable && bytes > 0;
  }
  if (!is_reusable) tls_.reset();
  return std::move(parser.response());
}

Result<size_t> HttpsClient::Drive(const std::function<net::TlsStream::Step()>& step) {
  using Wait = net::TlsStream::Wait;
  while (true) {
    const net::TlsStream::Step done = step();
    if (done.wait == Wait::kNothing || done.wait == Wait::kEnd) return done.bytes;
    pollfd wanted{socket_.fd(), static_cast<short>(done.wait == Wait::kReadable ? POLLIN : POLLOUT), 0};
    const int ready = ::poll(&wanted, 1, static_cast<int>(options_.idle_timeout.count()));
    if (ready < 0 && errno != EINTR) return FromErrno(errno, "cannot wait for " + server_.ToString());
    if (ready == 0)
      return DeadlineExceeded(server_.ToString() + " was silent for " + std::to_string(options_.idle_timeout.count()) + " ms");
  }
}

Status HttpsClient::Ended(const std::string& during) const {
  return Unavailable("the connection to " + server_.ToString() + " ended during " + during +
                     (tls_->failure().empty() ? "" : ": " + tls_->failure()));
}

}  // namespace tusk::http
