// Decides, for one call of a LeaderClient, whether and where a failed attempt is repeated.
//
// Thread: a value.
#pragma once

#include <chrono>
#include <string>

#include "common/base/status.h"
#include "common/rpc/method.h"

namespace tusk::rpc {

// Whether a master's answer says that the obstacle passes by itself. A master without peers answers so, and not with kNotLeader,
// while it starts or begins a new term, because released clients do not know that code.
bool AsksForRepetition(const Status& answer);

class LeaderSearch {
 public:
  LeaderSearch(Repeat repeat, bool retry, bool wait_until_ready)
      : repeat_(repeat), retry_(retry), wait_until_ready_(wait_until_ready) {}

  enum class Next { kFail, kSameMaster, kOtherMaster };
  // `sent`: the request may have left this process. `answered`: the failure is the master's answer.
  Next AfterFailure(const Status& failure, bool sent, bool answered);
  // Every master has been tried. Returns whether to try them again.
  bool BeginsAnotherRound();

  // Returns the most telling failure so far: a master's answer rather than another master's silence.
  Status Failure() const;
  Status TimeRanOut(const std::string& call, std::chrono::milliseconds deadline) const;

 private:
  const Repeat repeat_;
  const bool retry_;
  const bool wait_until_ready_;
  bool may_have_run_ = false;
  bool answered_in_round_ = false;
  int silent_rounds_ = 0;
  int unavailable_answers_ = 0;
  Status failure_;
};

}  // namespace tusk::rpc
