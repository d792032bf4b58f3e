#include "mapreduce/distcp/job.h"

#include <cstdio>
#include <filesystem>
#include <mutex>
#include <numeric>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/cli/progress.h"
#include "mapreduce/client/job_report.h"
#include "mapreduce/client/staging_layout.h"
#include "mapreduce/distcp/location.h"
#include "mapreduce/distcp/parallel.h"
#include "mapreduce/distcp/worker.h"
#include "mapreduce/io/output_file.h"
#include "mapreduce/protocol/job_overrides.h"
#include "mapreduce/protocol/settings.h"
#include "mapreduce/task/job_spec.h"

namespace tusk::mr::distcp {
namespace {

constexpr uint64_t kMaxWorkFileBytes = 16 * kGiB;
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

Result<MapResults> SubmitAndWatch(JobClient& jobs, dfs::FileSystem& fs, const JobDescription& job) {
  TUSK_ASSIGN(const std::string id, jobs.Submit(job));
  std::fprintf(stderr, "%s submitted: %s, %zu maps\n", id.c_str(), job.name.c_str(), job.splits.size());
  ProgressLine line;
  TUSK_ASSIGN(const JobStatus status, jobs.Watch(id, [&line](const JobStatus& now) { line.Show(now); }));
  if (status.state != JobState::kSucceeded) {
    return Aborted(id + (status.state == JobState::kFailed ? " failed: " + status.failure : " was killed"));
  }
  MapResults results{.maps = {}, .was_interrupted = status.failed_attempts + status.killed_attempts > 0};
  results.maps.resize(job.splits.size());
  TUSK_TRY(ParallelFor(results.maps.size(), kRequestThreads, [&](size_t map) -> Status {
    const std::string path = job.output + "/" + PartName("part", true, static_cast<uint32_t>(map));
    TUSK_ASSIGN(const std::string bytes, dfs::ReadWholeFile(fs, path, kMaxWorkFileBytes));
    TUSK_ASSIGN(results.maps[map], DecodeResults(bytes));
    return OkStatus();
  }));
  return results;
}

}  // namespace

ProgramTraits DistCpProgram::traits() const {
  ProgramTraits traits;
  traits.map_only = true;
  traits.output = {Framing::kRaw};
  return traits;
}

Status DistCpProgram::RunMap(MapRun& run) const {
  TUSK_ASSIGN(const std::string bytes, dfs::ReadWholeFile(run.fs, run.split.path, kMaxWorkFileBytes));
  TUSK_ASSIGN(const WorkList list, DecodeWorkList(bytes));
  // The task's file system outlives the stores.
  const std::shared_ptr<dfs::FileSystem> own(&run.fs, [](dfs::FileSystem*) {});
  TUSK_ASSIGN(const auto from, OpenStore(list.source_cluster, own));
  TUSK_ASSIGN(const auto to, OpenStore(list.target_cluster, own));
  const bool is_retry = !run.context.task().attempt.ends_with("_0");
  TUSK_ASSIGN(const std::vector<WorkResult> results, DoWork(*from, *to, list, is_retry, [&](double share) {
                run.progress.Set(share);
                return run.progress.killed() ? Cancelled("the attempt was killed") : OkStatus();
              }));
  CountResults(list, results, run.context);
  run.counts.records = results.size();
  Out<std::string_view, std::string_view> out(run.emitter);
  out(EncodeResults(results), "");
  return run.emitter.status();
}

Status DistCpProgram::RunReduce(ReduceRun&) const { return Internal("a distcp job has no reducers"); }

Result<MapResults> RunMapsAsJob(const config::Config& config, const std::shared_ptr<dfs::FileSystem>& fs, const Options& options,
                                const WorkList& header, std::vector<std::vector<WorkItem>> maps) {
  TUSK_ASSIGN(const auto jobs, JobClient::Connect(config, fs));
  TUSK_ASSIGN(const std::string staging, PrepareUserStaging(*fs, config.Get(kStagingDir)));
  const std::string directory = staging + "/distcp-" + std::to_string(SecureRandom64());
  std::error_code no_path;
  JobDescription job;
  job.name = options.job_name;
  job.queue = options.queue;
  job.priority = options.priority;
  job.binary = std::filesystem::read_symlink("/proc/self/exe", no_path);
  job.arguments = {{std::string(kStageArgument), "0"}, {std::string(kNoSpeculationArgument), "1"}};
  job.output = directory + "/results";
  job.reducers = 0;
  job.splits.resize(maps.size());
  const Status written = ParallelFor(maps.size(), kRequestThreads, [&](size_t map) {
    WorkList list = header;
    list.items = std::move(maps[map]);
    InputSplit& split = job.splits[map];
    split.path = directory + "/work-" + std::to_string(map);
    // The job's progress and rate are shown by the lengths of its splits.
    for (const WorkItem& item : list.items) split.length += item.bytes();
    split.file_length = split.length;
    return dfs::WriteWholeFile(*fs, split.path, EncodeWorkList(list), {});
  });
  Result<MapResults> results = written.ok() ? SubmitAndWatch(*jobs, *fs, job) : Result<MapResults>(written);
  static_cast<void>(fs->Delete(directory, true, dfs::Trash::kSkip));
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
