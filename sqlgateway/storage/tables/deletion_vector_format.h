// What the reader and the writer of deletion vectors share.
//
// Source: the Delta transaction log protocol, "Deletion Vector Format"; RoaringFormatSpec; ZeroMQ's RFC 32 for Z85.
// Thread: pure functions.
#pragma once

#include <isa-l/crc.h>

#include <cstdint>
#include <string>
#include <string_view>

#include "common/text/hex.h"
#include "sqlgateway/storage/tables/uuid.h"

namespace tusk::sql::tables {

inline constexpr uint32_t kPortableArray = 1681511377, kNativeArray = 1681511376, kPlainCookie = 12346, kRunCookie = 12347;
inline constexpr uint32_t kRowsOfContainer = 1 << 16, kMaxInList = 4096, kOffsetsFrom = 4;
inline constexpr std::string_view kZ85Digits =
    "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ.-:+=^!/*?&<>()[]{}@%$#";

inline std::string DeletionVectorFileName(std::string_view uuid) { return "deletion_vector_" + text::UuidText(uuid) + ".bin"; }

inline uint32_t DeletionVectorChecksum(std::string_view bitmap) {
  return ::crc32_gzip_refl(0, reinterpret_cast<const uint8_t*>(bitmap.data()), bitmap.size());
}

}  // namespace tusk::sql::tables
