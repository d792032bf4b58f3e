#include "mapreduce/tasktracker/service.h"

#include <algorithm>

#include "common/base/try.h"
#include "mapreduce/protocol/methods.h"

namespace tusk::mr::tasktracker {
namespace {

using std::chrono::milliseconds;
constexpr milliseconds kAnswerMargin{200};  // for the way back to the task
constexpr milliseconds kShortest{100};

std::string Str(capnp::Text::Reader text) { return {text.cStr(), text.size()}; }

Counters CountersOf(capnp::List<wire::Counter>::Reader from) {
  Counters counters;
  counters.reserve(from.size());
  for (auto counter : from) counters.emplace_back(Str(counter.getName()), counter.getValue());
  return counters;
}

Output OutputOf(wire::TaskOutput::Reader from) {
  Output output{Str(from.getFile()), Str(from.getName()), from.getRecords(), from.getBytes(), {}};
  for (uint64_t bytes : from.getPartitionBytes()) output.partition_bytes.push_back(bytes);
  output.digest = from.getDigest();
  output.hot = HotFromWire(from);
  for (auto named : from.getNamed()) output.named.emplace_back(Str(named.getFile()), Str(named.getName()));
  return output;
}

}  // namespace

Service::Service(const JobTrackers& jobtrackers, EpochFence& fence, AttemptTable& table, TaskDisks& disks, const Clock& clock,
                 Listener listener)
    : jobtrackers_(jobtrackers), fence_(fence), table_(table), disks_(disks), clock_(clock), listener_(std::move(listener)) {}

void Service::AddTo(rpc::Server& server) {
  AddCommands(server);
  AddUmbilical(server);
}

void Service::AddCommands(rpc::Server& server) {
  server.Handle(kLaunch, [this](const rpc::CallContext&, auto request, auto) -> Task<Status> {
    const Status obeyed = co_await fence_.Obey(request.getEpoch());
    TUSK_CO_TRY(obeyed);
    for (auto wire_id : request.getAttempts()) {
      TUSK_CO_ASSIGN(const AttemptId id, FromWire(wire_id));
      if (table_.Launch(id, clock_.Now())) disks_.Launch(id);
    }
    listener_.launched();
    co_return OkStatus();
  });
  server.Handle(kKillAttempt, [this](const rpc::CallContext&, auto request, auto) -> Task<Status> {
    const Status obeyed = co_await fence_.Obey(request.getEpoch());
    TUSK_CO_TRY(obeyed);
    TUSK_CO_ASSIGN(const AttemptId id, FromWire(request.getAttempt()));
    disks_.Kill(id, Str(request.getReason()));
    co_return OkStatus();
  });
  server.Handle(kForgetJob, [this](const rpc::CallContext&, auto request, auto) -> Task<Status> {
    const Status obeyed = co_await fence_.Obey(request.getEpoch());
    TUSK_CO_TRY(obeyed);
    const std::string job = Str(request.getJob());
    if (!IsJobId(job)) co_return InvalidArgument("\"" + job.substr(0, 100) + "\" is not a job id");
    co_return co_await listener_.forget(job);
  });
}

// Where peers prove who they are, tasks are spoken for by processes of their job's user.
Status Service::CheckTask(const rpc::CallContext& call, const std::string& job) const {
  if (call.identity == nullptr || call.identity->daemon() || call.identity->user == disks_.UserOf(job)) return OkStatus();
  return {Code::kPermissionDenied, call.identity->user + " has no job " + job.substr(0, 100) + " on this TaskTracker"};
}

void Service::AddUmbilical(rpc::Server& server) {
  server.Handle(kProgress, [this](const rpc::CallContext& call, auto request, auto reply) -> Task<Status> {
    TUSK_CO_ASSIGN(const AttemptId id, FromWire(request.getAttempt()));
    TUSK_CO_TRY(CheckTask(call, id.task.job));
    reply.setKill(!table_.Progress(id, request.getProgress(), CountersOf(request.getCounters()), clock_.Now()));
    co_return OkStatus();
  });
  server.Handle(kTaskDone, [this](const rpc::CallContext& call, auto request, auto) -> Task<Status> {
    TUSK_CO_ASSIGN(const AttemptId id, FromWire(request.getAttempt()));
    TUSK_CO_TRY(CheckTask(call, id.task.job));
    const auto output = request.getOutput();
    TUSK_CO_TRY(table_.Done(id, OutputOf(output), CountersOf(request.getCounters())));
    if (output.getPack() != 0) disks_.SetPacked(id, output.getPack(), output.getBegin());
    listener_.news();
    co_return OkStatus();
  });
  server.Handle(kTaskFailed, [this](const rpc::CallContext& call, auto request, auto) -> Task<Status> {
    TUSK_CO_ASSIGN(const AttemptId id, FromWire(request.getAttempt()));
    TUSK_CO_TRY(CheckTask(call, id.task.job));
    co_await listener_.fail(id, Str(request.getMessage()));
    co_return OkStatus();
  });
  // The JobTracker trusts these three, because they reach it from a daemon.
  server.Handle(kCanCommit, [this](const rpc::CallContext& call, auto request, auto reply) -> Task<Status> {
    TUSK_CO_TRY(CheckTask(call, Str(request.getAttempt().getJob())));
    co_return co_await CanCommit(call.deadline, request, reply);
  });
  server.Handle(kMapEvents, [this](const rpc::CallContext& call, auto request, auto reply) -> Task<Status> {
    TUSK_CO_TRY(CheckTask(call, Str(request.getJob())));
    co_return co_await MapEvents(call.deadline, request, reply);
  });
  server.Handle(kFetchFailed, [this](const rpc::CallContext& call, auto request, auto) -> Task<Status> {
    TUSK_CO_TRY(CheckTask(call, Str(request.getReducer().getJob())));
    TUSK_CO_TRY(CheckTask(call, Str(request.getMap().getJob())));
    co_return co_await FetchFailed(call.deadline, request);
  });
}

rpc::CallOptions Service::PassOn(TimePoint deadline) const {
  rpc::CallOptions options;
  options.deadline = std::max(kShortest, std::chrono::duration_cast<milliseconds>(deadline - clock_.Now()) - kAnswerMargin);
  options.wait_until_ready = true;
  return options;
}

Task<Status> Service::CanCommit(TimePoint deadline, wire::CanCommitRequest::Reader request, wire::CanCommitReply::Builder reply) {
  TUSK_CO_ASSIGN(const AttemptId id, FromWire(request.getAttempt()));
  const Attempt* attempt = table_.Find(id);
  if (attempt == nullptr || HasEnded(attempt->state)) {
    reply.setGranted(false);
    co_return OkStatus();
  }
  table_.CommitAsked(id, clock_.Now());
  const auto answer = co_await jobtrackers_.leader().Call(
      kCanCommit, [&id](auto to) { ToWire(id, to.initAttempt()); }, PassOn(deadline));
  TUSK_CO_TRY(answer.status());
  if ((*answer)->getEpoch() != 0) {
    const Status obeyed = co_await fence_.Obey((*answer)->getEpoch());
    // The task asks again.
    if (!obeyed.ok()) co_return Unavailable("the JobTracker's answer does not count: " + obeyed.message());
  }
  attempt = table_.Find(id);
  const bool granted = (*answer)->getGranted() && attempt != nullptr && !HasEnded(attempt->state);
  if (!granted) table_.CommitRefused(id);
  reply.setGranted(granted);
  co_return OkStatus();
}

Task<Status> Service::MapEvents(TimePoint deadline, wire::MapEventsRequest::Reader request, wire::MapEventsReply::Builder reply) {
  const std::string job = Str(request.getJob());
  if (!IsJobId(job)) co_return InvalidArgument("\"" + job.substr(0, 100) + "\" is not a job id");
  table_.TouchReduces(job, clock_.Now());
  const uint32_t from = request.getFrom(), reducer = request.getReducer();
  rpc::CallOptions options = PassOn(deadline);
  // Answered, with nothing, before the task gives up.
  const uint32_t wait = std::min<uint32_t>(request.getWaitMs(), static_cast<uint32_t>(options.deadline.count() / 2));
  const auto answer = co_await jobtrackers_.leader().Call(
      kMapEvents,
      [&job, from, wait, reducer](auto to) {
        to.setJob(job);
        to.setFrom(from);
        to.setWaitMs(wait);
        to.setReducer(reducer);
      },
      options);
  table_.TouchReduces(job, clock_.Now());
  const Code code = answer.status().code();
  // The JobTracker is away, and was waited for: no events, for now.
  if (IsRetryable(code) || code == Code::kDeadlineExceeded) co_return OkStatus();
  TUSK_CO_TRY(answer.status());
  if ((*answer)->getEpoch() != 0) {
    // A former leader may still announce output that has been replaced. The task asks again.
    const Status obeyed = co_await fence_.Obey((*answer)->getEpoch());
    if (!obeyed.ok()) co_return Unavailable("the JobTracker's answer does not count: " + obeyed.message());
  }
  reply.setEvents((*answer)->getEvents());
  reply.setPartition((*answer)->getPartition());
  reply.setPart((*answer)->getPart());
  reply.setCuts((*answer)->getCuts());
  co_return OkStatus();
}

Task<Status> Service::FetchFailed(TimePoint deadline, wire::FetchFailedRequest::Reader request) {
  TUSK_CO_ASSIGN(const AttemptId reducer, FromWire(request.getReducer()));
  TUSK_CO_ASSIGN(const AttemptId map, FromWire(request.getMap()));
  const std::string message = Str(request.getMessage());
  const auto answer = co_await jobtrackers_.leader().Call(
      kFetchFailed,
      [&reducer, &map, &message](auto to) {
        ToWire(reducer, to.initReducer());
        ToWire(map, to.initMap());
        to.setMessage(message);
      },
      PassOn(deadline));
  co_return answer.status();
}

}  // namespace tusk::mr::tasktracker
