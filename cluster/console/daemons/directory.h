// The daemons of the console's cluster. The console connects to these alone: a request can only choose among them.
//
// Thread: any. Find and Refresh may block while the daemons are asked.
#pragma once

#include <mutex>
#include <optional>
#include <string_view>
#include <vector>

#include "cluster/console/protocol/cluster_probes.h"
#include "common/base/clock.h"

namespace tusk::console {

// Returns the daemons whose role is `key`, the active master first, or the one that has its pages at `key`.
std::vector<Daemon> SelectDaemons(const std::vector<Daemon>& daemons, std::string_view key);

// These return sentences that say how to start the service. Commands stand between backquotes.
std::string DescribeMissingService(std::string_view role, bool is_local);
std::string DescribeSilentDaemon(const Daemon& daemon, const std::string& cause);

class DaemonDirectory {
 public:
  DaemonDirectory(const ClusterProbes& probes, const Clock& clock) : probes_(probes), clock_(clock) {}

  // As SelectDaemons. If no daemon is known by `key`, it asks the cluster again.
  std::vector<Daemon> Find(std::string_view key);
  // Asks the cluster, unless that was done within the last second.
  std::vector<Daemon> Refresh();
  bool is_local() const { return probes_.is_local; }

 private:
  std::vector<Daemon> Select(std::string_view key);

  const ClusterProbes& probes_;
  const Clock& clock_;
  // It is held while the cluster is asked, and guards refreshed_.
  std::mutex refresh_mutex_;
  std::optional<TimePoint> refreshed_;
  std::mutex mutex_;
  std::vector<Daemon> daemons_;
};

}  // namespace tusk::console
