#include "sqlgateway/views/view_task.h"

#include <algorithm>
#include <atomic>
#include <thread>
#include <utility>

#include "common/base/random.h"
#include "common/base/try.h"
#include "dfs/protocol/settings.h"
#include "mapreduce/client/staging_layout.h"
#include "mapreduce/host/task_host.h"
#include "mapreduce/protocol/job_overrides.h"
#include "mapreduce/protocol/launcher.h"
#include "mapreduce/protocol/settings.h"
#include "mapreduce/task/job_program.h"
#include "sqlgateway/values/protocol/settings.h"
#include "sqlgateway/values/protocol/view_settings.h"
#include "sqlgateway/views/view_job.h"

namespace tusk::sql::views {
namespace {

constexpr std::chrono::milliseconds kViewTaskInterval{250};
constexpr std::string_view kTaskStatusPrefix = "attempt_";
// A task does not see the gateway's configuration.
const config::SettingInfo* const kSettingsOfViewTask[] = {&kWarehouse, &kViewLocalBytes, &mr::kJobTrackerAddress,
                                                          &mr::kStagingDir, &mr::kTaskMemory};

// Returns false if the view is gone, or has another owner or another task.
Result<bool> RenewStatusOfTask(dfs::FileSystem& files, const FoundView& view, ViewStatus status) {
  const Result<dfs::FileStatus> state = files.Stat(StateDirectory(view.folder));
  if (state.status().code() == Code::kNotFound || state.status().code() == Code::kPermissionDenied) return false;
  TUSK_TRY(state.status());
  if (state->inode.value() != view.inode || state->owner != view.owner) return false;
  TUSK_ASSIGN(const std::optional<ViewStatus> stored, ReadViewStatus(files, view.folder));
  status.renewed_ms = Clock::System().WallMillis();
  if (stored && stored->gateway != status.gateway && stored->gateway.starts_with(kTaskStatusPrefix) &&
      !stored->IsExpired(status.renewed_ms))
    return false;
  if (stored && !status.committed_ms) status.committed_ms = stored->committed_ms;
  TUSK_TRY(WriteViewStatus(files, view.folder, status));
  return true;
}

Result<ViewJob::Options> OptionsOfViewTask(mr::MapRun& run) {
  const mr::Context& given = run.context;
  config::Config config = config::Config::Defaults(ViewProcessSettings());
  for (const config::SettingInfo* setting : kSettingsOfViewTask) TUSK_TRY(config.Set(setting->name, given.Get(setting->name)));
  TUSK_ASSIGN(const int64_t inode, given.GetInteger("inode", 0));
  // Rows that are ingested into the table of another user wait until that user's ingest server flushes them.
  const auto own_files = [&run](const std::string&) {
    return std::shared_ptr<dfs::FileSystem>(std::shared_ptr<void>(), &run.fs);
  };
  return ViewJob::Options{
      {{given.Get("schema"), given.Get("view")}, given.Get("folder"), mr::UserOfFileSystem(run.fs), static_cast<uint64_t>(inode)},
      config.Get(kWarehouse),
      given.task().directory + "/spill",
      own_files,
      {config, given.Get("programs")}};
}

class ViewTaskProgram final : public mr::JobProgram {
 public:
  mr::ProgramTraits traits() const override {
    mr::ProgramTraits traits;
    traits.map_only = true;
    traits.fresh_process = true;
    traits.lazy_output = true;
    return traits;
  }

  Status RunMap(mr::MapRun& run) const override {
    TUSK_ASSIGN(const ViewJob::Options options, OptionsOfViewTask(run));
    ViewJob job(options);
    ViewStatus published;
    for (int64_t renewed_ms = 0; !run.progress.killed(); std::this_thread::sleep_for(kViewTaskInterval)) {
      run.progress.Beat();
      ViewStatus status = job.status();
      status.gateway = run.context.task().attempt;
      if (status == published && std::abs(Clock::System().WallMillis() - renewed_ms) < kStatusRenewalMillis) continue;
      const Result<bool> is_needed = RenewStatusOfTask(run.fs, options.view, status);
      if (is_needed.status().code() == Code::kNotFound) break;
      if (!is_needed.ok() || !*is_needed) return is_needed.status();
      published = status;
      renewed_ms = Clock::System().WallMillis();
    }
    return OkStatus();
  }

