// Runs the maps of a copy as a MapReduce job, or in this process.
//
// Thread: the runners block the caller; RunMap as JobProgram.
#pragma once

#include <memory>
#include <string>

#include "mapreduce/distcp/copy.h"
#include "mapreduce/distcp/work_job.h"

namespace tusk::mr::distcp {

class DistCpProgram final : public WorkProgram {
  Result<std::string> Work(MapRun& run, const std::shared_ptr<dfs::FileSystem>& own, std::string_view bytes) const override;
};

// `header` is a work list without items.
Result<MapResults> RunMapsAsJob(const config::Config& config, const std::shared_ptr<dfs::FileSystem>& fs, const Options& options,
                                const WorkList& header, std::vector<std::vector<WorkItem>> maps);

Result<MapResults> RunMapsLocally(const CopyRequest& request, std::vector<std::vector<WorkItem>> maps);

}  // namespace tusk::mr::distcp
