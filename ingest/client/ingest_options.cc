#include <unistd.h>

#include "common/base/login_name.h"
#include "common/base/try.h"
#include "common/config/usual_file.h"
#include "common/rpc/leader_client.h"
#include "common/security/client_credentials.h"
#include "common/security/settings.h"
#include "common/security/use_security.h"
#include "dfs/protocol/settings.h"
#include "ingest/client/ingest_client.h"
#include "ingest/protocol/settings.h"
#include "sqlgateway/values/protocol/settings.h"

namespace tusk::sql {
namespace {

constexpr char kSystemAuthorities[] = "/etc/ssl/certs/ca-certificates.crt";

}  // namespace

Result<IngestOptions> IngestOptions::FromConfig(const config::Config& config) {
  TUSK_TRY(security::UseClientCredentials(config));
  IngestOptions options;
  TUSK_ASSIGN(const auto servers, rpc::ParseAddressList(config.Get(kIngestAddress), options.address.port));
  options.address = servers.front();
  options.fallbacks.assign(servers.begin() + 1, servers.end());
  if (options.address.host == "0.0.0.0") options.address.host = "127.0.0.1";
  options.user = config.Get(dfs::kClientUser).empty() ? LoginName() : config.Get(dfs::kClientUser);
  options.timeout = options.answer_timeout = config.Get(dfs::kClientTimeout);

  const std::string own = config.Get(kTlsCertificate), authorities = config.Get(security::kAuthorities);
  const bool has_token = !config.Get(security::kTokenFile).empty() || !config.Get(security::kSecretFile).empty();
  options.tls = has_token || !own.empty() || !config.Get(security::kCertificate).empty();
  if (!authorities.empty()) options.authorities.push_back(authorities);
  // A certificate of SQL's own vouches for itself, or is one of a public authority.
  for (const std::string& file : {own, std::string(kSystemAuthorities)}) {
    if (!own.empty() && ::access(file.c_str(), R_OK) == 0) options.authorities.push_back(file);
  }
  if (has_token) options.token = [config, user = options.user] { return security::TokenFor(user, config); };
  return options;
}

Result<IngestOptions> IngestOptions::FromEnvironment() {
  TUSK_ASSIGN(const auto config, config::Config::Load({dfs::kDfsSettings, kSqlSettings, kIngestSettings},
                                                      {.file = config::UsualFile(), .allow_unknown_sections = true}));
  return FromConfig(config);
}

}  // namespace tusk::sql
