#include "ingest/databases/capture/job.h"

#include <glog/logging.h>

#include <algorithm>
#include <exception>
#include <filesystem>
#include <utility>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "ingest/databases/capture/follower.h"
#include "ingest/databases/capture/open_source.h"

namespace tusk::databases::capture {
namespace {

using JobClock = std::chrono::steady_clock;

constexpr std::chrono::milliseconds kFirstRetryPause{100};
constexpr int kMaxRetryDoublings = 5;
// A conflict is over at the next attempt, and is not worth reporting.
constexpr int kQuietConflicts = 3;
// The engine spills to local files beyond its limit. That does not work for a page of a Parquet file or a vector of 2,048 values,
// so very wide rows need a higher one.
constexpr int kEngineMebibytes = 192, kMaxMemoryDoublings = 4;
constexpr const char* kCopySpillSuffix = "-copy";

}  // namespace

Job::Job(Options options) : options_(std::move(options)) {
  control_.Update([this](sql::subscriptions::SubscriptionStatus& status) { status = options_.status; });
  thread_ = std::thread([this] { Run(); });
}

Job::~Job() {
  control_.Stop();
  thread_.join();
  warehouse_.reset();
  std::error_code error;
  std::filesystem::remove_all(options_.spill_folder, error);
  std::filesystem::remove_all(options_.spill_folder + kCopySpillSuffix, error);
}

Status Job::Follow(JobClock::time_point* worked_at) {
  const sql::remote::Subscription& subscription = options_.subscription;
  TUSK_ASSIGN(const SubscriptionOptions options, ParseSubscriptionOptions(subscription.options));
  if (!warehouse_ || warehouse_->engine().IsInvalidated()) {
    dfs::ClientOptions client = options_.client;
    client.user = subscription.owner;
    TUSK_ASSIGN(std::shared_ptr<dfs::FileSystem> files, dfs::FileSystem::Connect(client));
    TUSK_ASSIGN(warehouse_, warehouse::Warehouse::Open(std::move(files), options_.warehouse, options_.spill_folder));
  }
  const std::string limit_memory =
      FormatSql("SET memory_limit = {}", SqlString(std::to_string(kEngineMebibytes << memory_doublings_) + "MiB"));
  TUSK_TRY(warehouse_->engine().Execute(limit_memory));
  const auto open_second_warehouse = [&] {
    auto second = warehouse::Warehouse::Open(warehouse_->catalog().shared_files(), options_.warehouse,
                                             options_.spill_folder + kCopySpillSuffix);
    const Status limited = second.ok() ? (*second)->engine().Execute(limit_memory) : second.status();
    return limited.ok() ? std::move(second) : limited;
  };
  Follower follower({*warehouse_, control_, [&] { return OpenSource(subscription, options, options_.allowed_hosts); },
                     open_second_warehouse, subscription.id, sql::remote::SubscriptionFolder(options_.warehouse, subscription),
                     options, subscription.refreshes});
  Status failure = follower.Run();
  *worked_at = follower.stepped_at().value_or(*worked_at);
  return failure;
}

void Job::Run() {
  JobClock::duration pause{};
  for (int failures = 0; control_.Continue(pause).ok(); ++failures) {
    const JobClock::time_point began = JobClock::now();
    JobClock::time_point worked_at = began;
    Status failure;
    try {
      failure = Follow(&worked_at);
    } catch (const std::exception& error) {
      failure = Internal(error.what());
    }
    if (!control_.Continue().ok()) break;
    if (worked_at != began) failures = 0;
    // A copy that keeps failing leaves the source some rest.
    pause = (JobClock::now() - worked_at) / 4 + kFirstRetryPause * (1 << std::min(failures, kMaxRetryDoublings));
    if (failures < kQuietConflicts && sql::FromStatus(failure).code == sql::sqlstate::kSerialization) continue;
    if (memory_doublings_ < kMaxMemoryDoublings && sql::FromStatus(failure).code == sql::sqlstate::kOutOfMemory) {
      ++memory_doublings_;
      LOG(WARNING) << "the subscription " << options_.subscription.name << " needs more memory for its rows, and gets "
                   << (kEngineMebibytes << memory_doublings_) << " MiB";
      continue;
    }
    const std::string error = sql::ToPlainStatus(failure).message();
    if (error != control_.status().error)
      LOG(WARNING) << "the subscription " << options_.subscription.name << " fails: " << error;
    control_.Update([&error](sql::subscriptions::SubscriptionStatus& status) {
      status.state = "failing";
      status.error = error;
    });
  }
  has_ended_ = true;
}

}  // namespace tusk::databases::capture
