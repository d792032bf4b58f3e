// A log may name a file by an absolute URI, as that of a shallow clone does. Such a file is used only if the URI names this cluster.
//
// Errors: kUnimplemented for a file of another cluster or file system. Thread: any; no request is sent.
#pragma once

#include <string_view>

#include "dfs/client/file_system.h"
#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::tables {

Status CheckAddress(const dfs::FileSystem& fs, std::string_view path);
// Checks the data file and its deletion vector.
Status CheckAddresses(const dfs::FileSystem& fs, const DataFile& file);

}  // namespace tusk::sql::tables
