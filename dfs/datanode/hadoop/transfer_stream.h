// Messages with a varint length on a socket, as DataTransferProtocol frames its requests and replies.
//
// Thread: as Socket.
#pragma once

#include <string>

#include "common/base/try.h"
#include "dfs/datanode/hadoop/client_stream.h"
#include "dfs/hadoop_rpc/delimited.h"

namespace tusk::dfs::datanode {

// A pipeline of 512 nodes fits.
inline constexpr size_t kMaxTransferMessageBytes = 256 << 10;

inline Status WriteDelimited(ClientStream& stream, const google::protobuf::MessageLite& message) {
  std::string bytes;
  hadoop::AppendDelimited(message, bytes);
  return stream.Write(bytes);
}

// kInvalidArgument: the message is too long or malformed, and the connection is out of step.
inline Status ReadDelimited(ClientStream& stream, google::protobuf::MessageLite& message) {
  size_t size = 0;
  for (int shift = 0;; shift += 7) {
    std::byte next{};
    TUSK_TRY(stream.ReadFully({&next, 1}));
    size |= (static_cast<size_t>(next) & 0x7F) << shift;
    if (size > kMaxTransferMessageBytes || shift > 28) {
      return InvalidArgument("a message of DataTransferProtocol has more than " + std::to_string(kMaxTransferMessageBytes) +
                             " bytes");
    }
    if (static_cast<uint8_t>(next) < 0x80) break;
  }
  std::string bytes(size, '\0');
  TUSK_TRY(stream.ReadFully(std::as_writable_bytes(std::span(bytes))));
  if (!hadoop::ParseWhole(bytes, message)) return InvalidArgument("a message of DataTransferProtocol cannot be read");
  return OkStatus();
}

}  // namespace tusk::dfs::datanode
