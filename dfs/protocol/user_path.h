// What an address means that a person, a program or a file gives. This is the one place that accepts or refuses a scheme and an
// authority, so that an address of another cluster or file system never becomes a path of this cluster or machine.
//
// Errors: kInvalidArgument. Thread: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::dfs {

struct UriParts {
  std::string_view scheme, authority, path;
};

// Splits "s3a://bucket/a" or "file:/a", and checks nothing. A plain path, whose names may have colons, has no scheme.
UriParts SplitUri(std::string_view word);
inline std::string_view SchemeOf(std::string_view word) { return SplitUri(word).scheme; }

// The names of one cluster. Each is "SCHEME://AUTHORITY", or only the authority of an hdfs: URI.
struct ClusterNames {
  std::string uri;
  std::vector<std::string> aliases{};
};

// Returns the names in a value of paths.old_cluster_names.
Result<std::vector<std::string>> ParseOldClusterNames(std::string_view list);

// Returns the path of a URI that names `cluster`, or a plain path as it is. The schemes hdfs and dfs mean the same. With them, a
// missing port is 8020, and a missing authority is `cluster`. Case does not matter in a scheme or an authority.
Result<std::string> PathInCluster(const ClusterNames& cluster, std::string_view word);

// Does the same, and then follows the rules of Hadoop's Path: a relative path begins in `directory`, "." and ".." are resolved, and
// above the root is the root. A slash at the end stays, because it says that a directory is meant.
Result<std::string> AbsolutePath(const ClusterNames& cluster, std::string_view directory, std::string_view word);

// Returns the path of a file: URI that names this machine, or a plain path as it is.
Result<std::string> LocalPath(std::string_view word);

}  // namespace tusk::dfs
