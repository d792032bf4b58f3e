// The length of a file for readers of a log, who must neither miss what its writer was told is written, nor act on what a recovery takes back.
// InputStream::length is that of one replica.
//
// Errors: kUnavailable: no replica of the last block has answered within dfs.data_timeout; as of Open. Thread: any; blocks.
#pragma once

#include <cstdint>

#include "dfs/client/file_system.h"

namespace tusk::dfs {

// What all replicas that answer have for readers, now.
Result<uint64_t> AgreedLength(const InputStream& file);

}  // namespace tusk::dfs
