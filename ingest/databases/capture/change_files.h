// Deletes the files of a subscribed table's change data feed once their versions have expired. VACUUM keeps them for a week, because
// it cannot tell them from those of an open transaction, and a subscription writes one with each commit.
//
// The subscription is the table's only writer. So a file that is older than a commit belongs to that commit, to an earlier one, or
// to none.
// Errors: those of the file system. Thread: any.
#pragma once

#include <cstdint>
#include <string>

#include "dfs/client/file_system.h"
#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::databases::capture {

Status DeleteExpiredChangeFiles(dfs::FileSystem& files, const std::string& folder, const sql::tables::Metadata& metadata,
                                int64_t now_ms);

}  // namespace tusk::databases::capture
