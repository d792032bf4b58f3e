#include "ingest/client/backoff.h"

#include <algorithm>

#include "common/base/try.h"

namespace tusk::sql::client {
namespace {

constexpr std::chrono::milliseconds kFirstRetryPause{50}, kLongestRetryPause{3200};

bool MayPass(Code code) {
  return code == Code::kUnavailable || code == Code::kDeadlineExceeded || code == Code::kResourceExhausted ||
         code == Code::kAlreadyExists || code == Code::kAborted;
}

}  // namespace

Backoff::Backoff(std::chrono::milliseconds timeout, uint64_t seed)
    : timeout_(timeout), pauses_(kFirstRetryPause, kLongestRetryPause, seed) {}

std::optional<std::chrono::milliseconds> Backoff::After(const Outcome& failure, TimePoint now) {
  if (!MayPass(failure.status.code()) || now - first_failure_.value_or(now) > timeout_) return std::nullopt;
  if (first_failure_) return std::max(failure.wait, std::chrono::ceil<std::chrono::milliseconds>(pauses_.Next()));
  first_failure_ = now;
  pauses_.Reset();
  // The first failure is mostly a connection that was closed for being idle.
  return std::max(failure.wait, std::chrono::milliseconds(0));
}

Status AwaitRetry(const Outcome& failure, Backoff& backoff, IngestService& service) {
  const auto pause = backoff.After(failure, service.Now());
  if (!pause) return failure.status;
  service.Pause(*pause);
  return OkStatus();
}

Status RetryWithBackoff(Backoff& backoff, IngestService& service, const std::function<Outcome()>& call) {
  for (Outcome outcome = call(); !outcome.status.ok(); outcome = call()) TUSK_TRY(AwaitRetry(outcome, backoff, service));
  return OkStatus();
}

}  // namespace tusk::sql::client
