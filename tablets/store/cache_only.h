// While one of these exists, reads of the store fail on this thread if they need a table file or would take long. It is for
// threads that serve many calls. After any error, the caller repeats the read on a thread that may block.
//
// RocksDB's own kBlockCacheTier is not safe for that, because its iterator can drop errors (checked_iterator.h).
// Thread: the one that has made it.
#pragma once

#include <cstddef>
#include <utility>

#include "common/base/status.h"

namespace tusk::tablets {

class CacheOnly {
 public:
  static constexpr size_t kMaxBytes = 512 << 10, kMaxSkippedKeys = 5000;

  CacheOnly() = default;
  ~CacheOnly() { is_active_ = was_active_; }
  CacheOnly(const CacheOnly&) = delete;

  static bool IsActive() { return is_active_; }
  static Status Refusal() { return Unavailable("it would block"); }
  // Takes the bytes that a read has passed so far.
  static Status Check(size_t bytes) { return bytes > kMaxBytes && is_active_ ? Refusal() : OkStatus(); }

 private:
  static inline thread_local bool is_active_ = false;
  const bool was_active_ = std::exchange(is_active_, true);
};

}  // namespace tusk::tablets
