#include "sqlgateway/storage/tables/compact.h"

#include <algorithm>
#include <map>

namespace tusk::sql::tables {

std::vector<std::vector<std::string>> ChooseCompaction(const std::vector<DataFile>& files, uint64_t target_bytes) {
  std::map<std::map<std::string, std::optional<std::string>>, std::vector<const DataFile*>> partitions;
  for (const DataFile& file : files) {
    const bool is_clustered = file.path.find(kClusteredFileMark, file.path.rfind('/') + 1) != std::string::npos;
    if (file.size <= target_bytes / 2 && !is_clustered) partitions[file.partition].push_back(&file);
  }
  std::vector<std::vector<std::string>> groups;
  for (auto& [partition, small] : partitions) {
    std::ranges::stable_sort(small, {}, &DataFile::size);
    // From the smallest on: the next one joins while it is no larger than all before it together.
    for (size_t begin = 0; begin < small.size();) {
      uint64_t bytes = small[begin]->size;
      size_t end = begin + 1, worth = begin + 1;  // up to `worth` the largest has at least doubled
      for (; end < small.size() && bytes + small[end]->size <= target_bytes; ++end) {
        if (bytes >= small[end]->size) worth = end + 1;
        bytes += small[end]->size;
      }
      if (worth - begin >= 2) {
        auto& group = groups.emplace_back();
        for (size_t i = begin; i < worth; ++i) group.push_back(small[i]->path);
      }
      begin = worth;
    }
  }
  return groups;
}

}  // namespace tusk::sql::tables
