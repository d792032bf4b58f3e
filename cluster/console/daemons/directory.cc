#include "cluster/console/daemons/directory.h"

#include <algorithm>

namespace tusk::console {
namespace {

constexpr std::chrono::seconds kDirectoryCacheTime{1};

struct Service {
  std::string_view role, title;
  // The flag of `tusk cluster start`, if the service needs one.
  std::string_view flag;
  std::string_view setting;
};
constexpr Service kServices[] = {{"jobtracker", "JobTracker", "", "mapreduce.jobtracker_address"},
                                 {"coordinator", "coordinator", "", "coordination.client_address"},
                                 {"sqlgateway", "SQL gateway", "", "sql.address"},
                                 {"ingest", "ingest server", "--ingest", "ingest.address"},
                                 {"tabletserver", "tablet server", "--tablets", "tablets.servers"},
                                 {"scheduler", "scheduler of workflows", "--flows", "scheduler.address"}};

}  // namespace

std::vector<Daemon> SelectDaemons(const std::vector<Daemon>& daemons, std::string_view key) {
  std::vector<Daemon> selected;
  for (const Daemon& daemon : daemons) {
    if (daemon.role == key || daemon.pages.ToString() == key) selected.push_back(daemon);
  }
  std::stable_partition(selected.begin(), selected.end(), [](const Daemon& daemon) { return daemon.is_active; });
  return selected;
}

std::string DescribeMissingService(std::string_view role, bool is_local) {
  const Service* const service = std::ranges::find(kServices, role, &Service::role);
  if (service == std::end(kServices)) return "That is not a daemon of this cluster. The page Nodes lists them all.";
  const std::string text = "This cluster has no " + std::string(service->title) + ". ";
  if (!is_local) {
    return text + "Set `" + std::string(service->setting) + "`, run `systemctl start tusk-" + std::string(role) +
           "`, and restart the console.";
  }
  if (service->flag.empty())
    return text + "`tusk cluster start` runs one if its programs are built and its port is free; `cluster/build` builds them.";
  return text + "Stop the cluster, and start it again with `tusk cluster start " + std::string(service->flag) + "`.";
}

std::string DescribeSilentDaemon(const Daemon& daemon, const std::string& cause) {
  return daemon.name + " does not answer: " + cause + ". If it is not running, start it with `" + daemon.start_command + "`.";
}

std::vector<Daemon> DaemonDirectory::Find(std::string_view key) {
  std::vector<Daemon> found = Select(key);
  return found.empty() ? SelectDaemons(Refresh(), key) : found;
}

std::vector<Daemon> DaemonDirectory::Refresh() {
  const std::lock_guard refreshing(refresh_mutex_);
  if (!refreshed_ || clock_.Now() - *refreshed_ >= kDirectoryCacheTime) {
    std::vector<Daemon> found = probes_.find_daemons();
    refreshed_ = clock_.Now();
    const std::lock_guard lock(mutex_);
    daemons_ = std::move(found);
  }
  const std::lock_guard lock(mutex_);
  return daemons_;
}

std::vector<Daemon> DaemonDirectory::Select(std::string_view key) {
  const std::lock_guard lock(mutex_);
  return SelectDaemons(daemons_, key);
}

}  // namespace tusk::console
