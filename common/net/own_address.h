// Under which address of this machine a peer sees it. Thread: any; may ask the resolver.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "common/net/endpoint.h"

namespace tusk::net {

// The address from which packets to `peer` leave, as the kernel's routes say; nothing is sent. kUnavailable: there is no way there.
Result<std::string> OwnAddressTowards(const Endpoint& peer);

// Returns the address of the master that this process is. That is `own`, the value of the setting `own_setting`, if it is not empty;
// it need not be among `masters`, which is how a new master begins. Otherwise it is the only one of `masters`, or the only one that
// belongs to this machine. kInvalidArgument: none or several do.
Result<Endpoint> FindOwnEndpoint(const std::vector<Endpoint>& masters, const std::string& own, std::string_view own_setting);

}  // namespace tusk::net
