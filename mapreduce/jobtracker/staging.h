// The JobTracker's part of the staging directory (mapreduce/client/staging_layout.h). Thread: any; calls block.
#pragma once

#include <functional>
#include <string>

#include "dfs/client/file_system.h"

namespace tusk::mr::jobtracker {

// Creates the directory and its shared subdirectories so that everybody may write to them. If a user's client has re-created
// them after a deletion, the JobTracker becomes their owner again.
// kFailedPrecondition: something else has the name, and is left as it is. That is a symbolic link, a private directory of
// another user, or a directory of another user that has other contents than staged files.
Status OpenStagingToAll(dfs::FileSystem& fs, const std::string& staging);

// Checks with one request that the directory was not deleted since OpenStagingToAll.
bool IsStagingIntact(dfs::FileSystem& fs, const std::string& staging);

// Calls `is_abandoned` for the directory of each job, and deletes those for which it holds, if they are empty. Failures are left to the next call.
void DeleteAbandonedJobDirectories(dfs::FileSystem& fs, const std::string& staging,
                                   const std::function<bool(const std::string& job)>& is_abandoned);

// Deletes the directories of an ended job's attempts, and then the job's directory if it has nothing else. Failures are left to the
// next call.
void DeleteLeftAttempts(dfs::FileSystem& fs, const std::string& staging, const std::string& job);

}  // namespace tusk::mr::jobtracker
