// Keys, indexes and foreign keys of tables. Errors, thread: as in work.h.
#pragma once

#include <string>

#include "sqlgateway/dialect/object_statements.h"
#include "sqlgateway/warehouse/write_rows.h"
#include "sqlgateway/worker/work.h"

namespace tusk::sql::worker {

// Runs CREATE INDEX, DROP INDEX, ALTER INDEX ... RENAME and LOCK TABLE.
Result<Outcome> RunObjectStatement(Work& work, const dialect::ObjectStatement& statement, const std::string& tag);

Status AddKey(Work& work, const dialect::KeyConstraint& key, const std::string& table, tables::Metadata* metadata);
// Records the key, and warns that it is not checked.
Status AddForeignKey(Work& work, const dialect::ForeignKeyConstraint& key, const dialect::Name& table,
                     tables::Metadata* metadata);
// Sets the option enforce_keys for all keys of the table. An empty value resets it.
Status SetKeyEnforcement(const std::string& value, tables::Metadata* metadata);
// Checks the table's rows against the keys that are enforced in `after` but not in `before`.
Status VerifyNewKeys(Work& work, const warehouse::Target& table, const tables::Metadata& before, const tables::Metadata& after);
// Keys, indexes and foreign keys follow a column to its new name. With an empty name, they are dropped.
void RenameIndexedColumn(const std::string& column, const std::string& new_name, tables::Metadata* metadata);

}  // namespace tusk::sql::worker
