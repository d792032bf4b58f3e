// UNDROP, RESTORE and PURGE DROPPED. Each is a transaction of its own.
// Errors, thread: as in work.h.
#pragma once

#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/language/dialect/undo_syntax.h"
#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

Result<Outcome> RunUndo(Work& work, const dialect::Undo& undo);
// Moves the sequence behind the numbers that the query `rows` has in `column`, unless it is there already.
Status AdvanceSequence(Work& work, const std::string& name, const catalog::Definition& sequence, const std::string& column,
                       const std::string& rows);

// In undrop.cc.
Status Undrop(Work& work, const std::string& noun, const dialect::Name& name);
// Moves a copy of a table's directory to the name.
Status RestoreFromDirectory(Work& work, const dialect::Name& name, const std::string& directory);
// These fail if the tables of a view, or the types of a table's columns, have changed while it had no name.
Status CheckViewStillFits(Work& work, const catalog::Relation& view);
Status CheckRowsStillFit(Work& work, const warehouse::Target& table);

// In restore_schema.cc. Gives the name to a copy of the directory of the schema `original`.
Status RestoreSchema(Work& work, const std::string& name, const std::string& directory, const std::string& original);

// In restore_ingested.cc. Returns `version`, which was the newest at the time, with the ingested rows that were visible then but
// not flushed. Files that it writes for them are added to `scratch`. Errors: 22023 if it is no longer known which rows these were.
Result<tables::SnapshotPtr> WithRowsIngestedUntil(Work& work, const warehouse::Target& today, const tables::SnapshotPtr& version,
                                                  int64_t time_ms, std::vector<std::string>* scratch);

}  // namespace tusk::sql::worker
