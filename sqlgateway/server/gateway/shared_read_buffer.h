// One read buffer that all connections of an event loop share, so that an idle connection needs no buffer of its own.
//
// Thread: the loop's. What Join has given counts until the next read into the room, so only handlers of readiness read.
#pragma once

#include <cstring>
#include <memory>
#include <span>
#include <string>
#include <string_view>

#include "sqlgateway/server/gateway/messages.h"

namespace tusk::sql::gateway {

class SharedReadBuffer {
 public:
  std::span<char> room() { return {bytes_.get() + kFront, kRoom}; }

  // What was kept of a stream, and behind it the bytes that were read into the room.
  std::string_view Join(std::string* kept, size_t size) {
    char* const begin = bytes_.get() + kFront;
    if (kept->size() > kFront) return kept->append(begin, size);
    std::memcpy(begin - kept->size(), kept->data(), kept->size());
    const std::string_view text(begin - kept->size(), kept->size() + size);
    kept->clear();
    return text;
  }
  // Keeps what is behind `done` of such a text.
  static void Keep(std::string_view text, size_t done, std::string* kept) {
    if (text.data() == kept->data()) {
      kept->erase(0, done);
    } else {
      kept->assign(text.substr(done));
    }
    if (kept->empty() && kept->capacity() > kMaxIdleBufferBytes) *kept = {};
  }

 private:
  static constexpr size_t kFront = kWholeBytes, kRoom = 256 << 10;
  static constexpr size_t kMaxIdleBufferBytes = 1 << 10;
  const std::unique_ptr<char[]> bytes_ = std::make_unique_for_overwrite<char[]>(kFront + kRoom);
};

}  // namespace tusk::sql::gateway
