#include "common/login/logins.h"

#include <netdb.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>

#include "common/base/json_text.h"
#include "common/base/random.h"
#include "common/http/https_client.h"
#include "common/login/digests.h"
#include "common/login/jwt_keys.h"
#include "common/login/kerberos.h"
#include "common/login/ldap_directory.h"
#include "common/login/settings.h"
#include "common/net/socket_address.h"
#include "common/text/ascii.h"

namespace tusk::login {
namespace {

constexpr size_t kMaxRenewerBytes = 256;

std::shared_ptr<const Logins>& OwnLogins() {
  static auto* const logins = new std::shared_ptr<const Logins>;  // Connections may outlive static objects.
  return *logins;
}

template <class T>
Result<T> OfSetting(const config::SettingInfo& setting, Result<T> parsed) {
  if (!parsed.ok()) return parsed.status().WithContext(std::string(setting.name));
  return parsed;
}

Status CheckAllOrNone(const config::Config& config, std::initializer_list<const TextSetting*> settings) {
  for (const TextSetting* const set : settings) {
    for (const TextSetting* const unset : settings) {
      if (!config.Get(*set).empty() && config.Get(*unset).empty())
        return InvalidArgument(std::string(set->name) + " is set, so " + std::string(unset->name) + " must be set too");
    }
  }
  return OkStatus();
}

}  // namespace

Result<std::shared_ptr<const Logins>> Logins::Make(const config::Config& config, Cluster cluster) {
  TUSK_TRY(CheckAllOrNone(config, {&kKerberosKeytab, &kKerberosPrincipal}));
  TUSK_TRY(CheckAllOrNone(config, {&kLdapUrl, &kLdapUser}));
  TUSK_TRY(CheckAllOrNone(config, {&kJwtIssuer, &kJwtAudience, &kJwtKeysUrl}));
  const std::array switches{&kHadoopProtection, &kKerberosKeytab, &kLdapUrl, &kJwtIssuer, &kProxyUsers};
  const auto* const set = std::ranges::find_if(switches, [&](const TextSetting* one) { return !config.Get(*one).empty(); });
  if (set == switches.end()) return std::shared_ptr<const Logins>();
  if (!cluster.secret)
    return InvalidArgument(std::string((*set)->name) +
                           " needs a secured cluster with security.secret_file; see `tusk security init`");
  std::shared_ptr<Logins> logins(new Logins);
  logins->secret_ = *cluster.secret;
  logins->token_lifetime_s_ = config.Get(kTokenLifetime) / std::chrono::seconds(1);
  TUSK_ASSIGN(logins->hadoop_protection_, OfSetting(kHadoopProtection, ParseProtections(config.Get(kHadoopProtection))));
  TUSK_ASSIGN(logins->proxy_users_, OfSetting(kProxyUsers, ProxyUsers::Parse(config.Get(kProxyUsers), cluster.superusers)));
  TUSK_TRY(logins->ConfigureKerberos(config));
  TUSK_TRY(logins->ConfigurePasswords(config));
  logins->cluster_ = std::move(cluster);
  return std::shared_ptr<const Logins>(std::move(logins));
}

// A machine without the keytab still starts, because DataNodes and TaskTrackers need none.
Status Logins::ConfigureKerberos(const config::Config& config) {
  keytab_ = config.Get(kKerberosKeytab);
  principal_ = config.Get(kKerberosPrincipal);
  if (keytab_.empty()) return OkStatus();
  struct stat facts {};
  if (::stat(keytab_.c_str(), &facts) == 0 && (facts.st_mode & S_IRWXO) != 0)
    return InvalidArgument("login.kerberos_keytab: every user can use " + keytab_ + "; run `chmod 600` on it");
  const size_t slash = principal_.find('/'), at = principal_.find('@');
  if (at == principal_.npos || slash == 0 || slash > at || principal_.ends_with('@'))
    return InvalidArgument("login.kerberos_principal must be like nn/_HOST@EXAMPLE.COM, not " + principal_);
  TUSK_ASSIGN(rules_, OfSetting(kKerberosRules, PrincipalRules::Parse(config.Get(kKerberosRules), principal_.substr(at + 1))));
  return OkStatus();
}

Status Logins::ConfigurePasswords(const config::Config& config) {
  const std::string authorities = config.Get(kLoginAuthorities);
  if (!config.Get(kLdapUrl).empty()) {
    TUSK_ASSIGN(directory_, LdapDirectory::Make({config.Get(kLdapUrl), config.Get(kLdapUser), authorities}));
  }
  if (config.Get(kJwtIssuer).empty()) return OkStatus();
  TUSK_TRY(OfSetting(kJwtKeysUrl, http::SplitHttpsUrl(config.Get(kJwtKeysUrl))).status());
  issuer_ = std::make_shared<JwtIssuer>(JwtRules{config.Get(kJwtIssuer), config.Get(kJwtAudience), config.Get(kJwtUserClaim)},
                                        config.Get(kJwtKeysUrl), authorities);
  return OkStatus();
}

void Logins::Use(std::shared_ptr<const Logins> logins) { OwnLogins() = std::move(logins); }
const Logins* Logins::InUse() { return OwnLogins().get(); }

Result<Login> Logins::Admit(const std::string& user) const {
  TUSK_TRY(net::CheckUserName(user));
  TUSK_TRY(net::CheckNotRevoked({user, 0}));
  Login login{{user, now_s() + token_lifetime_s_}};
  // An earlier token of the user may have had the same end.
  const auto state = net::TokenStateInUse();
  while (state != nullptr && state->revoked.contains(net::ToText(login.token))) ++login.token.expires_s;
  return login;
}

Result<Login> Logins::WithPrincipal(const std::string& principal) const {
  TUSK_ASSIGN(const std::string user, rules_.UserOf(principal));
  return Admit(user);
}

bool Logins::TakesPassword(std::string_view password) const {
  if (password.find("tusk:user:") != password.npos) return false;
  return LooksLikeJwt(password) ? issuer_ != nullptr : directory_ != nullptr;
}

Result<Login> Logins::WithPassword(const std::string& user, const std::string& password) const {
  if (!TakesPassword(password)) return Denied("this cluster does not take this kind of password");
  if (!LooksLikeJwt(password)) TUSK_TRY(directory_->CheckPassword(user, password));
  TUSK_ASSIGN(const std::string named, LooksLikeJwt(password) ? issuer_->UserOf(password) : user);
  // Others decide which accounts exist there.
  if (std::ranges::count(cluster_.superusers, named) > 0) return Denied(named + " is the superuser, who cannot log in this way");
  if (!user.empty() && user != named) return Denied("the JWT is that of " + named + "; log in with that name");
  return Admit(named);
}

Result<std::string> Logins::ShortName(const std::string& name) const {
  if (keytab_.empty() || name.find('@') == name.npos) return name;
  return rules_.UserOf(name);
}

Result<Login> Logins::ActingAs(const Login& login, const std::string& name, const std::string& address) const {
  if (name.empty() || name == login.token.user) return login;
  TUSK_ASSIGN(const std::string user, ShortName(name));
  if (user == login.token.user) return login;
  if (login.delegation || net::IsJobToken(login.token))
    return Denied("this token is that of " + login.token.user + ", and cannot act for " + user);
  TUSK_TRY(proxy_users_.Check(login.token.user, user, address));
  Login acting{{user, login.token.expires_s}, login.token.user};
  TUSK_TRY(CheckStillValid(acting));
  return acting;
}

Result<Login> Logins::WithDelegation(const DelegationId& id) const {
  Login login = LoginOf(id);
  if (const int64_t ago_s = now_s() - login.token.expires_s; ago_s >= 0)
    return Denied("the delegation token of " + id.owner + " expired " + std::to_string(ago_s) + " s ago; get a new one");
  TUSK_TRY(CheckStillValid(login));
  return login;
}

Result<Login> Logins::WithDelegation(const HadoopToken& token) const {
  TUSK_ASSIGN(const DelegationId id, DecodeDelegationId(token.identifier));
  if (!IsSameSecret(token.password, PasswordOf(id, secret_)))
    return Denied("the token's password is wrong; it may be a token of another cluster");
  return WithDelegation(id);
}

Result<HadoopToken> Logins::Issue(const Login& login, const std::string& renewer) const {
  if (login.delegation) return Denied("a delegation token cannot fetch another one; log in with Kerberos");
  if (login.token.expires_s == 0) return Denied("a certificate cannot fetch a delegation token; log in with a token or Kerberos");
  if (renewer.size() > kMaxRenewerBytes) return InvalidArgument("the renewer's name has more than 256 bytes");
  TUSK_ASSIGN(std::string renewing_user, ShortName(renewer));
  const DelegationId id = NewDelegationId(login, std::move(renewing_user), now_s(), SecureRandom64());
  return HadoopToken{Encode(id), PasswordOf(id, secret_), std::string(kHdfsTokenKind)};
}

Result<int64_t> Logins::Renew(const Login& login, const HadoopToken& token) const {
  TUSK_TRY(WithDelegation(token).status());
  TUSK_ASSIGN(const DelegationId id, DecodeDelegationId(token.identifier));
  if (id.renewer != login.token.user) return Denied(login.token.user + " is not the renewer of this token of " + id.owner);
  return id.latest_ms;
}

Status Logins::Cancel(const Login& login, const HadoopToken& token) const {
  TUSK_ASSIGN(const Login cancelled, WithDelegation(token));
  TUSK_ASSIGN(const DelegationId id, DecodeDelegationId(token.identifier));
  if (login.token.user != id.owner && login.token.user != id.renewer)
    return Denied(login.token.user + " is neither the owner nor the renewer of this token of " + id.owner);
  return cluster_.revoke(cancelled.delegation.value_or(net::Identity()));
}

std::string PrincipalAt(std::string pattern, const std::string& host) {
  constexpr std::string_view kHole = "_HOST";
  const size_t hole = pattern.find(kHole);
  if (hole == pattern.npos) return pattern;
  std::array<char, NI_MAXHOST> found{};
  std::string name = host;
  if (host == "0.0.0.0" && ::gethostname(found.data(), found.size() - 1) == 0) name = found.data();
  const auto address = net::Resolve({name, 0});
  if (address.ok() && ::getnameinfo(reinterpret_cast<const sockaddr*>(&*address), sizeof *address, found.data(), NI_MAXHOST,
                                    nullptr, 0, NI_NAMEREQD) == 0) {
    name = found.data();
  }
  return pattern.replace(hole, kHole.size(), text::ToLower(name));
}

std::string WithKeytabProblem(std::string status_json, const std::string& host) {
  const Logins* const logins = Logins::InUse();
  if (logins == nullptr || logins->keytab().empty()) return status_json;
  const std::string& own = logins->principal();
  Status usable = CheckKeytab(logins->keytab(), PrincipalAt("HTTP/_HOST" + own.substr(own.find('@')), host));
  if (usable.ok() && logins->hadoop_protection() != 0) usable = CheckKeytab(logins->keytab(), PrincipalAt(own, host));
  if (!usable.ok()) status_json.insert(1, "\"kerberos_problem\":" + QuoteJson(usable.message()) + ",");
  return status_json;
}

}  // namespace tusk::login
