#include "coordination/server/session_tracker.h"

#include <algorithm>

namespace tusk::coordination {

void SessionTracker::Begin(const std::unordered_map<SessionId, Session>& sessions) {
  End();
  for (const auto& [id, session] : sessions) Add(id, session.timeout_ms);
}

void SessionTracker::End() {
  sessions_.clear();
  due_.clear();
}

void SessionTracker::Add(SessionId session, int32_t timeout_ms) {
  const auto [kept, is_new] = sessions_.insert_or_assign(session, Kept{timeout_ms, now_});
  if (is_new) due_.emplace(now_ + timeout_ms, session);
}

void SessionTracker::Heard(SessionId session) {
  const auto found = sessions_.find(session);
  if (found != sessions_.end()) found->second.heard = now_;
}

std::vector<SessionId> SessionTracker::Tick(int64_t passed_ms) {
  now_ += std::min(passed_ms, 2 * tick_ms_);
  std::vector<SessionId> overdue;
  while (!due_.empty() && due_.begin()->first <= now_) {
    const SessionId id = due_.begin()->second;
    due_.erase(due_.begin());
    const auto found = sessions_.find(id);
    if (found == sessions_.end()) continue;
    Kept& kept = found->second;
    if (kept.heard + kept.timeout_ms <= now_) {
      overdue.push_back(id);
      kept.heard = now_;
    }
    due_.emplace(kept.heard + kept.timeout_ms, id);
  }
  return overdue;
}

}  // namespace tusk::coordination
