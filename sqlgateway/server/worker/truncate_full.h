// TRUNCATE of a table whose directory has reached its quota, so that not even one more entry fits into its Delta log.
//
// The entry is written outside the table. One step of the NameNode then moves it in and moves data files out, and a quota judges
// only the net change of a step. The data files are deleted at once, so older versions of the table are no longer readable.
// Durability: the step is atomic, like any commit. Thread: the session's.
#pragma once

#include "sqlgateway/language/dialect/statement.h"
#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

// Runs and commits a TRUNCATE that was a transaction of its own and has failed with `no_space`. Returns that error, with a hint,
// unless the statement names a single table that the user owns and the step fits into the quota.
Result<Outcome> TruncateFullTable(Work& work, const dialect::Truncate& truncate, const Status& no_space);

}  // namespace tusk::sql::worker
