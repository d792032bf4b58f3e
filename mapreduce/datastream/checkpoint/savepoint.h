// Savepoints: the whole state of a stream in a folder of its own, which nobody deletes but the user.
//
//   _metadata      a head and commits as in a log, without what they gave out; the head once more at the end, when all is there
//   state-NUMBER   snapshots of the tasks
// Each commit of a log is a state to go on from, so a savepoint is a copy: the stream does nothing for it, and goes on meanwhile.
// Errors: kNotFound: there is no state, or no savepoint; kAlreadyExists: the folder has one; kFailedPrecondition: as match_operators.h.
// Thread: any; blocks.
#pragma once

#include <functional>
#include <string>

#include "mapreduce/datastream/checkpoint/progress_log.h"

namespace tusk::stream {

// Saves the state as of the last commit, and returns that commit's batch. A savepoint holds no output, so it is completed only
// when every sink has taken the records up to that batch. Until then `wait` is called between two checks; when it returns false,
// or is null, the savepoint is refused with kFailedPrecondition.
Result<uint64_t> WriteSavepoint(StreamFiles* files, const std::string& stream_folder, const std::string& path,
                                const std::function<bool()>& wait = nullptr);

// Returns whether the sinks have taken all that the stream has committed.
Result<bool> IsAllOutputDelivered(StreamFiles* files, const std::string& stream_folder);

// The stream in this folder, which does not run, goes on from there. What it had is gone.
Status BeginFromSavepoint(StreamFiles* files, const std::string& path, const std::string& stream_folder,
                          const std::vector<OperatorName>& operators, LostState lost);

// Whether a program would find its state in this folder, if there is any.
Status CheckProgram(StreamFiles* files, const std::string& stream_folder, const std::vector<OperatorName>& operators,
                    LostState lost);

}  // namespace tusk::stream
