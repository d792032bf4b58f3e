// The privileges that statements need, as PostgreSQL 15 defines them. Each operation asks before it changes anything.
// The tables that a query reads are checked where their names are resolved (warehouse/names/name_binding.cc).
//
// Errors: 42501. Thread: that of the session.
#pragma once

#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/language/dialect/statement.h"
#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

// These open the target as warehouse::OpenForWrite does.
// They also require SELECT on the table's columns that conditions, assigned values and RETURNING read.
Result<warehouse::Target> OpenForChange(Work& work, const dialect::Insert& insert);
Result<warehouse::Target> OpenForChange(Work& work, const dialect::Update& update);
Result<warehouse::Target> OpenForChange(Work& work, const dialect::Delete& erase);
Result<warehouse::Target> OpenForChange(Work& work, const dialect::Merge& merge);

// Opens a table whose columns, constraints, options or comments the statement changes.
Result<warehouse::Target> OpenAsOwner(Work& work, const dialect::Name& name);

// Removes the tables that the user may not vacuum from the list, each with a warning.
Status KeepOwnTables(Work& work, std::vector<dialect::Name>* names);

Status RequireOwner(Work& work, const catalog::Relation& relation);
Status RequireSchemaOwner(Work& work, const std::string& schema);
Status RequireCreate(Work& work, const std::string& schema);
// The owner of a relation may drop it, and so may the owner of its schema.
Status RequireMayDrop(Work& work, const catalog::Relation& relation);

}  // namespace tusk::sql::worker
