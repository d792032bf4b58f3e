#include "dfs/shell/fsck/late_reports.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "common/base/try.h"

namespace tusk::dfs::shell {

// Only the pauses are counted as time, so a contact is never taken for later than it was.
Result<uint64_t> AwaitLateReports(Admin& admin, bool awaits_dead, const std::function<void(std::chrono::milliseconds)>& sleep) {
  constexpr uint64_t kPatienceMs = 30'000, kMsToRegister = 5'000, kPauseMs = 50;
  std::optional<uint64_t> epoch;
  uint64_t round_began_ms = 0;
  int rounds = 0;
  for (uint64_t now_ms = 0; now_ms < kPatienceMs; now_ms += kPauseMs, sleep(std::chrono::milliseconds(kPauseMs))) {
    TUSK_ASSIGN(const ClusterReport report, admin.Report());
    const bool is_new_epoch = std::exchange(epoch, report.epoch) != report.epoch;
    const bool has_heard_all = std::ranges::all_of(report.nodes, [&](const NodeReport& node) {
      return node.live ? node.last_contact_ms < now_ms - round_began_ms : !awaits_dead || now_ms >= kMsToRegister;
    });
    if (!is_new_epoch && !has_heard_all) continue;
    rounds = is_new_epoch ? 0 : rounds + 1;
    if (rounds == 2) return report.epoch;
    round_began_ms = now_ms;
  }
  return Unavailable("the NameNode has not heard from all live DataNodes within 30 seconds");
}

}  // namespace tusk::dfs::shell
