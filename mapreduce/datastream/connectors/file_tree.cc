#include "mapreduce/datastream/connectors/file_tree.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "dfs/protocol/glob.h"
#include "mapreduce/io/splits.h"

namespace tusk::stream {
namespace {

// A tree with no more directories than this is listed completely each time.
constexpr size_t kFewDirectories = 16;
// An append to a closed file does not change its directory.
constexpr uint64_t kListingsBetweenRefreshes = 50;

// An entry can vanish between the listing of its parent and its own.
bool HasVanished(const Status& status) { return status.code() == Code::kNotFound || status.code() == Code::kNotADirectory; }

// Adds all directories below those of `found`, except hidden ones and links. An empty path stands for the root.
Status AddDescendants(dfs::FileSystem& files, std::vector<dfs::FileStatus>* found) {
  for (size_t i = 0; i < found->size(); ++i) {
    const dfs::FileStatus parent = (*found)[i];
    if (!parent.path.empty() && !parent.is_directory) continue;
    const auto children = files.List(parent.path.empty() ? "/" : parent.path);
    if (HasVanished(children.status())) continue;
    TUSK_TRY(children.status());
    for (const dfs::FileStatus& child : *children) {
      if (child.is_directory && !mr::IsHidden(child.path)) found->push_back(child);
    }
  }
  return OkStatus();
}

}  // namespace

Result<std::vector<dfs::FileStatus>> FileTree::List() {
  return listing_.Get([this] { return ListAgain(); });
}

Result<std::vector<dfs::FileStatus>> FileTree::ListAgain() {
  // The next two listings are then whole, which is what the watch needs.
  if (++listings_ % kListingsBetweenRefreshes == 0) leaves_.clear();
  Walk walk;
  const auto literal = files_.List(location_);
  if (literal.ok()) {
    for (const dfs::FileStatus& entry : *literal) {
      if (entry.path == location_ || !mr::IsHidden(entry.path)) TUSK_TRY(Add(entry, &walk));
    }
  } else {
    if (!HasVanished(literal.status()) || !dfs::HasGlob(location_)) return literal.status();
    if (!location_.starts_with('/'))
      return InvalidArgument("the pattern " + location_ + " is not absolute; begin it with a slash");
    TUSK_ASSIGN(const auto patterns, dfs::ExpandBraces(location_));
    for (const std::string& pattern : patterns) {
      TUSK_ASSIGN(const auto matches, Match(pattern));
      for (const dfs::FileStatus& entry : matches) TUSK_TRY(Add(entry, &walk));
    }
    if (walk.visited.empty()) return NotFound("no file matches the pattern " + location_);
  }
  leaves_ = std::move(walk.leaves);
  if (leaves_.size() <= kFewDirectories) leaves_.clear();
  return std::move(walk.files);
}

Result<std::vector<dfs::FileStatus>> FileTree::Match(const std::string& pattern) {
  std::vector<dfs::FileStatus> matches(1);
  for (size_t begin = 1, end = 0; begin < pattern.size(); begin = end + 1) {
    end = std::min(pattern.find('/', begin), pattern.size());
    const std::string part = pattern.substr(begin, end - begin);
    if (part.empty()) continue;
    if (part == "**") {
      // A directory that ends a pattern is read with all below it anyway.
      if (end < pattern.size()) TUSK_TRY(AddDescendants(files_, &matches));
      continue;
    }
    const bool wants_hidden = part[0] == '_' || part[0] == '.';
    for (const dfs::FileStatus& parent : std::exchange(matches, {})) {
      if (!parent.path.empty() && !parent.is_directory && parent.symlink.empty()) continue;
      if (!dfs::HasGlob(part)) {
        const auto child = files_.Stat(parent.path + "/" + part);
        if (!child.ok() && !HasVanished(child.status())) return child.status();
        if (child.ok()) matches.push_back(*child);
        continue;
      }
      const auto children = files_.List(parent.path.empty() ? "/" : parent.path);
      if (HasVanished(children.status())) continue;
      TUSK_TRY(children.status());
      for (const dfs::FileStatus& child : *children) {
        const std::string_view name = std::string_view(child.path).substr(child.path.rfind('/') + 1);
        if ((wants_hidden || !mr::IsHidden(child.path)) && dfs::GlobMatches(part, name)) matches.push_back(child);
      }
    }
  }
  return matches;
}

Status FileTree::Add(const dfs::FileStatus& entry, Walk* walk) {
  if (!walk->visited.insert(entry.inode.value()).second) return OkStatus();
  if (entry.is_directory) return AddDirectory(entry, walk);
  if (!entry.symlink.empty()) {
    const auto target = files_.Stat(entry.path);
    if (!target.ok() && !HasVanished(target.status())) return target.status();
    if (target.ok() && target->is_directory) return Add(*target, walk);
    if (target.ok()) {
      // The link's own inode identifies the split.
      dfs::FileStatus& link = walk->files.emplace_back(entry);
      link.length = target->length;
      link.under_construction = target->under_construction;
      return OkStatus();
    }
  }
  walk->files.push_back(entry);
  return OkStatus();
}

Status FileTree::AddDirectory(const dfs::FileStatus& directory, Walk* walk) {
  const auto known = leaves_.find(directory.inode.value());
  const bool is_unchanged = known != leaves_.end() && known->second.modified_ms == directory.modified_ms &&
                            known->second.children == directory.children &&
                            (known->second.files.empty() || known->second.files.front().path.starts_with(directory.path + "/"));
  Leaf leaf{directory.modified_ms, directory.children, is_unchanged};
  if (is_unchanged && known->second.is_settled) {
    dfs::ReadSet::MarkIncomplete();
    leaf = std::move(known->second);
    leaves_.erase(known);
  } else {
    auto entries = files_.List(directory.path);
    if (HasVanished(entries.status())) return OkStatus();
    TUSK_ASSIGN(leaf.files, std::move(entries));
  }
  bool is_leaf = true;
  for (const dfs::FileStatus& entry : leaf.files) {
    if (mr::IsHidden(entry.path)) continue;
    is_leaf = is_leaf && !entry.is_directory && entry.symlink.empty() && !entry.under_construction;
    TUSK_TRY(Add(entry, walk));
  }
  if (is_leaf) walk->leaves[directory.inode.value()] = std::move(leaf);
  return OkStatus();
}

}  // namespace tusk::stream
