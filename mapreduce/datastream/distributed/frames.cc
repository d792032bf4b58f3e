#include "mapreduce/datastream/distributed/frames.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <array>
#include <cerrno>
#include <cstring>

#include "common/base/errno_code.h"
#include "common/base/try.h"

namespace tusk::stream {
namespace {

constexpr size_t kHeadBytes = 5;
constexpr uint32_t kMaxBytes = 1u << 30;

}  // namespace

Status WatchPeer(const net::Socket& socket) {
  struct Option {
    int level, name, value;
  };
  constexpr Option kOptions[] = {{SOL_SOCKET, SO_KEEPALIVE, 1},
                                 {IPPROTO_TCP, TCP_KEEPIDLE, 5},
                                 {IPPROTO_TCP, TCP_KEEPINTVL, 2},
                                 {IPPROTO_TCP, TCP_KEEPCNT, 3}};
  for (const Option& option : kOptions) {
    if (::setsockopt(socket.fd(), option.level, option.name, &option.value, sizeof option.value) != 0)
      return FromErrno(errno, "cannot have the connection to a task of the stream watched");
  }
  return OkStatus();
}

Status SendFrame(net::Socket& socket, uint8_t kind, std::string_view payload) {
  if (payload.size() > kMaxBytes)
    return ResourceExhausted("a batch has more than 1 GiB for one task; give the stream more tasks, or shorter batches");
  std::array<char, kHeadBytes> head;
  const auto length = static_cast<uint32_t>(payload.size());
  std::memcpy(head.data(), &length, sizeof length);
  head[4] = static_cast<char>(kind);
  std::array<iovec, 2> parts = {iovec{head.data(), head.size()}, iovec{const_cast<char*>(payload.data()), payload.size()}};
  return socket.WriteFully(std::span(parts));
}

Result<Frame> ReceiveFrame(net::Socket& socket) {
  std::array<char, kHeadBytes> head;
  TUSK_TRY(socket.ReadFully(std::as_writable_bytes(std::span(head))));
  uint32_t length = 0;
  std::memcpy(&length, head.data(), sizeof length);
  if (length > kMaxBytes)
    return Corruption("a message between two tasks of a stream says that it has " + std::to_string(length) + " bytes");
  Frame frame{static_cast<uint8_t>(head[4]), std::string(length, '\0')};
  TUSK_TRY(socket.ReadFully(std::as_writable_bytes(std::span(frame.payload))));
  return frame;
}

}  // namespace tusk::stream
