// An external table that was created in Hive's language: the options in its definition, and the files that belong to it.
// docs/developing/formats/tables.md describes the options.
//
// Thread: any.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/storage/files/file_listing.h"
#include "sqlgateway/storage/files/file_options.h"

namespace tusk::sql::files {

// This option marks such a table.
inline constexpr char kHiveTableOption[] = "hive.table";
// The name of a partition's directory follows, such as day=1/hour=2. The value is where the partition is stored instead, and is
// empty if the partition has been dropped.
inline constexpr std::string_view kHivePartitionPrefix = "hive.partition.";
// The engine's type does not tell the length of a varchar or a char, so an external table has it in an option for each column.
inline constexpr std::string_view kHiveTypePrefix = "hive.type.";
// Only another engine can read a table with this option, whose value is the error.
inline constexpr char kUnreadableOption[] = "unreadable";

bool IsHiveTable(const OptionList& options);

// Whether the name is that of a directory for a value of this partition column.
bool IsPartitionDirectoryOf(std::string_view column, std::string_view name);

// Returns the files of all partitions, with those in subdirectories. As in Hive, other files in the location do not count.
Result<std::vector<ListedFile>> ListHiveTable(dfs::FileSystem& fs, const std::string& location, const OptionList& options,
                                              const std::vector<std::string>& partition_columns, bool follow_symlinks);

}  // namespace tusk::sql::files
