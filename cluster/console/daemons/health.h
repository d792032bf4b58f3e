// /api/health: the doctor's findings and the state of each daemon.
//
// The doctor works with the console's own rights, and its findings quote errors of jobs and names of files and tables. A user who
// is not an administrator therefore sees only which daemons do not answer, and how many other findings there are.
// Thread: any. Latest blocks while the daemons are asked.
#pragma once

#include <mutex>
#include <optional>
#include <string>

#include "cluster/console/protocol/cluster_probes.h"
#include "common/base/clock.h"

namespace tusk::console {

std::string CheckupJson(const Checkup& checkup, bool is_administrator);

// Shares one checkup among the requests of two seconds, so that many open pages do not load the daemons.
class CheckupCache {
 public:
  CheckupCache(const ClusterProbes& probes, const Clock& clock) : probes_(probes), clock_(clock) {}
  Checkup Latest();

 private:
  const ClusterProbes& probes_;
  const Clock& clock_;
  std::mutex mutex_;
  std::optional<TimePoint> checked_;
  Checkup checkup_;
};

}  // namespace tusk::console
