// Translates between the metastore's tables and Tusk's columns and properties. Locations pass unchanged.
//
// Errors: 0A000 names what Tusk or another engine would misread.
// Thread: pure functions.
#pragma once

#include <span>
#include <string>

#include "common/base/result.h"
#include "sqlgateway/language/hive/statement.h"
#include "sqlgateway/language/metastore/objects.h"

namespace tusk::sql::metastore {

// Returns the schema for the name of a database.
std::string SchemaOf(const std::string& database);
// Spark's data sources have it among the parameters of their SerDe.
std::string LocationOf(const Table& table);

hive::Register RegistrationOf(const Database& database);
// A managed table gets the property by which it owns its files. Statistics are left out, because they would go stale.
Result<hive::Register> RegistrationOf(const Table& table);
// Is the reverse, but gives the table no names and no owner.
Table TableOf(const hive::CreateTable& object);
const char* TableTypeOf(const hive::Properties& properties);
std::vector<Column> ColumnsOf(std::span<const hive::Column> columns);

// Whether the parameter holds a statistic, or tells who has last written.
bool IsBookkeeping(const std::string& parameter);
// Fails if the partition's files are to be read in another way than those of its table.
Status CheckPartitionFits(const Table& table, const Partition& partition);
// Returns a name such as day=2026-05-01/hour=7. There must be a value for each key.
std::string PartitionNameOf(const Table& table, const std::vector<std::string>& values);

}  // namespace tusk::sql::metastore
