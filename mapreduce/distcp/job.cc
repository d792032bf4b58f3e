#include "mapreduce/distcp/job.h"

#include <mutex>
#include <numeric>

#include "common/base/try.h"
#include "common/cli/progress.h"
#include "mapreduce/distcp/location.h"
#include "mapreduce/distcp/parallel.h"
#include "mapreduce/distcp/worker.h"

namespace tusk::mr::distcp {
namespace {

constexpr size_t kLocalMaps = 4;
constexpr std::chrono::seconds kPlainProgressEvery{10};

// The names are those of Hadoop's counters.
void CountResults(const WorkList& list, const std::vector<WorkResult>& results, Context& context) {
  for (size_t index = 0; index < results.size(); ++index) {
    const WorkResult& result = results[index];
    if (result.outcome == Outcome::kDifferent) continue;
    const bool failed = result.outcome == Outcome::kSourceFailed || result.outcome == Outcome::kTargetFailed;
    const bool skipped = result.outcome == Outcome::kSkipped;
    context.Count(failed ? "FAIL" : skipped ? "SKIP" : "COPY", 1);
    context.Count(failed    ? "BYTESFAILED"
                  : skipped ? "BYTESSKIPPED"
                            : "BYTESCOPIED",
                  static_cast<int64_t>(failed || skipped ? list.items[index].bytes() : result.bytes_copied));
  }
}

}  // namespace

Result<std::string> DistCpProgram::Work(MapRun& run, const std::shared_ptr<dfs::FileSystem>& own, std::string_view bytes) const {
  TUSK_ASSIGN(const WorkList list, DecodeWorkList(bytes));
  TUSK_ASSIGN(const auto from, OpenStore(list.source_cluster, own, list.account, list.login));
  TUSK_ASSIGN(const auto to, OpenStore(list.target_cluster, own, list.account, list.login));
  const bool is_retry = !run.context.task().attempt.ends_with("_0");
  TUSK_ASSIGN(const std::vector<WorkResult> results, DoWork(*from, *to, list, is_retry, [&](double share) {
                run.progress.Set(share);
                return run.progress.killed() ? Cancelled("the attempt was killed") : OkStatus();
              }));
  CountResults(list, results, run.context);
  run.counts.records = results.size();
  return EncodeResults(results);
}

Result<MapResults> RunMapsAsJob(const config::Config& config, const std::shared_ptr<dfs::FileSystem>& fs, const Options& options,
                                const WorkList& header, std::vector<std::vector<WorkItem>> maps) {
  WorkJob job{options.job_name, options.queue, options.priority};
  for (std::vector<WorkItem>& items : maps) {
    WorkList list = header;
    list.items = std::move(items);
    job.maps.push_back({EncodeWorkList(list)});
    for (const WorkItem& item : list.items) job.maps.back().bytes += item.bytes();
  }
  TUSK_ASSIGN(const WorkJobResults done, RunWorkJob(config, fs, job));
  MapResults results{.maps = {}, .was_interrupted = done.was_interrupted};
  for (const std::string& bytes : done.maps) {
    TUSK_ASSIGN(results.maps.emplace_back(), DecodeResults(bytes));
  }
  return results;
}

Result<MapResults> RunMapsLocally(const CopyRequest& request, std::vector<std::vector<WorkItem>> maps) {
  std::vector<uint64_t> bytes(maps.size());
  for (size_t map = 0; map < maps.size(); ++map) {
    for (const WorkItem& item : maps[map]) bytes[map] += item.bytes();
  }
  cli::Progress progress(
      {.label = "distcp", .total = std::reduce(bytes.begin(), bytes.end()), .plain_every = kPlainProgressEvery});
  MapResults results;
  results.maps.resize(maps.size());
  TUSK_TRY(ParallelFor(maps.size(), kLocalMaps, [&](size_t map) -> Status {
    std::mutex mutex;
    uint64_t shown = 0;
    const auto show = [&](double share) {
      const std::lock_guard lock(mutex);
      const uint64_t done = std::max(shown, static_cast<uint64_t>(share * static_cast<double>(bytes[map])));
      progress.Add(done - std::exchange(shown, done));
      return OkStatus();
    };
    const WorkList list{"", "", request.options.copy, std::move(maps[map])};
    TUSK_ASSIGN(results.maps[map], DoWork(request.from, request.to, list, false, show));
    return OkStatus();
  }));
  return results;
}

}  // namespace tusk::mr::distcp
