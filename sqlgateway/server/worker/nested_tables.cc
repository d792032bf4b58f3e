#include "sqlgateway/server/worker/nested_tables.h"

#include <algorithm>

#include "dfs/protocol/path.h"
#include "sqlgateway/execution/warehouse/names/indexed_dependencies.h"
#include "sqlgateway/storage/catalog/file_names.h"

namespace tusk::sql::worker {
namespace {

// A pattern, partition or data file directly below a table is only another view of that table's own files.
bool IsNestedLocation(const std::string& location, const std::string& directory, bool is_delta_table) {
  if (!location.starts_with(directory + "/")) return is_delta_table && location == directory;
  const std::string_view first = dfs::PathComponents(std::string_view(location).substr(directory.size())).front();
  return is_delta_table || (first.find_first_of("*?[=") == first.npos && !first.starts_with("part-") && !first.starts_with('_'));
}

bool MovesDirectory(const warehouse::NameChange& change) {
  using Kind = warehouse::NameChange::Kind;
  return change.kind == Kind::kRename || change.kind == Kind::kDrop || change.kind == Kind::kDropSchema;
}

// The index does not know of symlinks, so it is not trusted with files that the table cannot have written.
bool MayHaveOtherFiles(Work& work, const std::string& directory) {
  const auto entries = work.catalog.files().List(directory);
  if (!entries.ok()) return entries.status().code() != Code::kNotFound;
  return std::ranges::any_of(*entries, [&](const dfs::FileStatus& entry) {
    return IsNestedLocation(entry.path, directory, false) && !dfs::PathName(entry.path).starts_with("deletion_vector_");
  });
}

std::vector<catalog::Relation> RelationsThatMayBeInside(Work& work, const std::vector<warehouse::NameChange>& changes) {
  std::vector<catalog::Relation> relations;
  for (const warehouse::NameChange& change : changes) {
    if (!MovesDirectory(change)) continue;
    if (change.name.empty() || MayHaveOtherFiles(work, work.catalog.FolderOf(change.schema, change.name)))
      return work.names.All();
    std::ranges::move(warehouse::ObjectsMentioning(work.names, catalog::FileNameOf(change.name)), std::back_inserter(relations));
  }
  return relations;
}

}  // namespace

std::string ResolveSymlinks(Work& work, const std::string& spelled) {
  constexpr int kMaxLinks = 40;
  std::string path = dfs::FollowLink("/", spelled, "");
  int links = 0;
  for (size_t end = 0; end < path.size() && links < kMaxLinks;) {
    end = std::min(path.find('/', end + 1), path.size());
    const auto status = work.catalog.files().StatLink(path.substr(0, end));
    work.names.NoteIfReadFailure(status.status());
    if (!status.ok()) break;
    if (status->symlink.empty()) continue;
    path = dfs::FollowLink(path.substr(0, end), status->symlink, path.substr(end));
    end = 0;
    ++links;
  }
  return path;
}

Status CheckNoTableIsStoredIn(Work& work, const std::vector<warehouse::NameChange>& changes) {
  using Kind = catalog::Definition::Kind;
  std::vector<std::pair<catalog::Relation, std::string>> external;
  for (const catalog::Relation& relation : RelationsThatMayBeInside(work, changes)) {
    if (relation.Is(Kind::kTable) || relation.Is(Kind::kFiles))
      external.emplace_back(relation, ResolveSymlinks(work, relation.definition->location));
  }
  if (external.empty()) return OkStatus();
  const std::string warehouse = ResolveSymlinks(work, work.catalog.warehouse());
  for (const warehouse::NameChange& change : changes) {
    const bool renames = change.kind == warehouse::NameChange::Kind::kRename, is_schema = change.name.empty();
    if (!MovesDirectory(change)) continue;
    // If the name is itself a symlink, only the link is deleted or moved.
    const std::string directory = is_schema ? dfs::JoinDfsPath(warehouse, catalog::FileNameOf(change.schema))
                                            : dfs::JoinDfsPath(ResolveSymlinks(work, work.catalog.FolderOf(change.schema)),
                                                               catalog::FileNameOf(change.name));
    for (const auto& [relation, location] : external) {
      if (!IsNestedLocation(location, directory, relation.is_table())) continue;
      const std::string what = is_schema ? "schema " + change.schema : "table " + change.name;
      return ToStatus({std::string(sqlstate::kDependentObjects),
                       (renames ? "cannot rename " : "cannot drop ") + what + " because another table is stored inside it",
                       "table " + relation.schema + "." + relation.name + " has the location " + location,
                       "Move that table's files to another directory, or drop it first."});
    }
  }
  return OkStatus();
}

}  // namespace tusk::sql::worker
