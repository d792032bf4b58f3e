// One simulated history of a cluster with stripes.
//
// Files are written and get a policy. Each round then has work amid faults, of which the loss budget's destroy data, and ends when
// the audit of the disks passes. A later round may begin with an outage, during which every file must be readable, and the
// reported safety must be true. The last round deletes everything or removes all policies.
//
// Thread: the first thread of the simulation calls Run. Owner: the run.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "tests/faults/simulation/operator.h"
#include "tests/faults/simulation/stripes/loss_budget.h"
#include "tests/faults/simulation/stripes/owed_files.h"
#include "tests/faults/simulation/stripes/stripe_cluster.h"
#include "tests/faults/simulation/stripes/stripe_workload.h"

namespace tusk::sim {

class StripeHistory {
 public:
  explicit StripeHistory(uint64_t seed);

  // Returns what was broken, or nothing.
  std::string Run();
  // How many stripes have passed an audit.
  uint64_t audited_stripes() const { return audited_stripes_; }

 private:
  Status Drive();
  Status Prepare();
  void RewriteBeforeCommit();
  Status SetClockAheadOnce();
  Status Outage();
  Status WatchReportedSafety();
  // Runs `work` on the worker's machine amid so many faults, and waits until the cluster has healed.
  Status Round(std::function<Status()> work, uint64_t faults);
  Status WorkAWhile();
  void StartWorker(std::function<Status()> work);
  void AwaitWorker();
  void ReadAmidFaults(Random random);
  void StartOperator();
  void Strike();
  void AskForFullReports();
  Status CheckHealed();
  Status AwaitHealing();
  // Reads all files side by side, once. No read may fail.
  Status ReadEverything();
  void Pause(uint64_t most_heartbeats);
  void Fail(const std::string& broken);

  const StripePlan plan_;
  Random random_;
  StripeCluster cluster_;
  LossBudget losses_;
  OwedFiles owed_;
  Operator operator_;
  std::unique_ptr<StripeWorkload> workload_;
  std::shared_ptr<dfs::FileSystem> fs_;  // the auditor's
  std::shared_ptr<dfs::Admin> admin_;
  bool is_working_ = false;
  bool has_faults_ = false;
  bool is_over_ = false;
  uint64_t audited_stripes_ = 0;
  std::string doing_;
  std::string failure_;
};

}  // namespace tusk::sim
