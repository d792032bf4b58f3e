// tusk_sqlviews: the process of the SQL gateway that runs a job for each continuous view. It ends when the gateway kills it, or
// after some time without views. It is also the binary of the tasks to which it hands busy views.
#include <glog/logging.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <map>
#include <mutex>
#include <optional>
#include <thread>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "common/config/config.h"
#include "common/process/installation.h"
#include "common/security/use_security.h"
#include "mapreduce/host/task_host.h"
#include "sqlgateway/execution/warehouse/spill_folder.h"
#include "sqlgateway/storage/catalog/password_migration.h"
#include "sqlgateway/values/protocol/settings.h"
#include "sqlgateway/values/protocol/worker_link.h"
#include "sqlgateway/views/latest_offsets.h"
#include "sqlgateway/views/topic_source.h"
#include "sqlgateway/views/view_handover.h"
#include "sqlgateway/views/view_job.h"
#include "sqlgateway/views/view_leases.h"

namespace tusk::sql::views {
namespace {

constexpr std::chrono::milliseconds kSupervisionInterval{250};
constexpr std::chrono::seconds kExitWithoutViews{30};

class ViewSupervisor {
 public:
  // `gateway` names this process in the status of its views, also after a restart. `last_end` tells how the process
  // before it has ended, if that was unexpected.
  ViewSupervisor(dfs::ClientOptions client, ClusterQueries cluster, std::string gateway, std::string last_end)
      : client_(std::move(client)),
        cluster_(std::move(cluster)),
        warehouse_(cluster_.config.Get(kWarehouse)),
        gateway_(std::move(gateway)),
        last_end_(std::move(last_end)) {}

  bool has_views() const { return !views_.empty() || !stopping_.empty(); }

  Status Supervise() {
    for (const auto& job : stopping_) job->Stop();
    std::erase_if(stopping_, [](const auto& job) { return job->has_ended(); });
    if (!discovery_) {
      TUSK_ASSIGN(auto files, FilesOf(client_.user));
      discovery_.emplace(std::move(files), warehouse_);
    }
    TUSK_ASSIGN(std::vector<FoundView> found, discovery_->Find(Clock::System().WallMillis()));
    std::ranges::sort(found);
    for (auto& [view, supervised] : views_) {
      if (!std::ranges::binary_search(found, view)) StopJob(&supervised);
    }
    std::erase_if(views_, [&found](const auto& entry) { return !std::ranges::binary_search(found, entry.first); });
    Status failure;
    for (const FoundView& view : found) {
      TUSK_TRY(RenewLease());
      if (const Status renewed = RenewOrBackOff(view, &views_[view]); !renewed.ok()) failure = renewed.WithContext(view.folder);
      if (!views_[view].job || views_[view].job->borrows_password()) continue;
      TUSK_ASSIGN(const auto files, FilesOf(view.owner));
      handover_.Consider(files, view, views_[view].job->ProcessorTime());
    }
    handover_.ForgetAllBut(found);
    return failure;
  }

 private:
  struct Supervised {
    // It is null while another gateway maintains the view.
    std::unique_ptr<ViewJob> job{};
    ViewStatus published{};
    int64_t looked_ms = 0, failed_ms = 0;
    Status failure{};
  };

  Result<std::shared_ptr<dfs::FileSystem>> FilesOf(const std::string& user) {
    const std::lock_guard lock(mutex_);
    std::shared_ptr<dfs::FileSystem>& files = files_[user];
    if (!files) {
      dfs::ClientOptions options = client_;
      options.user = user;
      TUSK_ASSIGN(files, dfs::FileSystem::Connect(options));
    }
    return files;
  }

  Status RenewLease() {
    TUSK_ASSIGN(const auto files, FilesOf(client_.user));
    const int64_t now_ms = Clock::System().WallMillis();
    // The gateway's user need not own the warehouse.
    if (!lease_.Renew(*files, now_ms).ok()) lease_.Abandon(now_ms);
    return OkStatus();
  }

  void StopJob(Supervised* supervised) {
    if (!supervised->job) return;
    supervised->job->Stop();
    stopping_.push_back(std::move(supervised->job));
  }

  // A view whose status cannot be renewed disturbs the others only once.
  Status RenewOrBackOff(const FoundView& view, Supervised* supervised) {
    const int64_t now_ms = Clock::System().WallMillis();
    const bool was_denied = supervised->failure.code() == Code::kPermissionDenied;
    if (was_denied && std::abs(now_ms - supervised->failed_ms) < kStatusRenewalMillis) return supervised->failure;
    const Status renewed = RenewStatus(view, supervised);
    supervised->failure = renewed.code() == Code::kNotFound ? OkStatus() : renewed;
    if (supervised->failure.ok()) return OkStatus();
    supervised->failed_ms = Clock::System().WallMillis();
    if (renewed.code() == Code::kPermissionDenied) {
      if (was_denied) return renewed;
      // The view may have got another owner, which only a full search shows.
      discovery_.reset();
    }
    // The lease must not keep up a status that could not be brought up to date.
    lease_.Abandon(now_ms);
    return renewed;
  }

