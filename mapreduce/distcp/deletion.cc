#include "mapreduce/distcp/deletion.h"

#include <algorithm>
#include <map>
#include <set>

#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "mapreduce/distcp/parallel.h"
#include "mapreduce/distcp/temporary_names.h"

namespace tusk::mr::distcp {
namespace {

Result<bool> IsInAnySource(Store& from, const Survey& survey, const std::string& key) {
  for (const auto& [root_key, root] : survey.roots) {
    if (!root_key.empty()) continue;
    TUSK_ASSIGN(const auto file, IfExists(from.StatLink(PathBelow(root.path, key))));
    if (file) return true;
  }
  return false;
}

}  // namespace

Status CheckSourcesSurvive(Store& from, const Survey& survey, const std::vector<std::string>& extra) {
  std::multimap<dfs::InodeId, const FileStatus*> sources;
  for (const auto& [key, root] : survey.roots) sources.emplace(root.inode, &root);
  for (const auto& [key, file] : survey.target) {
    for (auto [source, end] = sources.equal_range(file.inode); source != end; ++source) {
      const FileStatus& root = *source->second;
      if (root.modified_ms != file.modified_ms || root.is_directory != file.is_directory) continue;
      // Two clusters may use one inode number for different files, but then hardly under the same path.
      const auto at_source = from.Stat(file.path);
      if (at_source.ok() ? at_source->inode != file.inode : at_source.status().code() == Code::kNotFound) continue;
      for (std::string_view above = key; !above.empty(); above = ParentKey(above)) {
        // The keys are sorted, as those of a Tree are.
        if (!std::binary_search(extra.begin(), extra.end(), above) && !root.is_directory) continue;
        return InvalidArgument("-delete would delete from the source " + root.path +
                               ", which is inside the target; choose another target");
      }
    }
  }
  return OkStatus();
}

Result<std::vector<std::string>> DeleteExtra(const CopyRequest& request, const Survey& survey,
                                             const std::vector<std::string>& extra) {
  std::vector<std::string> paths(extra.size());
  TUSK_TRY(ParallelFor(extra.size(), kRequestThreads, [&](size_t index) -> Status {
             TUSK_ASSIGN(const bool is_needed, IsInAnySource(request.from, survey, extra[index]));
             if (!is_needed) paths[index] = PathBelow(request.target, extra[index]);
             return OkStatus();
           }).WithContext("nothing was deleted, because the source cannot be asked"));
  std::erase(paths, "");
  // A source that was moved away meanwhile would lack everything.
  for (const auto& [key, root] : survey.roots) {
    if (!key.empty() || paths.empty()) continue;
    const auto now = request.from.Stat(root.path);
    if (!now.ok() || now->inode != root.inode)
      return Aborted("nothing was deleted, because the source " + root.path + " has gone");
  }
  TUSK_TRY(ParallelFor(paths.size(), kRequestThreads, [&](size_t index) {
    return request.to.Delete(paths[index], dfs::Trash::kUse).WithContext("cannot delete " + paths[index]);
  }));
  return paths;
}

Result<std::vector<std::string>> FindLeftovers(Store& to, const std::vector<WorkItem>& items) {
  std::set<std::string, std::less<>> directories, prefixes, targets;
  for (const WorkItem& item : items) {
    directories.emplace(dfs::PathParent(item.target));
    prefixes.insert(TemporaryPrefix(item.target));
    if (!TemporaryPrefixIn(item.target).empty()) targets.insert(item.target);
  }
  std::vector<std::string> leftovers;
  for (const std::string& directory : directories) {
    const auto children = ListAllPages(to, directory);
    // A user may be allowed to write into a directory, but not to list it.
    if (children.status().code() == Code::kPermissionDenied) continue;
    TUSK_TRY(children.status());
    for (const FileStatus& child : *children) {
      const bool is_temporary = !child.is_directory && prefixes.contains(TemporaryPrefixIn(child.path));
      if (is_temporary && !targets.contains(child.path)) leftovers.push_back(child.path);
    }
  }
  return leftovers;
}

}  // namespace tusk::mr::distcp
