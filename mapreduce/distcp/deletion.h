// Deletes what only the target has (-delete), and finds temporary files.
//
// The caller must have listed both sides completely and copied without a failure. A listing takes time, and a file that is
// renamed meanwhile may be on none of its pages, so each source is also asked for each path before anything is deleted.
// Thread: any; calls block.
#pragma once

#include <string>
#include <vector>

#include "mapreduce/distcp/survey.h"
#include "mapreduce/distcp/work.h"

namespace tusk::mr::distcp {

// Refuses to go on if a source directory is inside the target, or a source file would be deleted. Files are recognized by their inode
// and time, because a symlink or a second address of the cluster can give a source another path. `extra` is Plan::extra.
Status CheckSourcesSurvive(Store& from, const Survey& survey, const std::vector<std::string>& extra);

// Returns the deleted paths. They go to the trash where there is one.
Result<std::vector<std::string>> DeleteExtra(const CopyRequest& request, const Survey& survey,
                                             const std::vector<std::string>& extra);

// Lists the directories of these items, and returns the temporary files that copies of them have left.
Result<std::vector<std::string>> FindLeftovers(Store& to, const std::vector<WorkItem>& items);

}  // namespace tusk::mr::distcp
