#include "tablets/server/tablet_server.h"

#include <glog/logging.h>

#include <condition_variable>

#include "common/base/try.h"
#include "common/runtime/ticks.h"
#include "coordination/protocol/settings.h"
#include "dfs/client/expiry_time.h"
#include "dfs/protocol/undo_settings.h"
#include "tablets/protocol/hbase_settings.h"
#include "tablets/protocol/settings.h"
#include "tablets/server/collector.h"
#include "tablets/server/private_storage.h"
#include "tablets/server/server_status.h"

namespace tusk::tablets {
namespace {

using std::chrono::milliseconds;

// The shortest that a coordinator grants by default. It decides how soon a machine that hangs is noticed.
constexpr milliseconds kSessionTimeout{4000};

// Runs `step` with pauses between until it is stopped. An error is logged when it differs from the one before.
std::jthread Repeat(const char* what, milliseconds pause, std::function<Status(const std::stop_token&)> step) {
  return std::jthread([what, pause, step = std::move(step)](const std::stop_token& stop) {
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any never_notified;
    for (Status before; !stop.stop_requested();) {
      const Status done = step(stop);
      LOG_IF(WARNING, !done.ok() && done != before) << "cannot " << what << ", and will try again: " << done;
      before = done;
      never_notified.wait_for(lock, stop, done.ok() ? UntilNextTick(pause) : Duration(std::max(pause, milliseconds(100))),
                              [] { return false; });
    }
  });
}

std::jthread Repeat(const char* what, milliseconds pause, std::function<Status()> step) {
  return Repeat(what, pause, [step = std::move(step)](const std::stop_token&) { return step(); });
}

Status ReclaimSpace(const OpenTablets& tablets, const std::stop_token& stop) {
  std::vector<std::string> ids;
  for (const OpenTablet& open : tablets.All()) ids.push_back(open.id);
  Status first_error;
  for (const std::string& id : ids) {
    // Only one is held at a time, so that those which move away meanwhile are closed.
    const Result<OpenTablet> open = tablets.Find(id);
    const Status done = open.ok() ? open->tablet->Reclaim(stop) : OkStatus();
    if (first_error.ok()) first_error = done.WithContext("tablet " + id);
  }
  return first_error;
}

Status ReadNameNodeClock(const ServerContext& context) {
  TUSK_ASSIGN(const int64_t now_ms, dfs::ExpiryTime(context.dfs(), context.directories.Log(context.id()), INT64_MAX));
  context.resources.expiry_clock.SetNameNodeTime(now_ms);
  return OkStatus();
}

// A reading changes the namespace, and is needless while both clocks agree.
Status FollowNameNodeClock(const ServerContext& context) {
  constexpr int64_t kToleranceMs = 1000;
  const ExpiryClock& clock = context.resources.expiry_clock;
  return clock.LatestMillis() - clock.WallMillis() > kToleranceMs ? ReadNameNodeClock(context) : OkStatus();
}

void StopAll(std::vector<std::jthread>* threads) {
  for (std::jthread& thread : *threads) thread.request_stop();
  threads->clear();
}

}  // namespace

Result<std::unique_ptr<TabletServer>> TabletServer::Connect(const config::Config& config,
                                                            std::function<void(const Status&)> restart) {
  TUSK_ASSIGN(const dfs::ClientOptions options, dfs::ClientOptions::FromConfig(config));
  TUSK_ASSIGN(std::shared_ptr<dfs::FileSystem> dfs, dfs::FileSystem::Connect(options));
  TUSK_ASSIGN(Credentials credentials, PeerCredentials(config));
  TUSK_ASSIGN(auto client,
              OpenPrivateStorage(*dfs, config.Get(kTabletDirectory),
                                 {.members = config.Get(coordination::kCoordinationService), .session_timeout = kSessionTimeout},
                                 config.Has(kHbaseZnode) ? config.Get(kHbaseZnode) : ""));
  return std::unique_ptr<TabletServer>(
      new TabletServer(config, std::move(client), std::move(dfs), std::move(credentials), std::move(restart)));
}

TabletServer::TabletServer(const config::Config& config, std::unique_ptr<coordination::NativeClient> client,
                           std::shared_ptr<dfs::FileSystem> dfs, Credentials credentials,
                           std::function<void(const Status&)> restart)
    : collect_interval_(config.Get(kTabletCollectInterval)),
      client_(std::move(client)),
      catalog_(*client_, NewId()),
      follower_(*client_),
      resources_(dfs, Clock::System(), catalog_.server(), config.Get(kTabletCache), config.Get(kTabletWriteBuffer)),
      log_(dfs, Directories{config.Get(kTabletDirectory)}.Log(catalog_.server()), config.Get(kTabletLogSegment),
           [this] { return open_.RenewLease(); }),
      context_{{config.Get(kTabletDirectory)}, catalog_, follower_, resources_, log_, metrics_, std::move(restart)},
      open_(context_),
      opener_(context_, open_),
      maintenance_(context_, open_, {config.Get(kTabletSplitSize), static_cast<uint64_t>(config.Get(kTabletSplitRate))}),
      peers_(context_, std::move(credentials)),
      snapshots_(context_, *client_, open_, peers_),
      router_(context_, open_, peers_),
      admin_(context_, peers_, config.Has(dfs::kUndoKeep) ? config.Get(dfs::kUndoKeep) : milliseconds(0)) {
  record_.set_address(config.Get(kTabletAddress));
  if (config.Has(kHbasePort)) record_.set_hbase_port(static_cast<uint32_t>(config.Get(kHbasePort)));
}

Status TabletServer::Start() {
  TUSK_TRY(context_.dfs().Mkdirs(context_.directories.Log(context_.id())));
  TUSK_TRY(ReadNameNodeClock(context_));
  TUSK_TRY(catalog_.Register(record_));
  TUSK_TRY(snapshots_.catalog.CreateRoot());
  TUSK_ASSIGN(const auto view, follower_.Refresh());
  for (const auto& [id, server] : view->servers()) {
    if (id != context_.id() && server.address() == record_.address()) TUSK_TRY(catalog_.DeclareDead(id));
  }
  TUSK_TRY(open_.RenewLease());
  serving_threads_.push_back(Repeat("renew the lease", kLease / 5, [this] { return open_.RenewLease(); }));
  serving_threads_.push_back(Repeat("follow the catalog", {}, [this] { return follower_.Follow(milliseconds(200)); }));
  serving_threads_.push_back(Repeat("update the gauges", milliseconds(1000), [this] { return UpdateGauges(); }));
  snapshot_thread_ = Repeat("end what snapshots no longer use", milliseconds(200), [this] {
    snapshots_.participant.EndIdleHolds();
    snapshots_.reader.CloseIdle();
    return OkStatus();
  });
  working_threads_.emplace_back([this](const std::stop_token& stop) { OpenTabletsUntil(stop); });
  working_threads_.push_back(Repeat("watch the next server", milliseconds(50), [this] { return peers_.WatchNextServer(); }));
  working_threads_.push_back(Repeat("maintain the tablets", milliseconds(100), [this] { return Maintain(); }));
  working_threads_.push_back(Repeat("delete unneeded files", collect_interval_, [this] {
    TUSK_TRY(FollowNameNodeClock(context_));
    TUSK_TRY(admin_.PurgeExpired());
    TUSK_TRY(CollectGarbage(context_, snapshots_.leases));
    return context_.revision().Record().status();
  }));
  reclaim_thread_ = Repeat("compact the tablets", milliseconds(5000),
                           [this](const std::stop_token& stop) { return ReclaimSpace(open_, stop); });
  working_threads_.push_back(Repeat("apply the quotas", milliseconds(4000), [this] { return open_.ApplyQuotas(); }));
  LOG(INFO) << "tablet server " << context_.id() << " serves at " << record_.address();
  return OkStatus();
}

void TabletServer::OpenTabletsUntil(const std::stop_token& stop) {
  while (!stop.stop_requested()) {
    const std::shared_ptr<const CatalogView> view = follower_.view();
    const bool are_all_open = opener_.OpenAll(*view, stop);
    follower_.AwaitChange(view, milliseconds(are_all_open ? 200 : 20));
  }
}

Status TabletServer::Maintain() {
  const Status done = maintenance_.Run();
  metrics_.maintenance_failing.Set(done.ok() ? 0 : 1);
  const std::lock_guard lock(mutex_);
  return maintenance_problem_ = done;
}

// This has a thread of its own, because the others may be waiting for the very service that has failed.
Status TabletServer::UpdateGauges() {
  metrics_.ready.Set(Ready().ok() ? 1 : 0);
  metrics_.unassigned.Set(static_cast<double>(CountUnassigned(*follower_.view())));
  return OkStatus();
}

void TabletServer::ReleaseTablets() {
  // It may wait for other compactions, which must not delay the handover.
  reclaim_thread_.request_stop();
  record_.set_is_stopping(true);
  Status released = catalog_.UpdateServer(record_);
  // Writes that wait for a failing log would keep every checkpoint waiting.
  if (released.ok()) released = log_.problem();
  if (!released.ok()) log_.Stop();
  StopAll(&working_threads_);
  if (released.ok()) released = maintenance_.ReleaseAll();
  LOG_IF(WARNING, !released.ok()) << "cannot give the tablets away, so other servers will replay the log: " << released;
}

void TabletServer::Stop() {
  log_.Stop();
  StopAll(&working_threads_);
  StopAll(&serving_threads_);
  reclaim_thread_ = {};
}

Status TabletServer::Ready() const {
  return open_.HasLease() ? log_.problem() : Unavailable("the coordination service has not confirmed this server");
}

Status TabletServer::GetUsage(const std::string& server, wire::TabletReply* reply) {
  if (server != context_.id()) return peers_.GetUsage(server, reply);
  for (const OpenTablet& open : open_.All()) {
    wire::TabletUsage usage = open.tablet->Usage();
    usage.set_requests_per_second(maintenance_.LoadOf(open.id).requests_per_second);
    *reply->add_usages() = std::move(usage);
  }
  return OkStatus();
}

std::string TabletServer::StatusJson(const Caller& reader) const {
  ServerStatus status{.id = context_.id(), .problem = Ready(), .failing_tablets = open_.problems()};
  for (const OpenTablet& open : open_.All()) {
    if (const std::optional<KeyRange> range = open.tablet->range()) {
      status.tablets.push_back({open.id, *range, open.tablet->store().Bytes(*range), maintenance_.LoadOf(open.id)});
    }
  }
  {
    const std::lock_guard lock(mutex_);
    status.maintenance_problem = maintenance_problem_;
  }
  return ToJson(status, *follower_.view(), reader);
}

}  // namespace tusk::tablets
