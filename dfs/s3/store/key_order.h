// Reads one directory in the order of S3's keys, with bounded memory.
//
// The DFS orders names by their bytes. As a key, a directory's name ends with a slash, so the directory "a" comes after "a-b".
// And U+F03A becomes a colon, so such a name comes earlier. A few more small requests find the names that belong into a page.
// Thread: pure functions, apart from the reader.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "dfs/client/versioned_listing.h"

namespace tusk::dfs::s3gateway {

// Returns the children of one directory, as ListVersions does for these members of its query.
using ReadNames = std::function<Result<VersionedListing>(const std::string& prefix, const std::string& first, uint32_t limit)>;

struct KeyedFile {
  // The name as a key, with a slash after that of a directory.
  std::string key;
  VersionedFile file;
};

struct KeyPage {
  // These are all entries from `first` up to `next`, in order. There may be none, although more follow.
  std::vector<KeyedFile> entries;
  std::optional<std::string> next;
};

// `prefix` has no slash, and `first` at most one, at its end. A page has about `limit` entries.
Result<KeyPage> ReadKeyPage(const ReadNames& read, const std::string& prefix, std::string first, uint32_t limit);

}  // namespace tusk::dfs::s3gateway
