#include "cluster/net/diagnose_clocks.h"

#include <algorithm>
#include <cmath>
#include <set>

#include "common/base/units.h"

namespace tusk::cluster {
namespace {

constexpr double kTooFarMs = 1'000;  // half a minute costs tokens and leases their meaning; who keeps time at all is within 50 ms

std::string Shown(double off_ms) {
  return FormatDuration(std::chrono::milliseconds(static_cast<int64_t>(std::abs(off_ms)))) + (off_ms > 0 ? " ahead" : " behind");
}

}  // namespace

void DiagnoseClocks(const std::vector<ClockReading>& readings, std::vector<Finding>* findings) {
  if (readings.empty()) return;
  std::vector<double> all;
  for (const ClockReading& reading : readings) all.push_back(reading.ahead_ms);
  std::ranges::nth_element(all, all.begin() + static_cast<ptrdiff_t>(all.size() / 2));
  const double middle = all[all.size() / 2];
  const auto judge = [&](const std::string& whose, double off, double doubt) {
    if (std::abs(off) - doubt <= kTooFarMs) return;
    findings->push_back({Finding::Severity::kWarning, "clock", whose, "has a clock that is " + Shown(off),
                         "nothing sets it, or from a wrong source",
                         "timedatectl    (there; then systemctl restart systemd-timesyncd)"});
  };
  double min_uncertainty = readings.front().uncertainty_ms;
  std::set<std::string> hosts;
  for (const ClockReading& reading : readings) {
    min_uncertainty = std::min(min_uncertainty, reading.uncertainty_ms);
    if (std::abs(reading.ahead_ms - middle) - reading.uncertainty_ms <= kTooFarMs || !hosts.insert(reading.host).second) continue;
    judge(reading.host, reading.ahead_ms - middle, reading.uncertainty_ms);
  }
  judge("this machine", -middle, min_uncertainty);
}

}  // namespace tusk::cluster
