// The table of Tusk that flags such as --hive-database and --hive-table name. As in SQL, a name is in lower case unless it is quoted.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::databases {

struct HiveTableName {
  // This is empty if none was given. Hive's "default" stands for "public".
  std::string schema;
  std::string table;

  std::string ToSql() const;
};

// `flag_prefix` is "--hive" or "--hcatalog". If `table` is empty, the name is that of the source's table, in lower case.
Result<HiveTableName> ParseHiveTableName(const std::string& flag_prefix, std::string_view database, std::string_view table,
                                         std::string_view source_table = {});

}  // namespace tusk::databases
