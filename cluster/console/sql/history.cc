#include "cluster/console/sql/history.h"

#include <map>
#include <utility>

#include "common/base/try.h"

namespace tusk::console {
namespace {

constexpr size_t kMaxRunsOfUser = 100, kMaxRuns = 10'000;
constexpr size_t kMaxHistoryBytesOfUser = 16 << 20, kMaxHistoryBytes = 256 << 20;

Collection HistoryOf(const std::string& user) { return {user, "history"}; }

// These ids sort by time.
std::string IdOfSummary(const json::object& summary) {
  return std::to_string(summary.at("started_ms").as_int64()) + "-" + std::string(summary.at("run").as_string());
}

Status CheckSummary(const json::object& summary) {
  for (const char* const name : {"run", "sql", "state", "dialect"}) TUSK_TRY(TextMember(summary, name).status());
  for (const char* const name : {"started_ms", "elapsed_ms"}) {
    if (!summary.contains(name) || !summary.at(name).is_number()) return InvalidArgument("a time is missing");
  }
  return OkStatus();
}

}  // namespace

Status History::Store(const std::string& user, const json::object& summary) {
  TUSK_TRY(store_.Write(HistoryOf(user), IdOfSummary(summary), summary));
  TUSK_ASSIGN(auto stored, store_.List(HistoryOf(user)));
  for (; stored.size() > kMaxRunsOfUser; stored.erase(stored.begin()))
    TUSK_TRY(store_.Delete(HistoryOf(user), stored.begin()->first));
  return OkStatus();
}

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
  return NotFound("there is no such run in your history, which keeps the details of " + std::to_string(kMaxRunsOfUser) +
                  " runs until the console stops");
}

json::object History::List(const std::string& user) const {
  json::object answer;
  std::map<std::string, json::object> summaries;
  if (auto stored = store_.ReadAll(HistoryOf(user), CheckSummary); stored.ok()) {
    summaries = std::move(*stored);
  } else {
    answer["warning"] = "Earlier runs may be missing: " + stored.status().message();
  }
  for (auto& summary : summaries) summary.second["has_details"] = false;
  const std::lock_guard lock(mutex_);
  for (const Entry& entry : newest_first_) {
    if (!entry.is_listed || entry.run->user() != user) continue;
    json::object summary = entry.run->Summarize();
    summary["has_details"] = true;
    const std::string id = IdOfSummary(summary);
    summaries[id] = std::move(summary);
  }
  json::array& list = answer["history"].emplace_array();
  for (auto next = summaries.rbegin(); next != summaries.rend() && list.size() < kMaxRunsOfUser; ++next)
    list.push_back(std::move(next->second));
  return answer;
}

Status History::Clear(const std::string& user) {
  std::unique_lock lock(mutex_);
  for (Entry& entry : newest_first_) entry.is_listed &= entry.run->user() != user;
  Trim();
  lock.unlock();
  TUSK_ASSIGN(const auto stored, store_.List(HistoryOf(user)));
  for (const auto& summary : stored) TUSK_TRY(store_.Delete(HistoryOf(user), summary.first));
  return OkStatus();
}

}  // namespace tusk::console
