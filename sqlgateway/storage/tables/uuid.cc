#include "sqlgateway/storage/tables/uuid.h"

#include <cstdint>

#include "common/base/random.h"

namespace tusk::sql::tables {

std::string RandomUuid() {
  std::string bytes;
  for (const uint64_t half : {SecureRandom64(), SecureRandom64()}) {
    for (int shift = 0; shift < 64; shift += 8) bytes.push_back(static_cast<char>(half >> shift));
  }
  bytes[6] = static_cast<char>((bytes[6] & 0x0f) | 0x40);
  bytes[8] = static_cast<char>((bytes[8] & 0x3f) | 0x80);
  return bytes;
}

}  // namespace tusk::sql::tables
