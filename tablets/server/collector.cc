#include "tablets/server/collector.h"

#include <algorithm>
#include <set>

#include "common/base/try.h"

namespace tusk::tablets {
namespace {

bool CollectsForAll(const ServerContext& context, const CatalogView& view) {
  return !view.servers().empty() && view.servers().begin()->first == context.id();
}

Result<std::set<std::string>> ListNames(dfs::FileSystem& dfs, const std::string& directory) {
  TUSK_ASSIGN(const std::vector<dfs::FileStatus> files, dfs.List(directory));
  std::set<std::string> names;
  for (const dfs::FileStatus& file : files) names.insert(file.path.substr(file.path.rfind('/') + 1));
  return names;
}

Result<std::set<std::string>> NamedFiles(Catalog& catalog, const CatalogView::Tablets& tablets) {
  std::set<std::string> names;
  for (const auto& [start, tablet] : tablets) {
    TUSK_ASSIGN(const wire::Checkpoint checkpoint, catalog.ReadCheckpoint(tablet->id));
    for (const wire::Checkpoint::File& file : checkpoint.files()) names.insert(file.dfs_name());
  }
  return names;
}

Status CollectFiles(const ServerContext& context, SnapshotLeases& snapshots, const std::string& table) {
  const std::string directory = context.directories.Table(table);
  TUSK_ASSIGN(std::set<std::string> garbage, ListNames(context.dfs(), directory));
  const std::set<std::string> held = context.resources.file_names.Held();
  TUSK_ASSIGN(const auto before, context.follower.Refresh());
  std::erase_if(garbage, [&](const std::string& name) {
    const std::string writer(FileNames::WriterOf(name));
    if (writer == context.id()) return held.contains(name);
    return writer.empty() || before->servers().contains(writer) || !CollectsForAll(context, *before);
  });
  if (garbage.empty() || !before->IsComplete(table)) return OkStatus();

  TUSK_ASSIGN(const std::set<std::string> named, NamedFiles(context.catalog, before->TabletsOf(table)));
  std::erase_if(garbage, [&](const std::string& name) { return named.contains(name); });
  if (garbage.empty()) return OkStatus();
  TUSK_ASSIGN(const auto after, context.follower.Refresh());
  const auto same_start = [](const auto& one, const auto& other) { return one.first == other.first; };
  if (!std::ranges::equal(before->TabletsOf(table), after->TabletsOf(table), same_start)) return OkStatus();
  TUSK_ASSIGN(const std::optional<std::set<std::string>> in_snapshots, snapshots.FilesInSnapshots(table));
  if (!in_snapshots) return OkStatus();
  std::erase_if(garbage, [&](const std::string& name) { return in_snapshots->contains(name); });
  if (garbage.empty()) return OkStatus();
  TUSK_ASSIGN(const std::set<std::string> existing, ListNames(context.dfs(), directory));
  if (!std::ranges::includes(existing, named)) return OkStatus();
  TUSK_ASSIGN(const bool may_delete, context.revision().Record());
  if (!may_delete) return OkStatus();
  for (const std::string& name : garbage) TUSK_TRY(context.dfs().Delete(directory + "/" + name, false, dfs::Trash::kSkip));
  return OkStatus();
}

Status CollectTable(const ServerContext& context, const std::string& table) {
  // A split needs the record of its parent, so once a current view has no tablet of the table, none can appear.
  for (;;) {
    TUSK_ASSIGN(const auto view, context.follower.Refresh());
    if (view->TabletsOf(table).empty()) break;
    for (const auto& [start, tablet] : view->TabletsOf(table)) TUSK_TRY(context.catalog.RemoveTablet(tablet->id));
  }
  TUSK_TRY(context.dfs().Delete(context.directories.Table(table), true, dfs::Trash::kSkip));
  return context.catalog.RemoveTable(table);
}

Status CollectLogs(const ServerContext& context) {
  TUSK_ASSIGN(const std::vector<std::string> servers, context.catalog.ListLogs());
  TUSK_ASSIGN(const auto before, context.follower.Refresh());
  std::set<std::string> unneeded(servers.begin(), servers.end());
  std::erase_if(unneeded, [&](const std::string& server) { return before->servers().contains(server); });
  if (unneeded.empty()) return OkStatus();
  // Only a view from after a server's death is sure to have all its changes.
  TUSK_ASSIGN(const auto after, context.follower.Refresh());
  for (const auto& [id, tablet] : after->tablets()) unneeded.erase(tablet->record.log_server());
  TUSK_ASSIGN(const bool may_delete, context.revision().Record());
  if (!may_delete) return OkStatus();
  for (const std::string& server : unneeded) {
    TUSK_TRY(context.dfs().Delete(context.directories.Log(server), true, dfs::Trash::kSkip));
    TUSK_TRY(context.catalog.RemoveLog(server));
  }
  return OkStatus();
}

}  // namespace

Status CollectGarbage(const ServerContext& context, SnapshotLeases& snapshots) {
  const std::shared_ptr<const CatalogView> view = context.follower.view();
  const bool collects_for_all = CollectsForAll(context, *view);
  Status first_error = collects_for_all ? CollectLogs(context) : OkStatus();
  if (const Status removed = collects_for_all ? snapshots.RemoveEnded() : OkStatus(); first_error.ok()) first_error = removed;
  for (const auto& [id, table] : view->tables()) {
    if (table->record().is_deleted() && !collects_for_all) continue;
    const Status collected = table->record().is_deleted() ? CollectTable(context, id) : CollectFiles(context, snapshots, id);
    if (first_error.ok()) first_error = collected.WithContext("table " + table->name());
  }
  return first_error;
}

}  // namespace tusk::tablets
