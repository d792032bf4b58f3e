// Learns of the failed writes that a file system reports only when a file is closed, as NFS, FUSE and quotas may.
//
// Whoever writes a file without syncing it calls this after the last write, and before renaming the file or reporting success.
// Thread: any.
#pragma once

#include <string>

#include "common/base/status.h"
#include "common/storage/disk.h"

namespace tusk::storage {

// Closes a copy of the descriptor, which on Linux writes back and fails as the last close would. The file stays open.
Status CheckClose(int fd, const std::string& path);
Status CheckClose(const File& file);

}  // namespace tusk::storage
