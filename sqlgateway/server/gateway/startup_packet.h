// Parses the startup packets of a connection, which have no type byte: SSLRequest, GSSENCRequest, CancelRequest and
// StartupMessage.
//
// Source: PostgreSQL 15, "Message Formats", and ProcessStartupPacket's limits. Thread: pure functions.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::sql::gateway {

inline constexpr size_t kMaxStartupBytes = 10'000;

struct StartupPacket {
  enum class Kind { kTls, kGss, kCancel, kSession };
  Kind kind = Kind::kSession;
  int32_t process = 0;  // of kCancel
  uint32_t key = 0;
  // Of kSession:
  uint32_t minor = 0;                           // of the protocol's version
  std::vector<std::string> unknown;             // protocol options, _pq_.*: we know none
  std::string user, database;                   // one that does not name a database means that of the user's name
  std::map<std::string, std::string> settings;  // all others, by name in lower case, and those within "options"
};

// The packet that the bytes begin with, and its size; nullopt: more must come. An error says why this is none.
struct FirstPacket {
  StartupPacket packet;
  size_t size = 0;
};
Result<std::optional<FirstPacket>> ReadStartupPacket(std::string_view bytes);

}  // namespace tusk::sql::gateway
