#include "workflow/client/client.h"

#include <chrono>
#include <utility>

#include "common/base/login_name.h"
#include "common/base/try.h"
#include "common/rpc/leader_client.h"
#include "common/runtime/loop_thread.h"
#include "dfs/client/file_system.h"
#include "dfs/client/umask.h"
#include "dfs/protocol/path.h"
#include "dfs/protocol/settings.h"
#include "workflow/client/run_files.h"
#include "workflow/client/wire_values.h"
#include "workflow/protocol/methods.h"
#include "workflow/protocol/settings.h"

namespace tusk::flow {
namespace {

using ChangeKind = wire::ChangeRequest::Kind;

// A task is started at most this often for one attempt, with room to spare.
constexpr uint32_t kMaxLogsOfAttempt = 100;

void FillSpan(TimeSpan span, wire::Span::Builder to) {
  to.setBeginS(span.begin_s);
  to.setEndS(span.end_s);
}

FlowSummary SummaryOf(wire::Summary::Reader from) {
  FlowSummary to;
  to.name = StringOf(from.getName());
  to.owner = StringOf(from.getOwner());
  to.format = StringOf(from.getFormat());
  to.title = StringOf(from.getTitle());
  to.schedule = StringOf(from.getSchedule());
  // Times are written with their offset, so they stay right on a machine that lacks the zone.
  const Result<ZonePtr> zone = NamedZone(StringOf(from.getZone()));
  to.is_zone_known = zone.ok();
  if (zone.ok()) to.zone = *zone;
  to.paused = from.getPaused();
  to.schedule_killed = from.getScheduleKilled();
  to.temporary = from.getTemporary();
  to.is_readable = from.getReadable();
  to.added_ms = from.getAddedMs();
  if (from.getHasNextRun()) to.next_run_s = from.getNextRunS();
  for (unsigned state = 0; state < kRunStates && state < from.getRuns().size(); ++state) to.runs[state] = from.getRuns()[state];
  if (const auto last = from.getLastRun(); from.hasLastRun() && last.getState() < kRunStates) {
    to.last_run = Run{.time_s = last.getTimeS(),
                      .number = last.getNumber(),
                      .state = static_cast<RunState>(last.getState()),
                      .created_ms = last.getCreatedMs(),
                      .started_ms = last.getStartedMs(),
                      .ended_ms = last.getEndedMs()};
  }
  return to;
}

Status CopyLog(dfs::FileSystem& files, const std::string& path, std::ostream& out) {
  TUSK_ASSIGN(const auto in, files.Open(path));
  for (std::string piece(64 << 10, '\0');;) {
    TUSK_ASSIGN(const size_t size, in->Read(std::as_writable_bytes(std::span(piece))));
    if (size == 0) return OkStatus();
    out.write(piece.data(), static_cast<std::streamsize>(size));
  }
}

}  // namespace

struct Client::Impl {
  Impl(std::vector<net::Endpoint> addresses, std::string name, std::shared_ptr<dfs::FileSystem> dfs)
      : user(std::move(name)),
        files(std::move(dfs)),
        loop("flow-client"),
        client(loop, {}),
        leader(client, std::move(addresses)) {}
  Impl(const Impl&) = delete;
  ~Impl() { client.Stop(); }

  template <class Request, class Reply, class Fill>
  Result<rpc::Message<Reply>> Call(rpc::Method<Request, Reply> method, Fill fill) {
    auto reply = leader.CallBlocking(method, fill, {.deadline = std::chrono::seconds(60)});
    if (reply.status().code() != Code::kUnavailable) return reply;
    return Unavailable("the scheduler at " + rpc::AddressListText(leader.masters()) + " has not answered (" +
                       reply.status().message() + "); check scheduler.address, or start one with `tusk scheduler` or " +
                       "`tusk cluster start --flows`");
  }

