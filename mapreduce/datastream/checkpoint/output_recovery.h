// Delivers output that earlier drivers committed, and that the log does not know to have arrived.
//
// Records belong to the sink that the program had when they were committed, so a file is completed in its own directory even if
// the program now writes elsewhere. Only the bytes in a file prove that they have arrived.
//
// Durability: the files are closed on return. Recovery: it can be repeated after a failure at any point.
// Errors: kInvalidArgument: it cannot be known whether records have arrived, or their sink is gone.
// Thread: the driver's.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "mapreduce/datastream/checkpoint/progress_log.h"

namespace tusk::stream {

// Completes the files, and returns what the other sinks must be given again. `specs` are the outputs of the present program.
Result<std::vector<LogCommit>> RecoverOutputs(StreamFiles* files, const std::string& stream_folder, ProgressLog* log,
                                              const std::map<uint32_t, OutputSpec>& specs, LostState lost);

}  // namespace tusk::stream
