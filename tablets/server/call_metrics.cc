#include "tablets/server/call_metrics.h"

namespace tusk::tablets {

CallMetrics::CallMetrics(observe::Metrics& metrics)
    : metrics_(metrics),
      in_progress_(metrics.Gauge("tusk_tablets_calls_in_progress", "Calls that have begun and not ended.")),
      stalled_(metrics.Counter("tusk_tablets_stalled_calls_total", "Calls that were ended because the client did not read.")) {
  // These codes tell of trouble in the server. The others are counted together.
  constexpr std::pair<grpc::StatusCode, const char*> kCountedCodes[] = {{grpc::UNAVAILABLE, "UNAVAILABLE"},
                                                                        {grpc::RESOURCE_EXHAUSTED, "RESOURCE_EXHAUSTED"},
                                                                        {grpc::PERMISSION_DENIED, "PERMISSION_DENIED"},
                                                                        {grpc::DATA_LOSS, "DATA_LOSS"},
                                                                        {grpc::INTERNAL, "INTERNAL"},
                                                                        {grpc::UNKNOWN, "other"}};
  for (const auto& [code, name] : kCountedCodes) {
    failures_[code] = &metrics.Counter("tusk_tablets_failed_calls_total", "Calls that ended with an error.", {{"code", name}});
  }
}

TimePoint CallMetrics::Begin() {
  in_progress_.Increment();
  return Clock::System().Now();
}

void CallMetrics::End(std::string_view method, TimePoint began, grpc::StatusCode code) {
  in_progress_.Decrement();
  if (code != grpc::OK) failures_.at(failures_.contains(code) ? code : grpc::UNKNOWN)->Increment();
  std::unique_lock lock(mutex_);
  auto durations = durations_.find(method);
  if (durations == durations_.end()) {
    observe::Histogram& added = metrics_.Histogram("tusk_tablets_call_seconds", "The time from a call's request to its end.",
                                                   observe::LatencyBuckets(), {{"method", std::string(method)}});
    durations = durations_.emplace(method, &added).first;
  }
  lock.unlock();
  durations->second->Observe(std::chrono::duration<double>(Clock::System().Now() - began).count());
}

}  // namespace tusk::tablets
