// A coordinator's metrics: /status.json, and gauges for /metrics.
//
// Thread: the loop of what the facts are about.
#pragma once

#include <string>

#include "common/http/monitoring_targets.h"
#include "common/observe/metrics.h"
#include "coordination/group/group.h"
#include "coordination/server/four_letter_words.h"

namespace tusk::coordination {

std::string StatusJson(const ServerStats& stats, const Group& group);

// All members of the group; they serve their pages at one port.
std::vector<http::MonitoringTarget> CoordinatorsToMonitor(const Group& group, const net::Endpoint& own_pages);

class CoordinatorMetrics {
 public:
  explicit CoordinatorMetrics(observe::Metrics& metrics);
  void Set(const ServerStats& stats, const Group& group);
  void Answered(int64_t wait_ms);

 private:
  observe::Counter& requests_;
  observe::Counter& hits_;
  observe::Counter& misses_;
  observe::Histogram& request_seconds_;
  observe::Gauge& connections_;
  observe::Gauge& sessions_;
  observe::Gauge& outstanding_;
  observe::Gauge& znodes_;
  observe::Gauge& data_bytes_;
  observe::Gauge& watches_;
  observe::Gauge& leads_;
  observe::Gauge& serves_;
  observe::Gauge& term_;
  observe::Gauge& applied_;
};

}  // namespace tusk::coordination
