// Runs the batches of a backup or a restore as a job, or in this process.
//
// Thread: RunTransfer blocks; the program as JobProgram.
#pragma once

#include <vector>

#include "cluster/backup/full/context.h"
#include "cluster/backup/full/transfer.h"
#include "mapreduce/distcp/work_job.h"

namespace tusk::cluster::backup {

class TransferProgram final : public mr::distcp::WorkProgram {
  Result<std::string> Work(mr::MapRun& run, const std::shared_ptr<dfs::FileSystem>& own, std::string_view list) const override;
};

// Returns a result for each batch.
Result<std::vector<BatchResult>> RunTransfer(const Context& context, BackupId id, Direction direction,
                                             std::vector<Batch> batches);

}  // namespace tusk::cluster::backup
