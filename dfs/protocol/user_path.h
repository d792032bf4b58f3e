// What path of the DFS a word means that a person or a program wrote: one rule for the shell, jobs and C programs, that of
// Hadoop's Path. Thread: pure functions.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "common/net/endpoint.h"

namespace tusk::dfs {

// The absolute path that `word` means to who speaks to the cluster `uri`, "hdfs://host:port": it may begin with a slash, in
// `directory`, or with "hdfs://host:port" (which must be `uri`; without a port 8020 is meant, without a host this cluster).
// "." and ".." are resolved, and above the root is the root. A slash at the end stays: it says that a directory is meant.
// kInvalidArgument: nothing, or an address of another cluster or file system ("s3a://bucket/a"), which is never taken for a name.
// The address of any of `namenodes` may stand for `uri`.
Result<std::string> AbsolutePath(std::string_view uri, std::string_view directory, std::string_view word,
                                 std::span<const net::Endpoint> namenodes = {});

// "s3a" of "s3a://bucket/a", "file" of "file:/a"; empty for a path, whose names may have colons.
std::string_view SchemeOf(std::string_view word);

}  // namespace tusk::dfs
