// A process-wide value that is replaced a few times at most, and that readers use without a lock.
//
// Invariant: no version is ever destroyed, so a reference stays valid, even after the static objects have ended.
// Thread:    any.
#pragma once

#include <atomic>
#include <utility>

namespace tusk {

template <class T>
class Published {
 public:
  // Returns null before the first Set.
  const T* Get() const {
    const Version* const version = newest_.load(std::memory_order_acquire);
    return version == nullptr ? nullptr : &version->value;
  }

  void Set(T value) {
    auto* const version = new Version{std::move(value)};
    version->earlier = newest_.exchange(version, std::memory_order_acq_rel);
  }

 private:
  struct Version {
    const T value;
    const Version* earlier = nullptr;  // It keeps leak checkers quiet.
  };
  std::atomic<const Version*> newest_ = nullptr;
};

}  // namespace tusk
