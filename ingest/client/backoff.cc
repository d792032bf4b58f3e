#include "ingest/client/backoff.h"

#include <algorithm>

#include "common/base/try.h"

namespace tusk::sql::client {
namespace {

constexpr int64_t kShortestPauseMillis = 25;
constexpr int kMaxDoublings = 6;

bool MayPass(Code code) {
  return code == Code::kUnavailable || code == Code::kDeadlineExceeded || code == Code::kResourceExhausted ||
         code == Code::kAlreadyExists || code == Code::kAborted;
}

}  // namespace

std::optional<std::chrono::milliseconds> Backoff::After(const Outcome& failure, TimePoint now) {
  if (failures_ == 0) first_failure_ = now;
  if (!MayPass(failure.status.code()) || now - first_failure_ > timeout_) return std::nullopt;
  // The first failure is mostly a connection that was closed for being idle.
  const int64_t least = failures_ == 0 ? 0 : kShortestPauseMillis << std::min(failures_ - 1, kMaxDoublings);
  ++failures_;
  // By chance, so that the writers of a server that comes back do not come all at once.
  return std::max(failure.wait, std::chrono::milliseconds(least + static_cast<int64_t>(chance_.Below(least + 1))));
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
