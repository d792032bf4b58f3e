#include "common/login/named_users.h"

#include <optional>

#include "common/base/try.h"
#include "common/login/principal_rules.h"
#include "common/login/settings.h"
#include "common/net/token.h"
#include "common/text/ascii.h"

namespace tusk::login {
namespace {

Status KnownAs(const std::string& user, const std::string& name, const std::string& login) {
  return InvalidArgument("with " + login + ", " + name + " logs in as the user " + user + "; name that user");
}

// Active Directory also writes DOMAIN\name and name@domain.
std::string DirectoryNameOf(const std::string& name) {
  const std::string account = name.substr(name.rfind('\\') + 1);
  return text::ToLower(account.substr(0, account.find('@')));
}

// Returns nothing if the name is not written as a principal, or no rule maps it.
Result<std::optional<std::string>> UserOfPrincipal(const config::Config& config, const std::string& name) {
  const std::string own = config.Get(kKerberosPrincipal);
  const std::string realm = own.substr(own.find('@') + 1);
  TUSK_ASSIGN(const PrincipalRules rules, PrincipalRules::Parse(config.Get(kKerberosRules), realm));
  const size_t at = name.find('@');
  const auto user = rules.UserOf(at == name.npos ? name + "@" + realm : name);
  if (user.ok() && name.find_first_of("/@") != name.npos) return std::optional(*user);
  if (user.ok() && *user != name) return KnownAs(*user, name, "Kerberos");
  if (!user.ok() && at != name.npos) {
    const auto meant = rules.UserOf(name.substr(0, at) + text::ToUpper(name.substr(at)));
    if (meant.ok()) return KnownAs(*meant, name, "Kerberos");
  }
  return std::optional<std::string>();
}

}  // namespace

Result<std::vector<std::string>> UsersNamed(const config::Config& config, const std::string& name) {
  const bool has_kerberos = !config.Get(kKerberosPrincipal).empty();
  const bool may_be_in_jwt = !config.Get(kJwtIssuer).empty() && name.find('/') == name.npos && net::CheckUserName(name).ok();
  if (has_kerberos) {
    TUSK_ASSIGN(const std::optional<std::string> user, UserOfPrincipal(config, name));
    if (user) return may_be_in_jwt ? std::vector{*user, name} : std::vector{*user};
  }
  TUSK_TRY(net::CheckUserName(name));
  const std::string account = DirectoryNameOf(name);
  if (!config.Get(kLdapUrl).empty() && account != name && !account.empty()) return KnownAs(account, name, "LDAP");
  if (has_kerberos && !may_be_in_jwt && name.find_first_of("/@\\") != name.npos)
    return InvalidArgument("login.kerberos_rules maps " + name + " to no user; name the user, as the audit log does");
  return std::vector{name};
}

}  // namespace tusk::login
