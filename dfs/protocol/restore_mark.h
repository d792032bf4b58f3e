// A cluster that has been restored as a whole has this extended attribute on its root. The value is two lines with times in UTC:
// that of the backup, and that of the restore.
#pragma once

namespace tusk::dfs {

inline constexpr const char* kRestoreMark = "user.tusk.restored";

}  // namespace tusk::dfs
