// A whole copy, as the client leads it: survey, plan, directories, the maps, joining of chunks, deletion, and last the
// directories' attributes, which all other steps would change.
//
// Errors: a file that fails is in the report, and the others are still copied. Nothing is deleted or committed then.
// Recovery: a run with -update continues an interrupted one. It skips finished files and chunks, and removes temporary files.
// Thread: any; the call blocks.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "mapreduce/distcp/survey.h"
#include "mapreduce/distcp/work.h"

namespace tusk::mr::distcp {

struct MapResults {
  // The results of each map, in the order of its items.
  std::vector<std::vector<WorkResult>> maps;
  // Whether an attempt has ended early, and may have left temporary files.
  bool was_interrupted = false;
};

// Runs DoWork for the items of each map, in a job or in this process.
using MapRunner = std::function<Result<MapResults>(std::vector<std::vector<WorkItem>>)>;

struct CopyObserver {
  // Gets numbers of listed entries, on any thread.
  std::function<void(size_t)> listed = nullptr;
  std::function<void()> listing_ended = nullptr;
  // Gets "copied", "appended", "skipped" or "deleted", and a path of the target.
  std::function<void(std::string_view, const std::string&)> file_done = nullptr;
};

struct CopyReport {
  uint64_t files_copied = 0, bytes_copied = 0, files_skipped = 0, paths_deleted = 0;
  std::vector<Failure> failures;
  // The findings of --compare: a path of the target, and how it differs.
  std::map<std::string, std::string> differences;
  // Says which step was left out because of the failures, if one was.
  std::string left_undone;
};

Result<CopyReport> RunCopy(const CopyRequest& request, const MapRunner& run_maps, const CopyObserver& observer);

}  // namespace tusk::mr::distcp
