// Does the work of one map: many small files at a time, or two large ones, within the bandwidth limit.
//
// Errors: the failure of an item is its result, and the other items go on. Only a cluster that cannot be reached, or a
//         cancellation, is an error, so that the JobTracker tries the map again elsewhere.
// Thread: the caller's, and threads of its own.
#pragma once

#include <functional>
#include <vector>

#include "mapreduce/distcp/work.h"

namespace tusk::mr::distcp {

// Is told the share of the work that is done, on any thread. Its error ends the work.
using WorkProgress = std::function<Status(double)>;

// Returns a result for each item. `is_retry` says that an earlier attempt may have done some.
Result<std::vector<WorkResult>> DoWork(Store& from, Store& to, const WorkList& list, bool is_retry, const WorkProgress& progress);

}  // namespace tusk::mr::distcp
