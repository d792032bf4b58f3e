// Finds the continuous views that serve old rows, for the gateway's status and metrics. Every gateway reports all views, so one
// that no gateway maintains is noticed too.
//
// Thread: one.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/observe/metrics.h"
#include "sqlgateway/views/view_discovery.h"
#include "sqlgateway/views/view_leases.h"

namespace tusk::sql::gateway {

struct FailingView {
  std::string name, owner, error;
};

class FailingViewFinder {
 public:
  FailingViewFinder(std::string warehouse, observe::Metrics& metrics);

  Result<std::vector<FailingView>> Find(const std::shared_ptr<dfs::FileSystem>& files);

 private:
  const std::string warehouse_;
  observe::Gauge& gauge_;
  std::optional<views::ViewDiscovery> discovery_;
  views::ViewStatusReader statuses_{warehouse_};
  // The views that had no current status the last time. A job gets one round to start.
  std::set<uint64_t> silent_;
};

}  // namespace tusk::sql::gateway
