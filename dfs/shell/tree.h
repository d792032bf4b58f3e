// Walks directories of the DFS a page at a time: memory is that of one page for each level, however much there is. Thread: one.
#pragma once

#include <functional>
#include <string>

#include "dfs/client/file_system.h"

namespace tusk::dfs::shell {

using Visit = std::function<Status(const FileStatus&)>;  // a status that is not ok ends the walk and is its result

// Is told of a directory that cannot be listed. If it returns ok, the walk goes on after that directory.
using ListingFailed = std::function<Status(const std::string& directory, const Status& failure)>;

// The children of a directory, by name; a file is its only child.
Status ForEachChild(FileSystem& fs, const std::string& directory, const Visit& visit);

// Everything below `directory`, parents before children, children by name. `leave`: for each directory again, when all below it
// has been visited. A directory that has gone meanwhile is passed over; symlinks are visited and not followed. Without
// `failed`, a directory that cannot be listed ends the walk.
Status WalkTree(FileSystem& fs, const std::string& directory, const Visit& visit, const Visit& leave = nullptr,
                const ListingFailed& failed = nullptr);
// The same with the places of each file's blocks.
Status WalkLocated(FileSystem& fs, const std::string& directory, const std::function<Status(const LocatedFile&)>& visit);

}  // namespace tusk::dfs::shell
