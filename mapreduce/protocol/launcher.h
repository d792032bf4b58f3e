// A launcher is a job of one task that runs a step of a workflow, and mostly waits for the jobs and queries that it starts.
//
// Thread: constants.
#pragma once

#include <string_view>

namespace tusk::mr {

// A job with this argument needs a free slot to start, but holds none. Launchers could otherwise take all slots, and wait for ever.
inline constexpr std::string_view kLauncherArgument = "tusk.launcher";
// The task of a job with this argument does not end by itself, and can go on elsewhere, so a drain moves it like a stream's.
inline constexpr std::string_view kMovableArgument = "tusk.movable";
// A launcher's task counts this if its step has failed. The job's output, which has the reason, is published, and then the job fails.
inline constexpr const char* kFailedStepsCounter = "FAILED_STEPS";

// If this variable names a DFS directory, a client creates an entry there with the name of each submission's token, before it submits.
inline constexpr const char* kSubmissionsVariable = "TUSK_JOB_SUBMISSIONS";
// This variable has a line for each output directory that a job of an earlier attempt of the step has published.
inline constexpr const char* kPublishedOutputsVariable = "TUSK_JOB_OUTPUTS";

}  // namespace tusk::mr
