// The operations of Hive Metastore's protocol. They read the catalog as the calling user, and change it through Hive's statements.
//
// Errors: SQL errors. 42P01, 3F000 and 42704 tell the client that the object does not exist, so nothing else may have them.
// Thread: that of the session.
#pragma once

#include <string>
#include <vector>

#include "sqlgateway/language/metastore/calls.h"
#include "sqlgateway/language/metastore/table_mapping.h"
#include "sqlgateway/server/worker/hive/statements.h"

namespace tusk::sql::worker {

// Takes and returns a Thrift message, and commits what the call has changed.
Result<std::string> AnswerMetastoreCall(Work& work, std::string_view call);

namespace served {

using metastore::Request;
using thrift::ThriftType;
using thrift::ThriftValue;

inline std::string UriOfPath(Work& work, const std::string& path) { return work.catalog.files().Uri() + path; }

// These are in databases.cc.
Result<std::vector<std::string>> ListDatabases(Work& work, const std::string& pattern);
Result<metastore::Database> GetDatabase(Work& work, const std::string& name);
// Creates a database, a table or a view. Only a superuser's call can name another owner.
Status CreateObject(Work& work, FileChanges& files, hive::Register registration);
Status AlterDatabase(Work& work, FileChanges& files, const Request& request);
Status DropDatabase(Work& work, const Request& request);

// These are in served_table.cc.
struct ServedTable {
  HiveTable table{};
  metastore::Table shown{};
  hive::TableName name() const { return {table.relation.schema, table.relation.name}; }
};
Result<catalog::Relation> FindRelation(Work& work, const std::string& database, const std::string& name);
// Returns the properties as clients get them, apart from those in the log of a Delta table.
hive::Properties ServedProperties(const catalog::Relation& relation);
// Refuses what another engine would misread.
Result<ServedTable> OpenTable(Work& work, const std::string& database, const std::string& name);
Result<ThriftValue> ListTables(Work& work, const Request& request);
Result<ThriftValue> ListTableMeta(Work& work, const Request& request);
Result<ThriftValue> GetTables(Work& work, const Request& request);

// These are in table_changes.cc.
Status CreateTable(Work& work, FileChanges& files, const metastore::Table& table);
Status AlterTable(Work& work, FileChanges& files, const ServedTable& old, const metastore::Table& changed);
Status DropTable(Work& work, FileChanges& files, const catalog::Relation& relation, bool deletes_data);

// These are in served_partitions.cc.
using PartitionValues = std::vector<std::string>;
struct ServedPartition {
  // They are spelt as in the name of the directory.
  PartitionValues values{};
  std::string path{};
  // A listing sets this for a partition with a location of its own, whose values have lost their spelling.
  bool is_elsewhere = false;
};
using ServedPartitions = std::vector<ServedPartition>;
PartitionKey KeyOfValues(const HiveTable& table, const PartitionValues& values);
// Returns the values of the partitions that the request names.
Result<std::vector<PartitionValues>> NamedValues(const ServedTable& served, const Request& request);
// Obeys the request's values, filter and limit.
Result<ServedPartitions> ListPartitions(Work& work, const ServedTable& served, const Request& request);
// Returns one partition for each of `wanted`. One that does not exist has no path.
Result<ServedPartitions> FindPartitions(Work& work, const ServedTable& served, const std::vector<PartitionValues>& wanted);
// Tusk's statements change all directories of equal values, so this fails if there are others.
Status CheckHaveOneSpelling(Work& work, const ServedTable& served, const ServedPartitions& partitions);
Status RequireAllExist(const ServedTable& served, const ServedPartitions& partitions);
// Leaves out those that do not exist.
Result<ThriftValue> DescribePartitions(Work& work, const ServedTable& served, const ServedPartitions& partitions);

// These are in partition_changes.cc. The first serves both adding and altering.
Result<ServedPartitions> PutPartitions(Work& work, FileChanges& files, const ServedTable& served, const Request& request);
Result<ServedPartitions> DropPartitions(Work& work, FileChanges& files, const ServedTable& served, const Request& request);
Status RenamePartition(Work& work, FileChanges& files, const ServedTable& served, const Request& request);
Status TruncateTable(Work& work, FileChanges& files, const ServedTable& served, const Request& request);

}  // namespace served
}  // namespace tusk::sql::worker
