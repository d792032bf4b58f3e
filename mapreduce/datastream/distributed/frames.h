// Messages between the processes of a stream: length (4 bytes, little-endian), kind (1 byte), payload.
//
// Errors: as the socket's; kCorruption: longer than 1 GiB.
// Thread: one for each direction.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "common/net/socket.h"

namespace tusk::stream {

struct Frame {
  uint8_t kind = 0;
  std::string payload{};
};

// A peer may work for as long as it wants; one whose machine is gone is noticed within seconds.
Status WatchPeer(const net::Socket& socket);

Status SendFrame(net::Socket& socket, uint8_t kind, std::string_view payload);
Result<Frame> ReceiveFrame(net::Socket& socket);

}  // namespace tusk::stream
