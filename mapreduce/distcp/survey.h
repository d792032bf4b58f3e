// Finds out what the source and the target have, before any file is copied.
//
// Errors: a directory of the target that cannot be listed is an error. One of the source is a Failure in the result.
// Thread: any; calls block.
#pragma once

#include <string>
#include <vector>

#include "mapreduce/distcp/filters.h"
#include "mapreduce/distcp/listing.h"
#include "mapreduce/distcp/options.h"

namespace tusk::mr::distcp {

// A copy whose paths are resolved.
struct CopyRequest {
  Store& from;
  Store& to;
  // Absolute paths or globs.
  std::vector<std::string> sources;
  std::string target;
  // Where -atomic prepares the target. If it is empty, that is beside the target.
  std::string atomic_directory;
  const Options& options;
  Filters filters = {};
};

struct Survey {
  // The sources, with their keys.
  std::vector<std::pair<std::string, FileStatus>> roots;
  Listing source;
  Tree target;
};

Result<Survey> SurveyTrees(const CopyRequest& request, const ListingOptions& listing);

// For -diff: renames and deletes in the target, and returns only the parts that may still differ, with their directories.
Result<Survey> SurveySnapshotChanges(const CopyRequest& request, const ListingOptions& listing);

// Returns no value if the path does not exist.
Result<std::optional<FileStatus>> IfExists(Result<FileStatus> file);

}  // namespace tusk::mr::distcp
