// Finds output that a stream has committed and that a sink may not have taken yet. Only the progress log holds such records.
//
// Errors: of the file system; kNotFound: a running stream has just deleted a file of its log. Thread: any; blocks.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "mapreduce/datastream/checkpoint/log_files.h"

namespace tusk::stream {

// A log of the first version has only this name for each sink.
inline constexpr std::string_view kUndescribedSink = "output";

// Returns the sink's kind and options, as TextOf writes them. The result is empty if the program does not have the sink.
std::string DescribeSink(const std::vector<OperatorName>& program, const std::string& stream_folder, uint32_t node);
// Returns nothing unless the description is that of a sink of files.
std::optional<std::string> FolderOfSink(std::string_view description);

// Returns the description of a sink that is not known to have all its records up to `batch`, or nothing if all sinks have them.
Result<std::optional<std::string>> FindPendingSink(StreamFiles* files, const std::string& stream_folder, const LogFiles& log,
                                                   uint64_t batch);

}  // namespace tusk::stream
