// Keys and indexes of tables. Errors, thread: as in work.h.
#pragma once

#include <string>

#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/language/dialect/object_statements.h"
#include "sqlgateway/server/worker/work.h"
#include "sqlgateway/storage/tables/keys.h"

namespace tusk::sql::worker {

Status RunCreateIndex(Work& work, const dialect::CreateIndex& create);
Status DropIndexes(Work& work, const dialect::DropObjects& drop);
Status AlterIndex(Work& work, const dialect::AlterObject& alter);
// Returns the name that PostgreSQL would choose for the index, with a number if the table has that one.
std::string FreeIndexName(const tables::Metadata& metadata, const std::string& table, const tables::Index& index);

// Chooses a name if the index has none, and decides whether it is enforced.
Status AddIndex(Work& work, tables::Index index, const std::string& table, tables::Metadata* metadata);
Status AddKey(Work& work, const dialect::KeyConstraint& key, const std::string& table, tables::Metadata* metadata);
bool IsInPrimaryKey(const tables::Metadata& metadata, const std::string& column);
// Sets the option enforce_keys for all keys of the table. An empty value resets it.
Status SetKeyEnforcement(const std::string& value, tables::Metadata* metadata);
// Checks the table's rows against the keys that are enforced in `after` but not in `before`.
Status VerifyNewKeys(Work& work, const warehouse::Target& table, const tables::Metadata& before, const tables::Metadata& after);
// Keys, indexes and foreign keys follow a column to its new name. With an empty name, they are dropped.
void RenameIndexedColumn(const std::string& column, const std::string& new_name, tables::Metadata* metadata);

}  // namespace tusk::sql::worker
