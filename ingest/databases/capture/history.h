// The history of a table: its columns, then valid_from and valid_to. It has a row for each version of each row, and valid_to is
// NULL for those that the table has now. A version that ends at the time at which it began is left out.
//
// Errors: SQL errors. Thread: that of the workspace.
#pragma once

#include "ingest/databases/capture/staged_changes.h"

namespace tusk::databases::capture {

std::vector<SourceColumn> HistoryColumnsOf(std::vector<SourceColumn> columns);

Status ApplyToHistory(Workspace& workspace, const warehouse::Target& history, const StagedChanges& staged);
// Ends the versions that the table no longer has, and begins one for each of its other rows.
Status AlignHistory(Workspace& workspace, const warehouse::Target& history, const warehouse::Target& table, int64_t time_us);
// Adds a row to the table of gaps. If `from_us` is 0, the gap begins at the history's last change.
Status AddHistoryGap(Workspace& workspace, const warehouse::Target& gaps, const warehouse::Target& history, int64_t from_us,
                     int64_t to_us);

}  // namespace tusk::databases::capture
