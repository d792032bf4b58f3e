// The NameNode's figures for people and monitors: /status.json and gauges.
//
// Thread: namespace loop.
#pragma once

#include <string>
#include <string_view>

#include "common/http/monitoring_targets.h"
#include "common/observe/metrics.h"
#include "dfs/namenode/core.h"
#include "dfs/namenode/recent_events.h"

namespace tusk::dfs::namenode {

// docs/cluster/reference.md lists what is in it. `group` is the JSON object that describes the Raft group.
std::string StatusJson(const Core& core, const RecentEvents& events, int64_t started_ms, std::string_view group = "null");
// What is left of it while the leader's image is being installed.
std::string InstallingStatusJson(uint64_t cluster_id, int64_t started_ms, std::string_view group);

// The beans of HDFS's /jmx by which scripts find the active NameNode and judge its health, as far as their names match `query`.
// `core` is null while an image is being installed.
std::string JmxJson(const Core* core, const std::string& address, int64_t last_transition_ms, const std::string& query);

// Those that should be there: not what was taken out of service and has gone.
std::vector<http::MonitoringTarget> DataNodesToMonitor(const Core& core);

class ErasureGauges {
 public:
  explicit ErasureGauges(observe::Metrics& metrics);
  void Update(const ErasureReport& report);

 private:
  observe::Gauge& stripes_;
  observe::Gauge& degraded_;
  observe::Gauge& lost_;
  observe::Gauge& dissolving_;
  observe::Gauge& margin_;
  observe::Gauge& data_bytes_;
  observe::Gauge& parity_bytes_;
  observe::Gauge& deleted_bytes_;
  observe::Gauge& saved_bytes_;
  observe::Gauge& waiting_bytes_;
  observe::Gauge& blocked_;
};

class Gauges {
 public:
  explicit Gauges(observe::Metrics& metrics);
  void Update(const Core& core);
  void Applied(size_t entries);  // after each batch of log entries

 private:
  ErasureGauges erasure_;
  observe::Gauge& files_;
  observe::Gauge& directories_;
  observe::Gauge& blocks_;
  observe::Gauge& under_;
  observe::Gauge& missing_;
  observe::Gauge& corrupt_;
  observe::Gauge& pending_copies_;
  observe::Gauge& pending_deletions_;
  observe::Gauge& moving_;
  observe::Gauge& moved_bytes_;
  observe::Gauge& slow_;
  observe::Gauge& out_of_service_;
  observe::Gauge& live_;
  observe::Gauge& dead_;
  observe::Gauge& capacity_;
  observe::Gauge& used_;
  observe::Gauge& remaining_;
  observe::Gauge& safe_mode_;
  observe::Gauge& awaits_confirmation_;
  observe::Gauge& unknown_;
  observe::Gauge& refused_;
  observe::Gauge& leases_;
  observe::Gauge& backup_age_;
  observe::Gauge& backup_old_;
  observe::Gauge& backup_partial_;
  observe::Gauge& backup_damaged_;
  observe::Counter& batches_;
  observe::Counter& entries_;
};

}  // namespace tusk::dfs::namenode
