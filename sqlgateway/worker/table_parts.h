// Columns and constraints as a table's metadata keeps them. Thread: one.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/dialect/statement.h"
#include "sqlgateway/tables/protocol_rules.h"
#include "sqlgateway/worker/work.h"

namespace tusk::sql::worker {

// Keys of Metadata::configuration, before the constraint's name.
inline constexpr std::string_view kCheckPrefix = tables::kConstraintPrefix, kKeyPrefix = "tusk.key.";

// A sequence in this schema, when the transaction commits.
Status DefineSequence(Work& work, const std::string& schema, const std::string& name, const dialect::Options& options);
// TABLE_COLUMN_seq, or the next that is free.
Result<std::string> FreeSequenceName(Work& work, const std::string& schema, const std::string& table, const std::string& column);

Result<tables::Field> FieldOf(Work& work, const dialect::ColumnDefinition& column);
// serial, identity: the column gets a sequence of its own.
Status NumberBySequence(Work& work, const std::string& schema, const std::string& table, const dialect::ColumnDefinition& column,
                        tables::Field* field);
// By name: the columns of primary and unique keys.
std::map<std::string, std::vector<std::string>> NotedKeys(const tables::Metadata& metadata);
void AddCheck(const dialect::CheckConstraint& check, const std::string& table, tables::Metadata* metadata,
              tables::Protocol* protocol);
Status SetOption(const std::string& name, const std::string& value, tables::Metadata* metadata);  // "": RESET
// Checks and keys follow a column to its new name; "": they go with it.
void RenameConstrainedColumn(engine::Engine& engine, const std::string& column, const std::string& new_name,
                             tables::Metadata* metadata);

}  // namespace tusk::sql::worker
