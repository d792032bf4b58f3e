#include "mapreduce/distcp/work_job.h"

#include <cstdio>
#include <filesystem>
#include <optional>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/s3/current_account.h"
#include "dfs/protocol/path.h"
#include "mapreduce/client/job_report.h"
#include "mapreduce/client/staging_layout.h"
#include "mapreduce/distcp/key_relay.h"
#include "mapreduce/distcp/parallel.h"
#include "mapreduce/io/output_file.h"
#include "mapreduce/protocol/job_overrides.h"
#include "mapreduce/protocol/settings.h"
#include "mapreduce/task/job_spec.h"

namespace tusk::mr::distcp {
namespace {

constexpr uint64_t kMaxWorkFileBytes = 16 * kGiB;

Result<WorkJobResults> SubmitAndWatch(JobClient& jobs, dfs::FileSystem& fs, const JobDescription& job) {
  TUSK_ASSIGN(const std::string id, jobs.Submit(job));
  std::fprintf(stderr, "%s submitted: %s, %zu maps\n", id.c_str(), job.name.c_str(), job.splits.size());
  ProgressLine line;
  TUSK_ASSIGN(const JobStatus status, jobs.Watch(id, [&line](const JobStatus& now) { line.Show(now); }));
  if (status.state != JobState::kSucceeded) return Aborted(FailureText(status));
  WorkJobResults results{.maps = {}, .was_interrupted = status.failed_attempts + status.killed_attempts > 0};
  results.maps.resize(job.splits.size());
  TUSK_TRY(ParallelFor(results.maps.size(), kRequestThreads, [&](size_t map) -> Status {
    const std::string path = job.output + "/" + PartName("part", true, static_cast<uint32_t>(map));
    TUSK_ASSIGN(results.maps[map], dfs::ReadWholeFile(fs, path, kMaxWorkFileBytes));
    return OkStatus();
  }));
  return results;
}

}  // namespace

ProgramTraits WorkProgram::traits() const {
  ProgramTraits traits;
  traits.map_only = true;
  traits.output = {Framing::kRaw};
  return traits;
}

Status WorkProgram::RunMap(MapRun& run) const {
  TUSK_ASSIGN(const std::string list, dfs::ReadWholeFile(run.fs, run.split.path, kMaxWorkFileBytes));
  // The task's file system outlives the work.
  const std::shared_ptr<dfs::FileSystem> own(&run.fs, [](dfs::FileSystem*) {});
  const s3::KeySupply keys([&run] { return FetchRelayedKeys(run.fs, std::string(dfs::PathParent(run.split.path))); });
  TUSK_ASSIGN(const std::string results, Work(run, own, list));
  Out<std::string_view, std::string_view> out(run.emitter);
  out(results, "");
  return run.emitter.status();
}

Status WorkProgram::RunReduce(ReduceRun&) const { return Internal("a job that copies has no reducers"); }

Result<WorkJobResults> RunWorkJob(const config::Config& config, const std::shared_ptr<dfs::FileSystem>& fs, const WorkJob& work) {
  TUSK_ASSIGN(const auto jobs, JobClient::Connect(config, fs));
  TUSK_ASSIGN(const std::string staging, PrepareUserStaging(*fs, config.Get(kStagingDir)));
  const std::string directory = staging + "/distcp-" + std::to_string(SecureRandom64());
  std::error_code no_path;
  JobDescription job;
  job.name = work.name;
  job.queue = work.queue;
  job.priority = work.priority;
  job.binary = std::filesystem::read_symlink("/proc/self/exe", no_path);
  job.arguments = {{std::string(kStageArgument), "0"}, {std::string(kNoSpeculationArgument), "1"}};
  job.output = directory + "/results";
  job.reducers = 0;
  job.splits.resize(work.maps.size());
  const Status written = ParallelFor(work.maps.size(), kRequestThreads, [&](size_t map) {
    InputSplit& split = job.splits[map];
    split.path = directory + "/work-" + std::to_string(map);
    split.length = work.maps[map].bytes;
    split.file_length = split.length;
    return dfs::WriteWholeFile(*fs, split.path, work.maps[map].list, {.mode = dfs::NewMode{0600, 0600}});
  });
  std::optional<KeyRelay> relay(std::in_place, config, *fs, directory);
  Result<WorkJobResults> results = written.ok() ? SubmitAndWatch(*jobs, *fs, job) : Result<WorkJobResults>(written);
  relay.reset();
  static_cast<void>(fs->Delete(directory, true, dfs::Trash::kSkip));
  return results;
}

}  // namespace tusk::mr::distcp
