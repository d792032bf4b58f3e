// Runs the batches of a backup or a restore as a job, or in this process.
//
// Thread: Transfer::Run blocks; the program as JobProgram.
#pragma once

#include <vector>

#include "cluster/backup/full/context.h"
#include "cluster/backup/full/transfer.h"
#include "common/cli/progress.h"
#include "mapreduce/distcp/work_job.h"

namespace tusk::cluster::backup {

class TransferProgram final : public mr::distcp::WorkProgram {
  Result<std::string> Work(mr::MapRun& run, const std::shared_ptr<dfs::FileSystem>& own, std::string_view list) const override;
};

// It shows the progress of all its runs together.
class Transfer {
 public:
  // `total_bytes` is 0 if it is not known.
  Transfer(const Context& context, BackupId id, Direction direction, uint64_t total_bytes);
  // Returns a result for each batch.
  Result<std::vector<BatchResult>> Run(std::span<const Batch> batches);
  cli::Progress& progress() { return progress_; }

 private:
  Result<std::vector<BatchResult>> RunAsJob(std::span<const Batch> batches);

  const Context& context_;
  const BackupId id_;
  const Direction direction_;
  const bool is_job_;
  cli::Progress progress_;
};

}  // namespace tusk::cluster::backup
