// The methods of Hive Metastore that Tusk serves. Hive 2, 3 and 4 have several for most operations.
//
// Thread: constants.
#pragma once

#include <string_view>

namespace tusk::sql::metastore {

enum class Operation {
  kSetUser,
  kIssueToken,
  kRenewToken,
  kCancelToken,
  kListDatabases,
  kGetDatabase,
  kCreateDatabase,
  kAlterDatabase,
  kDropDatabase,
  kListTables,
  kListTableMeta,
  kFilterTables,
  kGetTable,
  kGetTables,
  kGetFields,
  kGetSchema,
  kCreateTable,
  kAlterTable,
  kDropTable,
  kTruncateTable,
  kListPartitionNames,
  kListPartitions,
  kGetPartitions,
  kGetPartition,
  kAddPartitions,
  kAlterPartitions,
  kRenamePartition,
  kDropPartitions,
  // These have a fixed answer, because Tusk has no statistics, functions, constraints or settings for Hive.
  kNothing,
  kNoNames,
  kNoObjects,
  kNoStatistics,
  kNoFunction,
  kDefaultValue
};
inline bool IsAboutUser(Operation operation) { return operation <= Operation::kCancelToken; }

struct Method {
  // How the operation's result is returned: as it is, as the first field of a struct, by the size or the first element of its
  // list, or as true.
  enum class Reply { kPlain, kInStruct, kCount, kFirst, kTrue };

  std::string_view name;
  Operation operation;
  // The meaning of each argument, in the order of their numbers (see calls.cc). After "request", these are the fields of the
  // only argument. "_" cannot change the result, and "!NAME" is refused.
  std::string_view arguments;
  // A letter for each declared exception: Meta, NoSuchObject or UnknownTable, AlreadyExists, and InvalidObject or InvalidOperation.
  std::string_view exceptions;
  Reply reply = Reply::kPlain;
};

// Returns null for an unknown name.
const Method* FindMethod(std::string_view name);

}  // namespace tusk::sql::metastore
