// Gives a copy the attributes of its source, as far as -p names them. Any -p includes the ETag and metadata of an S3 object.
//
// Thread: any; calls block.
#pragma once

#include <string>

#include "mapreduce/distcp/options.h"
#include "mapreduce/distcp/verify.h"

namespace tusk::mr::distcp {

// What is known of the bytes of a target. A file that has not just been written is read before it gets an object's ETag.
struct TargetBytes {
  bool are_just_written = false;
  Meter meter = [](uint64_t) { return OkStatus(); };
};

// Changes only what differs, and returns the names of those attributes, separated by commas. With options.compare_only it
// changes nothing. A file's block size can only be compared. Extended attributes that only the target has stay, as in Hadoop.
Result<std::string> SyncAttributes(Store& from, const FileStatus& source, Store& to, const std::string& path,
                                   const CopyOptions& options, const TargetBytes& bytes = {});

// Returns how the copy of a file is created. If its permission is preserved, nobody else may read it until that is set.
dfs::CreateOptions CreateOptionsFor(const FileStatus& source, const CopyOptions& options);
// The same for a directory, which its owner must be able to fill.
dfs::NewMode DirectoryModeFor(const FileStatus& source, const CopyOptions& options);

}  // namespace tusk::mr::distcp
