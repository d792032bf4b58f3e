#include "tablets/client/client_options.h"

#include "common/base/try.h"
#include "common/config/usual_file.h"
#include "common/rpc/leader_client.h"
#include "dfs/protocol/settings.h"
#include "tablets/protocol/settings.h"

namespace tusk::tablets {

Result<ClientOptions> ClientOptions::FromConfig(const config::Config& config, const std::string& user) {
  const config::Setting<std::string>& setting = config.Get(kTabletServers).empty() ? kTabletAddress : kTabletServers;
  const Result<std::vector<net::Endpoint>> servers = rpc::ParseAddressList(config.Get(setting));
  TUSK_TRY(servers.status().WithContext(setting.name));
  ClientOptions options;
  for (const net::Endpoint& server : *servers) options.servers.push_back(server.ToString());
  options.timeout = config.Get(kTabletClientTimeout);
  TUSK_ASSIGN(options.credentials, Credentials::FromConfig(config, user));
  return options;
}

Result<ClientOptions> ClientOptions::FromEnvironment(const std::string& user) {
  TUSK_ASSIGN(const config::Config config, config::Config::Load({kTabletSettings, dfs::kDfsSettings},
                                                                {.file = config::UsualFile(), .allow_unknown_sections = true}));
  return FromConfig(config, user);
}

}  // namespace tusk::tablets
