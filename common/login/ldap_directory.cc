#include "common/login/ldap_directory.h"

#include <fcntl.h>
#include <ldap.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <openldap.h>
#include <openssl/x509.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <system_error>
#include <vector>

#include "common/login/digests.h"
#include "common/login/login.h"
#include "common/login/shared_library.h"
#include "common/text/ascii.h"

namespace tusk::login {
namespace {

constexpr std::string_view kUserHole = "{user}";
constexpr std::chrono::seconds kPasswordMemory{60}, kOutageMemory{5};
constexpr timeval kLdapTimeout{5, 0};

struct OpenLdap {
  // The first call initializes the library, which must not happen in two threads at once.
  OpenLdap() {
    const int version = LDAP_VERSION3;
    if (library.has_all()) set_option(nullptr, LDAP_OPT_PROTOCOL_VERSION, &version);
  }
  SharedLibrary library{"libldap-2.5.so.0", "libldap.so.2"};
  decltype(&ldap_err2string) error_text = library.Find<decltype(ldap_err2string)>("ldap_err2string");
  decltype(&ldap_init_fd) adopt_socket = library.Find<decltype(ldap_init_fd)>("ldap_init_fd");
  decltype(&ldap_install_tls) install_tls = library.Find<decltype(ldap_install_tls)>("ldap_install_tls");
  decltype(&ldap_url_parse) parse_url = library.Find<decltype(ldap_url_parse)>("ldap_url_parse");
  decltype(&ldap_free_urldesc) free_url = library.Find<decltype(ldap_free_urldesc)>("ldap_free_urldesc");
  decltype(&ldap_sasl_bind_s) bind = library.Find<decltype(ldap_sasl_bind_s)>("ldap_sasl_bind_s");
  decltype(&ldap_set_option) set_option = library.Find<decltype(ldap_set_option)>("ldap_set_option");
  decltype(&ldap_start_tls_s) start_tls = library.Find<decltype(ldap_start_tls_s)>("ldap_start_tls_s");
  decltype(&ldap_unbind_ext_s) unbind = library.Find<decltype(ldap_unbind_ext_s)>("ldap_unbind_ext_s");
};

const OpenLdap& Ldap() {
  static const OpenLdap api;
  return api;
}

struct UnbindLdap {
  void operator()(LDAP* connection) const { Ldap().unbind(connection, nullptr, nullptr); }
};

Result<net::Endpoint> LdapServerOf(const std::string& url) {
  LDAPURLDesc* parsed = nullptr;
  if (Ldap().parse_url(url.c_str(), &parsed) != LDAP_URL_SUCCESS) return InvalidArgument("login.ldap_url is no URL: " + url);
  const bool has_host = parsed->lud_host != nullptr && parsed->lud_host[0] != '\0';
  net::Endpoint server{has_host ? parsed->lud_host : "localhost", static_cast<uint16_t>(parsed->lud_port)};
  Ldap().free_url(parsed);
  return server;
}

// Returns the bytes of at least one sockaddr. Unlike Tusk's daemons, a directory may have addresses of IPv6.
Result<std::vector<std::string>> LdapAddressesOf(const net::Endpoint& server) {
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (const int error = ::getaddrinfo(server.host.c_str(), std::to_string(server.port).c_str(), &hints, &found); error != 0)
    return Unavailable(::gai_strerror(error));
  const std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)> owner(found, &::freeaddrinfo);
  std::vector<std::string> addresses;
  for (const addrinfo* entry = found; entry != nullptr; entry = entry->ai_next)
    addresses.emplace_back(reinterpret_cast<const char*>(entry->ai_addr), entry->ai_addrlen);
  return addresses;
}

// The library would itself try only the first address, because it must be told to connect asynchronously.
Result<std::unique_ptr<LDAP, UnbindLdap>> ConnectLdap(const std::string& address, const std::string& url) {
  sockaddr_storage peer{};
  const auto size = static_cast<socklen_t>(address.copy(reinterpret_cast<char*>(&peer), sizeof peer));
  const int fd = ::socket(peer.ss_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (fd < 0) return Unavailable(std::generic_category().message(errno));
  // On Linux the timeout for sending also ends a connect, with EINPROGRESS.
  if (::setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &kLdapTimeout, sizeof kLdapTimeout) != 0 ||
      ::connect(fd, reinterpret_cast<const sockaddr*>(&peer), size) != 0 || ::fcntl(fd, F_SETFL, O_NONBLOCK) != 0) {
    const int error = errno == EINPROGRESS ? ETIMEDOUT : errno;
    ::close(fd);
    return Unavailable(std::generic_category().message(error));
  }
  const int on = 1;
  ::setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  // The certificate is checked against the host in the URL.
  LDAP* made = nullptr;
  if (const int result = Ldap().adopt_socket(fd, LDAP_PROTO_TCP, url.c_str(), &made); result != LDAP_SUCCESS) {
    ::close(fd);
    return Unavailable(Ldap().error_text(result));
  }
  return std::unique_ptr<LDAP, UnbindLdap>(made);
}

Status BindAt(const std::string& address, const LdapDirectory::Options& directory, const std::string& name,
              const std::string& password) {
  TUSK_ASSIGN(const auto connection, ConnectLdap(address, directory.url));
  LDAP* const ldap = connection.get();
  int result = LDAP_SUCCESS;
  const int version = LDAP_VERSION3, demand = LDAP_OPT_X_TLS_DEMAND, as_client = 0;
  // The library applies the timeout to TLS's handshake only if it connects asynchronously. Any pointer means "on".
  const std::pair<int, const void*> options[] = {{LDAP_OPT_PROTOCOL_VERSION, &version},
                                                 {LDAP_OPT_REFERRALS, LDAP_OPT_OFF},
                                                 {LDAP_OPT_CONNECT_ASYNC, &version},
                                                 {LDAP_OPT_NETWORK_TIMEOUT, &kLdapTimeout},
                                                 {LDAP_OPT_TIMEOUT, &kLdapTimeout},
                                                 {LDAP_OPT_X_TLS_REQUIRE_CERT, &demand},
                                                 {LDAP_OPT_X_TLS_CACERTFILE, directory.authorities.c_str()},
                                                 {LDAP_OPT_X_TLS_NEWCTX, &as_client}};
  for (const auto& [option, value] : options) {
    if (result == LDAP_SUCCESS) result = Ldap().set_option(ldap, option, value);
  }
  if (result == LDAP_SUCCESS)
    result = directory.url.starts_with("ldap://") ? Ldap().start_tls(ldap, nullptr, nullptr) : Ldap().install_tls(ldap);
  if (result == LDAP_SUCCESS) {
    berval credential{password.size(), const_cast<char*>(password.data())};
    result = Ldap().bind(ldap, name.c_str(), LDAP_SASL_SIMPLE, &credential, nullptr, nullptr, nullptr);
    if (result == LDAP_SUCCESS) return OkStatus();
    if (result > 0 && result != LDAP_BUSY && result != LDAP_UNAVAILABLE)
      return Denied("the directory does not accept this name and password");
  }
  return Unavailable(Ldap().error_text(result));
}

}  // namespace

