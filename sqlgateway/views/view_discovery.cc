#include "sqlgateway/views/view_discovery.h"

#include <cstdlib>
#include <utility>

#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/storage/catalog/file_names.h"
#include "sqlgateway/storage/catalog/user_objects.h"

namespace tusk::sql::views {
namespace {

constexpr int64_t kFullSearchMillis = 30'000;
constexpr uint32_t kMarkersPerPage = 100;

// Whether the error is about one entry of the warehouse, which then is no view of this gateway.
bool IsNoView(const Status& status) {
  return status.code() == Code::kNotFound || status.code() == Code::kPermissionDenied || status.code() == Code::kNotADirectory ||
         status.code() == Code::kInvalidArgument;
}

}  // namespace

Result<std::vector<FoundView>> ViewDiscovery::Find(int64_t now_ms) {
  Result<std::vector<dfs::FileStatus>> schemas = schemas_.Get([this] { return files_->List(warehouse_); });
  if (schemas.status().code() == Code::kNotFound) return std::vector<FoundView>();
  if (!schemas.ok()) return schemas.status();
  std::erase_if(*schemas, [](const dfs::FileStatus& schema) {
    const std::string_view name = dfs::PathName(schema.path);
    return catalog::NameOfFile(name).empty() || (!schema.is_directory && schema.symlink.empty());
  });
  std::string fingerprint;
  for (const dfs::FileStatus& schema : *schemas)
    fingerprint += schema.path + " " + std::to_string(schema.modified_ms) + " " + std::to_string(schema.children) + "\n";
  if (fingerprint == fingerprint_ && std::abs(now_ms - searched_ms_) < kFullSearchMillis) return views_;
  if (fingerprint != fingerprint_) search_.Invalidate();
  TUSK_ASSIGN(views_, search_.Get([&] { return Search(*schemas); }));
  fingerprint_ = std::move(fingerprint);
  searched_ms_ = now_ms;
  return views_;
}

Result<std::vector<FoundView>> ViewDiscovery::Search(const std::vector<dfs::FileStatus>& schemas) const {
  std::vector<FoundView> views;
  for (const dfs::FileStatus& schema : schemas) {
    if (const Status listed = AddViewsOf(schema.path, &views); !listed.ok() && !IsNoView(listed)) return listed;
  }
  return views;
}

Status ViewDiscovery::AddViewsOf(const std::string& schema_folder, std::vector<FoundView>* views) const {
  const std::string schema = catalog::NameOfFile(dfs::PathName(schema_folder));
  for (std::string last(catalog::kDependentFile);;) {
    TUSK_ASSIGN(const dfs::ListPage page, files_->ListFrom(schema_folder, last, kMarkersPerPage));
    for (const dfs::FileStatus& marker : page.entries) {
      last = dfs::PathName(marker.path);
      if (!last.starts_with(catalog::kDependentFile)) return OkStatus();
      const std::string marked = catalog::NameOfFile(last);
      if (marked.empty()) continue;
      const std::string name = marked.substr(catalog::kDependentFile.size()),
                        folder = schema_folder + "/" + catalog::FileNameOf(name);
      const Result<dfs::FileStatus> state = files_->StatLink(folder + "/" + std::string(catalog::kViewStateDirectory));
      if (!state.ok() && !IsNoView(state.status())) return state.status();
      if (state.ok() && state->is_directory) views->push_back({{schema, name}, folder, state->owner, state->inode.value()});
    }
    if (!page.more || page.entries.empty()) return OkStatus();
  }
}

}  // namespace tusk::sql::views
