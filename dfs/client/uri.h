// How the file system that a client connects to is written in paths. Thread: a pure function.
#pragma once

#include <string>

#include "dfs/client/file_system.h"

namespace tusk::dfs {

// Returns what FileSystem::Uri does. A program that has pointed `namenode` at another cluster loses the name with the list.
std::string UriOf(const ClientOptions& options);

}  // namespace tusk::dfs
