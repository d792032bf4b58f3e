// Tracks session timeouts on the leader. The leader then closes the expired sessions through the log, so all members agree.
//
// Its time is that of ticks, and a tick is worth at most twice its interval: when the process or the machine was paused, it was
// not the clients who were silent. A new leader gives every session its full timeout.
//
// Cost:   a word of a client is one look-up; each session is looked at once in its timeout.
// Thread: its owner's. No clock inside.
#pragma once

#include <cstdint>
#include <map>
#include <unordered_map>
#include <vector>

#include "coordination/tree/tree.h"

namespace tusk::coordination {

class SessionTracker {
 public:
  explicit SessionTracker(int64_t tick_ms) : tick_ms_(tick_ms) {}

  void Begin(const std::unordered_map<SessionId, Session>& sessions);  // as the new leader
  void End();
  void Add(SessionId session, int32_t timeout_ms);  // or a new timeout
  void Remove(SessionId session) { sessions_.erase(session); }
  void Heard(SessionId session);
  // `passed_ms` since the last call. Who is overdue; named again after another timeout, should the log not have taken it.
  std::vector<SessionId> Tick(int64_t passed_ms);

 private:
  struct Kept {
    int32_t timeout_ms = 0;
    int64_t heard = 0;
  };
  const int64_t tick_ms_;
  int64_t now_ = 0;
  std::unordered_map<SessionId, Kept> sessions_;
  std::multimap<int64_t, SessionId> due_;  // when to look at it again, at the earliest
};

}  // namespace tusk::coordination
