#include "mapreduce/reduce/shuffle_input.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <thread>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/rpc/backoff.h"
#include "mapreduce/protocol/shuffle_progress.h"

namespace tusk::mr {
namespace {

using SteadyClock = std::chrono::steady_clock;

constexpr int kFailuresBeforeReport = 2;
constexpr std::chrono::milliseconds kEventWait{1000};
constexpr std::chrono::milliseconds kMaxBackoff{5000};

struct MapHost {
  bool busy = false;
  int failures = 0;
  SteadyClock::time_point not_before{};
  // The maps whose output is there and has not been fetched.
  std::set<uint32_t> maps{};
};

struct Place {
  uint32_t attempt = 0;
  MapHost* host = nullptr;
  int failures = 0;
};

// What is where. Guarded by its mutex; the store has its own.
class Plan {
 public:
  // Maps before the first one wanted count as fetched.
  Plan(MapRange maps, std::chrono::milliseconds backoff) : fetched_(maps.end, false), left_(maps.size()), backoff_(backoff) {
    std::fill_n(fetched_.begin(), maps.begin, true);
  }

  struct Job {
    std::string host;
    uint16_t port = 0;
    std::vector<MapAttempt> maps;
  };

  void Apply(const std::vector<MapEvent>& events) {
    std::lock_guard lock(mutex_);
    for (const MapEvent& event : events) {
      if (event.map >= fetched_.size() || fetched_[event.map]) continue;
      if (event.lost) {
        // An event for an older attempt does not take away a newer one.
        const auto it = places_.find(event.map);
        if (it != places_.end() && it->second.attempt <= event.attempt) Forget(event.map);
      } else {
        Forget(event.map);
        MapHost& host = hosts_[{event.host, event.shuffle_port}];
        host.maps.insert(event.map);
        places_[event.map] = {event.attempt, &host, 0};
      }
    }
    changed_.notify_all();
  }

  // The next request for a fetching thread; none: it is over.
  std::optional<Job> Take() {
    std::unique_lock lock(mutex_);
    for (;;) {
      if (stopped_ || left_ == 0) return std::nullopt;
      const auto now = SteadyClock::now();
      auto wake = now + kEventWait;
      // Of the hosts that may be asked, the one with the earliest map.
      auto chosen = hosts_.end();
      for (auto at = hosts_.begin(); at != hosts_.end(); ++at) {
        const MapHost& host = at->second;
        if (host.busy || host.maps.empty()) continue;
        if (host.not_before > now) {
          wake = std::min(wake, host.not_before);
        } else if (chosen == hosts_.end() || *host.maps.begin() < *chosen->second.maps.begin()) {
          chosen = at;
        }
      }
      if (chosen != hosts_.end()) {
        Job job{chosen->first.first, chosen->first.second, {}};
        for (const uint32_t map : chosen->second.maps) {
          job.maps.push_back({map, places_.at(map).attempt});
          if (job.maps.size() == kMapsPerRequest) break;
        }
        chosen->second.busy = true;
        return job;
      }
      changed_.wait_until(lock, wake);
    }
  }

  void Fetched(const MapAttempt& map) {
    std::lock_guard lock(mutex_);
    if (fetched_[map.map]) return;
    fetched_[map.map] = true;
    --left_;
    Forget(map.map);
    if (left_ == 0) changed_.notify_all();
  }
  bool Has(uint32_t map) {
    std::lock_guard lock(mutex_);
    return fetched_[map];
  }

  // True: often enough to tell the JobTracker.
  bool Failed(const MapAttempt& map) {
    std::lock_guard lock(mutex_);
    const auto it = places_.find(map.map);
    if (it == places_.end() || it->second.attempt != map.attempt) return false;
    troubled_ = true;
    changed_.notify_all();
    return ++it->second.failures >= kFailuresBeforeReport;
  }

  void ForgetFailures(const Job& job) {
    std::lock_guard lock(mutex_);
    hosts_[{job.host, job.port}].failures = 0;
  }

  void Release(const Job& job, bool failed) {
    std::lock_guard lock(mutex_);
    MapHost& host = hosts_[{job.host, job.port}];
    host.busy = false;
    if (!failed) {
      host.failures = 0;
    } else {
      const auto wait = rpc::ExponentialDelay(backoff_, kMaxBackoff, host.failures);
      ++host.failures;
      host.not_before = SteadyClock::now() +
                        std::chrono::milliseconds(wait.count() / 2 +
                                                  static_cast<int64_t>(random_.Below(static_cast<uint64_t>(wait.count()) + 1)));
    }
    changed_.notify_all();
  }

  void Stop() {
    std::lock_guard lock(mutex_);
    stopped_ = true;
    changed_.notify_all();
  }
  size_t left() {
    std::lock_guard lock(mutex_);
    return left_;
  }
  void WaitForStop(std::chrono::milliseconds at_most) {
    std::unique_lock lock(mutex_);
    changed_.wait_for(lock, at_most, [&] { return stopped_ || left_ == 0; });
  }
  bool over() {
    std::lock_guard lock(mutex_);
    return stopped_ || left_ == 0;
  }
  // True when a map has no place, or one that failed: somebody must ask for events. False: it is over. Once every place is known
  // nobody asks, so that no held request keeps a finished reducer waiting.
  bool WaitUntilEventsMatter() {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [&] { return stopped_ || left_ == 0 || places_.size() < left_ || troubled_; });
    return !stopped_ && left_ > 0;
  }

 private:
  void Forget(uint32_t map) {
    if (const auto place = places_.extract(map)) place.mapped().host->maps.erase(map);
  }

