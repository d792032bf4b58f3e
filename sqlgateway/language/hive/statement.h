// The syntax tree of a HiveQL statement.
//
// Thread: values.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "sqlgateway/language/hive/query.h"

namespace tusk::sql::hive {

// The properties of a table and of its SerDe, under Hive's names. ROW FORMAT and STORED AS are among them, see storage.h.
using Properties = std::map<std::string, std::string>;

struct Column {
  std::string name{};
  Type type{};
  std::string comment{};
  bool not_null = false;
};

struct PartitionValue {
  std::string column{};
  // A dynamic partition column has no value.
  std::optional<std::string> value{};
  // Only DROP PARTITION has other comparisons.
  std::string comparison = "=";
};
using PartitionSpec = std::vector<PartitionValue>;

struct Insert {
  bool overwrite = false, if_not_exists = false;
  TableName table{};
  PartitionSpec partition{};
  std::vector<std::string> columns{};
  // If there is a directory, the rows are written there, in the format that the properties describe.
  std::string directory{};
  bool local = false;
  Properties properties{};
  Query query{};
};
struct Inserts {
  std::vector<Insert> inserts{};
};

struct CreateTable {
  TableName name{};
  bool external = false, temporary = false, if_not_exists = false;
  // The partition columns are the last ones.
  std::vector<Column> columns{};
  size_t partition_count = 0;
  // CREATE TABLE AS has only the names of its partition columns.
  std::vector<std::string> partition_names{};
  std::string location{};
  Properties properties{};
  std::optional<TableName> like{};
  QueryPtr query{};
};
struct CreateView {
  TableName name{};
  bool replace = false, if_not_exists = false;
  std::vector<std::string> columns{};
  std::string comment{};
  Query query{};
};
struct CreateDatabase {
  std::string name{};
  bool if_not_exists = false;
  std::string comment{};
};
struct Drop {
  enum class Kind { kTable, kView, kDatabase };
  Kind kind = Kind::kTable;
  TableName name{};
  bool if_exists = false, cascade = false;
};

struct AddPartitions {
  struct Partition {
    PartitionSpec spec{};
    std::string location{};
  };
  TableName table{};
  // `replace` is for ALTER TABLE ... PARTITION ... SET LOCATION.
  bool if_not_exists = false, replace = false;
  std::vector<Partition> partitions{};
};
// Gives a name to what another engine has made.
struct Register {
  Drop::Kind kind = Drop::Kind::kTable;
  // If it is empty, the user becomes the owner.
  std::string owner{};
  // A database has only the schema of the name, a location and properties. A view has its text among the properties.
  CreateTable object{};
  // An import may be repeated. Its files must exist, and a table has only the listed partitions.
  bool is_import = true;
  std::vector<AddPartitions::Partition> partitions{};
};
struct DropPartitions {
  TableName table{};
  std::vector<PartitionSpec> partitions{};
};
struct RenamePartition {
  TableName table{};
  PartitionSpec from{}, to{};
};
struct Truncate {
  TableName table{};
  PartitionSpec partition{};
};
struct Repair {
  TableName table{};
};
struct AlterTable {
  enum class Kind { kRename, kAddColumns, kChangeColumn, kSetProperties, kSetLocation };
  Kind kind = Kind::kRename;
  TableName table{};
  TableName new_name{};
  // This is the column that changes, or the new location.
  std::string subject{};
  std::vector<Column> columns{};
  Properties properties{};
};
struct Load {
  std::string path{};
  bool local = false, overwrite = false;
  TableName table{};
  PartitionSpec partition{};
};

struct Show {
  enum class Kind {
    kDatabases,
    kTables,
    kViews,
    kPartitions,
    kColumns,
    kProperties,
    kCreateTable,
    kFunctions,
    kDescribe,
    kDatabase
  };
  Kind kind = Kind::kTables;
  TableName name{};
  // This is the pattern of LIKE, or the name of one property or column.
  std::optional<std::string> pattern{};
  PartitionSpec partition{};
  bool formatted = false;
};
struct Use {
  std::string schema{};
};
struct Set {
  // RESET without a name has an empty one.
  std::string name{};
  std::optional<std::string> value{};
  bool reset = false;
};
struct CreateMacro {
  std::string name{};
  std::vector<Column> parameters{};
  Expression body{};
};
struct DropMacro {
  std::string name{};
};
struct Explain {
  Query query{};
};
// ANALYZE and CONCATENATE, which change no result. The table must exist.
struct Maintain {
  TableName table{};
};

using Statement =
    std::variant<Query, Inserts, CreateTable, CreateView, CreateDatabase, Drop, AddPartitions, DropPartitions, Truncate, Repair,
                 AlterTable, Load, Show, Use, Set, Explain, Maintain, RenamePartition, CreateMacro, DropMacro, Register>;

}  // namespace tusk::sql::hive
