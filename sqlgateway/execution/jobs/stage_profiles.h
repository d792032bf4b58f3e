// The profile of a query that runs as a job. Each task writes the profile of its fragment to a file in the query's directory, and the
// worker adds these up for each fragment. Nothing is written unless the worker's thread is recording (engine/query_profile.h).
//
// Errors: those of the query. A profile that cannot be written or read is missing from the sums, and `tasks_reported` shows that.
// Thread: the caller's.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "sqlgateway/execution/jobs/batch.h"

namespace tusk::sql::jobs {

// The job's argument that names the directory for these files.
inline constexpr std::string_view kProfileArgument = "profile";

// Runs the job. `folder` is that of the query.
Status RunWithProfile(dfs::FileSystem& files, const BatchPlan& plan, const std::string& folder, mr::JobDescription job,
                      const std::function<Status(mr::JobDescription)>& run);
// Tells RunWithProfile the id of the job that it runs.
void NoteProfiledJob(const std::string& id);

// Runs a fragment in a task. `folder` is the value of kProfileArgument, and may be empty.
Status ProfileTask(dfs::FileSystem& files, const std::string& folder, uint32_t fragment, uint32_t task,
                   const std::string& attempt, const std::function<Status()>& run);

}  // namespace tusk::sql::jobs
