// All addresses of a host, for clients that try one after the other.
//
// Thread: any; blocks for as long as the resolver takes.
#pragma once

#include <netinet/in.h>

#include <vector>

#include "common/base/result.h"
#include "common/net/endpoint.h"

namespace tusk::net {

// Returns at least one IPv4 address, and each once, in the resolver's order. Every failure is kUnavailable: callers
// take kNotFound for the peer's own word that it lacks what they have asked for.
Result<std::vector<sockaddr_in>> ResolveAll(const Endpoint& endpoint);

}  // namespace tusk::net
