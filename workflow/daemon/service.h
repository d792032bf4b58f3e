// The scheduler's requests. Each is answered by the leader, when all that the answer depends on is committed.
//
// On a secured cluster, every user may list the flows. Anything else is for a flow's owner and for administrators.
// Thread: the loop.
#pragma once

#include <functional>
#include <string>

#include "common/metadata/space_watch.h"
#include "common/rpc/server.h"
#include "mapreduce/client/job_access.h"
#include "workflow/daemon/flow_master.h"
#include "workflow/protocol/scheduler.capnp.h"

namespace tusk::flow {

class Service {
 public:
  // `requests` is a pool of its own, so that steps which wait out an outage hold up no request.
  Service(FlowMaster& master, mr::JobAccess& access, WorkerPool& requests, const metadata::SpaceWatch& space)
      : master_(master), access_(access), requests_(requests), space_(space) {}
  void AddMethods(rpc::Server& server);

 private:
  using Operation = std::function<Status(Scheduler& scheduler, int64_t now_ms)>;
  // Runs the operation if the caller may use `flow`, which may also be empty or unknown.
  Task<Status> Serve(std::string caller, std::string flow, Operation operation);
  Task<Status> Add(const rpc::CallContext& call, wire::AddRequest::Reader request, wire::AddReply::Builder reply);
  Status Change(Scheduler& scheduler, int64_t now_ms, wire::ChangeRequest::Reader request, wire::ChangeReply::Builder reply);
  Task<Status> CheckAdministrator(std::string caller, std::string action);
  Task<Status> Give(std::string caller, wire::ChangeRequest::Reader request, wire::ChangeReply::Builder reply);
  Task<Status> Export(std::string caller, bool with_flows, wire::ExportReply::Builder reply);
  Task<Status> ListChangedInputs(std::string caller, RunKey key, wire::ChangedInputsReply::Builder reply);

  FlowMaster& master_;
  mr::JobAccess& access_;
  WorkerPool& requests_;
  const metadata::SpaceWatch& space_;
};

}  // namespace tusk::flow
