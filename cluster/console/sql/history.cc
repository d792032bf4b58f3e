#include "cluster/console/sql/history.h"

#include <map>
#include <utility>

namespace tusk::console {
namespace {

constexpr size_t kMaxRunsOfUser = 100, kMaxRuns = 10'000;
constexpr size_t kMaxHistoryBytesOfUser = 16 << 20, kMaxHistoryBytes = 256 << 20;

}  // namespace

void History::Add(std::shared_ptr<ScriptRun> run) {
  const std::lock_guard lock(mutex_);
  newest_first_.push_front({std::move(run)});
  Trim();
}

void History::Trim() {
  struct Use {
    size_t runs = 0, bytes = 0;
  };
  Use all;
  std::map<std::string, Use> users;
  std::deque<Entry> kept;
  for (Entry& entry : newest_first_) {
    Use& user = users[entry.run->user()];
    const size_t bytes = entry.run->retired_bytes();
    entry.is_listed &= user.runs < kMaxRunsOfUser && user.bytes + bytes <= kMaxHistoryBytesOfUser && all.runs < kMaxRuns &&
                       all.bytes + bytes <= kMaxHistoryBytes;
    if (entry.is_listed) user = {user.runs + 1, user.bytes + bytes}, all = {all.runs + 1, all.bytes + bytes};
    if (entry.is_listed || bytes == 0) kept.push_back(std::move(entry));
  }
  newest_first_ = std::move(kept);
}

Result<std::shared_ptr<ScriptRun>> History::Find(const std::string& user, const std::string& id) const {
  const std::lock_guard lock(mutex_);
  for (const Entry& entry : newest_first_) {
    if (entry.run->id() == id && entry.run->user() == user) return entry.run;
  }
  return NotFound("there is no such run in your history, which keeps " + std::to_string(kMaxRunsOfUser) +
                  " runs until the console stops");
}

json::array History::List(const std::string& user) const {
  const std::lock_guard lock(mutex_);
  json::array summaries;
  for (const Entry& entry : newest_first_) {
    if (entry.is_listed && entry.run->user() == user) summaries.push_back(entry.run->Summarize());
  }
  return summaries;
}

void History::Clear(const std::string& user) {
  const std::lock_guard lock(mutex_);
  for (Entry& entry : newest_first_) entry.is_listed &= entry.run->user() != user;
  Trim();
}

}  // namespace tusk::console
