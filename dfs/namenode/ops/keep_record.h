// A new generation of a file's last block changes the file's version, but none of its bytes. So the record of an S3 object
// (dfs/protocol/object_record.h) follows that step. It still counts after an append of nothing, and ends with the first new byte,
// which changes the length.
//
// Thread: namespace loop.
#pragma once

#include "dfs/namenode/ops/operation.h"

namespace tusk::dfs::namenode {

// Returns `keepsRecord` for an entry about this file. kUnavailable: the level of a member is not known yet.
Result<bool> MayLogKeptRecord(const Core& core, InodeId file);

// Call this before the last block gets the generation.
void KeepObjectRecord(Transaction& tx, OpenFile& file, Generation generation);

}  // namespace tusk::dfs::namenode
