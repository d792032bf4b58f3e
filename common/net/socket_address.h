// What blocking sockets and the request channel share below Socket: addresses, listening descriptors and their options.
//
// Thread: any.
#pragma once

#include <netinet/in.h>

#include <string>

#include "common/base/result.h"
#include "common/net/endpoint.h"
#include "common/net/port_rules.h"
#include "common/net/socket.h"

namespace tusk::net {

// An IPv4 address as it is; a name through the system's resolver, which may block for as long as resolv.conf allows.
// This is the name's first address; a client tries all of ResolveAll. kUnavailable: the name does not resolve.
Result<sockaddr_in> Resolve(const Endpoint& endpoint);

bool IsLoopback(const sockaddr_in& address);     // 127.0.0.0/8
std::string ToText(const sockaddr_in& address);  // "127.0.0.1:8020"

// TCP_NODELAY, buffers, congestion control. A congestion control that this kernel does not offer is left out with one log line:
// it costs speed, not correctness.
void ApplyOptions(int fd, const SocketOptions& options, bool loopback);

// A bound, listening, non-blocking descriptor that the caller owns, and its port (port 0 takes a free one). kAlreadyExists: the
// port is in use. kInvalidArgument: admission.h forbids the port. Each accepted connection must pass AdmitOrRefuse.
struct ListeningSocket {
  int fd = -1;
  uint16_t port = 0;
};
Result<ListeningSocket> OpenListeningSocket(const Endpoint& local, int backlog, const PortRules& rules = {});

// The sentence for a failed connect, for every client of the house: kUnavailable.
Status ConnectError(const Endpoint& peer, int error);

}  // namespace tusk::net
