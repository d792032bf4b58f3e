// The TaskTracker's methods: the JobTracker's commands, and the umbilical of the task processes on this node. What tasks ask of
// the JobTracker is passed on, and waits while the JobTracker is away: tasks live through its restart.
//
// Fencing: a command with a lower epoch than one seen before is refused with kStaleEpoch, and so is a commit grant.
// Thread:  tasktracker loop. Owner: TaskTracker.
#pragma once

#include <functional>

#include "common/rpc/client.h"
#include "common/rpc/server.h"
#include "mapreduce/protocol/jobtracker.capnp.h"
#include "mapreduce/protocol/tasktracker.capnp.h"
#include "mapreduce/tasktracker/task_disks.h"

namespace tusk::mr::tasktracker {

class Service {
 public:
  struct Listener {
    // An attempt has ended, or has been launched.
    std::function<void()> news, launched;
    std::function<Task<void>(AttemptId id, std::string message)> fail;
    std::function<Task<Status>(std::string job)> forget;
  };
  Service(const JobTrackers& jobtrackers, EpochFence& fence, AttemptTable& table, TaskDisks& disks, const Clock& clock,
          Listener listener);
  void AddTo(rpc::Server& server);

 private:
  void AddCommands(rpc::Server& server);
  void AddUmbilical(rpc::Server& server);
  Status CheckTask(const rpc::CallContext& call, const std::string& job) const;
  Task<Status> CanCommit(TimePoint deadline, wire::CanCommitRequest::Reader request, wire::CanCommitReply::Builder reply);
  Task<Status> MapEvents(TimePoint deadline, wire::MapEventsRequest::Reader request, wire::MapEventsReply::Builder reply);
  Task<Status> FetchFailed(TimePoint deadline, wire::FetchFailedRequest::Reader request);
  rpc::CallOptions PassOn(TimePoint deadline) const;

  const JobTrackers& jobtrackers_;
  EpochFence& fence_;
  AttemptTable& table_;
  TaskDisks& disks_;
  const Clock& clock_;
  const Listener listener_;
};

}  // namespace tusk::mr::tasktracker
