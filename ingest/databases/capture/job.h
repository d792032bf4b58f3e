// The job of one subscription: a thread that follows its source with the privileges of its owner, and starts again after every
// error.
//
// Thread: the methods are for the thread that has made the job. Its destructor waits for the job's own thread.
#pragma once

#include <atomic>
#include <memory>
#include <string>
#include <thread>

#include "ingest/databases/capture/job_control.h"
#include "sqlgateway/execution/warehouse/warehouse.h"
#include "sqlgateway/storage/remote/subscription.h"

namespace tusk::databases::capture {

class Job {
 public:
  struct Options {
    sql::remote::Subscription subscription{};
    dfs::ClientOptions client{};
    // The spill folder is local, and the job's own.
    std::string warehouse{}, spill_folder{}, allowed_hosts{};
    // What the job shows until it knows better.
    sql::subscriptions::SubscriptionStatus status{};
  };

  explicit Job(Options options);
  ~Job();
  Job(const Job&) = delete;

  const sql::remote::Subscription& subscription() const { return options_.subscription; }
  JobControl& control() { return control_; }
  bool has_ended() const { return has_ended_; }

 private:
  void Run();
  // `worked_at` is set to the end of the last batch, if there was one.
  Status Follow(std::chrono::steady_clock::time_point* worked_at);

  const Options options_;
  JobControl control_;
  std::unique_ptr<sql::warehouse::Warehouse> warehouse_;
  std::atomic<bool> has_ended_ = false;
  int memory_doublings_ = 0;
  std::thread thread_;
};

}  // namespace tusk::databases::capture
