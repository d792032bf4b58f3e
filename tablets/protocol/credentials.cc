#include "tablets/protocol/credentials.h"

#include "common/base/local_failure.h"
#include "common/base/login_name.h"
#include "common/base/try.h"
#include "common/net/wire_security.h"
#include "common/security/client_credentials.h"
#include "common/security/settings.h"
#include "common/security/use_security.h"
#include "common/storage/disk.h"
#include "dfs/protocol/settings.h"

namespace tusk::tablets {

Result<Credentials> Credentials::FromConfig(const config::Config& config, const std::string& user) {
  TUSK_TRY(security::UseClientCredentials(config));
  const std::string named = user.empty() ? config.Get(dfs::kClientUser) : user;
  Credentials credentials{.user = named.empty() ? LoginName() : named};
  const net::WireSecurity* const in_use = net::WireSecurity::InUse();
  if (in_use == nullptr) return credentials;
  if (in_use->secret()) {
    credentials.signing_key = named.empty() ? AdministratorKey(*in_use->secret()) : *in_use->secret();
  } else {
    TUSK_ASSIGN(credentials.token, security::TokenFor(credentials.user, config));
    if (credentials.token.empty()) {
      return Status(Code::kPermissionDenied, "tablet servers take tokens and not certificates; set security.token_file");
    }
    if (credentials.user != in_use->self().user) {
      return Status(Code::kPermissionDenied, "the token of " + in_use->self().user + " cannot act for " + credentials.user);
    }
  }
  const std::string file = config.Get(security::kAuthorities);
  if (file.empty()) {
    return InvalidArgument("cannot verify the tablet servers' certificate; set security.authorities to a copy of authority.pem");
  }
  auto authorities = storage::ReadFile(storage::Disk::Posix(), file);
  TUSK_TRY(AsLocalFailure(authorities.status()).WithContext("security.authorities"));
  credentials.authorities = std::move(*authorities);
  return credentials;
}

// No user's name has a blank, so this key is in no token.
net::WireKey AdministratorKey(const net::WireKey& secret) { return net::KeyOf(secret, {.user = "tablets administrator"}); }

}  // namespace tusk::tablets
