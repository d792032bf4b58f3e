// Dropped objects in the trash of the user who has dropped them. The trash changes names, so each has its former path and the
// time in an extended attribute (docs/developing/formats/tables.md).
//
// Errors: those of the file system. Thread: any.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "dfs/client/file_system.h"

namespace tusk::sql::warehouse {

// `path` is where it is now, and `place` where it was.
Status MarkAsDropped(dfs::FileSystem& files, const std::string& path, const std::string& place, int64_t time_ms);

struct DroppedObject {
  dfs::FileStatus file{};
  // All that one transaction has dropped has the same time. It is 0 if there is no mark.
  int64_t time_ms = 0;
};
// Returns what was at `place`, the latest first.
Result<std::vector<DroppedObject>> FindDropped(dfs::FileSystem& files, const std::string& place);

// Deletes for good all that has come from the directory.
Status PurgeDropped(dfs::FileSystem& files, const std::string& directory);

}  // namespace tusk::sql::warehouse
