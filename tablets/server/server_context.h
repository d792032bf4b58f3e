// What the parts of one tablet server share.
//
// Thread: each member may be used from any thread.
#pragma once

#include <functional>
#include <string>

#include "common/observe/metrics.h"
#include "tablets/catalog/catalog.h"
#include "tablets/catalog/catalog_follower.h"
#include "tablets/server/catalog_revision.h"
#include "tablets/store/cell_store.h"
#include "tablets/store/write_ahead_log.h"

namespace tusk::tablets {

struct TabletMetrics {
  observe::Metrics registry;
  observe::Counter& rows_read = registry.Counter("tusk_tablets_rows_read_total", "Rows returned by this server's tablets.");
  observe::Counter& rows_changed =
      registry.Counter("tusk_tablets_row_changes_total", "Changes of rows handled by this server's tablets.");
  observe::Counter& splits = registry.Counter("tusk_tablets_splits_total", "Tablets that this server has split.");
  observe::Counter& moves = registry.Counter("tusk_tablets_moves_total", "Tablets that this server has given to another.");
  observe::Counter& takeovers =
      registry.Counter("tusk_tablets_takeovers_total", "Tablets that this server has recovered from a dead server's log.");
  observe::Gauge& open = registry.Gauge("tusk_tablets_open", "Tablets that this server serves.");
  observe::Gauge& failing = registry.Gauge("tusk_tablets_failing", "Tablets that this server owns and cannot open.");
  observe::Gauge& unassigned = registry.Gauge("tusk_tablets_unassigned", "Tablets of all tables whose owner is not alive.");
  observe::Gauge& ready = registry.Gauge("tusk_tablets_ready", "1 while this server has its lease and can write its log.");
  observe::Gauge& maintenance_failing =
      registry.Gauge("tusk_tablets_maintenance_failing", "1 if the last attempt to flush, split or move tablets failed.");
};

// The directories below tablets.directory.
struct Directories {
  std::string root;

  std::string Table(const std::string& id) const { return root + "/tables/" + id; }
  std::string Log(const std::string& server) const { return root + "/logs/" + server; }
};

struct ServerContext {
  const Directories directories;
  Catalog& catalog;
  CatalogFollower& follower;
  StoreResources& resources;
  WriteAheadLog& log;
  TabletMetrics& metrics;
  // Ends this run of the server, as a crash would, and begins another. It is for states that only a takeover can resolve.
  const std::function<void(const Status& reason)> restart;

  const std::string& id() const { return catalog.server(); }
  dfs::FileSystem& dfs() const { return *resources.dfs; }
  CatalogRevision revision() const { return {catalog, dfs(), directories.root}; }
  TimePoint Now() const { return resources.clock.Now(); }
};

}  // namespace tusk::tablets
