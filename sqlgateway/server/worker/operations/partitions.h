// ATTACH PARTITION, DETACH PARTITION, and changes to the rows of a table with attached partitions (warehouse/properties/partitions.h).
// Errors, thread: as in work.h.
#pragma once

#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

// A table that was created with PARTITION BY RANGE has this property until it gets attached partitions.
inline constexpr const char* kRangeProperty = "tusk.partitioned_by_range";

// Makes the table's one partition column the key of attached partitions.
void UseAttachedPartitions(tables::Metadata* metadata);
Status AttachPartition(Work& work, const dialect::Name& table, const dialect::Name& partition,
                       const dialect::PartitionBound& bound);
Status DetachPartition(Work& work, const dialect::Name& table, const dialect::Name& partition);
// Refuses an action of ALTER TABLE after which a table and its attached partitions would not fit together.
Status CheckFitsPartitions(const tables::Metadata& metadata, const dialect::AlterAction& action);

// These run the statement on each partition. All of them see the rows as they were before.
Result<Outcome> RunOnPartitions(Work& work, const warehouse::Target& table, const dialect::Update& update);
Result<Outcome> RunOnPartitions(Work& work, const warehouse::Target& table, const dialect::Delete& erase);

}  // namespace tusk::sql::worker
