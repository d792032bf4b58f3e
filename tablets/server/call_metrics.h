// Counts and times the calls of a tablet server.
//
// Thread: any.
#pragma once

#include <grpcpp/support/status.h>

#include <map>
#include <mutex>
#include <string>

#include "common/base/clock.h"
#include "common/observe/metrics.h"

namespace tusk::tablets {

class CallMetrics {
 public:
  explicit CallMetrics(observe::Metrics& metrics);

  TimePoint Begin();
  // Each method becomes a label, so its name must not be the client's choice.
  void End(std::string_view method, TimePoint began, grpc::StatusCode code);
  void CountStalled() { stalled_.Increment(); }

 private:
  observe::Metrics& metrics_;
  observe::Gauge& in_progress_;
  observe::Counter& stalled_;
  std::map<grpc::StatusCode, observe::Counter*> failures_;
  std::mutex mutex_;
  std::map<std::string, observe::Histogram*, std::less<>> durations_;
};

}  // namespace tusk::tablets
