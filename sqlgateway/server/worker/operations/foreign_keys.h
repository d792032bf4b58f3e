// Foreign keys. New rows are not checked against them, but CASCADE, SET NULL and SET DEFAULT are carried out.
// Errors, thread: as in work.h.
#pragma once

#include <string>

#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

// Records the key, and warns that rows are not checked.
Status AddForeignKey(Work& work, const dialect::ForeignKeyConstraint& key, const dialect::Name& table,
                     tables::Metadata* metadata);
// VALIDATE CONSTRAINT. It compares the rows with a foreign key once. Checks always hold.
Status ValidateConstraint(Work& work, const warehouse::Target& table, const tables::Metadata& metadata, const std::string& name);
// Whether a foreign key with one of the three actions refers to the table.
bool HasReferentialActions(Work& work, const warehouse::Target& table);

// Changes the rows that refer to rows which the statement has deleted, or whose keys it has updated. `target` is the table as it
// was before, and `changes` a FROM item as row_changes.h describes it.
Status CarryOutReferentialActions(Work& work, const warehouse::Target& target, const std::string& changes);
// Drops the engine's tables that an interrupted CarryOutReferentialActions may have left.
void ForgetReferentialActions(engine::Engine& engine);

}  // namespace tusk::sql::worker