  Result<std::vector<int64_t>> Change(ChangeKind kind, const std::string& flow, TimeSpan span = {},
                                      const RerunOptions& options = {}, bool again = false) {
    TUSK_ASSIGN(const auto reply, Call(kChangeFlow, [&](wire::ChangeRequest::Builder request) {
                  request.setFlow(flow);
                  request.setKind(kind);
                  FillSpan(span, request.initSpan());
                  FillProperties(options.properties, request.initProperties(CountOf(options.properties)));
                  request.setAgain(again);
                  request.setFailedStepsOnly(options.failed_steps_only);
                  request.setKeepsInputs(options.keeps_inputs);
                  auto keep = request.initKeep(CountOf(options.keep));
                  for (unsigned i = 0; i < keep.size(); ++i) keep.set(i, options.keep[i]);
                }));
    std::vector<int64_t> times;
    for (const int64_t time_s : reply->getTimesS()) times.push_back(time_s);
    return times;
  }

  const std::string user;
  const std::shared_ptr<dfs::FileSystem> files;
  LoopThread loop;
  rpc::Client client;
  const rpc::LeaderClient leader;
  // It is empty if the client's configuration leaves dfs.umask alone.
  std::string umask;
};

Client::Client(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Client::~Client() = default;

Result<std::unique_ptr<Client>> Client::Connect(const config::Config& config) {
  auto addresses = rpc::ParseAddressList(config.Get(kSchedulerAddress), kSchedulerPort);
  if (!addresses.ok()) return addresses.status().WithContext(kSchedulerAddress.name);
  TUSK_ASSIGN(const auto options, dfs::ClientOptions::FromConfig(config));
  TUSK_ASSIGN(auto files, dfs::FileSystem::Connect(options));
  std::string user = config.Get(dfs::kClientUser).empty() ? LoginName() : config.Get(dfs::kClientUser);
  auto impl = std::make_unique<Impl>(*std::move(addresses), std::move(user), std::move(files));
  if (options.umask != dfs::ClientOptions().umask) impl->umask = dfs::FormatUmask(options.umask);
  return std::unique_ptr<Client>(new Client(std::move(impl)));
}

const std::string& Client::user() const { return impl_->user; }

Result<std::string> Client::Add(const FlowSource& source, const AddOptions& options, std::optional<int64_t> run_at_s) {
  Properties files = source.files;
  if (!impl_->umask.empty()) files[kUmaskEntry] = impl_->umask;
  TUSK_ASSIGN(const auto reply, impl_->Call(kAddFlow, [&](wire::AddRequest::Builder request) {
    request.setUser(user());
    request.setFormat(source.format);
    request.setMain(source.main);
    FillProperties(files, request.initFiles(CountOf(files)));
    FillProperties(source.properties, request.initProperties(CountOf(source.properties)));
    request.setName(options.name);
    request.setReplace(options.replace);
    request.setPaused(options.paused);
    request.setTemporary(options.temporary);
    request.setWithoutSchedule(options.without_schedule);
    request.setStartsRun(run_at_s.has_value());
    request.setRunAtS(run_at_s.value_or(0));
  }));
  return StringOf(reply->getName());
}

Status Client::Remove(const std::string& flow) { return impl_->Change(ChangeKind::REMOVE, flow).status(); }

Status Client::Give(const std::string& flow, const std::string& owner) {
  const auto fill = [&](wire::ChangeRequest::Builder request) {
    request.setFlow(flow);
    request.setKind(ChangeKind::GIVE);
    request.setOwner(owner);
  };
  return impl_->Call(kChangeFlow, fill).status();
}

Status Client::Pause(const std::string& flow, bool paused) {
  return impl_->Change(paused ? ChangeKind::PAUSE : ChangeKind::RESUME, flow).status();
}

Status Client::StartRun(const RunKey& key, const Properties& properties) {
  return impl_->Change(ChangeKind::START_RUN, key.flow, {key.time_s, key.time_s}, {.properties = properties}).status();
}

Result<std::vector<int64_t>> Client::Backfill(const std::string& flow, TimeSpan span, bool again, const Properties& properties) {
  return impl_->Change(ChangeKind::BACKFILL, flow, span, {.properties = properties}, again);
}

Status Client::Rerun(const RunKey& key, const RerunOptions& options) {
  return impl_->Change(ChangeKind::RERUN, key.flow, {key.time_s, key.time_s}, options).status();
}

Result<std::vector<int64_t>> Client::Kill(const std::string& flow, TimeSpan span) {
  return impl_->Change(ChangeKind::KILL, flow, span);
}

Status Client::KillSchedule(const std::string& flow) { return impl_->Change(ChangeKind::KILL_SCHEDULE, flow).status(); }

Result<std::vector<FlowSummary>> Client::List() {
  TUSK_ASSIGN(const auto reply, impl_->Call(kListFlows, [](wire::ListRequest::Builder) {}));
  std::vector<FlowSummary> flows;
  for (const auto summary : reply->getFlows()) flows.push_back(SummaryOf(summary));
  return flows;
}

Result<FlowStatus> Client::GetStatus(const std::string& flow, TimeSpan span, bool with_sources) {
  TUSK_ASSIGN(const auto reply, impl_->Call(kFlowStatus, [&](wire::StatusRequest::Builder request) {
    request.setFlow(flow);
    FillSpan(span, request.initSpan());
    request.setWithSources(with_sources);
  }));
  State state;
  TUSK_TRY(state.Apply(StringOf(reply->getState())));
  if (state.flows.empty()) return Corruption("the scheduler's answer lacks the flow " + flow);
  return FlowStatus{SummaryOf(reply->getSummary()), std::move(state.flows.begin()->second), StringOf(reply->getDirectory())};
}

Result<std::string> Client::Why(const std::string& flow, std::optional<int64_t> time_s) {
  TUSK_ASSIGN(const auto reply, impl_->Call(kExplainFlow, [&](wire::WhyRequest::Builder request) {
    request.setFlow(flow);
    request.setHasTime(time_s.has_value());
    request.setTimeS(time_s.value_or(0));
  }));
  return StringOf(reply->getText());
}

Result<std::vector<Input>> Client::ChangedInputs(const RunKey& key) {
  TUSK_ASSIGN(const auto reply, impl_->Call(kChangedInputs, [&](wire::ChangedInputsRequest::Builder request) {
    request.setFlow(key.flow);
    request.setTimeS(key.time_s);
  }));
  std::vector<Input> inputs;
  for (const auto input : reply->getInputs()) {
    inputs.push_back({.kind = input.getIsTable() ? Input::Kind::kTable : Input::Kind::kPath,
                      .name = StringOf(input.getName()),
                      .version = StringOf(input.getVersion())});
  }
  return inputs;
}

Result<ExportedFlows> Client::Export(bool with_state) {
  TUSK_ASSIGN(const auto reply, impl_->Call(kExportFlows, [&](auto request) { request.setWithFlows(with_state); }));
  return ExportedFlows{reply->getClusterId(), reply->getLastId(), StringOf(reply->getState())};
}

Status Client::WriteLog(const FlowStatus& flow, const Run& run, const Attempt& attempt, std::ostream& out) {
  const std::string name = LogName(attempt.id);
  const auto page =
      impl_->files->ListFrom(flow.directory + "/" + RunDirectoryName(run), name.substr(0, name.size() - 1), kMaxLogsOfAttempt);
  if (page.status().code() == Code::kNotFound) return OkStatus();
  TUSK_TRY(page.status());
  for (const dfs::FileStatus& file : page->entries) {
    if (dfs::PathName(file.path).starts_with(name)) TUSK_TRY(CopyLog(*impl_->files, file.path, out));
  }
  return OkStatus();
}

}  // namespace tusk::flow
