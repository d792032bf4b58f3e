// Writes the rows of a query as Hive writes them: to files in a staging directory, or to the client.
//
// Errors, thread: as in work.h.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sqlgateway/language/hive/storage.h"
#include "sqlgateway/server/worker/hive/partitions.h"

namespace tusk::sql::worker {

struct WrittenFiles {
  // The keys are not canonical yet. Without partition columns there is at least one file, which may have no rows.
  std::map<PartitionKey, std::vector<NewFile>> partitions{};
  uint64_t rows = 0;
};

// The last `partition_count` columns of the rows choose the partition, and are not stored. The files get names that no other file has.
Result<WrittenFiles> WriteHiveFiles(Work& work, const std::string& staging, const hive::FileFormat& format,
                                    const hive::Translation& rows, size_t partition_count);

// Sends the lines of a text file as the data of COPY TO STDOUT, and returns their number.
Result<uint64_t> SendHiveLines(Work& work, const hive::FileFormat& format, const hive::Translation& rows);

}  // namespace tusk::sql::worker
