// HBase's names and descriptors of tables. Attributes that only tune HBase's files are kept as they were given.
//
// Thread: pure functions.
#pragma once

#include <string>

#include "tablets/hbase/names.h"
#include "tablets/hbase/rpc/hbase.pb.h"
#include "tablets/model/table.h"

namespace tusk::tablets::hbase {

std::string NameOfTable(const pb::TableName& name);
pb::TableName ToTableName(const std::string& name);
Status CheckTableName(const pb::TableName& name);

pb::TableSchema SchemaOf(const wire::TableRecord& table);
// Adds, changes and drops families until the table has this schema.
Result<wire::TableRecord> WithSchema(wire::TableRecord table, const pb::TableSchema& schema);
// Gives each family a new generation, which has no cells.
Result<wire::TableRecord> Truncated(wire::TableRecord table);

}  // namespace tusk::tablets::hbase
