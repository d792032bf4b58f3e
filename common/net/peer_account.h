// Asks the kernel which account holds the other end of a connection.
//
// Source: sock_diag(7), unix(7) and user_namespaces(7).
// Thread: any. Nothing here waits.
#pragma once

#include <cstdint>

#include "common/base/result.h"

namespace tusk::net {

// `fd` is an accepted TCP or Unix socket. kNotFound: the peer is outside this network namespace, or has closed its socket.
// kPermissionDenied: its account has no ID in this user namespace. kUnavailable: the kernel cannot be asked just now.
Result<uint32_t> FindPeerUid(int fd);

// Whether FindPeerUid will work for the connections of this listening TCP socket. kFailedPrecondition says why not.
Status CheckPeersCanBeFound(int listening_fd);

}  // namespace tusk::net
