// What a new version says: the lines of a change. Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>

#include "common/base/result.h"
#include "sqlgateway/storage/tables/table_log.h"

namespace tusk::sql::tables {

struct Author {
  std::string id;  // of the commit
  std::string user;
};

// Only a change of the metadata, which needs the table's owner, adds features to the protocol.
Protocol ProtocolAfter(const Change& change);

// kInvalidArgument: a removed file is not in the base, a partition value is missing, or a new table has no columns; and what CheckWritable says.
Result<std::string> CommitText(const Change& change, const Author& author, int64_t now_ms);

}  // namespace tusk::sql::tables
