// The scanners of a server between two of their calls. A client's next call may come over another connection.
//
// Beyond its limits, it drops those that have waited longest. HBase's clients then open another scanner, or fail.
// Thread: any.
#pragma once

#include <cstdint>
#include <list>
#include <memory>
#include <mutex>
#include <string>
#include <unordered_map>

#include "common/base/clock.h"

namespace tusk::tablets::hbase {

struct RegionScanner;

class WaitingScanners {
 public:
  static constexpr size_t kMaxScanners = 10'000, kMaxBytes = 256 << 20;
  static constexpr std::chrono::minutes kMaxPause{5};

  struct Entry {
    uint64_t id = 0;
    std::string user;
    std::shared_ptr<RegionScanner> scanner;
    // Those of its request, and of the cells that it has read ahead.
    size_t bytes = 0;
    TimePoint since;
  };

  void Keep(Entry entry);
  // Returns null if the user has no such scanner.
  std::shared_ptr<RegionScanner> Take(uint64_t id, const std::string& user);

 private:
  void Drop(std::list<Entry>::iterator entry);

  std::mutex mutex_;
  // The first has waited longest.
  std::list<Entry> entries_;
  std::unordered_map<uint64_t, std::list<Entry>::iterator> by_id_;
  size_t bytes_ = 0;
};

}  // namespace tusk::tablets::hbase
