// Finds output that a stream has committed and that a sink may not have taken yet. Only the progress log holds such records.
//
// Errors: of the file system; kNotFound: a running stream has just deleted a file of its log. Thread: any; blocks.
#pragma once

#include <optional>
#include <string>

#include "mapreduce/datastream/checkpoint/log_files.h"

namespace tusk::stream {

// Returns the description of a sink that is not known to have all its records up to `batch`, or nothing if all sinks have them.
Result<std::optional<std::string>> FindPendingSink(StreamFiles* files, const std::string& stream_folder, const LogFiles& log,
                                                   uint64_t batch);

}  // namespace tusk::stream
