#include "cluster/net/tcp_sockets.h"

#include <arpa/inet.h>
#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/rtnetlink.h>
#include <linux/sock_diag.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <sys/stat.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <unordered_set>

#include "common/base/try.h"
#include "common/net/socket.h"

namespace tusk::cluster {
namespace {

constexpr const char* kStates[] = {"?",     "ESTABLISHED", "SYN_SENT", "SYN_RECV", "FIN_WAIT1", "FIN_WAIT2", "TIME_WAIT",
                                   "CLOSE", "CLOSE_WAIT",  "LAST_ACK", "LISTEN",   "CLOSING",   "SYN_RECV"};
constexpr std::chrono::milliseconds kPatience{1000};
constexpr size_t kDatagramBytes = 64 << 10;

// Tusk speaks IPv4; what came to a socket for both has an address that is mapped.
net::Endpoint SocketEndpoint(uint8_t family, const uint32_t* address, uint16_t port) {
  std::array<char, INET6_ADDRSTRLEN> text{};
  const bool mapped = family == AF_INET6 && address[0] == 0 && address[1] == 0 && address[2] == htonl(0xffff);
  if (family == AF_INET || mapped) {
    ::inet_ntop(AF_INET, mapped ? address + 3 : address, text.data(), text.size());
  } else {
    ::inet_ntop(AF_INET6, address, text.data(), text.size());
  }
  return {text.data(), ntohs(port)};
}

TcpSocket SocketOf(const inet_diag_msg& message) {
  TcpSocket found;
  found.state = message.idiag_state < std::size(kStates) ? kStates[message.idiag_state] : kStates[0];
  found.local = SocketEndpoint(message.idiag_family, message.id.idiag_src, message.id.idiag_sport);
  found.peer = SocketEndpoint(message.idiag_family, message.id.idiag_dst, message.id.idiag_dport);
  found.inode = message.idiag_inode;
  found.unread = message.idiag_rqueue;
  found.unsent = message.idiag_wqueue;
  return found;
}

void TakeInfo(std::span<const std::byte> attributes, TcpSocket* found) {
  while (attributes.size() >= sizeof(rtattr)) {
    rtattr head;
    std::memcpy(&head, attributes.data(), sizeof(head));
    if (head.rta_len < sizeof(head) || head.rta_len > attributes.size()) return;
    if (head.rta_type == INET_DIAG_INFO) {
      tcp_info info{};
      std::memcpy(&info, attributes.data() + sizeof(head), std::min(sizeof(info), head.rta_len - sizeof(head)));
      found->round_trip_us = info.tcpi_rtt;
      found->retransmitted = info.tcpi_total_retrans;
    }
    attributes = attributes.subspan(std::min<size_t>(RTA_ALIGN(head.rta_len), attributes.size()));
  }
}

Status AskFor(const net::Socket& kernel, uint8_t family) {
  struct {
    nlmsghdr head;
    inet_diag_req_v2 request;
  } message{};
  message.head.nlmsg_len = sizeof(message);
  message.head.nlmsg_type = SOCK_DIAG_BY_FAMILY;
  message.head.nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP;
  message.request.sdiag_family = family;
  message.request.sdiag_protocol = IPPROTO_TCP;
  message.request.idiag_ext = 1 << (INET_DIAG_INFO - 1);
  message.request.idiag_states = UINT32_MAX;
  if (::send(kernel.fd(), &message, sizeof(message), 0) < 0) return FromErrno(errno, "cannot ask the kernel for its sockets");
  return OkStatus();
}

}  // namespace

bool TakeTcpSockets(std::span<const std::byte> datagram, std::vector<TcpSocket>* sockets) {
  while (datagram.size() >= sizeof(nlmsghdr)) {
    nlmsghdr head;
    std::memcpy(&head, datagram.data(), sizeof(head));
    if (head.nlmsg_len < sizeof(head) || head.nlmsg_len > datagram.size()) return false;
    if (head.nlmsg_type == NLMSG_DONE || head.nlmsg_type == NLMSG_ERROR) return false;
    const auto body = datagram.subspan(sizeof(head), head.nlmsg_len - sizeof(head));
    inet_diag_msg message;
    if (head.nlmsg_type == SOCK_DIAG_BY_FAMILY && body.size() >= sizeof(message)) {
      std::memcpy(&message, body.data(), sizeof(message));
      sockets->push_back(SocketOf(message));
      TakeInfo(body.subspan(sizeof(message)), &sockets->back());
    }
    datagram = datagram.subspan(std::min<size_t>(NLMSG_ALIGN(head.nlmsg_len), datagram.size()));
  }
  return true;
}

Result<std::vector<TcpSocket>> ReadTcpSockets() {
  std::vector<TcpSocket> sockets;
  net::Socket kernel(::socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG));
  if (!kernel.valid()) return FromErrno(errno, "cannot open a socket to the kernel");
  if (const Status set = kernel.SetTimeout(kPatience); !set.ok()) return set;
  std::vector<std::byte> datagram(kDatagramBytes);
  for (const uint8_t family : {AF_INET, AF_INET6}) {
    if (const Status asked = AskFor(kernel, family); !asked.ok()) return asked;
    for (;;) {
      const ssize_t got = ::recv(kernel.fd(), datagram.data(), datagram.size(), 0);
      if (got < 0 && errno == EINTR) continue;
      if (got < 0) return FromErrno(errno, "cannot read the kernel's sockets");
      if (!TakeTcpSockets(std::span(datagram).first(static_cast<size_t>(got)), &sockets)) break;
    }
  }
  return sockets;
}

Result<std::vector<TcpSocket>> ReadOwnTcpSockets() {
  TUSK_ASSIGN(std::vector<TcpSocket> sockets, ReadTcpSockets());
  std::unordered_set<uint64_t> own;
  std::error_code error;
  for (const auto& descriptor : std::filesystem::directory_iterator("/proc/self/fd", error)) {
    if (struct stat facts{}; ::stat(descriptor.path().c_str(), &facts) == 0 && S_ISSOCK(facts.st_mode)) own.insert(facts.st_ino);
  }
  std::erase_if(sockets, [&](const TcpSocket& socket) { return !own.contains(socket.inode); });
  return sockets;
}

}  // namespace tusk::cluster
