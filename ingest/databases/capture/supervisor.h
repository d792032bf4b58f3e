// Runs a job for each enabled subscription that no other gateway has taken, and publishes the jobs' status.
//
// Errors: those of the file system. Thread: one.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "dfs/client/change_watch.h"
#include "ingest/databases/capture/job.h"
#include "sqlgateway/execution/warehouse/spill_folder.h"

namespace tusk::databases::capture {

class Supervisor {
 public:
  struct Options {
    dfs::ClientOptions client{};
    // `gateway` names this process in the status, also after a restart.
    std::string warehouse{}, allowed_hosts{}, gateway{};
    // How the process before this one has ended, if that was unexpected.
    std::string last_end{};
  };

  explicit Supervisor(Options options) : options_(std::move(options)) {}

  bool has_subscriptions() const { return !supervised_.empty() || !stopping_.empty(); }
  // Call it a few times a second.
  Status Supervise();

 private:
  struct Supervised {
    // It is null while another gateway runs the subscription.
    std::unique_ptr<Job> job{};
    sql::subscriptions::SubscriptionStatus published{};
    int64_t looked_ms = 0;
  };

  void StopJob(Supervised* supervised);
  // Starts or stops the job as the lease demands, and publishes its status.
  Status RenewStatus(const sql::remote::Subscription& subscription, Supervised* supervised);

  const Options options_;
  const sql::warehouse::SpillFolder spill_folder_;
  std::shared_ptr<dfs::FileSystem> files_;
  dfs::Watched<std::vector<sql::remote::Subscription>> listing_;
  uint64_t jobs_started_ = 0;
  // By the id of the subscription.
  std::map<std::string, Supervised> supervised_;
  std::vector<std::unique_ptr<Job>> stopping_;
};

}  // namespace tusk::databases::capture
