#include "common/net/wire_security.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <openssl/x509.h>
#include <openssl/x509v3.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <memory>
#include <new>
#include <utility>

#include "common/base/published.h"
#include "common/base/try.h"
#include "common/net/authority.h"
#include "common/net/renewed_credentials.h"
#include "common/net/scoped_credentials.h"
#include "common/net/tls_reload.h"
#include "common/net/token_state.h"
#include "common/net/wide_aes.h"

namespace tusk::net {
namespace {

// A PSK goes with one hash; both of these have SHA-256. The second is for processors without AES.
constexpr char kCiphers[] = "TLS_AES_128_GCM_SHA256:TLS_CHACHA20_POLY1305_SHA256";
constexpr unsigned char kAes128GcmSha256[] = {0x13, 0x01};
constexpr int kSecurityIndex = 0;  // that of SSL_CTX_set_app_data

constinit Published<std::shared_ptr<const WireSecurity>> process_security;
constinit Published<std::function<std::shared_ptr<const WireSecurity>()>> credential_renewal;

std::shared_ptr<const WireSecurity> Slot() {
  const auto* const security = process_security.Get();
  return security == nullptr ? nullptr : *security;
}

thread_local const std::shared_ptr<const WireSecurity>* scoped_security = nullptr;

// A pre-shared key as OpenSSL takes it; whose it is goes with it.
SSL_SESSION* SessionOf(SSL* ssl, const WireKey& key, std::string_view identity) {
  SSL_SESSION* const session = SSL_SESSION_new();
  const SSL_CIPHER* const cipher = SSL_CIPHER_find(ssl, kAes128GcmSha256);
  if (session == nullptr || cipher == nullptr ||
      SSL_SESSION_set1_master_key(session, reinterpret_cast<const unsigned char*>(key.data()), key.size()) != 1 ||
      SSL_SESSION_set_cipher(session, cipher) != 1 || SSL_SESSION_set_protocol_version(session, TLS1_3_VERSION) != 1 ||
      SSL_SESSION_set1_ticket_appdata(session, identity.data(), identity.size()) != 1) {
    SSL_SESSION_free(session);
    return nullptr;
  }
  return session;
}

const WireSecurity& SecurityOf(SSL* ssl) {
  return *static_cast<const WireSecurity*>(SSL_CTX_get_ex_data(SSL_get_SSL_CTX(ssl), kSecurityIndex));
}

// What all of them have in common. No session is ever gone on with: who is there is proved anew each time.
void Prepare(ssl_ctx_st* context, const WireSecurity* security) {
  SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
  SSL_CTX_set_options(context, SSL_OP_NO_TICKET | SSL_OP_NO_RENEGOTIATION);
  SSL_CTX_set_num_tickets(context, 0);  // nothing comes by itself: a readable socket has an answer, or its end
  SSL_CTX_set_mode(context, SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER | SSL_MODE_RELEASE_BUFFERS);
  SSL_CTX_set_ex_data(context, kSecurityIndex, const_cast<WireSecurity*>(security));
}

// OpenSSL demands it of a server that looks at certificates, and refuses keys where a client has it.
void NameSessions(ssl_ctx_st* context) {
  constexpr unsigned char kName[] = {'t', 'u', 's', 'k'};
  SSL_CTX_set_session_id_context(context, kName, sizeof kName);
}

Status RefusedFile(const std::string& what, const std::string& file) {
  const char* const why = ERR_reason_error_string(ERR_peek_last_error());
  const std::string text = why == nullptr ? "it cannot be read" : why;
  ERR_clear_error();
  return InvalidArgument("cannot use " + file + " as " + what + ": " + text + "; `tusk security init` makes such files");
}

Status Present(ssl_ctx_st* context, const WireSecurity::Credentials& credentials) {
  if (!credentials.certificate.empty()) {
    if (SSL_CTX_use_certificate_chain_file(context, credentials.certificate.c_str()) != 1)
      return RefusedFile("the certificate of this process", credentials.certificate);
    if (SSL_CTX_use_PrivateKey_file(context, credentials.key.c_str(), SSL_FILETYPE_PEM) != 1 ||
        SSL_CTX_check_private_key(context) != 1)
      return RefusedFile("the key of " + credentials.certificate, credentials.key);
  }
  // Without authorities this is what refuses a server that has a certificate alone, which anybody can make.
  SSL_CTX_set_verify(context, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
  if (!credentials.authorities.empty() && SSL_CTX_load_verify_file(context, credentials.authorities.c_str()) != 1)
    return RefusedFile("the certificate of the cluster's authority", credentials.authorities);
  return OkStatus();
}

Status PresentSelfMade(ssl_ctx_st* context) {
  constexpr int kDays = 365;
  TUSK_ASSIGN(const Certified authority, MakeAuthority("Tusk, for this start of a daemon", kDays));
  TUSK_ASSIGN(const Certified made,
              MakeCertificate(authority, {.name = "tusk", .daemon = true, .hosts = {"localhost"}, .days = kDays}));
  const std::unique_ptr<BIO, decltype(&BIO_free_all)> certificate(BIO_new_mem_buf(made.certificate.data(), -1), &BIO_free_all);
  const std::unique_ptr<BIO, decltype(&BIO_free_all)> secret(BIO_new_mem_buf(made.key.data(), -1), &BIO_free_all);
  const std::unique_ptr<X509, decltype(&X509_free)> shown(PEM_read_bio_X509(certificate.get(), nullptr, nullptr, nullptr),
                                                          &X509_free);
  const std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> key(PEM_read_bio_PrivateKey(secret.get(), nullptr, nullptr, nullptr),
                                                                &EVP_PKEY_free);
  if (shown != nullptr && key != nullptr && SSL_CTX_use_certificate(context, shown.get()) == 1 &&
      SSL_CTX_use_PrivateKey(context, key.get()) == 1)
    return OkStatus();
  return Internal("cannot use the certificate that was made for the pages");
}

std::vector<std::string> FilesOf(const WireSecurity::Credentials& credentials) {
  return {credentials.certificate, credentials.key, credentials.authorities};
}

// A certificate that may be a server's is a daemon's; others prove the name that they are made out to.
Result<Identity> IdentityOf(const X509* certificate) {
  auto* const subject = const_cast<X509*>(certificate);
  if ((X509_get_extension_flags(subject) & EXFLAG_XKUSAGE) != 0 && (X509_get_extended_key_usage(subject) & XKU_SSL_SERVER) != 0)
    return Identity{};
  std::array<char, 256> name{};
  const int length = X509_NAME_get_text_by_NID(X509_get_subject_name(certificate), NID_commonName, name.data(), name.size());
  Identity identity{.user = std::string(name.data(), static_cast<size_t>(std::max(length, 0)))};
  if (!CheckUserName(identity.user).ok())
    return Status(Code::kPermissionDenied, "the peer's certificate names no user: its common name must be one");
  return identity;
}

}  // namespace

struct WireSecurity::Callbacks {
  // Of a client: what it proves. OpenSSL calls twice when the server asks to begin anew.
  static int Offer(SSL* ssl, const EVP_MD* digest, const unsigned char** id, size_t* length, SSL_SESSION** session) {
    const WireSecurity& security = SecurityOf(ssl);
    *session = nullptr;
    if (digest != nullptr && EVP_MD_get_type(digest) != NID_sha256) return 1;
    *session = SessionOf(ssl, *security.own_key_, security.self_text_);
    *id = reinterpret_cast<const unsigned char*>(security.self_text_.data());
    *length = security.self_text_.size();
    return *session != nullptr ? 1 : 0;
  }

