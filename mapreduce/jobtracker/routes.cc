#include "mapreduce/jobtracker/routes.h"

#include <tuple>
#include "common/base/try.h"
#include "mapreduce/jobtracker/journal_backup.h"
#include "mapreduce/protocol/methods.h"

namespace tusk::mr::jobtracker {
namespace {

// Returns a handler that calls this method of one of the current term's services.
template <class Owner, class Request, class Reply>
auto OnLeader(JobMaster& master, Task<Status> (Owner::*method)(const rpc::CallContext&, Request, Reply)) {
  return [&master, method](const rpc::CallContext& call, Request request, Reply reply) -> Task<Status> {
    const auto leadership = co_await master.ConfirmLeadership();
    TUSK_CO_TRY(leadership.status());
    Owner& owner = std::get<Owner&>(std::tie((*leadership)->service(), (*leadership)->admin()));
    const Status status = co_await (owner.*method)(call, request, reply);
    // That is a NameNode's refusal, whose address the client must not take for a JobTracker's.
    if (status.code() == Code::kNotLeader) co_return Unavailable(status.message());
    // After its term, a refusal may rest on what only that term knew.
    co_return !status.ok() && (*leadership)->shell().stopping() ? TermEnded() : status;
  };
}

}  // namespace

void AddJobTrackerMethods(rpc::Server& server, observe::Metrics& metrics, JobMaster& master, TrackerService& trackers) {
  using rpc::CallContext;
  const auto measured = [&](const auto& method, auto handler) {
    observe::Histogram& seconds = metrics.Histogram("tusk_jobtracker_request_seconds",
                                                    "Time from a request's arrival to its reply, but for those that wait.",
                                                    observe::LatencyBuckets(), {{"method", std::string(method.name)}});
    server.Handle(method, [&seconds, handler](const CallContext& call, auto request, auto reply) -> Task<Status> {
      const TimePoint begin = Clock::System().Now();
      Status status = co_await handler(call, request, reply);
      seconds.Observe(std::chrono::duration<double>(Clock::System().Now() - begin).count());
      co_return status;
    });
  };
  server.Handle(kJobStatus, OnLeader(master, &Service::JobStatus));
  server.Handle(rpc::ForDaemons(kMapEvents), OnLeader(master, &Service::MapEvents));
  measured(kSubmit, OnLeader(master, &Service::Submit));
  measured(kKillJob, OnLeader(master, &Service::KillJob));
  measured(kSetPriority, OnLeader(master, &Service::SetPriority));
  measured(kManageQueues, OnLeader(master, &AdminService::Queues));
  measured(kDrainTracker, OnLeader(master, &AdminService::Drain));
  measured(kJobRecord, OnLeader(master, &Service::JobRecord));
  measured(kListJobs, OnLeader(master, &Service::ListJobs));
  measured(kAttempts, OnLeader(master, &Service::Attempts));
  measured(kClusterStatus, OnLeader(master, &Service::ClusterStatus));
  measured(kGetJob, OnLeader(master, &Service::GetJob));
  measured(rpc::ForDaemons(kCanCommit), OnLeader(master, &Service::CanCommit));
  measured(rpc::ForDaemons(kFetchFailed), OnLeader(master, &Service::FetchFailed));
  measured(kTrackerRegister,
           [&trackers](const CallContext&, auto request, auto reply) { return trackers.Register(request, reply); });
  measured(kTrackerHeartbeat,
           [&trackers](const CallContext&, auto request, auto reply) { return trackers.Heartbeat(request, reply); });
  server.Handle(kBackUpJournal,
                [&master](const CallContext&, auto request, auto reply) { return master.SendBackupChunk(request, reply); });
}

}  // namespace tusk::mr::jobtracker
