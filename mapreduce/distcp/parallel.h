// Runs independent requests on several threads, because each of them mostly waits for a server.
//
// Thread: any; the call blocks.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstddef>
#include <functional>
#include <thread>
#include <vector>

#include "common/base/status.h"

namespace tusk::mr::distcp {

inline constexpr size_t kRequestThreads = 16;

// Calls `work` for 0 ... count - 1. After a failure no further call begins, and the first failure is returned.
inline Status ParallelFor(size_t count, size_t threads, const std::function<Status(size_t)>& work) {
  std::atomic<size_t> next{0};
  std::atomic<bool> failed{false};
  Status first_failure;
  const auto run = [&] {
    for (size_t index = next++; index < count && !failed; index = next++) {
      Status status = work(index);
      if (!status.ok() && !failed.exchange(true)) first_failure = std::move(status);
    }
  };
  {
    std::vector<std::jthread> others;
    for (size_t started = 1; started < std::min(threads, count); ++started) others.emplace_back(run);
    run();
  }
  return first_failure;
}

}  // namespace tusk::mr::distcp