  Status RunReduce(mr::ReduceRun& /*run*/) const override { return InvalidArgument("the job of a view has no reducers"); }
};

// Views that are handed over together see the same numbers of tasks, so they take turns among the least busy machines.
Result<std::string> ChooseHostOfView(mr::JobClient& client) {
  TUSK_ASSIGN(std::vector<mr::TrackerStatus> trackers, client.Trackers());
  std::erase_if(trackers,
                [](const mr::TrackerStatus& tracker) { return !tracker.alive || tracker.set_aside || tracker.map_slots == 0; });
  if (trackers.empty()) return Unavailable("no TaskTracker is alive");
  const uint32_t fewest = std::ranges::min(trackers, {}, &mr::TrackerStatus::running).running;
  std::erase_if(trackers, [fewest](const mr::TrackerStatus& tracker) { return tracker.running > fewest; });
  static std::atomic<size_t> turn = 0;
  return trackers[turn++ % trackers.size()].host;
}

}  // namespace

config::Config::Schema ViewProcessSettings() { return {dfs::kDfsSettings, mr::kMapReduceSettings, kSqlSettings, kViewSettings}; }

Result<std::string> SubmitViewTask(const ClusterQueries& cluster, const std::shared_ptr<dfs::FileSystem>& files,
                                   const FoundView& view, const std::string& earlier_job) {
  TUSK_ASSIGN(const auto client, JobClientOf(cluster.config, files));
  if (!earlier_job.empty()) {
    const Result<mr::JobStatus> earlier = client->GetStatus(earlier_job);
    if (earlier.status().code() != Code::kNotFound) TUSK_TRY(earlier.status());
    if (earlier.ok() && !earlier->finished() && earlier->running_attempts == 0) return earlier_job;
  }
  mr::JobDescription job;
  TUSK_ASSIGN(job.splits.emplace_back().hosts.emplace_back(), ChooseHostOfView(*client));
  job.splits.front().length = 1;
  job.reducers = 0;
  job.max_attempts = 1;
  // Everybody may read the names of jobs.
  job.name = "continuous view of " + view.owner;
  job.binary = cluster.programs + "/tusk_sqlviews";
  // A job must have an output. Those that are there have been published by jobs that have ended, and are empty.
  TUSK_ASSIGN(const std::string staging, mr::PrepareUserStaging(*files, cluster.config.Get(mr::kStagingDir)));
  TUSK_TRY(files->Mkdirs(staging + "/views"));
  TUSK_ASSIGN(const std::vector<dfs::FileStatus> outputs, files->List(staging + "/views"));
  for (const dfs::FileStatus& output : outputs)
    (void)files->Delete(output.path, true, dfs::Trash::kSkip).ok();  // or the next call does
  job.output = staging + "/views/" + std::to_string(SecureRandom64());
  job.arguments = {{"schema", view.name.schema},
                   {"view", view.name.name},
                   {"folder", view.folder},
                   {"inode", std::to_string(view.inode)},
                   {"programs", cluster.programs}};
  for (const std::string_view flag : {mr::kLauncherArgument, mr::kMovableArgument, mr::kNoSpeculationArgument})
    job.arguments.emplace_back(flag, "1");
  for (const config::Config::Shown& setting : cluster.config.Show()) {
    if (std::ranges::count(kSettingsOfViewTask, cluster.config.InfoOf(setting.name)) > 0)
      job.arguments.emplace_back(setting.name, setting.value);
  }
  return client->Submit(job);
}

int RunViewTaskHost(std::vector<std::string> arguments) {
  const ViewTaskProgram program;
  mr::MainParts parts;
  parts.stages = {&program};
  return mr::RunTaskHost(parts, std::move(arguments));
}

}  // namespace tusk::sql::views
