// Packets before a session, as on the wire. Thread: pure functions.
#pragma once

#include <string>
#include <string_view>

#include "common/base/byte_codec.h"

namespace tusk::sql::gateway {

inline std::string Packet(uint32_t code, std::string_view rest = {}) {
  std::string out;
  AppendBigEndian32(static_cast<uint32_t>(rest.size() + 8), &out);
  AppendBigEndian32(code, &out);
  return out.append(rest);
}

}  // namespace tusk::sql::gateway