  // Of a server: the key of who says to be there; no session: nobody it knows.
  static int Find(SSL* ssl, const unsigned char* id, size_t length, SSL_SESSION** session) {
    *session = nullptr;
    const std::string_view text(reinterpret_cast<const char*>(id), length);
    const auto peer = ParseIdentity(text);
    if (!peer.ok()) return 1;
    const auto key = SecurityOf(ssl).KeyOfPeer(*peer);
    if (key) *session = SessionOf(ssl, *key, text);
    return 1;
  }

  static Result<std::shared_ptr<const TlsContext>> LoadForPeers(const WireSecurity& security, bool server) {
    ERR_clear_error();
    ssl_ctx_st* const context =
        SSL_CTX_new_ex(WideAesLibrary(), kPreferWideAes, server ? TLS_server_method() : TLS_client_method());
    if (context == nullptr) throw std::bad_alloc();
    auto owned = TlsContext::Own(context);
    SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION);
    SSL_CTX_set_ciphersuites(context, kCiphers);
    Prepare(context, &security);
    if (server) {
      NameSessions(context);
      SSL_CTX_set_psk_find_session_callback(context, &Find);
    } else if (security.own_key_) {
      SSL_CTX_set_psk_use_session_callback(context, &Offer);
    }
    TUSK_TRY(Present(context, security.credentials_));
    return owned;
  }

