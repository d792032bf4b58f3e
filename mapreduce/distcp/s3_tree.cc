#include "mapreduce/distcp/s3_tree.h"

#include <map>
#include <utility>

#include "common/base/try.h"
#include "common/base/units.h"
#include "dfs/protocol/path.h"

namespace tusk::mr::distcp {
namespace {

// It only decides where a large object is split among maps.
constexpr uint64_t kObjectBlockBytes = 128 * kMiB;

std::string UpToLastSlash(std::string_view key) { return std::string(key.substr(0, key.rfind('/') + 1)); }

// Returns what a listing up to the next slash would have for each prefix.
std::map<std::string, s3::Listing> GroupByPrefix(const std::string& root, std::vector<s3::Object> objects) {
  std::map<std::string, s3::Listing> listings;
  listings.try_emplace(root);
  for (s3::Object& object : objects) {
    std::string prefix = UpToLastSlash(object.key);
    bool is_new = !listings.contains(prefix);
    listings[prefix].objects.push_back(std::move(object));
    while (is_new && prefix.size() > root.size()) {
      std::string above = UpToLastSlash(std::string_view(prefix).substr(0, prefix.size() - 1));
      is_new = !listings.contains(above);
      listings[above].prefixes.push_back(std::move(prefix));
      prefix = std::move(above);
    }
  }
  return listings;
}

}  // namespace

std::string PrefixOfPath(const std::string& path) { return path == "/" ? "" : path.substr(1) + "/"; }

// The inode changes when the object is replaced.
FileStatus StatusOfObject(const std::string& path, const s3::Object& object, bool is_directory) {
  FileStatus file;
  file.path = path;
  std::string identity = object.etag;
  std::erase(identity, '"');
  file.inode = dfs::InodeId(std::hash<std::string>()(identity + path));
  file.is_directory = is_directory;
  file.length = object.bytes;
  file.block_size = kObjectBlockBytes;
  file.modified_ms = object.modified_ms;
  return file;
}

Result<std::vector<FileStatus>> ChildrenOfPrefix(const std::string& directory, const s3::Listing& listing) {
  const std::string prefix = PrefixOfPath(directory);
  std::map<std::string, FileStatus> children;
  const auto add = [&](const s3::Object& object) {
    if (object.key == prefix && object.bytes == 0) return OkStatus();
    std::string name = object.key.substr(prefix.size());
    const bool is_directory = name.ends_with('/');
    if (is_directory) name.pop_back();
    if (name.empty() || name == "." || name == ".." || name.find('/') != std::string::npos)
      return InvalidArgument("the key " + object.key + " cannot be a path; rename or delete it");
    FileStatus file = StatusOfObject(dfs::JoinDfsPath(directory, name), is_directory ? s3::Object() : object, is_directory);
    if (children.emplace(name, std::move(file)).first->second.is_directory == is_directory) return OkStatus();
    return InvalidArgument("the key " + prefix + name + " is both an object and a directory; rename one of them");
  };
  for (const s3::Object& object : listing.objects) TUSK_TRY(add(object));
  for (const std::string& below : listing.prefixes) TUSK_TRY(add({below}));
  std::vector<FileStatus> files;
  files.reserve(children.size());
  for (auto& [name, file] : children) files.push_back(std::move(file));
  return files;
}

ChildrenByDirectory DirectoriesOfObjects(const std::string& directory, std::vector<s3::Object> objects) {
  std::map<std::string, s3::Listing> listings = GroupByPrefix(PrefixOfPath(directory), std::move(objects));
  ChildrenByDirectory directories;
  for (std::vector<std::string> pending{directory}; !pending.empty();) {
    std::string path = std::move(pending.back());
    pending.pop_back();
    Result<std::vector<FileStatus>> children = ChildrenOfPrefix(path, std::exchange(listings[PrefixOfPath(path)], {}));
    if (children.ok()) {
      for (const FileStatus& child : *children) {
        if (child.is_directory) pending.push_back(child.path);
      }
    }
    directories.emplace(std::move(path), std::move(children));
  }
  return directories;
}

}  // namespace tusk::mr::distcp