  // Starts or stops the view's job as the lease demands, and publishes its status.
  Status RenewStatus(const FoundView& view, Supervised* supervised) {
    const int64_t now_ms = Clock::System().WallMillis();
    const bool has_news = supervised->job && supervised->job->status() != supervised->published;
    if (!has_news && std::abs(now_ms - supervised->looked_ms) < kStatusRenewalMillis) return OkStatus();
    TUSK_ASSIGN(const auto files, FilesOf(view.owner));
    TUSK_ASSIGN(const std::optional<ViewStatus> stored,
                has_news ? statuses_.Read(*files, view.folder, now_ms) : statuses_.Follow(*files, view.folder, now_ms));
    supervised->looked_ms = now_ms;
    if (stored && stored->gateway != gateway_ && !stored->IsExpired(now_ms)) return StopJob(supervised), OkStatus();
    // The view's owner can no longer read the lease.
    if (stored && !stored->lease.empty() && stored->lease == lease_.name() && stored->IsExpired(now_ms)) lease_.Abandon(now_ms);
    const bool is_leased = stored && !lease_.name().empty() && stored->lease == lease_.name();
    if (supervised->job && !has_news && is_leased) return OkStatus();
    if (!supervised->job) {
      if (!spill_folder_) spill_folder_.emplace();
      TUSK_TRY(spill_folder_->status());
      supervised->job = std::make_unique<ViewJob>(ViewJob::Options{view, warehouse_,
                                                                   spill_folder_->path() + "/" + std::to_string(++jobs_started_),
                                                                   std::bind_front(&ViewSupervisor::FilesOf, this), cluster_});
    }
    ViewStatus status = supervised->published = supervised->job->status();
    status.gateway = gateway_;
    status.renewed_ms = now_ms;
    status.lease = lease_.name();
    if (status.state == "starting" && !last_end_.empty()) status.error = "the process tusk_sqlviews " + last_end_;
    if (stored && !status.committed_ms) status.committed_ms = stored->committed_ms;
    return WriteViewStatus(*files, view.folder, status);
  }

  const dfs::ClientOptions client_;
  const ClusterQueries cluster_;
  ViewHandover handover_{cluster_};
  const std::string warehouse_, gateway_, last_end_;
  std::mutex mutex_;
  // By user. The jobs' threads use it, too.
  std::map<std::string, std::shared_ptr<dfs::FileSystem>> files_;
  std::optional<ViewDiscovery> discovery_;
  SharedViewLease lease_{warehouse_};
  ViewStatusReader statuses_{warehouse_};
  std::optional<warehouse::SpillFolder> spill_folder_;
  uint64_t jobs_started_ = 0;
  std::map<FoundView, Supervised> views_;
  std::vector<std::unique_ptr<ViewJob>> stopping_;
};

Status MovePasswords(const dfs::ClientOptions& client, const std::string& warehouse) {
  TUSK_ASSIGN(const auto files, dfs::FileSystem::Connect(client));
  catalog::PasswordMigration outcome;
  const Status status = catalog::MoveStoredPasswords(*files, warehouse, &outcome);
  for (const std::string& path : outcome.moved)
    LOG(WARNING) << "moved the passwords out of " << path << "; change them, because its readers could see them";
  for (const Status& skipped : outcome.skipped) LOG(WARNING) << "cannot look for passwords: " << skipped.message();
  return status;
}

Status MaintainViews() {
  config::Config::Sources sources;
  if (const char* const file = std::getenv("TUSK_CONF")) sources.file = file;
  sources.allow_unknown_sections = true;
  TUSK_ASSIGN(const config::Config config, security::LoadAndUse(ViewProcessSettings(), sources));
  TUSK_ASSIGN(const dfs::ClientOptions client, dfs::ClientOptions::FromConfig(config));
  if (std::getenv(link::kMovePasswords) != nullptr) return MovePasswords(client, config.Get(kWarehouse));
  std::array<char, 256> host{};
  ::gethostname(host.data(), host.size() - 1);
  const char* const last_end = std::getenv(link::kLastViewProcessEnd);
  TUSK_ASSIGN(const std::filesystem::path program, process::FindTuskProgram("tusk_sqlviews"));
  ViewSupervisor supervisor(client, {config, program.parent_path()}, std::string(host.data()) + " " + config.Get(kGatewayAddress),
                            last_end != nullptr ? last_end : "");
  auto needed_at = std::chrono::steady_clock::now();
  for (std::string reported;; std::this_thread::sleep_for(kSupervisionInterval)) {
    const std::string error = supervisor.Supervise().message();
    if (!error.empty() && error != reported) LOG(WARNING) << "cannot look after the continuous views: " << error;
    reported = error;
    if (supervisor.has_views() || !error.empty()) needed_at = std::chrono::steady_clock::now();
    if (std::chrono::steady_clock::now() - needed_at > kExitWithoutViews) return OkStatus();
  }
}

int PrintLatestOffsets() {
  const Result<InputPosition> ends = FindLatestOffsets({std::istreambuf_iterator<char>(std::cin), {}});
  std::cout << (ends.ok() ? EncodeViewPosition({.inputs = {*ends}}) : ToPlainStatus(ends.status()).message()) << std::flush;
  return ends.ok() && std::cout ? 0 : 1;
}

}  // namespace
}  // namespace tusk::sql::views

int main(int argc, char** argv) {
  if (argc > 1 && std::string_view(argv[1]) == tusk::mr::kTaskHostFlag)
    return tusk::sql::views::RunViewTaskHost({argv + 1, argv + argc});
  if (argc > 1 && std::string_view(argv[1]) == tusk::sql::views::kLatestOffsetsFlag)
    return tusk::sql::views::PrintLatestOffsets();
  // The gateway's log takes the standard error of its processes.
  FLAGS_logtostderr = true;
  google::InitGoogleLogging(argv[0]);
  const tusk::Status status = tusk::sql::views::MaintainViews();
  if (!status.ok()) std::fprintf(stderr, "tusk_sqlviews: %s\n", status.message().c_str());
  return status.ok() ? 0 : 1;
}