  static Result<std::shared_ptr<const TlsContext>> LoadForPages(const WireSecurity& security) {
    const Credentials& credentials = security.credentials_;
    ERR_clear_error();
    ssl_ctx_st* const context = SSL_CTX_new(TLS_server_method());
    if (context == nullptr) throw std::bad_alloc();
    auto owned = TlsContext::Own(context);
    SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION);
    SSL_CTX_set_options(context, SSL_OP_IGNORE_UNEXPECTED_EOF);
    Prepare(context, &security);
    NameSessions(context);
    SSL_CTX_set_psk_find_session_callback(context, &Find);
    TUSK_TRY(credentials.certificate.empty() ? PresentSelfMade(context) : Present(context, credentials));
    // A browser may show a certificate, and may log in without.
    SSL_CTX_set_verify(context, credentials.authorities.empty() ? SSL_VERIFY_NONE : SSL_VERIFY_PEER, nullptr);
    return owned;
  }
};

std::optional<WireKey> WireSecurity::KeyOfPeer(const Identity& peer) const {
  if (!peer.daemon() && peer.expires_s <= SecondsNow()) return std::nullopt;
  if (secret()) return KeyOf(*secret(), peer);
  if (own_key_ && peer == self_) return own_key_;  // processes of one user with the same token: the tasks of a job
  const auto tokens = IsJobToken(peer) ? TokenStateInUse() : nullptr;
  if (tokens != nullptr && tokens->job_key) return KeyOf(*tokens->job_key, peer);
  return std::nullopt;
}

Result<std::shared_ptr<const WireSecurity>> WireSecurity::Make(const Credentials& credentials) {
  std::shared_ptr<WireSecurity> security(new WireSecurity);
  security->credentials_ = credentials;
  if (credentials.token) {
    security->self_ = credentials.token->identity;
    security->own_key_ = credentials.token->key;
  } else if (credentials.secret) {
    security->own_key_ = KeyOf(*credentials.secret, security->self_);
  }
  security->self_text_ = ToText(security->self_);
  for (const bool server : {true, false}) {
    TUSK_ASSIGN(auto context, ReloadOnChange(FilesOf(credentials),
                                             [self = security.get(), server] { return Callbacks::LoadForPeers(*self, server); }));
    (server ? security->server_ : security->client_) = std::move(context);
  }
  if (!security->own_key_) {  // who one is stands in the certificate
    TUSK_ASSIGN(security->self_, IdentityOf(SSL_CTX_get0_certificate(security->client_->get())));
  }
  return std::shared_ptr<const WireSecurity>(std::move(security));
}

