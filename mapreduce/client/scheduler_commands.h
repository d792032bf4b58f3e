// `tusk job queues`, `drain` and `undrain`. Each prints its result, and returns the exit code.
//
// Thread: main.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/config/config.h"
#include "mapreduce/client/job_client.h"

namespace tusk::mr {

struct SchedulerFlags {
  std::optional<std::string> queues;
  int64_t timeout_seconds = -1;  // -1: the JobTracker's setting
  std::vector<std::string> trackers;
  bool reset = false, no_wait = false;
};

int RunQueues(const config::Config& config, const SchedulerFlags& flags, bool json);
int RunDrain(const config::Config& config, JobClient& jobs, const SchedulerFlags& flags, bool json);
int RunUndrain(const config::Config& config, JobClient& jobs, const SchedulerFlags& flags, bool json);

}  // namespace tusk::mr
