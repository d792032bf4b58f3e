// Finds the continuous views of a warehouse without reading any table's log. Like every materialized view, each has a marker in
// its schema, and only a continuous one has a state directory.
//
// Errors: those of the file system, and then no view is known to be gone. Thread: one.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "dfs/client/change_watch.h"
#include "dfs/client/file_system.h"
#include "sqlgateway/language/dialect/name.h"

namespace tusk::sql::views {

struct FoundView {
  dialect::Name name{};
  std::string folder{}, owner{};
  // That of the state directory. It tells a view from an earlier one of the same name.
  uint64_t inode = 0;
  auto operator<=>(const FoundView&) const = default;
};

class ViewDiscovery {
 public:
  ViewDiscovery(std::shared_ptr<dfs::FileSystem> files, std::string warehouse)
      : files_(std::move(files)), warehouse_(std::move(warehouse)) {}

  // This takes no request while nothing changes. A change that leaves the names in each schema alone, such as a view's new
  // owner, shows within 30 seconds.
  Result<std::vector<FoundView>> Find(int64_t now_ms);

 private:
  Result<std::vector<FoundView>> Search(const std::vector<dfs::FileStatus>& schemas) const;
  Status AddViewsOf(const std::string& schema_folder, std::vector<FoundView>* views) const;

  const std::shared_ptr<dfs::FileSystem> files_;
  const std::string warehouse_;
  dfs::Watched<std::vector<dfs::FileStatus>> schemas_;
  dfs::Watched<std::vector<FoundView>> search_;
  std::string fingerprint_;
  int64_t searched_ms_ = 0;
  std::vector<FoundView> views_;
};

}  // namespace tusk::sql::views