Result<std::string> BindNameOf(std::string pattern, const std::string& user) {
  const auto is_plain = [](unsigned char c) { return c < 0x80 && (c < 'A' || c > 'Z') && c != '@' && c != '\\'; };
  if (!net::CheckUserName(user).ok() || !std::ranges::all_of(user, is_plain))
    return Denied("write the user's name in lower case and ASCII, without a domain");
  std::string escaped;
  for (const char c : user) {
    if (std::string_view("\"#+,;<=>").find(c) != std::string_view::npos) escaped += '\\';  // RFC 4514, section 2.4.
    escaped += c;
  }
  const size_t hole = pattern.find(kUserHole);
  if (hole == pattern.npos) return InvalidArgument("login.ldap_user must contain {user}, as in uid={user},dc=example,dc=com");
  return pattern.replace(hole, kUserHole.size(), escaped);
}

LdapDirectory::LdapDirectory(Options options, net::Endpoint server)
    : options_(std::move(options)), server_(std::move(server)), hash_key_(RandomBytes(32)) {}

Result<std::unique_ptr<LdapDirectory>> LdapDirectory::Make(Options options) {
  TUSK_TRY(BindNameOf(options.user_pattern, "user").status());
  const std::string& url = options.url;
  if ((!url.starts_with("ldap://") && !url.starts_with("ldaps://")) || url.find_first_of(" ,") != url.npos)
    return InvalidArgument("login.ldap_url must be one address, ldaps://HOST or ldap://HOST, not " + url);
  if (!Ldap().library.has_all())
    return Status(Code::kUnimplemented, "login.ldap_url needs OpenLDAP's library; install the package libldap-2.5-0 or libldap2");
  if (options.authorities.empty()) options.authorities = X509_get_default_cert_file();
  TUSK_ASSIGN(net::Endpoint server, LdapServerOf(url));
  return std::unique_ptr<LdapDirectory>(new LdapDirectory(std::move(options), std::move(server)));
}

Status LdapDirectory::Bind(const std::string& name, const std::string& password) {
  const auto no_verdict = [this](const Status& why) {
    return Unavailable("cannot check the password with " + options_.url + ": " + why.message() +
                       "; is it running, and does login.authorities verify its certificate?");
  };
  auto addresses = LdapAddressesOf(server_);
  if (!addresses.ok()) return no_verdict(addresses.status());
  std::unique_lock lock(mutex_);
  std::rotate(addresses->begin(), std::ranges::find(*addresses, last_address_), addresses->end());
  lock.unlock();
  Status bound;
  for (const std::string& address : *addresses) {
    bound = BindAt(address, options_, name, password);
    if (bound.code() == Code::kUnavailable) continue;
    lock.lock();
    last_address_ = address;
    return bound;
  }
  return no_verdict(bound);
}

Status LdapDirectory::CheckPassword(const std::string& user, const std::string& password) {
  // A bind without a password is anonymous, and succeeds (RFC 4513, section 5.1.2).
  if (password.empty() || password.find('\0') != password.npos) return Denied("the password is empty, or has a zero byte");
  TUSK_ASSIGN(const std::string name, BindNameOf(options_.user_pattern, user));
  const std::string hash = Hmac(EVP_sha256(), hash_key_, user + ":" + password);
  std::unique_lock lock(mutex_);
  const TimePoint now = Clock::System().Now();
  std::erase_if(accepted_until_, [now](const auto& entry) { return entry.second <= now; });
  if (accepted_until_.contains(hash)) return OkStatus();
  if (!outage_.ok() && now < outage_until_) return outage_;
  lock.unlock();
  Status bound = Bind(name, password);
  lock.lock();
  if (bound.ok()) accepted_until_[hash] = now + kPasswordMemory;
  if (bound.code() == Code::kUnavailable) {
    outage_ = bound;
    outage_until_ = Clock::System().Now() + kOutageMemory;
  }
  return bound;
}

}  // namespace tusk::login
