// How the file system that a client connects to is written in paths. Thread: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "dfs/client/file_system.h"
#include "dfs/protocol/user_path.h"

namespace tusk::dfs {

// Returns what FileSystem::Uri does. A program that has pointed `namenode` at another cluster loses the name with the list.
std::string UriOf(const ClientOptions& options);
// Returns what FileSystem::OldNames does, by the same rule.
std::vector<std::string> OldNamesOf(const ClientOptions& options);

ClusterNames ClusterNamesOf(const FileSystem& fs);
ClusterNames ClusterNamesOf(const ClientOptions& options);
// Returns the absolute path that `word` means in `fs`, by the rules of user_path.h. A relative one begins in the home directory.
Result<std::string> AbsolutePath(const FileSystem& fs, std::string_view word);

}  // namespace tusk::dfs
