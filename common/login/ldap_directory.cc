#include "common/login/ldap_directory.h"

#include <ldap.h>
#include <openssl/x509.h>

#include <algorithm>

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
  decltype(&ldap_initialize) initialize = library.Find<decltype(ldap_initialize)>("ldap_initialize");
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

LdapDirectory::LdapDirectory(Options options) : options_(std::move(options)), hash_key_(RandomBytes(32)) {}

Result<std::unique_ptr<LdapDirectory>> LdapDirectory::Make(Options options) {
  TUSK_TRY(BindNameOf(options.user_pattern, "user").status());
  const std::string& url = options.url;
  if ((!url.starts_with("ldap://") && !url.starts_with("ldaps://")) || url.find_first_of(" ,") != url.npos)
    return InvalidArgument("login.ldap_url must be one address, ldaps://HOST or ldap://HOST, not " + url);
  if (!Ldap().library.has_all())
    return Status(Code::kUnimplemented, "login.ldap_url needs OpenLDAP's library; install the package libldap-2.5-0 or libldap2");
  if (options.authorities.empty()) options.authorities = X509_get_default_cert_file();
  return std::unique_ptr<LdapDirectory>(new LdapDirectory(std::move(options)));
}

Status LdapDirectory::Bind(const std::string& name, const std::string& password) const {
  LDAP* made = nullptr;
  int result = Ldap().initialize(&made, options_.url.c_str());
  const std::unique_ptr<LDAP, UnbindLdap> connection(made);
  const int version = LDAP_VERSION3, demand = LDAP_OPT_X_TLS_DEMAND, as_client = 0;
  // The library applies the timeout to TLS's handshake only if it connects asynchronously. Any pointer means "on".
  const std::pair<int, const void*> options[] = {{LDAP_OPT_PROTOCOL_VERSION, &version},
                                                 {LDAP_OPT_REFERRALS, LDAP_OPT_OFF},
                                                 {LDAP_OPT_CONNECT_ASYNC, &version},
                                                 {LDAP_OPT_NETWORK_TIMEOUT, &kLdapTimeout},
                                                 {LDAP_OPT_TIMEOUT, &kLdapTimeout},
                                                 {LDAP_OPT_X_TLS_REQUIRE_CERT, &demand},
                                                 {LDAP_OPT_X_TLS_CACERTFILE, options_.authorities.c_str()},
                                                 {LDAP_OPT_X_TLS_NEWCTX, &as_client}};
  for (const auto& [option, value] : options) {
    if (result == LDAP_SUCCESS) result = Ldap().set_option(made, option, value);
  }
  if (result == LDAP_SUCCESS && options_.url.starts_with("ldap://")) result = Ldap().start_tls(made, nullptr, nullptr);
  if (result == LDAP_SUCCESS) {
    berval credential{password.size(), const_cast<char*>(password.data())};
    result = Ldap().bind(made, name.c_str(), LDAP_SASL_SIMPLE, &credential, nullptr, nullptr, nullptr);
    if (result == LDAP_SUCCESS) return OkStatus();
    if (result > 0 && result != LDAP_BUSY && result != LDAP_UNAVAILABLE)
      return Denied("the directory does not accept this name and password");
  }
  return Unavailable("cannot check the password with " + options_.url + ": " + Ldap().error_text(result) +
                     "; is it running, and does login.authorities verify its certificate?");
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
