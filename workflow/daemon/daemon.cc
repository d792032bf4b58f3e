#include "workflow/daemon/daemon.h"

#include <glog/logging.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <set>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/cli/daemon.h"
#include "common/metadata/marker.h"
#include "common/net/own_address.h"
#include "common/observe/daemon_settings.h"
#include "common/observe/logging.h"
#include "common/observe/settings.h"
#include "common/storage/private_files.h"
#include "mapreduce/protocol/settings.h"
#include "workflow/daemon/old_runs.h"
#include "workflow/daemon/pages.h"
#include "workflow/daemon/service.h"
#include "workflow/page/flow_metrics.h"
#include "workflow/protocol/directory.h"
#include "workflow/protocol/settings.h"

namespace tusk::flow {
namespace {

// Whoever needs the DFS tries again, and one try must not hold up a stop.
constexpr std::chrono::milliseconds kSchedulerDfsPatience{5'000};
constexpr size_t kMaxQueuedWork = size_t{1} << 24;
constexpr uint64_t kTicksPerMetrics = 5, kTicksPerSweep = 600;

dfs::Users::Connect ConnectAsUser(const config::Config& config) {
  return [&config](const std::string& user) -> Result<std::shared_ptr<dfs::FileSystem>> {
    TUSK_ASSIGN(auto options, dfs::ClientOptions::FromConfig(config));
    options.timeout = std::min(options.timeout, kSchedulerDfsPatience);
    if (!user.empty()) options.user = user;
    return dfs::FileSystem::Connect(std::move(options));
  };
}

class SchedulerDaemon {
 public:
  SchedulerDaemon(const config::Config& config, std::vector<net::Endpoint> jobtrackers, std::string programs)
      : config_(config),
        directory_(config.Get(kSchedulerDir)),
        access_(config),
        users_(ConnectAsUser(config)),
        jobs_(std::move(jobtrackers)),
        loop_("scheduler"),
        requests_({"flow-requests", 2, 4096}),
        short_work_({"flow-work", 4, kMaxQueuedWork}),
        steps_({"flow-steps", static_cast<size_t>(config.Get(kSchedulerMaxSteps)), kMaxQueuedWork}),
        cluster_{config, users_, jobs_, short_work_, steps_, std::move(programs)},
        watcher_(std::make_unique<InputWatcher>(cluster_)),
        flow_metrics_(&metrics_),
        server_(loop_, {.name = "scheduler"}),
        http_(http::HttpServer::Options{.name = "scheduler"}) {}
  SchedulerDaemon(const SchedulerDaemon&) = delete;
  ~SchedulerDaemon() { Stop(); }

  Status Start(const FlowReader& reader) {
    TUSK_ASSIGN(const auto addresses, rpc::ParseAddressList(config_.Get(kSchedulerAddress), kSchedulerPort));
    TUSK_ASSIGN(net::Endpoint self,
                net::FindOwnEndpoint(addresses, config_.Get(kSchedulerOwnAddress), kSchedulerOwnAddress.name));
    TUSK_ASSIGN(net::Endpoint pages, net::ParseEndpoint(config_.Get(kSchedulerHttpAddress)));
    // All schedulers may share one configuration, which then names the host of one of them.
    if (std::ranges::find(addresses, pages.host, &net::Endpoint::host) != addresses.end()) pages.host = self.host;
    TUSK_TRY(OpenGroup(addresses, self));
    space_ = std::make_unique<metadata::SpaceWatch>(disk_, directory_, config_.Get(observe::kMetadataReserve), metrics_);
    master_ = std::make_unique<FlowMaster>(MasterParts{loop_, *group_, cluster_, *watcher_, reader},
                                           StateSnapshots(disk_, directory_), config_.Get(kSchedulerSnapshotBytes));
    if (const Status loaded = master_->Load(); !loaded.ok()) {
      return Status(loaded.code(), loaded.message() + "; move " + directory_ +
                                       " aside, and start this scheduler again if it has running peers, or else put back a copy");
    }
    service_ = std::make_unique<Service>(*master_, access_, requests_, *space_);
    service_->AddMethods(server_);
    TUSK_TRY(group_->Attach(*master_, server_));
    TUSK_TRY(server_.Start(self).WithContext(kSchedulerAddress.name));
    self.port = server_.port();
    AddSchedulerPages(http_, metrics_, *master_, access_, *space_);
    TUSK_TRY(http_.Start(pages).WithContext(kSchedulerHttpAddress.name));
    pages = {pages.host == "0.0.0.0" ? self.host : pages.host, http_.port()};
    TUSK_TRY(group_->Start(self, pages.ToString()));
    is_started_ = true;
    master_->Start([this] { Tick(); });
    LOG(INFO) << "the scheduler answers at " << self.ToString() << ", pages at " << pages.ToString();
    return OkStatus();
  }

  void Stop() {
    if (std::exchange(is_stopped_, true)) return;
    if (is_started_) group_->HandOverBeforeStop();
    if (master_ != nullptr) master_->Stop();
    http_.Stop();
    server_.Stop();
    jobs_.Stop();
    short_work_.Stop();
    steps_.Stop();
    requests_.Stop();
    if (group_ != nullptr) group_->Stop();
    watcher_.reset();
    master_.reset();
    group_.reset();
    loop_.Stop();
  }

 private:
  Status OpenGroup(const std::vector<net::Endpoint>& addresses, const net::Endpoint& self) {
    coordination::MasterGroup::Options options;
    options.noun = options.name = options.log.group = "scheduler";
    options.addresses_setting = kSchedulerAddress.name;
    options.admin_command = "tusk haadmin --scheduler";
    options.directory = directory_;
    options.log.directory = storage::JoinPath(directory_, kFlowLogDirectory);
    // Only whole segments are dropped after a snapshot.
    options.log.segment_bytes = std::clamp<uint64_t>(config_.Get(kSchedulerSnapshotBytes), 64 << 10, options.log.segment_bytes);
    options.addresses = addresses;
    options.self = self;
    options.cancelled = cli::IsAskedToStop;
    TUSK_TRY(metadata::CheckDirectory(disk_, kSchedulerRole, directory_));
    TUSK_ASSIGN(const bool has_log, metadata::Contains(disk_, options.log.directory, "meta"));
    TUSK_ASSIGN(auto marker, metadata::DirectoryMarker::Open(disk_, kSchedulerRole, directory_));
    if (!has_log) options.log.cluster_id = SecureRandom64() | 1;
    // An emptied directory can be filled again from the other schedulers.
    if (!has_log && marker.recorded()) {
      const char* const state_directory = std::getenv("STATE_DIRECTORY");
      options.may_found = FailedPrecondition(
          directory_ +
          " is empty or missing, but a scheduler has run on it before; mount its disk or put back a copy; to give up " +
          "its flows and start empty, remove " +
          metadata::MarkerPath(std::filesystem::absolute(directory_), state_directory == nullptr ? "" : state_directory));
      if (addresses.size() == 1) return options.may_found;
    }
    TUSK_TRY(storage::MakePrivateDirectory(directory_, {.closed = {kFlowLogDirectory, "flows-*.snapshot", "group", "lock"}}));
    TUSK_ASSIGN(group_, coordination::MasterGroup::Open(loop_, Clock::System(), disk_, metrics_, std::move(options)));
    marker.Record(group_->cluster_id());
    return OkStatus();
  }

  void Tick() {
    space_->Update();
    group_->SetUnfit(space_->reason());
    const auto leadership = master_->leadership();
    if (ticks_++ % kTicksPerMetrics != 0) return;
    flow_metrics_.Update(leadership == nullptr ? nullptr : &leadership->scheduler(), Clock::System().WallMillis());
    // An owner is remembered after the removal of the last flow, so that its files are deleted too.
    for (const auto& [name, flow] : master_->committed().flows) owners_.insert(flow.owner);
    if (leadership == nullptr || ticks_ < next_sweep_) return;
    next_sweep_ = ticks_ + kTicksPerSweep;
    short_work_.Submit([this, owners = std::exchange(owners_, {})] {
      for (const std::string& owner : owners) {
        const Status deleted = DeleteOldRuns(*master_, owner);
        LOG_IF(WARNING, !deleted.ok()) << "cannot delete the files of the old runs of " << owner << ": " << deleted;
        if (IsPassing(deleted)) return;
      }
    });
  }

  const config::Config& config_;
  const std::string directory_;
  storage::Disk& disk_ = storage::Disk::Posix();
  mr::JobAccess access_;
  dfs::Users users_;
  JobLink jobs_;
  observe::Metrics metrics_;
  LoopThread loop_;
  WorkerPool requests_, short_work_, steps_;
  const ClusterAccess cluster_;
  std::unique_ptr<InputWatcher> watcher_;
  FlowMetrics flow_metrics_;
  rpc::Server server_;
  http::HttpServer http_;
  std::unique_ptr<metadata::SpaceWatch> space_;
  std::unique_ptr<coordination::MasterGroup> group_;
  std::unique_ptr<FlowMaster> master_;
  std::unique_ptr<Service> service_;
  std::set<std::string> owners_;
  uint64_t ticks_ = 0, next_sweep_ = kTicksPerMetrics;
  bool is_started_ = false, is_stopped_ = false;
};

Result<std::function<void()>> StartScheduler(const config::Config& config, const FlowReader& reader) {
  if (config.Get(kSchedulerDir).empty())
    return InvalidArgument("scheduler.dir is not set; name the directory of the scheduler's log");
  std::error_code error;
  const std::string programs = std::filesystem::read_symlink("/proc/self/exe", error).parent_path();
  if (::access((programs + "/tusk_step").c_str(), X_OK) != 0)
    return FailedPrecondition("the program tusk_step, which executes steps, is not in " + programs + "; build or install it");
  TUSK_ASSIGN(auto jobtrackers, rpc::ParseAddressList(config.Get(mr::kJobTrackerAddress)));
  const auto daemon = std::make_shared<SchedulerDaemon>(config, std::move(jobtrackers), programs);
  TUSK_TRY(daemon->Start(reader));
  return std::function<void()>([daemon] { daemon->Stop(); });
}

}  // namespace

int RunSchedulerDaemon(const config::Config& config, const FlowReader& reader) {
  observe::InitLogging({.component = "scheduler",
                        .node = "scheduler",
                        .directory = config.Get(observe::kLogDirectory),
                        .json = config.Get(observe::kLogFormat) == "json",
                        .verbose = true});
  observe::SetLogLevel(static_cast<int>(config.Get(observe::kLogLevel)));
  storage::NarrowUmask();
  return cli::RunDaemon("tusk scheduler", [&] { return StartScheduler(config, reader); });
}

}  // namespace tusk::flow
