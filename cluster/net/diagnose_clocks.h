// Diagnoses clock skew. Each clock is compared with the median of all, so a wrong clock on this machine blames no other.
//
// Thread: a pure function.
#pragma once

#include <string>
#include <vector>

#include "cluster/net/finding.h"

namespace tusk::cluster {

struct ClockReading {
  std::string host;
  double ahead_ms = 0;        // of this machine's clock
  double uncertainty_ms = 0;  // half the time between question and answer
};

void DiagnoseClocks(const std::vector<ClockReading>& readings, std::vector<Finding>* findings);

}  // namespace tusk::cluster
