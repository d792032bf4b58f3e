#include "tablets/store/committer.h"

#include <pthread.h>

#include <map>

#include "tablets/store/cache_only.h"

namespace tusk::tablets {
namespace {

constexpr size_t kMaxWriteBytes = 256 << 10, kMaxRoundBytes = 2 << 20;
// Writers that wait for locks can keep a row locked without a gap. After this time a write joins them.
constexpr std::chrono::seconds kMaxLockedTime{2};
// A sync costs as much as dozens of writes. So rounds with several writers begin no more often than this.
constexpr std::chrono::microseconds kGatheringTime{2000};
constexpr size_t kWritesWorthGathering = 3;

}  // namespace

void Committer::Submit(Tablet& tablet, const Table& table, const RowWrite& write, std::function<void(Outcome)> done) {
  const auto& changes = write.request.changes();
  const size_t bytes = write.request.ByteSizeLong();
  if (changes.empty() || changes[0].has_sequence() || bytes > kMaxWriteBytes) return done(std::nullopt);
  std::string row = changes.size() == 1 ? tablet.id() + changes[0].row_key() : "";
  std::unique_lock lock(mutex_);
  size_t& of_row = writes_of_rows_[row];
  if (Status room = RowLocks::CheckHasRoom(changes[0].row_key(), row.empty() ? 0 : of_row); !room.ok()) {
    lock.unlock();
    return done(std::move(room));
  }
  ++of_row;
  arrived_.push_back({tablet, table, write, std::move(done), bytes, std::move(row), clock_.Now()});
  lock.unlock();
  has_work_.notify_one();
}

std::list<Committer::Queued> Committer::CommitWhatIsFree() {
  std::map<std::pair<const Tablet*, const Table*>, WriteGroup> groups;
  std::list<Queued> finished;
  const TimePoint now = clock_.Now();
  size_t bytes = 0;
  for (auto next = waiting_.begin(); next != waiting_.end() && bytes < kMaxRoundBytes;) {
    const auto one = next++;
    WriteGroup& group = groups.try_emplace({&one->tablet, &one->table}, one->tablet, one->table).first->second;
    const bool is_stalled = one->tablet.store().is_stalled();
    if (!is_stalled && group.TryLock(one->write.request)) one->group = &group;
    if (one->group == nullptr && !is_stalled && now - one->arrived < kMaxLockedTime) continue;
    bytes += one->bytes;
    finished.splice(finished.end(), waiting_, one);
  }
  for (Queued& one : finished) {
    const CacheOnly without_files;
    if (one.group != nullptr && !one.group->Add(one.write).ok()) one.group = nullptr;
  }
  std::vector<WriteAheadLog::Entry> entries;
  std::map<WriteGroup*, Status> outcomes;
  for (auto& [key, group] : groups) outcomes[&group] = group.Seal(&entries);
  const Status logged = log_.Append(entries);
  for (auto& [group, outcome] : outcomes) {
    if (outcome.ok()) outcome = group->Apply(logged);
  }
  for (Queued& one : finished) {
    if (one.group != nullptr) one.outcome = outcomes.at(one.group);
  }
  return finished;
}

size_t Committer::RunRound() {
  std::unique_lock lock(mutex_);
  waiting_.splice(waiting_.end(), arrived_);
  lock.unlock();
  std::list<Queued> finished = CommitWhatIsFree();
  lock.lock();
  for (const Queued& one : finished) {
    const auto count = writes_of_rows_.find(one.row);
    --count->second;
    if (count->second == 0) writes_of_rows_.erase(count);
  }
  lock.unlock();
  for (Queued& one : finished) one.done(std::move(one.outcome));
  return finished.size();
}

void Committer::Start() {
  thread_ = std::jthread([this](const std::stop_token& stop) { Run(stop); });
}

void Committer::Run(const std::stop_token& stop) {
  ::pthread_setname_np(::pthread_self(), "committer");
  const std::stop_callback wake(stop, [this] {
    const std::lock_guard lock(mutex_);
    has_work_.notify_one();
  });
  while (!stop.stop_requested()) {
    const TimePoint began = clock_.Now();
    const size_t finished = RunRound();
    if (finished >= kWritesWorthGathering && waiting_.empty()) std::this_thread::sleep_for(began + kGatheringTime - clock_.Now());
    std::unique_lock lock(mutex_);
    const auto has_news = [&] { return !arrived_.empty() || stop.stop_requested(); };
    if (waiting_.empty()) has_work_.wait(lock, has_news);
    if (finished == 0) has_work_.wait_for(lock, std::chrono::milliseconds(1), has_news);
  }
}

}  // namespace tusk::tablets
