#include "mapreduce/distcp/listing.h"

#include <algorithm>

#include "common/base/try.h"
#include "dfs/protocol/glob.h"
#include "dfs/protocol/path.h"
#include "mapreduce/distcp/parallel.h"

namespace tusk::mr::distcp {
namespace {

bool IsAbsent(const Status& status) { return status.code() == Code::kNotFound || status.code() == Code::kNotADirectory; }

// Returns the paths that may match a pattern without braces. Those that end in plain names may not exist.
Result<std::vector<std::string>> GlobCandidates(Store& store, const std::string& pattern) {
  std::vector<std::string> paths{"/"};
  for (const std::string_view component : dfs::PathComponents(pattern)) {
    std::vector<std::string> longer;
    for (const std::string& path : paths) {
      if (!dfs::HasGlob(component)) {
        longer.push_back(dfs::JoinDfsPath(path, component));
        continue;
      }
      const auto children = ListAllPages(store, path);
      if (IsAbsent(children.status())) continue;
      TUSK_TRY(children.status());
      for (const FileStatus& child : *children) {
        if (dfs::GlobMatches(component, dfs::PathName(child.path))) longer.push_back(child.path);
      }
    }
    paths = std::move(longer);
  }
  return paths;
}

// Returns what the store can tell at once about the directories below these. The others are left out.
Result<ChildrenByDirectory> ListWholeTrees(Store& store, const std::vector<std::string>& roots, const ListingOptions& options) {
  std::vector<ChildrenByDirectory> trees(roots.size());
  TUSK_TRY(ParallelFor(roots.size(), options.threads, [&](size_t index) {
    Result<ChildrenByDirectory> tree = store.ListTree(roots[index], options.max_tree_requests, options.progress);
    if (tree.status().code() == Code::kUnavailable) return tree.status();
    if (tree.ok()) {
      trees[index] = *std::move(tree);
    } else if (tree.status().code() != Code::kUnimplemented) {
      trees[index].emplace(roots[index], tree.status());
    }
    return OkStatus();
  }));
  ChildrenByDirectory all;
  for (ChildrenByDirectory& tree : trees) all.merge(tree);
  return all;
}

}  // namespace

Result<std::vector<FileStatus>> ListAllPages(Store& store, const std::string& directory,
                                             const std::function<void(size_t)>& progress) {
  std::vector<FileStatus> children;
  for (std::string last;;) {
    TUSK_ASSIGN(dfs::ListPage page, store.ListFrom(directory, last));
    if (progress) progress(page.entries.size());
    const std::string start = last;
    for (FileStatus& child : page.entries) {
      if (child.path == directory) return Status(Code::kNotADirectory, directory + " is not a directory any more");
      last = dfs::PathName(child.path);
      children.push_back(std::move(child));
    }
    if (!page.more) return children;
    if (last == start) return Corruption("the server announces more entries, but its listing does not advance");
  }
}

Result<std::vector<FileStatus>> ExpandSourceGlob(Store& store, const std::string& pattern) {
  std::map<std::string, FileStatus> matches;
  TUSK_ASSIGN(const std::vector<std::string> alternatives, dfs::ExpandBraces(pattern));
  for (const std::string& alternative : alternatives) {
    TUSK_ASSIGN(const std::string normal, dfs::NormalizePath(alternative));
    TUSK_ASSIGN(const std::vector<std::string> paths, GlobCandidates(store, normal));
    for (const std::string& path : paths) {
      auto file = store.Stat(path);
      if (IsAbsent(file.status())) continue;
      TUSK_ASSIGN(matches[path], std::move(file));
    }
  }
  if (matches.empty()) return NotFound("the source " + store.Uri() + pattern + " does not exist");
  std::vector<FileStatus> files;
  files.reserve(matches.size());
  for (auto& [path, file] : matches) files.push_back(std::move(file));
  return files;
}

Result<Listing> ListTrees(Store& store, std::vector<std::pair<std::string, FileStatus>> roots, const ListingOptions& options) {
  struct Directory {
    std::string key, path;
    Result<std::vector<FileStatus>> children = std::vector<FileStatus>();
    bool is_listed = false;
  };
  Listing listing;
  std::vector<Directory> pending;
  const auto add = [&](const std::string& key, FileStatus& file) -> Status {
    if (file.is_directory && (!options.descends || options.descends(key))) pending.push_back({key, file.path});
    const auto other = listing.tree.find(key);
    if (other == listing.tree.end()) {
      listing.tree.emplace(key, std::move(file));
    } else if (!key.empty()) {
      return InvalidArgument(other->second.path + " and " + file.path + " would have the same path in the target");
    }
    return OkStatus();
  };
  for (auto& [key, root] : roots) TUSK_TRY(add(key, root));
  std::vector<std::string> root_paths;
  root_paths.reserve(pending.size());
  for (const Directory& root : pending) root_paths.push_back(root.path);
  TUSK_ASSIGN(ChildrenByDirectory known, ListWholeTrees(store, root_paths, options));
  while (!pending.empty()) {
    std::vector<Directory> level = std::exchange(pending, {});
    for (Directory& directory : level) {
      auto listed = known.extract(directory.path);
      directory.is_listed = !listed.empty();
      if (directory.is_listed) directory.children = std::move(listed.mapped());
    }
    TUSK_TRY(ParallelFor(level.size(), options.threads, [&](size_t index) {
      Directory& directory = level[index];
      if (!directory.is_listed) directory.children = ListAllPages(store, directory.path, options.progress);
      // It is no use to wait for an unreachable server once for each directory.
      return directory.children.status().code() == Code::kUnavailable ? directory.children.status() : OkStatus();
    }));
    for (Directory& directory : level) {
      if (!directory.children.ok()) {
        listing.failures.push_back({directory.path, directory.children.status().WithContext("cannot list"), true});
        continue;
      }
      for (FileStatus& child : *directory.children)
        TUSK_TRY(add(directory.key + "/" + std::string(dfs::PathName(child.path)), child));
      directory.children = std::vector<FileStatus>();
    }
  }
  return listing;
}

}  // namespace tusk::mr::distcp
