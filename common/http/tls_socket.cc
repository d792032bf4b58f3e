#include "common/http/tls_socket.h"

#include <fcntl.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <poll.h>

#include <cerrno>

#include "common/base/errno_code.h"
#include "common/base/try.h"

namespace tusk::http {
namespace {

Result<Trust> NewTrust(const std::function<Status(SSL_CTX*)>& load) {
  SSL_CTX* const raw = SSL_CTX_new(TLS_client_method());
  if (raw == nullptr) return ResourceExhausted("cannot set up TLS");
  std::shared_ptr<const net::TlsContext> context = net::TlsContext::Own(raw);
  SSL_CTX_set_min_proto_version(raw, TLS1_2_VERSION);
  SSL_CTX_set_mode(raw, SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);
  SSL_CTX_set_verify(raw, SSL_VERIFY_PEER, nullptr);
  TUSK_TRY(load(raw));
  return context;
}

}  // namespace

Result<Trust> TrustFile(const std::string& ca_file) {
  return NewTrust([&](SSL_CTX* raw) {
    if (ca_file.empty() ? SSL_CTX_set_default_verify_paths(raw) != 1 : SSL_CTX_load_verify_file(raw, ca_file.c_str()) != 1) {
      return InvalidArgument("cannot read trusted certificates from " + (ca_file.empty() ? "the system" : ca_file) +
                             "; name a PEM file that exists on this machine");
    }
    return OkStatus();
  });
}

Result<Trust> TrustText(const std::string& pem) {
  if (pem.empty()) return TrustFile("");
  return NewTrust([&](SSL_CTX* raw) {
    const std::unique_ptr<BIO, int (*)(BIO*)> in(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())), BIO_free);
    int added = 0;
    while (X509* const certificate = PEM_read_bio_X509(in.get(), nullptr, nullptr, nullptr)) {
      added += X509_STORE_add_cert(SSL_CTX_get_cert_store(raw), certificate);
      X509_free(certificate);
    }
    ERR_clear_error();
    return added > 0 ? OkStatus() : InvalidArgument("the file of trusted certificates has none in the format PEM");
  });
}

TlsSocket::TlsSocket(net::Endpoint server, net::Socket socket, Trust trust, std::chrono::milliseconds idle_timeout)
    : server_(std::move(server)),
      idle_timeout_(idle_timeout),
      socket_(std::move(socket)),
      tls_(std::move(trust), socket_.fd(), net::TlsStream::Side::kClient) {}

Result<std::unique_ptr<TlsSocket>> TlsSocket::Connect(const net::Endpoint& server, Trust trust,
                                                      std::chrono::milliseconds connect_timeout,
                                                      std::chrono::milliseconds idle_timeout) {
  TUSK_ASSIGN(net::Socket socket, net::Socket::Connect(server, connect_timeout, {.foreign = true}));
  if (::fcntl(socket.fd(), F_SETFL, ::fcntl(socket.fd(), F_GETFL) | O_NONBLOCK) != 0)
    return FromErrno(errno, "cannot set up the connection to " + server.ToString());
  std::unique_ptr<TlsSocket> made(new TlsSocket(server, std::move(socket), std::move(trust), idle_timeout));
  TUSK_TRY(made->Handshake());
  return made;
}

Status TlsSocket::Handshake() {
  SSL* const ssl = tls_.get();
  const char* const host = server_.host.c_str();
  const bool is_address = X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(ssl), host) == 1;
  // The control call is SSL_set_tlsext_host_name, whose macro has a C cast.
  if (!is_address && (SSL_set1_host(ssl, host) != 1 ||
                      SSL_ctrl(ssl, SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name, const_cast<char*>(host)) != 1))
    return InvalidArgument("\"" + server_.host + "\" cannot be the name of a TLS server");
  TUSK_ASSIGN(const size_t done, Drive([this] { return tls_.Handshake(); }));
  if (const long verified = SSL_get_verify_result(ssl); verified != X509_V_OK) {
    return Status(Code::kPermissionDenied, "the certificate of " + server_.ToString() +
                                               " is not trusted: " + X509_verify_cert_error_string(verified) +
                                               "; check the host name, or name its CA file");
  }
  return done > 0 ? OkStatus() : Ended("the TLS handshake");
}

Result<size_t> TlsSocket::Read(std::span<char> out) {
  return Drive([&] { return tls_.Read(out); });
}

Status TlsSocket::Write(std::string_view bytes) {
  while (!bytes.empty()) {
    TUSK_ASSIGN(const size_t written, Drive([&] { return tls_.Write(bytes); }));
    if (written == 0) return Ended("the request");
    bytes.remove_prefix(written);
  }
  return OkStatus();
}

Result<size_t> TlsSocket::Drive(const std::function<net::TlsStream::Step()>& step) {
  using Wait = net::TlsStream::Wait;
  while (true) {
    const net::TlsStream::Step done = step();
    if (done.wait == Wait::kNothing || done.wait == Wait::kEnd) return done.bytes;
    pollfd wanted{socket_.fd(), static_cast<short>(done.wait == Wait::kReadable ? POLLIN : POLLOUT), 0};
    const int ready = ::poll(&wanted, 1, static_cast<int>(idle_timeout_.count()));
    if (ready < 0 && errno != EINTR) return FromErrno(errno, "cannot wait for " + server_.ToString());
    if (ready == 0)
      return DeadlineExceeded(server_.ToString() + " was silent for " + std::to_string(idle_timeout_.count()) + " ms");
  }
}

Status TlsSocket::Ended(const std::string& during) const {
  return Unavailable("the connection to " + server_.ToString() + " ended during " + during +
                     (tls_.failure().empty() ? "" : ": " + tls_.failure()));
}

}  // namespace tusk::http
