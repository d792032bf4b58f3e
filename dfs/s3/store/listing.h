// Lists the keys of a bucket by walking its directories. Memory is bounded by a page for each level.
//
// A directory that the caller may not read is an error, unless it is only a common prefix. Symlinks are no objects.
// Thread: pure functions, apart from the reader.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "dfs/s3/store/record.h"

namespace tusk::dfs::s3gateway {

using ReadVersions = std::function<Result<VersionedListing>(const VersionQuery& query)>;

struct ListQuery {
  std::string prefix{}, delimiter{};
  // Only later keys are listed. If it lies within a common prefix, that one is not listed again.
  std::string after{};
  size_t limit = 1000;
};

struct ListedObject {
  std::string key, etag, owner;
  uint64_t length = 0;
  int64_t modified_s = 0;
};

struct KeyListing {
  std::vector<ListedObject> objects;
  std::vector<std::string> prefixes;
  // This is the last key or prefix if more follow, and otherwise empty.
  std::string next_after;
};

Result<KeyListing> ListKeys(const ReadVersions& read, const std::string& bucket_path, const ListQuery& query);

// Returns the key up to the first delimiter after the prefix, or nothing if it has none.
std::string CommonPrefixOf(const ListQuery& query, const std::string& key);

}  // namespace tusk::dfs::s3gateway
