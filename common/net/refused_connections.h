// Tells refused peers why, apart from the server that has refused them, so that they take none of its threads or connections.
//
// One thread serves them all, and exists only while there are any. A peer has five seconds, and the oldest makes room for the 65th.
// Thread: any.
#pragma once

#include "common/net/local_socket.h"
#include "common/net/port_rules.h"

namespace tusk::net {

void SendRefusal(Descriptor connection, RefusalWriter writer, Status why);

}  // namespace tusk::net
