// Thread: pure functions.
#pragma once

#include <cstdint>
#include <cstring>
#include <string_view>

#include "common/base/json_text.h"

namespace tusk {

// Without overlong forms and surrogates.
inline bool IsUtf8(std::string_view bytes) {
  while (!bytes.empty()) {
    uint64_t word = ~uint64_t{0};  // ASCII passes eight bytes at a time
    if (bytes.size() >= sizeof word) std::memcpy(&word, bytes.data(), sizeof word);
    const size_t length = (word & 0x8080808080808080) == 0 ? sizeof word
                          : (bytes.front() & 0x80) == 0    ? 1
                                                           : Utf8SequenceLength(bytes);
    if (length == 0) return false;
    bytes.remove_prefix(length);
  }
  return true;
}

}  // namespace tusk
