// Decides when a connection may begin another read. A reply's size is known only after the read, so recent replies predict it.
//
// Thread: one.
#pragma once

#include <algorithm>
#include <cstddef>

namespace tusk::serve {

class ReadPacer {
 public:
  // This bounds the memory of reads whose replies are far larger than predicted.
  static constexpr size_t kMaxReads = 64;

  // The unsent replies and the predicted ones should fit into `share`. A new connection can begin eight reads.
  explicit ReadPacer(size_t share) : share_(share), predicted_bytes_(share / 8) {}

  bool TryBegin(size_t unsent_bytes) {
    if (reads_ == kMaxReads || unsent_bytes + (reads_ + 1) * predicted_bytes_ > share_) return false;
    ++reads_;
    return true;
  }

  // The prediction rises at once, and falls slowly. It leaves some room, so that one paused scan never stops all reads.
  void End(size_t reply_bytes) {
    --reads_;
    predicted_bytes_ = std::clamp(reply_bytes, predicted_bytes_ - predicted_bytes_ / 8, share_ - share_ / 8);
  }

 private:
  const size_t share_;
  size_t predicted_bytes_, reads_ = 0;
};

}  // namespace tusk::serve
