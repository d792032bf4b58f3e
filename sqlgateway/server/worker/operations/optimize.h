// Rewrites the files of a table without changing its rows: OPTIMIZE, and the compaction of VACUUM.
//
// Errors: as in work.h.
// Thread: that of the session.
#pragma once

#include <vector>

#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/language/dialect/optimize_syntax.h"
#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

// Merges the small ones among `files`, which are sorted by path. It runs a job if a query of these files would.
Status CompactSmallFiles(Work& work, const warehouse::Target& target, const std::vector<tables::DataFile>& files);

Result<Outcome> RunOptimize(Work& work, const dialect::Optimize& optimize);

}  // namespace tusk::sql::worker
