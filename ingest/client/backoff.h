// Whether a call that has failed is tried again, and when. Thread: one.
#pragma once

#include <optional>

#include "common/base/random.h"
#include "ingest/client/ingest_service.h"

namespace tusk::sql::client {

class Backoff {
 public:
  Backoff(std::chrono::milliseconds timeout, uint64_t seed) : timeout_(timeout), chance_(seed) {}
  // How long to wait; nothing: no waiting mends it, or nothing has succeeded for `timeout`.
  std::optional<std::chrono::milliseconds> After(const Outcome& failure, TimePoint now);
  void Succeeded() { failures_ = 0; }

 private:
  const std::chrono::milliseconds timeout_;
  Random chance_;
  int failures_ = 0;
  TimePoint first_failure_{};
};

// Waits as `backoff` says, or answers the failure.
Status AwaitRetry(const Outcome& failure, Backoff& backoff, IngestService& service);
Status RetryWithBackoff(Backoff& backoff, IngestService& service, const std::function<Outcome()>& call);

}  // namespace tusk::sql::client
