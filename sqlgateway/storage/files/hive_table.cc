#include "sqlgateway/storage/files/hive_table.h"

#include <algorithm>
#include <map>

#include "common/base/try.h"
#include "common/text/ascii.h"

namespace tusk::sql::files {
namespace {

// Returns the beginning of a path below the table's location that names a partition, or nothing if it names none.
std::optional<std::string> HivePartitionOf(std::string_view path, const std::vector<std::string>& columns) {
  size_t begin = 0;
  for (const std::string& column : columns) {
    const size_t slash = path.find('/', begin);
    if (slash == path.npos || !IsPartitionDirectoryOf(column, path.substr(begin, slash - begin))) return std::nullopt;
    begin = slash + 1;
  }
  return std::string(path.substr(0, begin));
}

}  // namespace

bool IsHiveTable(const OptionList& options) {
  return std::ranges::any_of(options, [](const auto& option) { return option.first == kHiveTableOption; });
}

bool IsPartitionDirectoryOf(std::string_view column, std::string_view name) {
  return text::StartsWithIgnoreCase(name, column) && name.substr(column.size()).starts_with('=');
}

Result<std::vector<ListedFile>> ListHiveTable(dfs::FileSystem& fs, const std::string& location, const OptionList& options,
                                              const std::vector<std::string>& partition_columns, bool follow_symlinks) {
  if (partition_columns.empty()) return ListDataFiles(fs, location + "/**", follow_symlinks);
  std::map<std::string, std::string> moved;
  for (const auto& [name, value] : options) {
    if (name.starts_with(kHivePartitionPrefix)) moved[name.substr(kHivePartitionPrefix.size()) + "/"] = value;
  }
  std::vector<ListedFile> files;
  TUSK_ASSIGN(std::vector<ListedFile> found, ListDataFiles(fs, location, follow_symlinks));
  for (ListedFile& file : found) {
    const std::string_view path = file.status.path;
    const auto partition = HivePartitionOf(path.substr(std::min(location.size() + 1, path.size())), partition_columns);
    if (partition && !moved.contains(*partition)) files.push_back({std::move(file.status), PartitionValuesOf(*partition)});
  }
  for (const auto& [partition, elsewhere] : moved) {
    if (elsewhere.empty()) continue;
    TUSK_ASSIGN(found, ListDataFiles(fs, elsewhere + "/**", follow_symlinks));
    for (ListedFile& file : found) files.push_back({std::move(file.status), PartitionValuesOf(partition)});
  }
  std::ranges::stable_sort(files, {}, [](const ListedFile& file) -> const std::string& { return file.status.path; });
  return files;
}

}  // namespace tusk::sql::files
