// Runs the maps of a copy as a MapReduce job, or in this process.
//
// Each map's input is a work list in the submitter's staging directory, and its output is the results. Maps change the target
// directly, so speculative execution is off.
// Thread: the runners block the caller; RunMap as JobProgram.
#pragma once

#include <memory>
#include <string>

#include "mapreduce/distcp/copy.h"
#include "mapreduce/task/job_program.h"

namespace tusk::mr::distcp {

class DistCpProgram final : public JobProgram {
 public:
  ProgramTraits traits() const override;
  Status RunMap(MapRun& run) const override;
  Status RunReduce(ReduceRun& run) const override;
};

// `header` is a work list without items.
Result<MapResults> RunMapsAsJob(const config::Config& config, const std::shared_ptr<dfs::FileSystem>& fs, const Options& options,
                                const WorkList& header, std::vector<std::vector<WorkItem>> maps);

Result<MapResults> RunMapsLocally(const CopyRequest& request, std::vector<std::vector<WorkItem>> maps);

}  // namespace tusk::mr::distcp
