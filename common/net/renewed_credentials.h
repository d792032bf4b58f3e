// Lets a process make new connections with newer credentials than those with which it has started.
//
// Thread: any. `newest` is called on any thread too, and returns null until there are such credentials.
#pragma once

#include <functional>
#include <memory>

#include "common/net/wire_security.h"

namespace tusk::net {

// WireSecurity::Use ends this.
void UseRenewedCredentials(std::function<std::shared_ptr<const WireSecurity>()> newest);
// Any thread may call this.
std::shared_ptr<const WireSecurity> RenewedCredentials();

}  // namespace tusk::net
