// The routes that change flows and jobs. The scheduler and the JobTracker decide whether the user may do so.
#include <utility>

#include "cluster/console/daemons/forward.h"
#include "cluster/console/operations/json_route.h"
#include "cluster/console/operations/operation_routes.h"
#include "cluster/console/operations/user_channel.h"
#include "common/base/json_writer.h"
#include "common/base/try.h"
#include "common/http/query_parameters.h"
#include "mapreduce/protocol/methods.h"
#include "mapreduce/protocol/settings.h"
#include "workflow/protocol/methods.h"
#include "workflow/protocol/settings.h"

namespace tusk::console {
namespace {

using FlowChange = flow::wire::ChangeRequest::Kind;

// This is the last second of the year 9999.
constexpr int64_t kLastRunTimeS = 253'402'300'799;

struct FlowAction {
  const char* path;
  FlowChange change;
  bool failed_steps_only = false;
};
constexpr FlowAction kFlowActions[] = {{"/api/flows/run", FlowChange::START_RUN},
                                       {"/api/flows/pause", FlowChange::PAUSE},
                                       {"/api/flows/resume", FlowChange::RESUME},
                                       {"/api/flows/rerun", FlowChange::RERUN},
                                       {"/api/flows/rerun-failed", FlowChange::RERUN, true},
                                       {"/api/flows/kill", FlowChange::KILL}};

Status NoteUnknownOutcome(const Status& status) {
  if (status.code() != Code::kUnavailable && status.code() != Code::kDeadlineExceeded) return status;
  return Unavailable(status.message() + "; the change may or may not have been made, so reload the page before you try again");
}

Result<std::string> ChangeFlow(const config::Config& config, const FlowAction& action, const http::Request& request,
                               const Caller& caller) {
  const std::string name = http::QueryText(request, "flow");
  if (name.empty()) return InvalidArgument("the parameter flow is missing");
  int64_t time_s = net::SecondsNow();
  if (action.change == FlowChange::RERUN || action.change == FlowChange::KILL) {
    TUSK_ASSIGN(time_s, http::QueryInteger(request, "time_s", -kLastRunTimeS, kLastRunTimeS));
  }
  TUSK_ASSIGN(auto schedulers, rpc::ParseAddressList(config.Get(flow::kSchedulerAddress), flow::kSchedulerPort));
  TUSK_ASSIGN(auto credentials, CredentialsOf(caller));
  UserChannel channel(std::move(schedulers), std::move(credentials));
  const auto reply = channel.Call(flow::kChangeFlow, [&](flow::wire::ChangeRequest::Builder change) {
    change.setFlow(name);
    change.setKind(action.change);
    change.setFailedStepsOnly(action.failed_steps_only);
    auto span = change.initSpan();
    span.setBeginS(time_s);
    span.setEndS(time_s + 1);
  });
  TUSK_TRY(NoteUnknownOutcome(reply.status()));
  if (action.change == FlowChange::KILL && (*reply)->getTimesS().size() == 0)
    return FailedPrecondition("cannot kill that run of " + name + ": it has ended, or does not exist");
  return action.change == FlowChange::START_RUN ? JsonObject("time_s", time_s) : "{}";
}

Result<std::string> KillJob(const config::Config& config, const http::Request& request, const Caller& caller) {
  const std::string id = http::QueryText(request, "job");
  if (id.empty()) return InvalidArgument("the parameter job is missing");
  TUSK_ASSIGN(auto jobtrackers, rpc::ParseAddressList(config.Get(mr::kJobTrackerAddress)));
  TUSK_ASSIGN(auto credentials, CredentialsOf(caller));
  UserChannel channel(std::move(jobtrackers), std::move(credentials));
  TUSK_TRY(NoteUnknownOutcome(channel.Call(mr::kKillJob, [&id](auto kill) { kill.setId(id); }).status()));
  return std::string("{}");
}

}  // namespace

void AddActionRoutes(Routes& routes, const config::Config& config, DaemonDirectory& directory) {
  for (const FlowAction& action : kFlowActions) {
    AddJsonRoute(routes, "POST", action.path,
                 [&, action](const http::Request& request, const Caller& caller) -> Result<std::string> {
                   TUSK_TRY(RequireService(directory, "scheduler"));
                   return ChangeFlow(config, action, request, caller);
                 });
  }
  AddJsonRoute(routes, "POST", "/api/jobs/kill", [&](const http::Request& request, const Caller& caller) -> Result<std::string> {
    TUSK_TRY(RequireService(directory, "jobtracker"));
    return KillJob(config, request, caller);
  });
}

}  // namespace tusk::console
