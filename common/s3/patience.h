// Decides whether and when a failed request is sent again.
//
// Invariant: the long wait is spent once. After a request has used it up, others are not repeated until a request of its method
//            has succeeded, so that a copy of many files does not wait again for each of them.
// Thread: any. It uses no clock.
#pragma once

#include <cstdint>
#include <mutex>
#include <optional>
#include <string>

#include "common/base/clock.h"

namespace tusk::s3 {

enum class Setback { kUnavailable, kStaleKeys };

// The failures of one request in a row.
struct Failures {
  int count = 0;
  TimePoint first{};
  bool may_wait = true;
};

class Patience {
 public:
  // `is_proven` says that another process has already used this server with these keys.
  Patience(Duration retry_time, bool is_proven) : retry_time_(retry_time), has_answered_(is_proven), has_accepted_(is_proven) {}

  // Until the server has answered, its address may be mistyped. Until it has accepted the keys, they may be simply wrong.
  void NoteAnswer();
  void NoteAccepted(const std::string& method);

  // Counts a failure, and returns no value if the request is to be given up.
  std::optional<Duration> PauseAfter(Setback setback, const std::string& method, TimePoint now, uint64_t random,
                                     Failures* failures);
  // Whether to tell the user of the wait. All requests together do so twice a minute.
  bool TakeNotice(const Failures& failures, TimePoint now);

 private:
  const Duration retry_time_;
  std::mutex mutex_;
  bool has_answered_, has_accepted_;
  std::optional<std::string> given_up_method_;
  std::optional<TimePoint> last_notice_;
};

}  // namespace tusk::s3
