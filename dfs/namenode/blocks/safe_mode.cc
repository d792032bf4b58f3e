// Until enough blocks are reported, "missing" only means "not yet reported"; so nothing may change before.
#include "dfs/namenode/blocks/safe_mode.h"

#include <cmath>

namespace tusk::dfs::namenode {

SafeModeDecision DecideSafeMode(const SafeModeInput& input) {
  SafeModeDecision decision;
  const auto needed = static_cast<uint64_t>(std::ceil(static_cast<double>(input.blocks) * input.threshold - 1e-9));
  decision.threshold_reached = input.safe >= needed;
  if (input.manual) {
    decision.on = true;
    decision.reason = "an operator turned safe mode on; `tusk dfsadmin -safemode leave` ends it";
  } else if (input.starting && !decision.threshold_reached) {
    decision.on = true;
    decision.reason = "the NameNode has started and " + std::to_string(input.safe) + " of " + std::to_string(input.blocks) +
                      " blocks are reported by DataNodes, " + std::to_string(needed) +
                      " are needed; it leaves safe mode by itself";
  }
  return decision;
}

void SafeMode::Update(uint64_t blocks, uint64_t safe) {
  blocks_ = blocks;
  safe_ = safe;
  if (!starting_) return;
  if (DecideSafeMode({false, true, blocks, safe, threshold_}).threshold_reached) starting_ = false;
}

void SafeMode::Enter() { manual_ = true; }

void SafeMode::EnterOnce(std::string reason) {
  if (std::exchange(entered_once_, true)) return;
  manual_ = true;
  entered_because_ = std::move(reason);
}

void SafeMode::Leave() {
  entered_because_.clear();
  manual_ = false;
  starting_ = false;
}

std::string SafeMode::reason() const {
  if (awaits_confirmation()) return unconfirmed_;
  if (disk_full()) return disk_full_;
  if (!entered_because_.empty()) return entered_because_;
  return DecideSafeMode({manual_, starting_, blocks_, safe_, threshold_}).reason;
}

Status SafeMode::Refusal(std::string_view context) const {
  const Reason kind = [this] {
    if (awaits_confirmation()) return Reason::kOlderDirectory;
    if (disk_full() || !entered_because_.empty()) return Reason::kNone;
    return manual_ ? Reason::kEnteredByOperator : Reason::kAwaitingBlockReports;
  }();
  return Status(Code::kSafeMode, kind, reason()).WithContext(context);
}

}  // namespace tusk::dfs::namenode
