// All JobTrackers, as one TaskTracker sees them: a Reporter for each, so that one that hangs delays no other, and a client that
// follows the leader. Masters that are added to the group later are learned from the replies to heartbeats.
//
// Thread: tasktracker loop.
// Owner:  TaskTracker; its TaskGroup owns the reporting coroutines.
#pragma once

#include <map>
#include <memory>
#include <vector>

#include "common/rpc/leader_client.h"
#include "common/runtime/task_group.h"
#include "mapreduce/tasktracker/reporter.h"

namespace tusk::mr::tasktracker {

class JobTrackers {
 public:
  JobTrackers(std::vector<net::Endpoint> configured, TaskGroup& tasks, rpc::Client& client);

  // Begins to report. The context's functions but `forget` and `disks` are set here.
  void Start(Reporter::Context context);
  // Begins no further report.
  void Stop();
  // An attempt has ended, which the leader is told at once.
  void News();
  // There is a new leader, which may be any of them.
  void ReportToAll();

  const rpc::LeaderClient& leader() const { return leader_; }
  // Returns ok if the last report to the leader has succeeded, and otherwise what is wrong.
  Status contact() const;
  bool registered() const;

 private:
  void Learn(const std::vector<net::Endpoint>& members);

  const std::vector<net::Endpoint> configured_;
  TaskGroup& tasks_;
  const rpc::LeaderClient leader_;
  std::unique_ptr<const Reporter::Context> context_;
  std::map<net::Endpoint, std::shared_ptr<Reporter>> reporters_;
  bool stopped_ = false;
};

}  // namespace tusk::mr::tasktracker
