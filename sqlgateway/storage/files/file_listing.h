// Lists the data files of a location, which is a file, a directory or a glob pattern, and reads partition values from their paths.
//
// A directory stands for its files and for everything in its partition directories, such as day=2026-05-01. Names that begin with
// an underscore or a period are no data.
//
// Errors: 0A000 for the directory of a table format whose metadata decides which files count, such as Iceberg.
// Thread: any.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/result.h"
#include "dfs/client/file_system.h"

namespace tusk::sql::files {

// The keys and values of a path's partition directories, from left to right. nullopt is NULL.
using PartitionValues = std::vector<std::pair<std::string, std::optional<std::string>>>;
PartitionValues PartitionValuesOf(std::string_view path);

struct ListedFile {
  dfs::FileStatus status;
  PartitionValues partition{};
};

// Returns the files in the order of their paths, or none if the location does not exist. Unless `follow_symlinks`, a symbolic link
// is kPermissionDenied.
Result<std::vector<ListedFile>> ListDataFiles(dfs::FileSystem& fs, const std::string& location, bool follow_symlinks = true);

// Returns a location for each alternative in braces. A name without wildcards loses its escapes. As in a job's input, braces and
// backslashes stand for themselves if a file or directory has that name.
Result<std::vector<std::string>> ExpandLocation(dfs::FileSystem& fs, const std::string& location);

// Says whether the location has a wildcard. Braces are none.
bool IsGlobPattern(std::string_view location);

}  // namespace tusk::sql::files
