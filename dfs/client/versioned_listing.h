// Looks up a path, and lists a directory, with the version and one attribute of each entry. It takes one request, and follows no
// symlink.
//
// A file's version changes with its content. That of a directory changes with its owner, permissions, quota and storage policy, but
// not with its children. A version can be a condition of an atomic change, or be written into an attribute (atomic_change.h).
// Errors: kPermissionDenied; kUnimplemented from a NameNode before 0.3.0. A path that does not exist is no error.
// Thread: any.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "dfs/client/file_system.h"

namespace tusk::dfs {

struct VersionQuery {
  std::string path;
  std::string xattr;
  // Of a directory, returns up to so many children whose names have the prefix and are at least `first`.
  uint32_t limit = 0;
  std::string prefix{}, first{};
  // Of a file, locates this range.
  uint64_t read_offset = 0, read_length = 0;
};

struct VersionedFile {
  FileStatus status;
  std::string version;
  // This is empty if the attribute is not set, or the caller may not read it.
  std::string xattr;
  bool is_readable = false;
};

struct VersionedListing {
  // This is the path itself, or else the last thing on its way that exists: a directory, a file or a symlink.
  VersionedFile reached;
  // They are in the order of their names' bytes.
  std::vector<VersionedFile> children;
  bool more = false;
  // FileSystem::Open takes these with the status.
  std::vector<LocatedBlock> blocks;
};

Result<VersionedListing> ListVersions(FileSystem& files, const VersionQuery& query);

}  // namespace tusk::dfs
