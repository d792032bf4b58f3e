// Does something to each file that patterns name, and with -R to everything below; failures are told, the others go on. Thread:
// main.
#pragma once

#include <functional>
#include <span>
#include <string>

#include "dfs/shell/shell.h"
#include "dfs/shell/tree.h"

namespace tusk::dfs::shell {

// WalkTree for verbs. As in Hadoop, a directory that cannot be listed is reported, and the walk goes on.
Status WalkPastFailures(Shell& shell, const std::string& directory, const Visit& visit);

// A directory before what is in it. Symlinks that lie below are left alone, as chmod -R does; one that is named is followed.
void ForEachFile(Shell& shell, std::span<const std::string> patterns, bool recursive,
                 const std::function<Status(const FileStatus&)>& change);

}  // namespace tusk::dfs::shell
