// How long a server may go on answering its clients without word of a majority.
//
// A client that is answered believes in its session, and in the locks that it has. The majority may have ended the session
// meanwhile. So a server that is cut off lets its clients go first:
//
//   at           the majority
//   a            is asked by this server, and answers: until then it has ended nothing without this server's knowing
//   a + T/2      this server answers nobody any more; T is the shortest timeout of sessions
//   a + 2T/3     ends the first session: it had heard of each within the third of a timeout after which clients ping
//   a + T        at the earliest, if it has elected another leader
//
// What counts is when it was asked, not when the answer was read: an answer may have lain in a buffer while this process, or the
// leader, was paused.
//
// Limits: at least a second, in which a group elects a leader; so it keeps its promise for sessions of two seconds and more. At
//         most five, so that nobody reads an older state than ZooKeeper's defaults allow.
// Thread: its owner's. No clock inside.
#pragma once

#include <algorithm>
#include <chrono>
#include <optional>

#include "common/base/clock.h"

namespace tusk::coordination {

class ServingLease {
 public:
  explicit ServingLease(std::chrono::milliseconds shortest_timeout)
      : length_(std::clamp<Duration>(shortest_timeout / 2, std::chrono::seconds(1), std::chrono::seconds(5))) {}

  // A majority has answered, through its leader, what this server asked then.
  void Confirm(TimePoint asked) { asked_ = std::max(asked_.value_or(asked), asked); }
  bool Holds(TimePoint now) const { return asked_ && now - *asked_ < length_; }
  Duration length() const { return length_; }

 private:
  const Duration length_;
  std::optional<TimePoint> asked_;
};

}  // namespace tusk::coordination
