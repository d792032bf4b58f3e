// One run of a tablet server, without the interfaces for clients: it joins the catalog, and runs the background work.
//
// Thread: Start and Stop from one; the rest from any.
#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "common/config/config.h"
#include "tablets/server/maintenance.h"
#include "tablets/server/opener.h"
#include "tablets/server/router.h"
#include "tablets/server/server_snapshots.h"
#include "tablets/server/table_admin.h"

namespace tusk::tablets {

class TabletServer {
 public:
  // See ServerContext for `restart`.
  static Result<std::unique_ptr<TabletServer>> Connect(const config::Config& config, std::function<void(const Status&)> restart);

  // Makes this server known to the others. Its port must be open by then.
  Status Start();
  // Gives the tablets away. Requests can still be forwarded afterwards.
  void ReleaseTablets();
  // Ends the background work, and makes writes that wait for the log fail.
  void Stop();

  // Adds the usage of each tablet that a server has open, which may be this one.
  Status GetUsage(const std::string& server, wire::TabletReply* reply);

  Router& router() { return router_; }
  TableAdmin& admin() { return admin_; }
  ServerSnapshots& snapshots() { return snapshots_; }
  const ServerContext& context() const { return context_; }
  OpenTablets& open_tablets() { return open_; }
  coordination::NativeClient& coordination() { return *client_; }
  observe::Metrics& metrics() { return metrics_.registry; }
  Status Ready() const;
  // Leaves out the tables that `reader` may not read.
  std::string StatusJson(const Caller& reader) const;

 private:
  TabletServer(const config::Config& config, std::unique_ptr<coordination::NativeClient> client,
               std::shared_ptr<dfs::FileSystem> dfs, Credentials credentials, std::function<void(const Status&)> restart);
  void OpenTabletsUntil(const std::stop_token& stop);
  Status Maintain();
  Status UpdateGauges();

  wire::ServerRecord record_;
  const std::chrono::milliseconds collect_interval_;
  const std::unique_ptr<coordination::NativeClient> client_;
  Catalog catalog_;
  CatalogFollower follower_;
  StoreResources resources_;
  WriteAheadLog log_;
  TabletMetrics metrics_;
  const ServerContext context_;
  OpenTablets open_;
  Opener opener_;
  Maintenance maintenance_;
  Peers peers_;
  ServerSnapshots snapshots_;
  Router router_;
  TableAdmin admin_;
  mutable std::mutex mutex_;
  Status maintenance_problem_;
  // The first are needed for as long as requests are served. The second change tablets and delete files.
  std::vector<std::jthread> serving_threads_, working_threads_;
  // It outlasts Stop, because calls that wait for held writes must end before gRPC can stop.
  std::jthread snapshot_thread_, reclaim_thread_;
};

}  // namespace tusk::tablets
