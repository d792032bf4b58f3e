// The table function tusk_pig_scan(NUMBER), which reads the files of a LOAD or of a temporary result in parallel.
//
// The files are described as a text table (engine/formats/text_table.h), which the planner of jobs divides into ranges of bytes.
// Thread: any.
#pragma once

#include <string>
#include <vector>

#include "mapreduce/protocol/file_pin.h"
#include "sqlgateway/execution/jobs/database.h"
#include "sqlgateway/tools/pig/runtime/split_reader.h"
#include "sqlgateway/tools/pig/runtime/warnings.h"

namespace tusk::sql::pig {

inline constexpr char kFileScan[] = "tusk_pig_scan";

struct ScannedFile {
  std::string path;
  uint64_t length = 0;
  mr::FilePin pin{};
};

// The rows are read in the order of `files`.
engine::TableData DescribeFiles(const ScanSpec& spec, const std::vector<ScannedFile>& files);
bool IsFileScan(const engine::TableData& table);
// Returns the first line that has a field with this text, or an empty path. It searches only the beginning of a large input.
InputLine FindField(dfs::FileSystem& files, const engine::TableData& table, std::string_view value);

void AddFileScan(jobs::Database& database);

}  // namespace tusk::sql::pig
