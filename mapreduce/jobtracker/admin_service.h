// The leader's methods for operators: queues and drains. It also follows the NameNode's orders for DataNodes.
//
// Thread: jobtracker loop. Owner: Leadership.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "common/rpc/server.h"
#include "common/runtime/worker_pool.h"
#include "mapreduce/client/job_access.h"
#include "mapreduce/jobtracker/shell.h"
#include "mapreduce/protocol/jobtracker.capnp.h"

namespace tusk::mr::jobtracker {

class AdminService {
 public:
  // It blocks, and is called on the pool. It is empty if there is no NameNode to ask.
  using DataNodeSource = std::function<Result<std::vector<DataNodeState>>()>;

  AdminService(Shell& shell, WorkerPool& pool, JobAccess& access, DataNodeSource datanodes)
      : shell_(shell), pool_(pool), access_(access), datanodes_(std::move(datanodes)) {}

  Task<Status> Queues(const rpc::CallContext& call, wire::QueuesRequest::Reader request, wire::QueuesReply::Builder reply);
  Task<Status> Drain(const rpc::CallContext& call, wire::DrainRequest::Reader request, wire::DrainReply::Builder reply);
  Task<void> FollowDataNodesForever();

 private:
  Task<Status> CheckAdministrator(const rpc::CallContext& call, std::string action);
  Task<Status> FollowDataNodes();

  Shell& shell_;
  WorkerPool& pool_;
  JobAccess& access_;
  const DataNodeSource datanodes_;
};

}  // namespace tusk::mr::jobtracker
