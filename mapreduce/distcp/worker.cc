#include "mapreduce/distcp/worker.h"

#include <atomic>
#include <mutex>
#include <thread>

#include "common/base/token_bucket.h"
#include "common/base/try.h"
#include "mapreduce/distcp/file_copy.h"
#include "mapreduce/distcp/parallel.h"
#include "mapreduce/distcp/plan.h"

namespace tusk::mr::distcp {
namespace {

// A large file keeps a disk or a link busy by itself, and its writer holds many packets. The second one fills the pauses.
constexpr uint64_t kLargeFileBytes = 8 * kMiB;
constexpr size_t kLargeFileThreads = 2;
constexpr int kMaxTriesPerItem = 3;
constexpr std::chrono::milliseconds kBandwidthBurst{100};

bool MaySucceedNextTime(Code code) {
  return code == Code::kIoError || code == Code::kCorruption || code == Code::kAborted || code == Code::kUnavailable ||
         code == Code::kDeadlineExceeded;
}

class Worker {
 public:
  Worker(Store& from, Store& to, const WorkList& list, const WorkProgress& progress)
      : from_(from), to_(to), options_(list.options), progress_(progress) {
    for (const WorkItem& item : list.items) total_cost_ += CostOf(item);
    if (options_.bytes_per_second > 0) bucket_.emplace(options_.bytes_per_second, Clock::System().Now(), kBandwidthBurst);
  }

  Result<WorkResult> Do(const WorkItem& item, bool is_retry) {
    uint64_t cost_left = CostOf(item);
    FileCopy copy(from_, to_, options_, [&](uint64_t bytes) {
      Throttle(bytes);
      const uint64_t cost = std::min(bytes, cost_left);
      cost_left -= cost;
      return Advance(cost);
    });
    auto result = copy.Run(item, is_retry);
    for (int tries = 1; tries < kMaxTriesPerItem && MaySucceedNextTime(result.status().code()); ++tries) {
      TUSK_TRY(Advance(0));
      result = copy.Run(item, true);
    }
    TUSK_TRY(Advance(cost_left));
    if (result.ok()) return result;
    // One file may be unavailable because its DataNodes are, which is no reason to give up the others.
    Store& store = copy.source_failed() ? from_ : to_;
    if (result.status().code() == Code::kUnavailable && store.Stat("/").status().code() == Code::kUnavailable) {
      return result.status().WithContext("cannot copy " + item.source.path);
    }
    return WorkResult{.outcome = copy.source_failed() ? Outcome::kSourceFailed : Outcome::kTargetFailed,
                      .message = result.status().message()};
  }

 private:
  Status Advance(uint64_t cost) { return progress_(static_cast<double>(done_cost_ += cost) / static_cast<double>(total_cost_)); }

  void Throttle(uint64_t bytes) {
    if (!bucket_) return;
    std::unique_lock lock(mutex_);
    const Duration wait = bucket_->Take(bytes, Clock::System().Now());
    lock.unlock();
    std::this_thread::sleep_for(wait);
  }

  Store& from_;
  Store& to_;
  const CopyOptions& options_;
  const WorkProgress& progress_;
  uint64_t total_cost_ = 0;
  std::atomic<uint64_t> done_cost_{0};
  std::mutex mutex_;
  std::optional<TokenBucket> bucket_;
};

}  // namespace

Result<std::vector<WorkResult>> DoWork(Store& from, Store& to, const WorkList& list, bool is_retry,
                                       const WorkProgress& progress) {
  Worker worker(from, to, list, progress);
  std::vector<WorkResult> results(list.items.size());
  for (const bool large : {true, false}) {
    std::vector<size_t> indexes;
    for (size_t index = 0; index < list.items.size(); ++index) {
      if ((CostOf(list.items[index]) > kLargeFileBytes) == large) indexes.push_back(index);
    }
    TUSK_TRY(ParallelFor(indexes.size(), large ? kLargeFileThreads : kRequestThreads, [&](size_t at) -> Status {
      TUSK_ASSIGN(results[indexes[at]], worker.Do(list.items[indexes[at]], is_retry));
      return OkStatus();
    }));
  }
  return results;
}

}  // namespace tusk::mr::distcp
