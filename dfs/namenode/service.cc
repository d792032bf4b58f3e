#include "dfs/namenode/service.h"

#include <capnp/any.h>

#include <algorithm>
#include <unordered_map>
#include <utility>

#include "common/trace/spans.h"
#include "dfs/namenode/audit/audited_requests.h"
#include "dfs/namenode/member.h"
#include "dfs/namenode/ops/anchor.h"
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/methods.h"

namespace tusk::dfs::namenode {
namespace {

using AnyRequest = capnp::AnyStruct::Reader;
using AnyReply = capnp::AnyStruct::Builder;

// Which members serve a method, and how they make sure that they do not answer from the past.
enum class Route {
  kReport,  // Any member, at once: DataNodes report to all of them.
  kRead,    // Any member, after it has applied everything that was committed when the request arrived.
  kChange,  // The leader, at once: the entry's commit proves that it still leads.
  kLeader,  // The leader, after a majority has confirmed that it still leads.
};

template <const auto&... methods>
constexpr bool IsOneOfMethods(uint16_t id) {
  return ((id == methods.id) || ...);
}

constexpr Route RouteOf(uint16_t id) {
  if (IsOneOfMethods<kRegister, kHeartbeat, kBlockReport, kBlockEvents, kAwaitOrders>(id)) return Route::kReport;
  // These return no state, and a standby refuses them itself.
  if (IsOneOfMethods<kWatchPaths, kAwaitChanges>(id)) return Route::kReport;
  if (IsOneOfMethods<kStat, kList, kLocations, kContentSummary, kCheckAccess, kGetAcl, kGetXattrs, kListSnapshots, kSnapshotDiff,
                     kUserQuotas, kServerDefaults, kListVersions, kGetErasurePolicy>(id)) {
    return Route::kRead;
  }
  // Each of these succeeds only through an entry of the log.
  if (IsOneOfMethods<kMkdirs, kCreate, kAddBlock, kAbandonBlock, kBumpGeneration, kUpdatePipeline, kComplete, kRename, kDelete,
                     kSetReplication, kSetTimes, kPublish, kAppend, kTruncate, kConcat, kSetPermission, kSetOwner, kSetAcl,
                     kSetXattr, kSetQuota, kSnapshot, kSetUserQuota, kSetStoragePolicy, kSatisfyStoragePolicy, kCreateSymlink,
                     kRenameAll, kAtomicChange, kAtomicComplete, kConditionalDelete, kSetErasurePolicy>(id)) {
    return Route::kChange;
  }
  return Route::kLeader;
}

// What differs between methods. The rest, Measured, is compiled once instead of once for each of them.
struct BoundMethod {
  observe::Histogram& seconds;
  observe::Counter& failed;
  observe::Counter& unserved;
  Task<Status> (*serve)(Core& core, const CallContext& call, AnyRequest request, AnyReply reply);
  wire::CallerId::Reader (*caller)(AnyRequest request);  // nullptr: the request does not say who asks
  AuditRecord (*describe)(AnyRequest request);           // nullptr: not in the audit log
  Route route = Route::kLeader;
};

// Errors that no other request would have avoided.
bool IsFaultOfService(Code code) {
  return code == Code::kInternal || code == Code::kIoError || code == Code::kCorruption || code == Code::kUnavailable ||
         code == Code::kDeadlineExceeded || code == Code::kResourceExhausted || code == Code::kNoSpace;
}

// Who is behind a request, and what became of it.
void Audit(AuditLog& log, AuditRecord record, const CallContext& call, wire::CallerId::Reader caller, Code result,
           int64_t wall_ms, Duration took) {
  record.wall_ms = wall_ms;
  record.took_us = static_cast<uint32_t>(std::min<int64_t>(took / std::chrono::microseconds(1), UINT32_MAX));
  record.trace = call.trace;
  record.result = result;
  record.user = ToView(caller.getUser());
  record.ip = call.peer_host;
  // A daemon names a proxy user as PROXY@ADDRESS. The address is empty if the client is the peer itself.
  std::string_view origin = ToView(caller.getOrigin());
  if (const size_t at = origin.rfind('@'); at != origin.npos && (call.identity == nullptr || call.identity->daemon())) {
    record.real_user = origin.substr(0, at);
    origin.remove_prefix(at + 1);
  }
  if (!origin.empty()) record.via = std::exchange(record.ip, origin);
  log.Add(record);
}

Task<Status> AwaitTurn(Member& member, Route route) {
  if (!member.recovered()) co_return member.NotLeader();
  if (route == Route::kRead) co_return co_await member.AwaitCurrent();
  const Result<coordination::Term> confirmed = co_await member.ConfirmLead();
  co_return confirmed.status();
}

// Whether a change was refused because of this member's state alone. A leader that has been replaced may be wrong about that.
bool IsUnconfirmedRefusal(const Core& core, Code code, wire::CallerId::Reader caller) {
  if (code == Code::kNotLeader || code == Code::kUnavailable || code == Code::kCancelled) return false;
  return !core.state->HasAnswered(ClientOf(caller), caller.getSequence());
}

Task<Status> Measured(Member& member, BoundMethod method, AuditLog* audit, const CallContext& call, AnyRequest request,
                      AnyReply reply) {
  const Clock& clock = Clock::System();
  const TimePoint begin = clock.Now();
  Status status;
  if (method.caller != nullptr) status = rpc::CheckUser(call, ToView(method.caller(request).getUser()));
  for (Route route = method.route; status.ok();) {
    if ((route == Route::kRead || route == Route::kLeader) && !member.IsCurrent()) status = co_await AwaitTurn(member, route);
    const bool needs_leader = route == Route::kChange || route == Route::kLeader;
    if (status.ok() && !(needs_leader ? member.leads() : member.recovered())) status = member.NotLeader();
    if (!status.ok()) break;
    const Member::Pin pin(member);
    Core& core = *member.core();
    if (method.caller != nullptr) status = CheckAnchor(core, method.caller(request));
    if (status.ok()) status = co_await method.serve(core, call, request, reply);
    if (status.ok() || method.caller == nullptr) break;
    // Who asks for the first time is unknown for as long as a directory service takes. The answer may have arrived since.
    const std::string user(ToView(method.caller(request).getUser()));
    if (status.reason() == Reason::kGroupLookup) {
      status = co_await AwaitGroups(core, call, user);
      continue;
    }
    if (route != Route::kChange || member.IsCurrent() || !IsUnconfirmedRefusal(core, status.code(), method.caller(request)))
      break;
    route = Route::kLeader;
    status = OkStatus();
  }
  // The member that serves the request counts and audits it.
  if (status.code() == Code::kNotLeader) co_return status;
  const Duration took = clock.Now() - begin;
  method.seconds.Observe(std::chrono::duration<double>(took).count());
  if (!status.ok()) method.failed.Increment();
  if (IsFaultOfService(status.code())) method.unserved.Increment();
  if (method.describe != nullptr) {
    if (audit != nullptr) {
      Audit(*audit, method.describe(request), call, method.caller(request), status.code(), clock.WallMillis(), took);
    }
    // With an id the request channel keeps it.
    if (took >= trace::kSlow && call.trace == 0) {
      const AuditRecord record = method.describe(request);
      trace::RecordEnded(0, std::string(record.cmd) + " " + std::string(record.src), call.peer, took, status.message());
    }
  }
  co_return status;
}

BoundMethod WithMetrics(observe::Metrics& metrics, std::string_view name) {
  const observe::Labels labels{{"method", std::string(name)}};
  return {metrics.Histogram("tusk_namenode_request_seconds", "Time from a request's arrival to its reply.",
                            observe::LatencyBuckets(), labels),
          metrics.Counter("tusk_namenode_requests_failed_total", "Requests answered with an error.", labels),
          metrics.Counter("tusk_namenode_requests_unserved_total",
                          "Requests answered with an error that is not the caller's: full, away, broken."),
          nullptr,
          nullptr,
          nullptr};
}

template <const auto& method>
BoundMethod Bind(rpc::Server& server, Member& member, observe::Metrics& metrics, AuditLog* audit) {
  using RequestType = typename std::remove_cvref_t<decltype(method)>::Request;
  using ReplyType = typename std::remove_cvref_t<decltype(method)>::Reply;
  BoundMethod bound = WithMetrics(metrics, method.name);
  bound.route = RouteOf(method.id);
  bound.serve = [](Core& at, const CallContext& call, AnyRequest request, AnyReply reply) {
    return Serve(at, call, Request<method>(request.as<RequestType>()), reply.as<ReplyType>());
  };
  if constexpr (requires(typename RequestType::Reader request) { request.getCaller(); }) {
    bound.caller = [](AnyRequest request) { return request.as<RequestType>().getCaller(); };
  }
  if constexpr (!method.audited.empty()) {
    bound.describe = [](AnyRequest request) { return Describe(method.audited, request.as<RequestType>()); };
  }
  server.Handle(method, [&member, bound, audit](const CallContext& call, AnyRequest request, AnyReply reply) {
    return Measured(member, bound, audit, call, request, reply);
  });
  return bound;
}

template <const auto&... methods>
std::unordered_map<uint16_t, BoundMethod> BindAll(MethodList<methods...>, rpc::Server& server, Member& member,
                                                  observe::Metrics& metrics, AuditLog* audit) {
  return {{methods.id, Bind<methods>(server, member, metrics, audit)}...};
}

}  // namespace

LocalService BindService(rpc::Server& server, Member& member, observe::Metrics& metrics, AuditLog* audit) {
  return [&member, audit, methods = BindAll(NameNodeMethods(), server, member, metrics, audit)](
             uint16_t method, const CallContext& call, AnyRequest request, AnyReply reply, bool audited) {
    return Measured(member, methods.at(method), audited ? audit : nullptr, call, request, reply);
  };
}

}  // namespace tusk::dfs::namenode
