// Builds the result of a CheckInvariants() function. Random tests call such a function after each step, and
// tests/faults/invariants shows that each one catches planted bugs.
//
// Errors: kInternal, which names the first invariant that does not hold.
// Thread: a value.
#pragma once

#include <string>
#include <utility>

#include "common/base/status.h"

namespace tusk {

class Invariants {
 public:
  explicit Invariants(std::string subject) : subject_(std::move(subject)) {}

  // `invariant` says what should be true.
  void Require(bool holds, const char* invariant) {
    if (!holds && broken_ == nullptr) broken_ = invariant;
  }

  Status status() const {
    if (broken_ == nullptr) return OkStatus();
    return Internal("broken invariant of " + subject_ + ": \"" + broken_ + "\"; please report this bug");
  }

 private:
  std::string subject_;
  const char* broken_ = nullptr;
};

}  // namespace tusk
