#include "sqlgateway/server/gateway/failing_views.h"

#include <utility>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "sqlgateway/views/view_status.h"

namespace tusk::sql::gateway {

FailingViewFinder::FailingViewFinder(std::string warehouse, observe::Metrics& metrics)
    : warehouse_(std::move(warehouse)),
      gauge_(metrics.Gauge("tusk_sql_failing_views", "Continuous views that fail, or that no gateway maintains.")) {}

Result<std::vector<FailingView>> FailingViewFinder::Find(const std::shared_ptr<dfs::FileSystem>& files) {
  if (!discovery_) discovery_.emplace(files, warehouse_);
  const int64_t now_ms = Clock::System().WallMillis();
  TUSK_ASSIGN(const std::vector<views::FoundView> found, discovery_->Find(now_ms));
  std::vector<FailingView> failing;
  std::set<uint64_t> silent;
  for (const views::FoundView& view : found) {
    TUSK_ASSIGN(const std::optional<views::ViewStatus> status, statuses_.Follow(*files, view.folder, now_ms));
    const std::string name = view.name.schema + "." + view.name.name;
    if (!status || status->IsExpired(now_ms)) {
      silent.insert(view.inode);
      if (silent_.contains(view.inode)) failing.push_back({name, view.owner, "no gateway maintains it"});
    } else if (status->state == "failing") {
      failing.push_back({name, view.owner, status->error});
    }
  }
  silent_ = std::move(silent);
  gauge_.Set(static_cast<double>(failing.size()));
  return failing;
}

}  // namespace tusk::sql::gateway
