// Keeps the local data of daemons from the machine's other accounts, whatever the umask is.
//
// A setting may name a directory that is not Tusk's own, such as /tmp or a home directory. Such a directory keeps its mode, and only
// Tusk's entries in it are closed. Permissions are only ever taken away from what exists, and never through a link among the entries.
// Durability: a new directory is durable on return. A mode need not be, because it is set again at each start.
// Thread:     any, except NarrowUmask.
#pragma once

#include <sys/types.h>

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::storage {

// The names that Tusk gives to the entries of a directory, as patterns of fnmatch. Each also stands for itself with ".tmp".
struct OwnEntries {
  std::vector<std::string> closed{};
  // These keep their modes. If there are any, the directory's group may reach them, but cannot list the directory.
  std::vector<std::string> for_group{};
};

// Creates the directory if it is missing, and closes it and its entries.
// Errors: kPermissionDenied if the path is another account's link, or if another account has planted one of the entries.
Status MakePrivateDirectory(const std::string& path, const OwnEntries& entries);

// Closes a regular file or a directory of this account. Anything else, such as a link or a device, stays as it is.
Status CloseToOthers(const std::string& path);

inline constexpr mode_t kGroupAndOthers = 077;

// Adds bits to the umask of this process and its later children. Call it before other threads create files.
void NarrowUmask(mode_t bits = kGroupAndOthers);

}  // namespace tusk::storage
