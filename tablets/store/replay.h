// Applies the batches of a write-ahead log to a tablet's cells.
//
// A deletion names only the cells that it finds. But a compaction may already have reclaimed expired versions that the last
// checkpoint or the log still has, and without the deleted cells those would no longer count as expired. So a batch also notes
// the span that each deletion has left empty, and a replay empties it again.
//
// Thread: one, before the tablet serves requests.
#pragma once

#include <rocksdb/write_batch.h>

#include <string>
#include <string_view>

#include "tablets/store/cell_store.h"

namespace tusk::tablets {

// Notes that no cell is left whose key begins with `prefix` and is greater than `last_kept`.
Status NoteEmptySpan(std::string_view prefix, std::string_view last_kept, rocksdb::WriteBatchBase* batch);
// Notes the highest timestamp that the server has chosen for a cell of the batch. A replay passes it to the store.
Status NoteServerTime(int64_t time_us, rocksdb::WriteBatchBase* batch);

// `batch` is the encoding of a rocksdb::WriteBatch, as the log has it.
Status ReplayBatch(std::string batch, CellStore& store);

}  // namespace tusk::tablets
