// Tables with attached partitions. Such a table has no rows of its own: each row is stored in the one partition whose bound has
// the row's key. Partitions are ordinary tables.
//
// Errors: 23514 for a row without a partition. Thread: that of the operation.
#pragma once

#include <string>

#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/rows/write_rows.h"

namespace tusk::sql::warehouse {

// In these, `table` is the metadata of a table for which HasAttachedPartitions holds.
std::string PartitionColumnOf(const tables::Metadata& table);
Result<types::Field> PartitionKeyOf(Context& context, const tables::Metadata& table);
// Returns the engine's condition for the rows of a partition, which is never NULL. It is empty if `partition` is not attached.
Result<std::string> PartitionCondition(Context& context, const tables::Metadata& table, const dialect::Name& partition);

// Moves rows that were written for the table into its partitions, and adds them to the transaction. The result has no files.
Result<Written> RouteToPartitions(Context& context, const Target& table, const Written& written);

}  // namespace tusk::sql::warehouse