Result<std::shared_ptr<const TlsContext>> WireSecurity::ForPages() const {
  if (credentials_.certificate.empty()) return Callbacks::LoadForPages(*this);
  return ReloadOnChange(FilesOf(credentials_), [this] { return Callbacks::LoadForPages(*this); });
}

WireSecurity::~WireSecurity() = default;

namespace {

std::shared_ptr<const WireSecurity> ClientCredentials() {
  if (scoped_security != nullptr) return *scoped_security;
  const std::shared_ptr<const WireSecurity> renewed = RenewedCredentials();
  return renewed != nullptr ? renewed : Slot();
}

}  // namespace

std::shared_ptr<const WireSecurity> RenewedCredentials() {
  const auto* const newest = credential_renewal.Get();
  return newest != nullptr && *newest ? (*newest)() : nullptr;
}

void UseRenewedCredentials(std::function<std::shared_ptr<const WireSecurity>()> newest) {
  credential_renewal.Set(std::move(newest));
}

void WireSecurity::Use(std::shared_ptr<const WireSecurity> security) {
  credential_renewal.Set(nullptr);
  process_security.Set(std::move(security));
}

const WireSecurity* WireSecurity::InUse() {
  const auto* const security = process_security.Get();
  return security == nullptr ? nullptr : security->get();
}

ScopedCredentials::ScopedCredentials(std::shared_ptr<const WireSecurity> security)
    : security_(std::move(security)), outer_(std::exchange(scoped_security, &security_)) {}

ScopedCredentials::~ScopedCredentials() { scoped_security = outer_; }

std::unique_ptr<TlsStream> WireSecurity::Secure(int fd, TlsStream::Side side, TlsStream::Use use) {
  const std::shared_ptr<const WireSecurity> security = side == TlsStream::Side::kClient ? ClientCredentials() : Slot();
  if (security == nullptr) return nullptr;
  const TlsContext* const context = side == TlsStream::Side::kServer ? security->server_.get() : security->client_.get();
  // The stream keeps all of it: OpenSSL calls back with what the context refers to.
  return std::make_unique<TlsStream>(std::shared_ptr<const TlsContext>(security, context), fd, side, use);
}

Result<Identity> PeerOf(const ssl_st* connection) {
  if (const X509* const certificate = SSL_get0_peer_certificate(connection)) return IdentityOf(certificate);
  void* text = nullptr;
  size_t length = 0;
  SSL_SESSION* const session = SSL_get_session(connection);
  if (SSL_session_reused(connection) == 1 && session != nullptr &&
      SSL_SESSION_get0_ticket_appdata(session, &text, &length) == 1 && length > 0)
    return ParseIdentity({static_cast<const char*>(text), length});
  return Status(Code::kPermissionDenied, "the peer has proved no name");
}

Status HandshakeFailed(const TlsStream& stream, const std::string& peer) {
  const std::string& why = stream.failure();
  if (why.empty()) {
    return Unavailable(peer +
                       " ended the connection instead of beginning TLS, which security.* settings ask of it; has it the "
                       "same ones?");
  }
  if (why.find("alert protocol version") != std::string::npos) {
    return Status(Code::kPermissionDenied, peer +
                                               " speaks no TLS: it has no security.* settings, but this process has; give both "
                                               "the same ones");
  }
  if (why.find("wrong version number") != std::string::npos) {
    return Status(Code::kPermissionDenied, peer + " speaks no TLS: this process has security.* settings, but the peer has none");
  }
  return Status(Code::kPermissionDenied,
                "this process and " + peer + " do not trust each other (" + why +
                    "): security.secret_file or the certificates are not those of one cluster, or a token has expired");
}

bool SpeaksPlain(int fd) {
  char first = 0;
  return ::recv(fd, &first, 1, MSG_PEEK | MSG_DONTWAIT) == 1 && first != kTlsBegins;
}

}  // namespace tusk::net
