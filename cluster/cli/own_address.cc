#include "cluster/cli/own_address.h"

#include <array>

#include "common/base/try.h"
#include "common/net/own_address.h"
#include "common/rpc/leader_client.h"
#include "dfs/protocol/nameservice.h"
#include "dfs/protocol/settings.h"
#include "mapreduce/protocol/settings.h"

namespace tusk::cluster {

Status FindOwnAddresses(config::Config* config) {
  struct Host {
    const config::Setting<std::string>& own;
    const config::Setting<std::string>& master;
  };
  const std::array<Host, 2> hosts{{{dfs::kDataNodeHost, dfs::kNameNodeAddress}, {mr::kTrackerHost, mr::kJobTrackerAddress}}};
  for (const Host& host : hosts) {
    if (config->Get(host.own) != "auto") continue;
    // The port does not matter to the route.
    TUSK_ASSIGN(const auto masters, rpc::ParseAddressList(config->Get(host.master), dfs::kNameNodePort));
    Result<std::string> address = net::OwnAddressTowards(masters.front());
    for (size_t i = 1; i < masters.size() && !address.ok(); ++i) address = net::OwnAddressTowards(masters[i]);
    TUSK_TRY(address.status());
    TUSK_TRY(config->Set(host.own.name, *address));
  }
  return OkStatus();
}

}  // namespace tusk::cluster