  std::mutex mutex_;
  std::condition_variable changed_;
  std::vector<bool> fetched_;
  size_t left_;
  std::map<uint32_t, Place> places_;  // of maps not fetched
  std::map<std::pair<std::string, uint16_t>, MapHost> hosts_;
  const std::chrono::milliseconds backoff_;
  Random random_{SecureRandom64()};
  bool stopped_ = false;
  bool troubled_ = false;  // a fetch has failed since the beginning
};

class Receiver final : public SegmentReceiver {
 public:
  Receiver(Plan& plan, SegmentStore& store) : plan_(plan), store_(store) {}
  Status Receive(const MapAttempt& map, const SegmentInfo& info, const ReadBytes& read) override {
    return Keep(map, [&] { return store_.Put(map, info, read); });
  }
  Status ReceiveFile(const MapAttempt& map, const SegmentInfo& info, std::unique_ptr<storage::File> file) override {
    return Keep(map, [&] { return store_.PutFile(map, info, std::move(file)); });
  }
  void Refused(const MapAttempt& map, const Status& why) override { refused.emplace_back(map, why); }

  std::vector<std::pair<MapAttempt, Status>> refused;

 private:
  template <class Put>
  Status Keep(const MapAttempt& map, Put put_segment) {
    if (plan_.Has(map.map)) return Aborted("map " + std::to_string(map.map) + " is here already");
    Status put = put_segment();
    if (put.ok()) {
      plan_.Fetched(map);
    } else {
      refused.emplace_back(map, put);
    }
    return put;
  }

  Plan& plan_;
  SegmentStore& store_;
};

void FetchLoop(const TaskEnvironment& env, const KeyRange& range, Plan& plan, SegmentStore& store, TaskProgress& progress) {
  while (auto job = plan.Take()) {
    Receiver receiver(plan, store);
    for (MapAttempt& map : job->maps) map.have = store.Have(map);
    const Status status = env.fetcher->Fetch(job->host, job->port, range, job->maps, receiver);
    progress.Beat();
    if (status.code() == Code::kCancelled) return;
    if (!status.ok() && receiver.refused.empty()) {
      for (const MapAttempt& map : job->maps) {
        if (!plan.Has(map.map)) receiver.refused.emplace_back(map, status);
      }
    }
    for (const auto& [map, why] : receiver.refused) {
      if (plan.Failed(map)) {
        // Told as well as possible: the next failure tells again.
        static_cast<void>(env.umbilical->FetchFailed(
            map.map, map.attempt, "cannot fetch from " + job->host + ":" + std::to_string(job->port) + ": " + why.message()));
      }
    }
    // A damaged segment ends its request, but says nothing about the host, which may have many more of them.
    const auto is_damaged = [](const auto& refusal) { return refusal.second.code() == Code::kCorruption; };
    if (std::ranges::any_of(receiver.refused, is_damaged)) plan.ForgetFailures(*job);
    plan.Release(*job, !receiver.refused.empty());
    store.Signal();
  }
  store.Signal();
}

class EventLoop {
 public:
  EventLoop(const TaskEnvironment& env, const KeyRange& range) : env_(env), range_(range) {}

  void Run(Plan& plan, SegmentStore& store) {
    uint32_t from = 0;
    while (plan.WaitUntilEventsMatter()) {
      auto news = env_.umbilical->MapEvents(from, kEventWait);
      if (news.ok() && news->range && *news->range != range_) {
        // Before its events are heard of: without the last of them no reducer has all segments.
        changed_ = std::move(news->range);
        plan.Stop();
        store.Signal();
      } else if (news.ok()) {
        from += static_cast<uint32_t>(news->events.size());
        plan.Apply(news->events);
      } else if (IsRetryable(news.status().code()) || news.status().code() == Code::kDeadlineExceeded) {
        plan.WaitForStop(std::chrono::milliseconds(100));
      } else {
        error_ = news.status().WithContext("cannot learn where map output is");
        plan.Stop();
        store.Signal();
      }
    }
  }

  // When Run has returned.
  const Status& error() const { return error_; }
  const std::optional<KeyRange>& changed() const { return changed_; }

 private:
  const TaskEnvironment& env_;
  const KeyRange& range_;
  std::optional<KeyRange> changed_;
  Status error_;
};

// Of this range. Answers another one when the JobTracker has told of it: what is in the store is of no use then.
Result<std::optional<KeyRange>> FetchRange(const TaskEnvironment& env, MapRange maps, const KeyRange& range, SegmentStore& store,
                                           TaskProgress& progress) {
  Plan plan(maps, env.fetch_backoff);
  EventLoop events(env, range);
  std::vector<std::thread> threads;
  threads.emplace_back([&] { events.Run(plan, store); });
  for (size_t i = 0; i < kFetchers; ++i) threads.emplace_back([&] { FetchLoop(env, range, plan, store, progress); });

  Status status;
  while (status.ok() && !plan.over() && !progress.killed()) {
    store.Wait([&] { return plan.over(); }, std::chrono::milliseconds(200));
    status = store.Merge();
    progress.Set(kProgressAfterShuffle * static_cast<double>(maps.size() - plan.left()) / maps.size());
  }
  plan.Stop();
  if (plan.left() > 0) store.Cancel();
  for (auto& thread : threads) thread.join();
  TUSK_TRY(status);
  if (progress.killed()) return Cancelled("the attempt was told to stop");
  TUSK_TRY(events.error());
  return events.changed();
}

}  // namespace

Status FetchAll(const TaskEnvironment& env, MapRange maps, KeyRange* range, SegmentStore& store, TaskProgress& progress) {
  while (maps.size() > 0) {
    TUSK_ASSIGN(auto changed, FetchRange(env, maps, *range, store, progress));
    if (!changed) return OkStatus();
    *range = std::move(*changed);
    TUSK_TRY(store.Clear());
  }
  return OkStatus();
}

}  // namespace tusk::mr
