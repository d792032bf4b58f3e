// The decisions of a copy: where sources land, what is copied and deleted, and which map does what. The rules for landing,
// skipping and deleting are those of Hadoop's DistCp.
//
// Thread: pure functions.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "mapreduce/distcp/tree.h"
#include "mapreduce/distcp/work.h"

namespace tusk::mr::distcp {

// Returns each source with its key (tree.h). `target` has no value if it does not exist.
Result<std::vector<std::pair<std::string, FileStatus>>> PlaceSources(std::vector<FileStatus> sources,
                                                                     const std::optional<FileStatus>& target,
                                                                     const Options& options);

Action ChooseAction(const FileStatus& source, const FileStatus& target, const Options& options);

struct PlannedDirectory {
  std::string key;
  FileStatus source;
  bool exists = false;
  bool gets_attributes = true;
};

struct Plan {
  std::vector<PlannedDirectory> directories;
  std::vector<WorkItem> items;
  // Places where one side has a directory and the other has none. Neither is replaced by the other.
  std::vector<Failure> conflicts;
  // The keys of the files and whole trees that only the target has.
  std::vector<std::string> extra;
  // The paths of temporary files that an interrupted copy of these sources has left.
  std::vector<std::string> leftovers;
};

struct PlanInput {
  const Tree& source;
  const Tree& target;
  std::string target_root;
  // These say whether -filters matches a path of the source, and one of the target.
  std::function<bool(const std::string&)> source_is_excluded, target_is_excluded;
};

Plan MakePlan(const PlanInput& input, const Options& options);

// Returns the chunks of a file that is to be copied, or the item itself if it is not split.
std::vector<WorkItem> SplitIntoChunks(const WorkItem& item, const CopyOptions& options);

// Estimates the time of an item, in bytes that could be copied instead.
uint64_t CostOf(const WorkItem& item);

// Returns the indexes of each map's items. Small copies get fewer maps than `max_maps`.
std::vector<std::vector<size_t>> AssignToMaps(const std::vector<WorkItem>& items, size_t max_maps);

}  // namespace tusk::mr::distcp
