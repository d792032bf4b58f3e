#include "common/net/local_socket.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <cstring>

#include "common/base/try.h"

namespace tusk::net {
namespace {

// The address of `path`, by way of its folder, which must stay open until the address was used.
struct Address {
  Descriptor folder;
  sockaddr_un address{};
  socklen_t length = sizeof(sockaddr_un);
};

bool IsAbstract(const std::string& path) { return path.starts_with('@'); }

Result<Address> AbstractAddress(const std::string& name) {
  Address result;
  if (name.size() < 2 || name.size() > sizeof(result.address.sun_path)) {
    return InvalidArgument("the socket name " + name + " is empty or too long");
  }
  result.address.sun_family = AF_UNIX;
  std::memcpy(result.address.sun_path + 1, name.data() + 1, name.size() - 1);  // a zero byte stands for the @
  result.length = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + name.size());
  return result;
}

Result<Address> AddressOf(const std::string& path) {
  if (IsAbstract(path)) return AbstractAddress(path);
  const size_t slash = path.rfind('/');
  const std::string folder = slash == std::string::npos ? "." : path.substr(0, std::max<size_t>(slash, 1));
  const std::string name = slash == std::string::npos ? path : path.substr(slash + 1);
  Address result;
  result.folder = Descriptor(::open(folder.c_str(), O_PATH | O_DIRECTORY | O_CLOEXEC));
  if (!result.folder.valid()) return FromErrno(errno, "cannot open the folder of the socket " + path);
  const std::string short_path = "/proc/self/fd/" + std::to_string(result.folder.fd()) + "/" + name;
  if (name.empty() || short_path.size() >= sizeof(result.address.sun_path)) {
    return InvalidArgument("the name of the socket " + path + " is empty or too long");
  }
  result.address.sun_family = AF_UNIX;
  std::memcpy(result.address.sun_path, short_path.c_str(), short_path.size() + 1);
  return result;
}

const sockaddr* Generic(const sockaddr_un& address) { return reinterpret_cast<const sockaddr*>(&address); }

}  // namespace

Descriptor::~Descriptor() {
  if (fd_ >= 0) ::close(fd_);
}

Result<Socket> ConnectLocal(const std::string& path, std::chrono::milliseconds timeout) {
  const Result<Address> address = AddressOf(path);
  if (!address.ok()) return Unavailable(address.status().message());
  Socket socket(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
  if (!socket.valid()) return FromErrno(errno, "cannot open a socket for " + path);
  TUSK_TRY(socket.SetTimeout(timeout));  // also bounds connect, when the listener's queue is full
  while (::connect(socket.fd(), Generic(address->address), address->length) != 0) {
    if (errno == EINTR) continue;
    return Unavailable("cannot connect to the socket " + path + ": " + std::strerror(errno));
  }
  return socket;
}

Result<Descriptor> ListenLocal(const std::string& path, unsigned mode, int backlog) {
  TUSK_ASSIGN(const Address address, AddressOf(path));
  const bool has_file = !IsAbstract(path);
  if (has_file && ::unlink(path.c_str()) != 0 && errno != ENOENT) return FromErrno(errno, "cannot remove the old socket " + path);
  Descriptor listening(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
  if (!listening.valid()) return FromErrno(errno, "cannot open a socket for " + path);
  if (::bind(listening.fd(), Generic(address.address), address.length) != 0) {
    return FromErrno(errno, "cannot make the socket " + path);
  }
  // Before listen: until then nobody can connect.
  if (has_file && ::chmod(path.c_str(), mode) != 0) return FromErrno(errno, "cannot set the permissions of the socket " + path);
  if (::listen(listening.fd(), backlog) != 0) return FromErrno(errno, "cannot listen at the socket " + path);
  return listening;
}

bool IsSameUser(const Socket& socket) {
  ucred peer{};
  socklen_t length = sizeof(peer);
  if (::getsockopt(socket.fd(), SOL_SOCKET, SO_PEERCRED, &peer, &length) != 0) return false;
  return peer.uid == ::geteuid() || peer.uid == 0;
}

Status SendDescriptors(Socket& socket, std::span<const int> descriptors) {
  if (descriptors.empty() || descriptors.size() > kMaxDescriptors) {
    return InvalidArgument("cannot send " + std::to_string(descriptors.size()) + " descriptors at a time");
  }
  char byte = 0;
  iovec part{&byte, 1};
  alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof(int) * kMaxDescriptors)> control{};
  msghdr message{};
  message.msg_iov = &part;
  message.msg_iovlen = 1;
  message.msg_control = control.data();
  message.msg_controllen = CMSG_SPACE(descriptors.size_bytes());
  cmsghdr* header = CMSG_FIRSTHDR(&message);
  header->cmsg_level = SOL_SOCKET;
  header->cmsg_type = SCM_RIGHTS;
  header->cmsg_len = CMSG_LEN(descriptors.size_bytes());
  std::memcpy(CMSG_DATA(header), descriptors.data(), descriptors.size_bytes());
  while (::sendmsg(socket.fd(), &message, MSG_NOSIGNAL) < 0) {
    if (errno != EINTR) return FromErrno(errno, "cannot send descriptors");
  }
  return OkStatus();
}

Result<std::vector<Descriptor>> ReceiveDescriptors(Socket& socket, size_t count) {
  char byte = 0;
  iovec part{&byte, 1};
  alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof(int) * kMaxDescriptors)> control{};
  msghdr message{};
  message.msg_iov = &part;
  message.msg_iovlen = 1;
  message.msg_control = control.data();
  message.msg_controllen = control.size();
  ssize_t got = 0;
  while ((got = ::recvmsg(socket.fd(), &message, MSG_CMSG_CLOEXEC)) < 0) {
    if (errno != EINTR) return FromErrno(errno, "cannot receive descriptors");
  }
  if (got == 0) return Unavailable("connection closed by peer");
  std::vector<Descriptor> received;
  const cmsghdr* header = CMSG_FIRSTHDR(&message);
  if (header != nullptr && header->cmsg_level == SOL_SOCKET && header->cmsg_type == SCM_RIGHTS) {
    std::array<int, kMaxDescriptors> fds{};
    const size_t came = std::min<size_t>((header->cmsg_len - CMSG_LEN(0)) / sizeof(int), fds.size());
    std::memcpy(fds.data(), CMSG_DATA(header), came * sizeof(int));
    for (size_t i = 0; i < came; ++i) received.emplace_back(fds[i]);
  }
  if (received.size() != count) {
    return Corruption("a message that should carry " + std::to_string(count) + " descriptors carries " +
                      std::to_string(received.size()));
  }
  return received;
}

}  // namespace tusk::net
