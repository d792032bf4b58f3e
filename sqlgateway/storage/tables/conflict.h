// Whether a change may be put on top of what others have committed since it was made. Thread: pure functions.
#pragma once

#include "common/base/status.h"
#include "sqlgateway/storage/tables/replay.h"
#include "sqlgateway/storage/tables/table_log.h"

namespace tusk::sql::tables {

// `since`: a version after the base of `change`. kAborted: it cannot; who did what.
Status CheckRebase(const Change& change, const CommitEntry& since);

// Whether rows written for the old columns and constraints are right for the new ones too.
bool TakesRowsOf(const Metadata& older, const Metadata& newer);
// Whether the newer columns begin with the older ones, as rows without names need it: those of a row log.
bool ReadsRowsOf(const Metadata& older, const Metadata& newer);

}  // namespace tusk::sql::tables
