// A daemon's ways to log users in (settings.h). Every one ends in a Login, which revocations apply to.
//
// Errors: kPermissionDenied says why a login is refused. kUnavailable: it cannot be decided now.
// Thread: Use before other threads exist; the rest from any.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "common/base/clock.h"
#include "common/config/config.h"
#include "common/login/delegation_token.h"
#include "common/login/principal_rules.h"
#include "common/login/proxy_users.h"
#include "common/login/sasl_server.h"

namespace tusk::login {

class JwtIssuer;
class LdapDirectory;

class Logins {
 public:
  struct Cluster {
    std::optional<net::WireKey> secret{};
    std::vector<std::string> superusers{};
    // Returns when the revocation is durable.
    std::function<Status(const net::Identity&)> revoke{};
    const Clock* clock = &Clock::System();
  };
  // Returns null if no method is configured. Errors name the setting.
  static Result<std::shared_ptr<const Logins>> Make(const config::Config& config, Cluster cluster);
  static void Use(std::shared_ptr<const Logins> logins);
  static const Logins* InUse();

  const net::WireKey& secret() const { return secret_; }
  int64_t now_s() const { return cluster_.clock->WallMillis() / 1000; }
  int64_t token_lifetime_s() const { return token_lifetime_s_; }
  // 0: hdfs:// is refused.
  Protections hadoop_protection() const { return hadoop_protection_; }
  // These two are empty without Kerberos. The principal may have _HOST.
  const std::string& keytab() const { return keytab_; }
  const std::string& principal() const { return principal_; }

  // For a user whose name has been proved.
  Result<Login> Admit(const std::string& user) const;
  Result<Login> WithPrincipal(const std::string& principal) const;
  // Whether WithPassword can check this. Tusk's own tokens are never passed on.
  bool TakesPassword(std::string_view password) const;
  // Takes a JWT or the directory's password, and blocks. A JWT needs no `user`.
  Result<Login> WithPassword(const std::string& user, const std::string& password) const;
  // Returns the login with which `login` acts for `name`, which is a user or a principal and may be its own.
  Result<Login> ActingAs(const Login& login, const std::string& name, const std::string& address) const;

  // Checks everything but the password.
  Result<Login> WithDelegation(const DelegationId& id) const;
  Result<Login> WithDelegation(const HadoopToken& token) const;
  Result<HadoopToken> Issue(const Login& login, const std::string& renewer) const;
  // Returns the token's end in milliseconds, which a renewal does not change.
  Result<int64_t> Renew(const Login& login, const HadoopToken& token) const;
  // Blocks.
  Status Cancel(const Login& login, const HadoopToken& token) const;

 private:
  Logins() = default;
  Status ConfigureKerberos(const config::Config& config);
  Status ConfigurePasswords(const config::Config& config);
  Result<std::string> ShortName(const std::string& name) const;

  Cluster cluster_;
  net::WireKey secret_{};
  int64_t token_lifetime_s_ = 0;
  Protections hadoop_protection_ = 0;
  std::string keytab_, principal_;
  PrincipalRules rules_;
  ProxyUsers proxy_users_;
  std::shared_ptr<LdapDirectory> directory_;
  std::shared_ptr<JwtIssuer> issuer_;
};

// Replaces _HOST by the canonical name of `host`, as Hadoop's clients do. It asks the resolver.
std::string PrincipalAt(std::string pattern, const std::string& host);
// Adds the member kerberos_problem to a NameNode's status if its keytab lacks a principal that clients ask `host` for. Blocks.
std::string WithKeytabProblem(std::string status_json, const std::string& host);

}  // namespace tusk::login
