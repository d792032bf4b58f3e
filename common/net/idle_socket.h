// For a server whose connections may be idle for any time.
//
// Thread: that of the socket.
#pragma once

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>

#include "common/net/socket.h"

namespace tusk::net {

// The kernel then ends a connection whose client's machine has gone, which would otherwise count as idle forever.
inline void EnableKeepAlive(const Socket& socket) {
  const int on = 1, idle_seconds = 60;
  ::setsockopt(socket.fd(), SOL_SOCKET, SO_KEEPALIVE, &on, sizeof on);
  ::setsockopt(socket.fd(), IPPROTO_TCP, TCP_KEEPIDLE, &idle_seconds, sizeof idle_seconds);
}

inline bool HasEvent(const Socket& socket, int16_t events, int timeout_ms) {
  pollfd watched{socket.fd(), events, 0};
  return ::poll(&watched, 1, timeout_ms) > 0;
}

}  // namespace tusk::net
