// The options of a tablet's RocksDB.
//
// Thread: any.
#pragma once

#include <rocksdb/options.h>

#include "tablets/model/table.h"

namespace tusk::tablets {

// RocksDB stops writes when this many memtables wait for their flush, or this many files for their compaction.
inline constexpr int kStopAtMemtables = 4, kStopAtLevel0Files = 36;

// Copies of the result share one block cache and one budget for memtables.
rocksdb::Options SharedOptions(size_t cache_bytes, size_t write_buffer_bytes);
void AdaptToTable(const Table& table, rocksdb::Options* options);

}  // namespace tusk::tablets
