// Bytes a second for tables and users. Thread: one.
//
// Each has saved up what one second gives, at most. A request passes while nothing is owed, and may leave a debt: so one of any size can pass, and who
// waits as long as they are told to is not refused again.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>

#include "common/base/clock.h"
#include "ingest/write_api/refusal.h"

namespace tusk::sql::ingest {

struct Quota {
  std::string holder;             // "the table /a/b", "the user ann"
  uint64_t bytes_per_second = 0;  // 0: any
};

class Quotas {
 public:
  // Takes the bytes from all of them, or from none.
  std::optional<Refusal> Take(std::span<const Quota> quotas, uint64_t bytes, TimePoint now);

 private:
  std::map<std::string, TimePoint> paid_until_;  // by holder
};

// In the words that Go's client tries again after.
Refusal QuotaExceeded(const std::string& why, std::chrono::milliseconds wait);

}  // namespace tusk::sql::ingest
