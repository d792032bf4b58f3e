#include "workflow/daemon/service.h"

#include <utility>

#include "common/base/try.h"
#include "sqlgateway/values/protocol/settings.h"
#include "workflow/client/wire_values.h"
#include "workflow/core/explain.h"
#include "workflow/daemon/input_versions.h"
#include "workflow/daemon/old_runs.h"
#include "workflow/protocol/methods.h"

namespace tusk::flow {
namespace {

std::string CallerOf(const rpc::CallContext& call) { return call.identity == nullptr ? std::string() : call.identity->user; }

void FillSummary(const Scheduler& scheduler, const std::string& name, const FlowRecord& record, wire::Summary::Builder to) {
  to.setName(name);
  to.setOwner(record.owner);
  to.setFormat(record.sources.at(record.revision)->format);
  if (const auto flow = scheduler.Definition(name); flow.ok()) {
    to.setReadable(true);
    to.setTitle((*flow)->name);
    to.setSchedule((*flow)->options.schedule);
    to.setZone((*flow)->options.zone->name());
  }
  to.setPaused(record.paused);
  to.setScheduleKilled(record.schedule_killed);
  to.setTemporary(record.temporary);
  to.setAddedMs(record.added_ms);
  const std::optional<int64_t> next = scheduler.NextRunTime(name);
  to.setHasNextRun(next.has_value());
  to.setNextRunS(next.value_or(0));
  std::array<uint64_t, kRunStates> counts = record.forgotten;
  for (const auto& [time_s, run] : record.runs) ++counts[static_cast<size_t>(run.state)];
  to.setRuns({counts.data(), counts.size()});
  if (record.runs.empty()) return;
  const Run& run = record.runs.rbegin()->second;
  auto last = to.initLastRun();
  last.setTimeS(run.time_s);
  last.setNumber(run.number);
  last.setState(static_cast<uint8_t>(run.state));
  last.setCreatedMs(run.created_ms);
  last.setStartedMs(run.started_ms);
  last.setEndedMs(run.ended_ms);
}

Status FillStatus(const Scheduler& scheduler, wire::StatusRequest::Reader request, wire::StatusReply::Builder reply) {
  const std::string name = StringOf(request.getFlow());
  TUSK_ASSIGN(const FlowRecord* const record, scheduler.Find(name));
  FillSummary(scheduler, name, *record, reply.initSummary());
  reply.setDirectory(DirectoryOf(*record));
  State part{.last_id = scheduler.state().last_id};
  FlowRecord& copy = part.flows[name] = {.owner = record->owner,
                                         .revision = record->revision,
                                         .added_ms = record->added_ms,
                                         .paused = record->paused,
                                         .schedule_killed = record->schedule_killed,
                                         .temporary = record->temporary,
                                         .scheduled_until_s = record->scheduled_until_s,
                                         .runs_made = record->runs_made,
                                         .forgotten = record->forgotten,
                                         .forgotten_times = record->forgotten_times,
                                         .sources = record->sources};
  if (!request.getWithSources()) {
    for (auto& [revision, source] : copy.sources)
      source = std::make_shared<const FlowSource>(FlowSource{.format = source->format});
  }
  const auto span = request.getSpan();
  for (auto run = record->runs.lower_bound(span.getBeginS()); run != record->runs.end() && run->first < span.getEndS(); ++run)
    copy.runs.insert(*run);
  reply.setState(DataOf(part.Snapshot()));
  return OkStatus();
}

Status CheckTimes(int64_t begin_s, int64_t end_s) {
  const auto is_valid = [](int64_t time_s) { return time_s >= -kEndOfTime && time_s <= kEndOfTime; };
  return is_valid(begin_s) && is_valid(end_s) ? OkStatus() : InvalidArgument("a time of the request is beyond the year 9999");
}

}  // namespace

Task<Status> Service::Serve(std::string caller, std::string flow, Operation operation) {
  std::shared_ptr<Leadership> leadership;
  // The flow may get another owner while the NameNode is asked about the caller.
  for (std::string allowed_owner = caller;;) {
    auto confirmed = co_await master_.ConfirmLeadership();
    TUSK_CO_TRY(confirmed.status());
    leadership = *std::move(confirmed);
    const auto record = leadership->scheduler().state().flows.find(flow);
    if (caller.empty() || record == leadership->scheduler().state().flows.end() || record->second.owner == allowed_owner) break;
    allowed_owner = record->second.owner;
    const Status allowed = co_await requests_.Run([&] { return access_.Check(caller, allowed_owner, "use the flow " + flow); });
    TUSK_CO_TRY(allowed);
  }
  const Status result = operation(leadership->scheduler(), Clock::System().WallMillis());
  leadership->Pump();
  master_.Wake();
  const Status committed = co_await leadership->AwaitCommit();
  co_return committed.ok() ? result : committed;
}

Task<Status> Service::Add(const rpc::CallContext& call, wire::AddRequest::Reader request, wire::AddReply::Builder reply) {
  AddOptions options{.name = StringOf(request.getName()),
                     .owner = StringOf(request.getUser()),
                     .replace = request.getReplace(),
                     .paused = request.getPaused(),
                     .temporary = request.getTemporary(),
                     .without_schedule = request.getWithoutSchedule()};
  TUSK_CO_TRY(rpc::CheckUser(call, options.owner));
  TUSK_CO_TRY(net::CheckUserName(options.owner));
  TUSK_CO_TRY(CheckTimes(request.getRunAtS(), 0));
  TUSK_CO_TRY(space_.CheckRoom().WithContext("the scheduler accepts no new flows"));
  const FlowSource source{StringOf(request.getFormat()), StringOf(request.getMain()), PropertiesOf(request.getFiles()),
                          PropertiesOf(request.getProperties())};
  // A source that cannot be read takes none of the loop's time.
  const auto files = co_await requests_.Run([&]() -> Result<std::shared_ptr<dfs::FileSystem>> {
    TUSK_ASSIGN(const FlowPtr flow, master_.parts().reader(source));
    if (options.name.empty()) options.name = flow->name;
    return master_.parts().cluster.users.Find(options.owner);
  });
  TUSK_CO_TRY(files.status());
  const Operation add = [&](Scheduler& scheduler, int64_t now_ms) -> Status {
    const auto known = scheduler.state().flows.find(options.name);
    const bool exists = known != scheduler.state().flows.end();
    const bool has_run = exists && known->second.runs.contains(request.getRunAtS());
    // An administrator who replaces a flow does not make it run with an administrator's rights.
    if (exists && options.replace && known->second.owner != options.owner) {
      return FailedPrecondition("the flow " + options.name + " belongs to " + known->second.owner + ", who alone can replace it");
    }
    options.attachments[std::string(kDirectoryAttachment)] =
        exists ? DirectoryOf(known->second) : NewFlowDirectory(master_.parts(), **files, options.name);
    TUSK_ASSIGN(const std::string name, scheduler.Add(source, options, now_ms));
    reply.setName(name);
    if (!request.getStartsRun() || has_run) return OkStatus();
    const Status started = scheduler.StartRun({name, request.getRunAtS()}, {}, now_ms);
    if (!started.ok() && !exists) TUSK_TRY(scheduler.Remove(name));
    return started;
  };
  co_return co_await Serve("", "", add);
}

Status Service::Change(Scheduler& scheduler, int64_t now_ms, wire::ChangeRequest::Reader request,
                       wire::ChangeReply::Builder reply) {
  using Kind = wire::ChangeRequest::Kind;
  const std::string flow = StringOf(request.getFlow());
  const TimeSpan span{request.getSpan().getBeginS(), request.getSpan().getEndS()};
  TUSK_TRY(CheckTimes(span.begin_s, span.end_s));
  RerunOptions options{.failed_steps_only = request.getFailedStepsOnly(),
                       .properties = PropertiesOf(request.getProperties()),
                       .keeps_inputs = request.getKeepsInputs()};
  for (const auto step : request.getKeep()) options.keep.push_back(StringOf(step));
  const auto answer = [&](const Result<std::vector<int64_t>>& times) {
    if (times.ok()) reply.setTimesS({times->data(), times->size()});
    return times.status();
  };
  switch (request.getKind()) {
    case Kind::REMOVE: return scheduler.Remove(flow);
    case Kind::GIVE: return scheduler.Give(flow, StringOf(request.getOwner()));
    case Kind::PAUSE: return scheduler.Pause(flow, true);
    case Kind::RESUME: return scheduler.Pause(flow, false);
    case Kind::KILL_SCHEDULE: return scheduler.KillSchedule(flow);
    case Kind::KILL: return answer(scheduler.Kill(flow, span, now_ms));
    case Kind::START_RUN: return scheduler.StartRun({flow, span.begin_s}, options.properties, now_ms);
    case Kind::BACKFILL: return answer(scheduler.Backfill(flow, span, request.getAgain(), options.properties, now_ms));
    case Kind::RERUN: return scheduler.Rerun({flow, span.begin_s}, options, now_ms);
  }
  return Status(Code::kUnimplemented, "this scheduler is older than the command, and does not know its request");
}

Task<Status> Service::ListChangedInputs(std::string caller, RunKey key, wire::ChangedInputsReply::Builder reply) {
  std::string owner;
  Run run;
  const Operation copy = [&](Scheduler& scheduler, int64_t) -> Status {
    TUSK_ASSIGN(const FlowRecord* const record, scheduler.Find(key.flow));
    const auto found = record->runs.find(key.time_s);
    if (found == record->runs.end()) return NotFound("the flow " + key.flow + " has no such run; see `tusk flow status`");
    owner = record->owner;
    run = found->second;
    return OkStatus();
  };
  const Status copied = co_await Serve(caller, key.flow, copy);
  TUSK_CO_TRY(copied);
  const ClusterAccess& cluster = master_.parts().cluster;
  const auto changed = co_await requests_.Run([&]() -> Result<std::vector<Input>> {
    TUSK_ASSIGN(const auto files, cluster.users.Find(owner));
    return ChangedInputs(run, [&](const Input& input) -> Result<std::string> {
      TUSK_ASSIGN(InputState state, InspectInput(*files, cluster.config.Get(sql::kWarehouse), input));
      return std::move(state.version);
    });
  });
  TUSK_CO_TRY(changed.status());
  auto inputs = reply.initInputs(CountOf(*changed));
  for (unsigned i = 0; i < inputs.size(); ++i) {
    inputs[i].setName((*changed)[i].name);
    inputs[i].setIsTable((*changed)[i].kind == Input::Kind::kTable);
    inputs[i].setVersion((*changed)[i].version);
  }
  co_return OkStatus();
}

Task<Status> Service::CheckAdministrator(std::string caller, std::string action) {
  if (caller.empty()) co_return OkStatus();
  co_return co_await requests_.Run([&] { return access_.Check(caller, "", action); });
}

Task<Status> Service::Give(std::string caller, wire::ChangeRequest::Reader request, wire::ChangeReply::Builder reply) {
  const Status allowed = co_await CheckAdministrator(caller, "hand over a flow");
  TUSK_CO_TRY(allowed);
  TUSK_CO_TRY(net::CheckUserName(StringOf(request.getOwner())));
  const Operation give = [&](Scheduler& scheduler, int64_t now_ms) { return Change(scheduler, now_ms, request, reply); };
  const Status given = co_await Serve("", "", give);
  TUSK_CO_TRY(given);
  // The next leadership watches for the flow's inputs as the new owner.
  if (const auto leadership = master_.leadership()) leadership->End();
  co_return OkStatus();
}

Task<Status> Service::Export(std::string caller, bool with_flows, wire::ExportReply::Builder reply) {
  const Status allowed = co_await CheckAdministrator(caller, "back up the flows");
  TUSK_CO_TRY(allowed);
  const Operation copy = [&](Scheduler& scheduler, int64_t) {
    reply.setClusterId(master_.parts().group.cluster_id());
    reply.setLastId(scheduler.state().last_id);
    if (with_flows) reply.setState(DataOf(scheduler.state().Snapshot()));
    return OkStatus();
  };
  co_return co_await Serve("", "", copy);
}

void Service::AddMethods(rpc::Server& server) {
  using Call = const rpc::CallContext&;
  server.Handle(kAddFlow, [this](Call call, auto request, auto reply) { return Add(call, request, reply); });
  server.Handle(kExportFlows,
                [this](Call call, auto request, auto reply) { return Export(CallerOf(call), request.getWithFlows(), reply); });
  server.Handle(kChangeFlow, [this](Call call, wire::ChangeRequest::Reader request, wire::ChangeReply::Builder reply) {
    if (request.getKind() == wire::ChangeRequest::Kind::GIVE) return Give(CallerOf(call), request, reply);
    return Serve(CallerOf(call), StringOf(request.getFlow()), [this, request, reply](Scheduler& scheduler, int64_t now_ms) {
      return Change(scheduler, now_ms, request, reply);
    });
  });
  server.Handle(kListFlows, [this](Call, wire::ListRequest::Reader, wire::ListReply::Builder reply) {
    return Serve("", "", [reply](Scheduler& scheduler, int64_t) mutable {
      auto flows = reply.initFlows(CountOf(scheduler.state().flows));
      unsigned index = 0;
      for (const auto& [name, record] : scheduler.state().flows) FillSummary(scheduler, name, record, flows[index++]);
      return OkStatus();
    });
  });
  server.Handle(kFlowStatus, [this](Call call, wire::StatusRequest::Reader request, wire::StatusReply::Builder reply) {
    return Serve(CallerOf(call), StringOf(request.getFlow()),
                 [request, reply](Scheduler& scheduler, int64_t) { return FillStatus(scheduler, request, reply); });
  });
  server.Handle(kExplainFlow, [this](Call call, wire::WhyRequest::Reader request, wire::WhyReply::Builder reply) {
    return Serve(CallerOf(call), StringOf(request.getFlow()),
                 [request, reply](Scheduler& scheduler, int64_t now_ms) mutable -> Status {
                   TUSK_TRY(CheckTimes(request.getTimeS(), 0));
                   const auto time_s = request.getHasTime() ? std::optional(request.getTimeS()) : std::nullopt;
                   TUSK_ASSIGN(const std::string text, Explain(scheduler, StringOf(request.getFlow()), time_s, now_ms));
                   reply.setText(text);
                   return OkStatus();
                 });
  });
  server.Handle(kChangedInputs,
                [this](Call call, wire::ChangedInputsRequest::Reader request, wire::ChangedInputsReply::Builder reply) {
                  return ListChangedInputs(CallerOf(call), {StringOf(request.getFlow()), request.getTimeS()}, reply);
                });
}

}  // namespace tusk::flow
