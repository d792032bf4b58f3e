#include "common/net/peer_account.h"

#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <fstream>
#include <system_error>

#include "common/base/try.h"
#include "common/net/local_socket.h"

namespace tusk::net {
namespace {

Status PeerHasGone() { return NotFound("no process of this machine holds the other end of the connection"); }

Status SocketQueryFailed(int error) {
  if (error == ENOENT) return PeerHasGone();
  const bool passes = error == EMFILE || error == ENFILE || error == ENOMEM || error == ENOBUFS;
  return {passes ? Code::kUnavailable : Code::kFailedPrecondition,
          "cannot ask the kernel about a socket: " + std::generic_category().message(error)};
}

// The kernel finds one socket by its hash, also one of IPv6 with a mapped address. Without a match it takes a listener at `local`.
Result<inet_diag_msg> QueryTcpSocket(const sockaddr_in& local, const sockaddr_in& remote) {
  const Descriptor kernel(::socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG));
  if (!kernel.valid()) return SocketQueryFailed(errno);
  struct {
    nlmsghdr header;
    inet_diag_req_v2 body;
  } request{};
  request.header.nlmsg_len = sizeof(request);
  request.header.nlmsg_type = SOCK_DIAG_BY_FAMILY;
  request.header.nlmsg_flags = NLM_F_REQUEST;
  request.body.sdiag_family = AF_INET;
  request.body.sdiag_protocol = IPPROTO_TCP;
  request.body.idiag_states = ~0U;
  request.body.id.idiag_src[0] = local.sin_addr.s_addr;
  request.body.id.idiag_sport = local.sin_port;
  request.body.id.idiag_dst[0] = remote.sin_addr.s_addr;
  request.body.id.idiag_dport = remote.sin_port;
  request.body.id.idiag_cookie[0] = request.body.id.idiag_cookie[1] = INET_DIAG_NOCOOKIE;
  if (::send(kernel.fd(), &request, sizeof(request), 0) < 0) return SocketQueryFailed(errno);

  // The kernel has answered when send returns. Attributes beyond the buffer are dropped.
  std::array<char, sizeof(nlmsghdr) + sizeof(inet_diag_msg)> reply{};
  const ssize_t got = ::recv(kernel.fd(), reply.data(), reply.size(), MSG_DONTWAIT);
  if (got < 0) return SocketQueryFailed(errno);
  nlmsghdr header{};
  std::memcpy(&header, reply.data(), sizeof(header));
  if (header.nlmsg_type == NLMSG_ERROR) {
    int error = 0;
    std::memcpy(&error, reply.data() + sizeof(header), sizeof(error));
    return SocketQueryFailed(-error);
  }
  if (header.nlmsg_type != SOCK_DIAG_BY_FAMILY || got != std::ssize(reply)) return SocketQueryFailed(EPROTO);
  inet_diag_msg found{};
  std::memcpy(&found, reply.data() + sizeof(header), sizeof(found));
  return found;
}

// A socket that its process has closed has no inode, and may be reported as root's. One that has only ended its output has both.
bool IsHeldConnection(const inet_diag_msg& socket) {
  const int state = socket.idiag_state;
  return socket.idiag_inode != 0 && (state == TCP_ESTABLISHED || state == TCP_FIN_WAIT1 || state == TCP_FIN_WAIT2);
}

// In a user namespace, all accounts that it does not map appear with one ID, which therefore proves nothing.
Result<uint32_t> UnlessUnmapped(uint32_t uid) {
  static const uint32_t kOverflowUid = [] {
    constexpr uint32_t kUsualOverflowUid = 65534;
    uint32_t value = 0;
    return std::ifstream("/proc/sys/kernel/overflowuid") >> value ? value : kUsualOverflowUid;
  }();
  if (uid != kOverflowUid) return uid;
  uint64_t inside = 0, outside = 0, count = 0;
  std::ifstream("/proc/self/uid_map") >> inside >> outside >> count;
  if (count == UINT32_MAX) return uid;
  return Status(Code::kPermissionDenied, "it may be outside the server's user namespace");
}

}  // namespace

Result<uint32_t> FindPeerUid(int fd) {
  // The address of a Unix socket is cut short here, and only its family is used.
  sockaddr_in own{}, peer{};
  socklen_t length = sizeof(own);
  if (::getsockname(fd, reinterpret_cast<sockaddr*>(&own), &length) != 0) return SocketQueryFailed(errno);
  if (own.sin_family == AF_UNIX) {
    ucred credentials{};
    length = sizeof(credentials);
    if (::getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &credentials, &length) != 0) return SocketQueryFailed(errno);
    return UnlessUnmapped(credentials.uid);
  }
  const auto is_connected = [&] { return ::getpeername(fd, reinterpret_cast<sockaddr*>(&peer), &length) == 0; };
  if (own.sin_family != AF_INET || !is_connected()) return PeerHasGone();
  TUSK_ASSIGN(const inet_diag_msg other_end, QueryTcpSocket(peer, own));
  // After a reset, the same ports may belong to somebody else's connection.
  if (!IsHeldConnection(other_end) || !is_connected()) return PeerHasGone();
  return UnlessUnmapped(other_end.idiag_uid);
}

Status CheckPeersCanBeFound(int listening_fd) {
  sockaddr_in own{};
  socklen_t length = sizeof(own);
  if (::getsockname(listening_fd, reinterpret_cast<sockaddr*>(&own), &length) != 0) return SocketQueryFailed(errno);
  const Status found = QueryTcpSocket(own, {}).status();
  if (found.ok() || found.code() == Code::kUnavailable) return found;
  return FailedPrecondition(found.code() == Code::kNotFound ? "the kernel lacks the module tcp_diag"
                                                            : found.message() + " (AF_NETLINK must be allowed)");
}

}  // namespace tusk::net
