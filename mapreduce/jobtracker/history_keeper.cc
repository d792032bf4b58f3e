// A history appears whole: history::WriteRecord writes it under another name and then renames it.
#include "mapreduce/jobtracker/history_keeper.h"

#include <glog/logging.h>

#include <algorithm>
#include <set>

#include "common/base/try.h"
#include "common/rpc/backoff.h"
#include "mapreduce/jobtracker/record_reader.h"

namespace tusk::mr::jobtracker {
namespace {

constexpr std::chrono::milliseconds kFirstHistoryPause{100};
constexpr std::chrono::milliseconds kLongestHistoryPause{10'000};
constexpr std::chrono::minutes kPruneInterval{1};

// The DFS is away, or full, for a while.
bool IsPassing(Code code) { return IsRetryable(code) || code == Code::kDeadlineExceeded || code == Code::kResourceExhausted; }

}  // namespace

std::vector<std::string> MissingRecords(const std::vector<EndedJob>& ended, const std::vector<history::KeptJob>& kept,
                                        const history::Limits& limits, int64_t now_ms) {
  std::set<std::string_view> there;
  for (const history::KeptJob& job : kept) there.insert(job.id);
  std::vector<std::string> missing;
  for (const EndedJob& job : ended) {
    if (there.contains(job.id) || now_ms - job.finished_ms >= limits.age.count()) continue;
    // With the files at their limit an older one has been deleted, not missed.
    if (kept.size() >= limits.jobs && history::IsOlder(job.id, kept.front().id)) continue;
    missing.push_back(job.id);
  }
  return missing;
}

HistoryKeeper::HistoryKeeper(Options options, LoopThread& loop, const Clock& clock, WorkerPool& pool, Shell& shell,
                             JobFinisher::FileSystemSource source)
    : options_(std::move(options)),
      loop_(loop),
      clock_(clock),
      pool_(pool),
      shell_(shell),
      source_(std::move(source)),
      news_(loop.context()) {}

void HistoryKeeper::Ended(const std::string& job, coordination::LogIndex last) {
  if (options_.folder.empty()) return;
  waiting_.push_back({job, last});
  // Where the DFS takes nothing for long, the oldest would be the first to be deleted.
  if (waiting_.size() > options_.limits.jobs + 1) waiting_.erase(waiting_.begin() + 1);
  news_.NotifyAll();
}

Task<Status> HistoryKeeper::OnDfs(Work work) {
  co_return co_await pool_.Run([this, &work]() -> Status {
    TUSK_ASSIGN(const auto fs, source_(""));
    return work(*fs);
  });
}

Task<bool> HistoryKeeper::Prepare(std::vector<EndedJob> ended) {
  std::vector<history::KeptJob> kept;
  bool told = false;
  rpc::Backoff backoff(kFirstHistoryPause, kLongestHistoryPause, /*seed=*/clock_.WallMillis());
  for (;;) {
    const Status prepared = co_await OnDfs([this, &kept](dfs::FileSystem& fs) -> Status {
      TUSK_TRY(history::PrepareFolder(fs, options_.folder));
      TUSK_ASSIGN(kept, history::ListRecords(fs, options_.folder));
      return OkStatus();
    });
    if (prepared.ok()) break;
    const bool tell = !IsPassing(prepared.code()) && !std::exchange(told, true);
    LOG_IF(WARNING, tell) << "no history of jobs is written for now: " << prepared;
    const Status slept = co_await SleepFor(backoff.Next());
    if (!slept.ok()) co_return false;
  }
  std::set<std::string> named;
  for (const Waiting& one : waiting_) named.insert(one.job);
  for (std::string& job : MissingRecords(ended, kept, options_.limits, clock_.WallMillis())) {
    if (!named.contains(job)) waiting_.push_back({std::move(job), 0});
  }
  co_return true;
}

// Tries until the DFS has taken it, or refuses it for good.
Task<bool> HistoryKeeper::WriteFirst() {
  const Waiting first = waiting_.front();
  const Status applied = co_await shell_.WaitApplied(first.last);
  if (!applied.ok()) co_return false;
  const auto write_record = [this, &first](dfs::FileSystem& fs) -> Status {
    RecordReader reader(
        loop_, [this]() -> const Engine& { return shell_.engine(); }, first.job);
    TUSK_ASSIGN(const history::JobRecord beginning, reader.Begin());
    return history::WriteRecord(fs, options_.folder, beginning, [&reader] { return reader.Next(); });
  };
  const Work write = [this, &write_record](dfs::FileSystem& fs) -> Status {
    Status written = write_record(fs);
    if (written.code() != Code::kNotFound) return written;
    // The folder was deleted. A JobTracker that cannot repair the staging directory may still be able to create the folder.
    (void)options_.repair_staging();
    TUSK_TRY(history::PrepareFolder(fs, options_.folder));
    return write_record(fs);
  };
  rpc::Backoff backoff(kFirstHistoryPause, kLongestHistoryPause, /*seed=*/clock_.WallMillis());
  for (;;) {
    if (shell_.engine().table().Find(first.job) == nullptr) break;
    const Status written = co_await OnDfs(write);
    if (written.ok()) break;
    LOG(WARNING) << "cannot write the history of " << first.job << ": " << written;
    if (!IsPassing(written.code())) break;
    const Status slept = co_await SleepFor(backoff.Next());
    if (!slept.ok()) co_return false;
  }
  waiting_.pop_front();
  co_return true;
}

Task<void> HistoryKeeper::RunForever(std::vector<EndedJob> ended) {
  if (options_.folder.empty()) co_return;
  const bool prepared = co_await Prepare(std::move(ended));
  if (!prepared) co_return;
  TimePoint next_prune = clock_.Now();
  for (;;) {
    while (!waiting_.empty()) {
      const bool goes_on = co_await WriteFirst();
      if (!goes_on) co_return;
    }
    if (clock_.Now() >= next_prune) {
      next_prune = clock_.Now() + kPruneInterval;
      const Status pruned = co_await OnDfs([this](dfs::FileSystem& fs) {
        return history::Prune(fs, options_.folder, options_.limits, clock_.WallMillis()).status();
      });
      LOG_IF(WARNING, !pruned.ok()) << "cannot delete old histories of jobs: " << pruned;
    }
    (void)co_await news_.WaitUntil(next_prune);
  }
}

}  // namespace tusk::mr::jobtracker
