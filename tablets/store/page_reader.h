// Answers a request for the rows of a tablet.
//
// Errors: kFailedPrecondition for a row that is too large to read, and the errors of filters and of the store.
// Thread: any.
#pragma once

#include "tablets/store/paused_rows.h"

namespace tusk::tablets {

struct PageOptions {
  // Without it, rows are read whole.
  PausedRows* paused_rows = nullptr;
  // It gets the cells in place of the page, and the request's filter only plans the read. It may pause if there are
  // `paused_rows`. If the paused row is gone, it gets nothing, and the page is not `is_resumed`.
  CellVisitor* visitor = nullptr;
  // With it, the page also ends within a row of which much has been filtered out.
  bool pauses_when_slow = false;
};

// Reads the first rows of the request. A page ends after about a megabyte, or when much has been filtered out.
Status ReadPage(rocksdb::DB& database, const Table& table, const wire::ReadRequest& request, int64_t now_us, wire::RowPage* page,
                const PageOptions& options = {});

}  // namespace tusk::tablets
