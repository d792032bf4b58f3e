// What a table file records about the age of its cells (docs/developing/formats/tablets.md), so that a server can tell when rewriting it
// frees space. It only ever causes a compaction, which decides for each cell.
//
// Thread: any.
#pragma once

#include <rocksdb/table_properties.h>

#include <memory>

#include "tablets/model/table.h"

namespace tusk::tablets {

std::shared_ptr<rocksdb::TablePropertiesCollectorFactory> NewFileSummarizer();

// Whether at least half of the cells' bytes are in families that were dropped, or whose average cell has expired.
bool HasManyExpiredCells(const rocksdb::TableProperties& file, const Table& table, int64_t now_us);

}  // namespace tusk::tablets
