// Names of old files that clients cannot read back (dfs/protocol/new_name.h), as clients are shown them and give them back.
//
// A byte that a client cannot have in a name is shown as the character U+F000 + byte, as Cygwin shows what Windows cannot have:
// "caf\xE9" as "caf" U+F0E9. Where a path has a name as it would be shown, and nothing is called that, the byte is meant.
// Thread: pure, but for StoredPath, which asks the file system.
#pragma once

#include <string>
#include <string_view>

#include "dfs/client/file_system.h"

namespace tusk::dfs::webhdfs {

// `colons`: the client cannot have them either.
std::string ShownName(std::string_view name, bool colons);
Result<std::string> StoredPath(FileSystem& fs, const std::string& path);

}  // namespace tusk::dfs::webhdfs
