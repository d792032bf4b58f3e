#include "common/rpc/leader_search.h"

#include "common/rpc/retry.h"

namespace tusk::rpc {

bool AsksForRepetition(const Status& answer) {
  return answer.reason() == Reason::kAskAgain || answer.reason() == Reason::kGroupLookup;
}

LeaderSearch::Next LeaderSearch::AfterFailure(const Status& failure, bool sent, bool answered) {
  if (answered || !answered_in_round_) failure_ = failure;
  answered_in_round_ = answered_in_round_ || answered;
  if (answered && failure.code() == Code::kNotLeader) return Next::kOtherMaster;
  if (failure.code() != Code::kUnavailable && failure.code() != Code::kSafeMode) return Next::kFail;
  if (sent && (!retry_ || repeat_ != Repeat::kSafe)) return Next::kFail;
  if (failure.code() == Code::kSafeMode) return wait_until_ready_ ? Next::kSameMaster : Next::kFail;
  may_have_run_ = may_have_run_ || sent;
  if (!answered) return Next::kOtherMaster;
  if (AsksForRepetition(failure)) return Next::kSameMaster;
  // A master that has lost the lead names its successor at the next attempt.
  return wait_until_ready_ || ++unavailable_answers_ < kMaxAttempts ? Next::kSameMaster : Next::kFail;
}

bool LeaderSearch::BeginsAnotherRound() {
  silent_rounds_ = answered_in_round_ ? 0 : silent_rounds_ + 1;
  answered_in_round_ = false;
  return retry_ && (wait_until_ready_ || silent_rounds_ < kMaxAttempts);
}

Status LeaderSearch::Failure() const {
  // kNotLeader would promise that nothing was executed.
  return may_have_run_ && failure_.code() == Code::kNotLeader ? Unavailable(failure_.message()) : failure_;
}

Status LeaderSearch::TimeRanOut(const std::string& call, std::chrono::milliseconds deadline) const {
  const std::string text =
      call + ": no answer within " + std::to_string(deadline.count()) + " ms; the last attempt: " + failure_.message();
  if (may_have_run_) return DeadlineExceeded(text);
  return failure_.code() == Code::kSafeMode ? failure_.WithMessage(text) : Unavailable(text);
}

}  // namespace tusk::rpc
