// One function for each kind of Hive's statements.
//
// Each plans its changes in the transaction and in `files`, and RunHive commits both at once.
// Errors, thread: as in work.h.
#pragma once

#include <string>
#include <vector>

#include "sqlgateway/language/hive/storage.h"
#include "sqlgateway/server/worker/hive/partitions.h"

namespace tusk::sql::worker {

// These are in create_and_drop.cc.
Result<Outcome> RunHive(Work& work, FileChanges& files, const hive::CreateTable& create);
Result<Outcome> RunHive(Work& work, FileChanges& files, const hive::CreateView& create);
Result<Outcome> RunHive(Work& work, FileChanges& files, const hive::CreateDatabase& create);
Result<Outcome> RunHive(Work& work, FileChanges& files, const hive::Drop& drop);
// Returns the definition of a column for CREATE TABLE and ALTER TABLE on a Delta table.
dialect::ColumnDefinition DeltaColumnOf(const hive::Column& column);
// Stores the comments of these columns and the properties in a Delta table.
Status AnnotateDeltaTable(Work& work, const dialect::Name& name, const std::vector<hive::Column>& columns,
                          const hive::Properties& properties);
// Returns the value of a property that is true or false, or nothing if it is not set.
std::optional<bool> HiveFlagOf(const hive::Properties& properties, const std::string& name);
// Returns a table, other than `table`, that has files in the directory of `table` or reads them.
std::optional<catalog::Relation> OtherUserOfLocation(Work& work, const HiveTable& table);

// These are in register.cc.
Result<Outcome> RunHive(Work& work, FileChanges& files, const hive::Register& registration);
// Creates the view, or replaces the one that has its name.
Status DefineRegisteredView(Work& work, FileChanges& files, const hive::CreateTable& view, bool replace);
// Changes the owner of a definition, but not that of its files.
Status GiveDefinitionTo(Work& work, const dialect::Name& name, const std::string& owner);

// These are in alter.cc.
// Stores the columns and properties of `table`. Its partitions stay where they are if `location` is a new one.
Status RedefineExternalTable(Work& work, FileChanges& files, const HiveTable& table, const std::string& location);
Result<PartitionKey> WholeKeyOf(const HiveTable& table, const hive::PartitionSpec& spec);
Result<Outcome> RunHive(Work& work, FileChanges& files, const hive::AlterTable& alter);
Result<Outcome> RunHive(Work& work, FileChanges& files, const hive::AddPartitions& add);
Result<Outcome> RunHive(Work& work, FileChanges& files, const hive::DropPartitions& drop);
Result<Outcome> RunHive(Work& work, FileChanges& files, const hive::Truncate& truncate);
Result<Outcome> RunHive(Work& work, FileChanges& files, const hive::Repair& repair);
Result<Outcome> RunHive(Work& work, FileChanges& files, const hive::RenamePartition& rename);

// These are in insert_rows.cc.
Result<Outcome> RunHive(Work& work, FileChanges& files, const hive::Inserts& inserts);
Status CheckOrderOfDynamicColumns(const HiveTable& table, const hive::PartitionSpec& spec);
// Returns the positions in `table.columns` of the columns that the query fills: the named ones, or all that the filter leaves open.
Result<std::vector<size_t>> InsertedColumns(const HiveTable& table, const PartitionFilter& filter,
                                            const std::vector<std::string>& names);
// Converts the rows to the types of the columns and stores them. Returns their number.
Result<uint64_t> InsertRows(Work& work, FileChanges& files, const HiveTable& table, const PartitionFilter& filter,
                            const std::vector<size_t>& columns, const hive::Translation& rows, bool overwrite);

// These are in plain_overwrite.cc.
Result<std::vector<types::Type>> ParametersOfPlainOverwrite(Work& work, const std::string& text,
                                                            std::vector<engine::Parameter> parameters);
Result<Outcome> RunPlainOverwrite(Work& work, FileChanges& files, const std::string& text);

// This is in load.cc.
Result<Outcome> RunHive(Work& work, FileChanges& files, const hive::Load& load);

// This is in show.cc.
Result<Outcome> RunHive(Work& work, FileChanges& files, const hive::Show& show);

}  // namespace tusk::sql::worker
