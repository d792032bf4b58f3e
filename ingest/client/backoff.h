// Whether a call that has failed is tried again, and when. Thread: one.
#pragma once

#include <optional>

#include "common/rpc/backoff.h"
#include "ingest/client/ingest_service.h"

namespace tusk::sql::client {

class Backoff {
 public:
  Backoff(std::chrono::milliseconds timeout, uint64_t seed);
  // How long to wait; nothing: no waiting mends it, or nothing has succeeded for `timeout`.
  std::optional<std::chrono::milliseconds> After(const Outcome& failure, TimePoint now);
  void Succeeded() { first_failure_.reset(); }

 private:
  const std::chrono::milliseconds timeout_;
  rpc::Backoff pauses_;
  std::optional<TimePoint> first_failure_;
};

// Waits as `backoff` says, or answers the failure.
Status AwaitRetry(const Outcome& failure, Backoff& backoff, IngestService& service);
Status RetryWithBackoff(Backoff& backoff, IngestService& service, const std::function<Outcome()>& call);

}  // namespace tusk::sql::client
