// UNDROP, RESTORE and PURGE DROPPED. Each is a transaction of its own.
// Errors, thread: as in work.h.
#pragma once

#include "sqlgateway/language/dialect/undo_syntax.h"
#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

Result<Outcome> RunUndo(Work& work, const dialect::Undo& undo);

// In undrop.cc.
Status Undrop(Work& work, const std::string& noun, const dialect::Name& name);
// Moves a copy of a table's directory to the name.
Status RestoreFromDirectory(Work& work, const dialect::Name& name, const std::string& directory);

}  // namespace tusk::sql::worker
