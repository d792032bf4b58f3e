#include "mapreduce/datastream/program/serve.h"

#include <algorithm>
#include <chrono>
#include <cinttypes>
#include <cstdio>
#include <thread>

#include "common/base/clock.h"
#include "common/base/random.h"
#include "common/base/try.h"
#include "common/net/wire_security.h"
#include "mapreduce/datastream/distributed/cluster_group.h"
#include "mapreduce/datastream/program/status_server.h"
#include "mapreduce/datastream/runtime/batch_size.h"
#include "mapreduce/datastream/status/stop_signal.h"
#include "mapreduce/datastream/status/stream_folder.h"
#include "mapreduce/datastream/status/why_stuck.h"

namespace tusk::stream {
namespace {

using SteadyClock = std::chrono::steady_clock;
constexpr std::chrono::seconds kBetweenReports{1}, kBetweenSizes{10}, kBetweenWarnings{60};
constexpr std::chrono::microseconds kShortestWait{200}, kLongestWait{10'000};  // between two looks at sources that have nothing

// What fails each time is not tried a thousand times a second, and what failed over something outside has a while to get well. At most 1.6 s: a driver that
// is killed while it waits counts as one more failure, and longer waits would let kills that come again and again stop the stream for good.
void PauseBehindFailures(uint64_t failures, StopSignal* stop_signal) {
  constexpr uint64_t kMaxDoublings = 4;
  if (failures == 0) return;
  const auto until = SteadyClock::now() + std::chrono::milliseconds(100) * (1 << std::min(failures - 1, kMaxDoublings));
  while (SteadyClock::now() < until && !stop_signal->Stop()) std::this_thread::sleep_for(std::chrono::milliseconds(50));
}

// Drivers that died with the program count by what they tried: smaller batches are new attempts.
uint64_t FailuresBefore(const RecoveredLog& recovered) {
  constexpr uint64_t kAtOnce = 3;
  if (recovered.last_try.running || recovered.last_try.hunt != PoisonIsolation{}) return recovered.last_try.hunt.failures;
  return recovered.starts - std::min(recovered.starts, kAtOnce);
}

uint64_t StateBytes(dfs::FileSystem& files, const std::string& folder) {
  uint64_t bytes = 0;
  for (const char* part : {"/state", "/log"}) {
    const auto all = files.List(folder + part);
    for (size_t i = 0; all.ok() && i < all->size(); ++i) bytes += (*all)[i].length;
  }
  return bytes;
}

// Writes to the log that records are missing from the results: at once, and then at most once a minute.
class MissingRecordsWarning {
 public:
  void Update(const RecordCounts& counts, bool is_last) {
    if (counts.dropped_late + counts.lost == warned_of_ || (!is_last && SteadyClock::now() < next_warning_)) return;
    warned_of_ = counts.dropped_late + counts.lost;
    next_warning_ = SteadyClock::now() + kBetweenWarnings;
    std::fprintf(stderr, "warning: %s\n", DescribeMissingRecords(counts.dropped_late, counts.lost).c_str());
  }

 private:
  uint64_t warned_of_ = 0;
  SteadyClock::time_point next_warning_{};
};

// Until the sources have ended, or somebody says stop.
Status RunBatches(Driver* driver, const ServeOptions& options, StopSignal* stop_signal, StatusServer* control) {
  auto wait = kShortestWait;
  uint64_t records = ReadLimits{}.records, splits = 0;
  SteadyClock::time_point report_at{}, look_at{};
  MissingRecordsWarning warning;
  dfs::ChangeWatch state_files;
  while (!stop_signal->Stop()) {
    const auto begin = SteadyClock::now();
    const bool report = begin >= report_at;
    if (report) report_at = begin + kBetweenReports;
    if (begin >= look_at && !state_files.IsCurrent()) {
      look_at = begin + kBetweenSizes;
      control->SetStateBytes(state_files.Record([&] { return StateBytes(*options.member.file_system, options.folder); }));
    }
    control->OnBatchBegin();
    TUSK_ASSIGN(const DriverStep step,
                driver->Run(tusk::Clock::System().WallMillis(),
                            {.records = records, .until = begin + options.longest_batch, .report = report}));
    control->OnBatchEnd(step, std::chrono::duration<double>(SteadyClock::now() - begin).count());
    if (step.ended) break;
    warning.Update(step.counts, false);
    if (!step.reports.empty()) splits = 0;
    for (const TaskReport& task : step.reports) splits += task.splits.size();
    // Behind a pause or a failure most is waiting, so the limit stays.
    if (step.records > 0) records = RecordsOfNextBatch(step.records, step.change_bytes, splits);
    if (step.failed) std::fprintf(stderr, "batch %" PRIu64 " failed: %s\n", step.batch + 1, step.failure.c_str());
    PauseBehindFailures(step.failures, stop_signal);
    if (step.waiting) std::this_thread::sleep_for(wait);
    wait = step.waiting ? std::min(wait * 2, kLongestWait) : kShortestWait;
  }
  warning.Update(driver->counts(), true);
  return OkStatus();
}

}  // namespace

Status Serve(ServeOptions options, const std::function<bool()>& killed) {
  const std::shared_ptr<dfs::FileSystem> file_system = options.member.file_system;
  StreamFiles* const files = options.member.files;
  StopSignal stop_signal(file_system.get(), {StopOrder(options.folder), EndMark(options.folder)}, killed);
  StatusServer control(options.name, options.member.place.tasks);
  const bool is_secured = net::WireSecurity::InUse() != nullptr;
  const std::string page_key = is_secured ? std::to_string(SecureRandom64()) + std::to_string(SecureRandom64()) : "";
  TUSK_TRY(control.Start(options.member.host, page_key));
  TUSK_ASSIGN(const auto group, ClusterGroup::Make(options.member, [&] {
                control.OnAwaitingTasks();
                return stop_signal.Stop();
              }));
  DriverOptions driving{.folder = options.folder,
                        .make_receiver = options.make_receiver,
                        .lost_state = options.lost_state,
                        .attempts = options.attempts,
                        .skip_bad_records = options.skip_bad_records};
  driving.ready = [&](const RecoveredLog& recovered) -> Status {
    PauseBehindFailures(FailuresBefore(recovered), &stop_signal);
    if (stop_signal.Stop()) return Cancelled("the stream was told to stop");
    control.OnStart(recovered);
    if (is_secured) TUSK_TRY(WritePageKey(*file_system, options.folder, page_key));
    // The log is this driver's: so the other tasks may call it.
    return WriteDriverAddress(*file_system, options.folder, {group->endpoint(), control.endpoint()});
  };
  driving.tell_output = [&control](const OutputOf& output, const Status& why) { control.OnSinkStatus(output, why); };
  const auto driver = Driver::Begin(files, group.get(), driving, tusk::Clock::System().WallMillis());
  if (driver.ok()) {
    TUSK_TRY(RunBatches(driver->get(), options, &stop_signal, &control));
    TUSK_TRY((*driver)->Close());
  } else if (!stop_signal.Stop()) {
    return driver.status();
  }
  if (stop_signal.killed()) return OkStatus();
  // From now on a task that begins again has nothing to do.
  const RecordCounts counts = driver.ok() ? (*driver)->counts() : RecordCounts{};
  TUSK_TRY(ReplaceFile(*file_system, EndMark(options.folder), DescribeMissingRecords(counts.dropped_late, counts.lost)));
  group->End();
  return OkStatus();
}

}  // namespace tusk::stream
