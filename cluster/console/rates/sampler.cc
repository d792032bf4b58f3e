#include "cluster/console/rates/sampler.h"

#include <glog/logging.h>

#include <algorithm>
#include <condition_variable>

#include "cluster/console/protocol/settings.h"
#include "cluster/console/rates/readings.h"
#include "common/base/try.h"
#include "sqlgateway/values/protocol/settings.h"
#include "sqlgateway/views/view_status.h"

namespace tusk::console {
namespace {

// The other daemons of a local cluster start at the same moment.
constexpr std::chrono::milliseconds kFirstSampleDelay{2'000}, kSamplerDfsPatience{1'000};

}  // namespace

Sampler::Sampler(const config::Config& config, const ClusterProbes& probes, DaemonDirectory& directory, RateHistory& history)
    : config_(config), probes_(probes), directory_(directory), history_(history), thread_([this](const std::stop_token& stop) {
        Run(stop);
      }) {}

void Sampler::Run(const std::stop_token& stop) {
  const std::chrono::milliseconds interval = config_.Get(kConsoleSampleInterval);
  std::mutex mutex;
  std::condition_variable_any stopped;
  std::unique_lock lock(mutex);
  for (auto due = std::chrono::steady_clock::now() + std::min(interval, kFirstSampleDelay);;
       due = std::max(due + interval, std::chrono::steady_clock::now())) {
    stopped.wait_until(lock, stop, due, [] { return false; });
    if (stop.stop_requested()) return;
    Sample();
  }
}

void Sampler::Sample() {
  const std::vector<Daemon> daemons = directory_.Refresh();
  std::vector<PageAddress> pages;
  std::vector<const Daemon*> sources;
  for (const Daemon& daemon : daemons) {
    for (std::string& path : SampledPaths(daemon)) {
      pages.push_back({daemon.pages, std::move(path)});
      sources.push_back(&daemon);
    }
  }
  // The daemons answer at once, also if one that hangs delays the result.
  const int64_t wall_ms = Clock::System().WallMillis();
  const auto steady = std::chrono::duration_cast<std::chrono::milliseconds>(Clock::System().Now().time_since_epoch());
  const std::vector<std::string> bodies = probes_.fetch(pages);
  std::vector<Reading> readings;
  for (size_t i = 0; i < pages.size(); ++i) AddReadings(*sources[i], pages[i].path, bodies[i], &readings);
  const auto namenodes = SelectDaemons(daemons, "namenode");
  if (!SelectDaemons(daemons, "sqlgateway").empty() && !namenodes.empty() && namenodes.front().is_active) {
    const Status sampled = AddViewReadings(&readings);
    VLOG_IF(1, !sampled.ok()) << "cannot sample the continuous views: " << sampled;
  }
  history_.Add(wall_ms, steady.count(), readings);
}

Status Sampler::AddViewReadings(std::vector<Reading>* readings) {
  if (files_ == nullptr) {
    TUSK_ASSIGN(auto options, dfs::ClientOptions::FromConfig(config_));
    options.timeout = options.first_contact = kSamplerDfsPatience;
    TUSK_ASSIGN(files_, dfs::FileSystem::Connect(std::move(options)));
    views_.emplace(files_, config_.Get(sql::kWarehouse));
    statuses_.emplace(config_.Get(sql::kWarehouse));
  }
  const int64_t now_ms = Clock::System().WallMillis();
  TUSK_ASSIGN(const std::vector<sql::views::FoundView> found, views_->Find(now_ms));
  for (const sql::views::FoundView& view : found) {
    const auto read = statuses_->Follow(*files_, view.folder, now_ms);
    if (IsRetryable(read.status().code()) || read.status().code() == Code::kDeadlineExceeded) return read.status();
    if (!read.ok() || !*read || (*read)->IsExpired(now_ms) || view.owner.empty()) continue;
    const sql::views::ViewStatus& status = **read;
    const std::string label = view.name.schema + "." + view.name.name, source = std::to_string(view.inode);
    readings->push_back({{"view_batches", label, view.owner}, source, static_cast<double>(status.batches), true});
    if (!status.watermark_us) continue;
    const double lag_s = static_cast<double>(now_ms) / 1e3 - static_cast<double>(*status.watermark_us) / 1e6;
    readings->push_back({{"view_lag", label, view.owner}, source, std::max(0.0, lag_s), false});
  }
  return OkStatus();
}

}  // namespace tusk::console
