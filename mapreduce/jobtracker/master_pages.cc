#include "mapreduce/jobtracker/master_pages.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/http/monitoring_targets.h"
#include "common/http/page_frame.h"
#include "common/net/wire_security.h"
#include "mapreduce/history/record_json.h"
#include "mapreduce/jobtracker/record_reader.h"
#include "mapreduce/jobtracker/stream_driver.h"
#include "mapreduce/jobtracker/web/job_pages.h"
#include "mapreduce/jobtracker/web/stream_list.h"
#include "mapreduce/jobtracker/web/stream_section.h"

namespace tusk::mr::jobtracker {
namespace {

constexpr std::chrono::milliseconds kDriverPatience{5'000}, kListedDriverPatience{500};

Status CheckJobTrackerReady(JobMaster& master, const metadata::SpaceWatch& space) {
  const MasterContext& context = master.context();
  TUSK_TRY(space.CheckRoom());
  bool leads = false;
  const Status ready = context.loop.CallBlocking([&] {
    const auto leadership = master.leadership();
    leads = leadership != nullptr;
    if (!leads) return context.group.CheckReady();
    if (leadership->is_staging_prepared()) return OkStatus();
    return Unavailable("the DFS has not answered yet: " + context.engine.staging + " is not ready for jobs");
  });
  if (!ready.ok() || !leads) return ready;
  return context.reach_namenode().WithContext("no job can begin or end without the NameNode");
}

std::optional<http::Response> RedirectToLeader(JobMaster& master, const http::Request& request) {
  const MasterContext& context = master.context();
  const auto status = context.loop.CallBlocking([&]() -> std::optional<coordination::MasterStatus> {
    return master.leadership() != nullptr ? std::nullopt : std::optional(context.group.status());
  });
  if (!status) return std::nullopt;
  const auto leader =
      std::ranges::find_if(status->members, [&](const auto& member) { return member.leads && member.id != status->id; });
  if (leader == status->members.end() || leader->http_address.empty()) {
    std::string text = "this JobTracker does not lead, and knows no leader; see /status.json";
    for (const std::string& problem : status->problems) text += "\n" + problem;
    return http::Response::Error(503, text);
  }
  // The path was decoded, so it is passed on only if it needs no encoding, as those of jobs do not.
  const bool is_plain = request.path.find_first_not_of("/._abcdefghijklmnopqrstuvwxyz0123456789") == std::string::npos;
  const std::string scheme = net::WireSecurity::InUse() != nullptr ? "https://" : "http://";
  const std::string location = scheme + leader->http_address + (is_plain ? request.path : "/");
  http::Response response = http::Response::Error(307, "this JobTracker is a standby; the leader's page is " + location);
  response.headers["Location"] = location;
  return response;
}

// Thread: the loop's.
std::vector<history::JobRecord> RunningStreams(const Engine& engine) {
  std::vector<history::JobRecord> streams;
  for (const auto& [index, job] : engine.table().unfinished()) {
    if (job->phase == JobPhase::kRunning && IsStream(job->spec.arguments)) streams.push_back(RecordOf(engine, *job));
  }
  return streams;
}

http::Response ServeStreamList(JobMaster& master, const http::Request& request) {
  if (auto elsewhere = RedirectToLeader(master, request)) return *std::move(elsewhere);
  const MasterContext& context = master.context();
  const Viewer viewer = context.access.ViewerOf(request.user);
  std::vector<ListedStream> listed;
  Status dfs_failure;
  for (const history::JobRecord& record : context.loop.CallBlocking([&] { return RunningStreams(master.engine()); })) {
    ListedStream& one = listed.emplace_back(ListedStream{.job = record.job});
    if (!viewer.MaySee(record.job.user)) continue;
    // A DFS that is away is waited for once, not for each stream.
    const auto files = context.source(record.job.user);
    if (dfs_failure.ok()) {
      const Status found = files.ok() ? FindDriver(record, **files).status() : files.status();
      if (!files.ok() || IsRetryable(found.code()) || found.code() == Code::kDeadlineExceeded) dfs_failure = found;
    }
    one.status = dfs_failure.ok() ? AskDriver(record, **files, kListedDriverPatience) : Result<stream::StreamStatus>(dfs_failure);
  }
  auto response = http::Response::Json(StreamListJson(listed));
  response.headers["Cache-Control"] = "no-store";
  return response;
}

std::vector<http::MonitoringTarget> JobTrackerTargets(JobMaster& master, net::Endpoint own_pages) {
  const MasterContext& context = master.context();
  std::vector<http::MonitoringTarget> targets{{.job = "jobtracker", .pages = std::move(own_pages)}};
  std::vector<history::JobRecord> streams;
  context.loop.CallBlocking([&] {
    const coordination::MasterStatus status = context.group.status();
    for (const coordination::MasterMember& member : status.members) {
      const auto pages = net::ParseEndpoint(member.http_address);
      if (member.id != status.id && pages.ok()) targets.push_back({.job = "jobtracker", .pages = *pages});
    }
    const Engine& engine = master.engine();
    for (const auto& [name, tracker] : engine.trackers().all()) {
      targets.push_back({.job = "tasktracker", .pages = {tracker.host, tracker.http_port}, .node = name});
    }
    streams = RunningStreams(engine);
  });
  for (const history::JobRecord& record : streams) {
    const auto files = context.source(record.job.user);
    const auto driver = files.ok() ? FindDriver(record, **files) : Result<net::Endpoint>(files.status());
    if (driver.ok()) targets.push_back({.job = "stream", .pages = *driver, .stream = record.job.name});
    // A DFS that is away is waited for once, not for each stream.
    if (IsRetryable(driver.status().code()) || driver.status().code() == Code::kDeadlineExceeded) break;
  }
  return targets;
}

Result<history::JobRecord> ReadHistoryToShow(const MasterContext& context, const std::string& id) {
  TUSK_ASSIGN(const auto fs, context.source(""));
  auto summary = history::ReadSummary(*fs, context.history.folder, id);
  if (summary.ok() && history::HasTooManyTasksToShow(*summary)) return history::JobRecord{std::move(*summary), {}};
  return history::ReadRecord(*fs, context.history.folder, id);
}

JobPagesSource JobPagesOf(JobMaster& master, const std::function<Status()>& ready) {
  const MasterContext& context = master.context();
  JobPagesSource jobs;
  jobs.redirect = [&master](const http::Request& request) { return RedirectToLeader(master, request); };
  jobs.listing = [&master, &context, ready](const JobSearch& search, const std::string& caller) {
    const Viewer viewer = context.access.ViewerOf(caller);
    JobListing listing =
        context.loop.CallBlocking([&] { return ListJobs(master.engine(), context.clock.WallMillis(), search, viewer); });
    listing.ready = ready();
    coordination::MasterStatus group = context.loop.CallBlocking([&] { return context.group.status(); });
    if (group.members.size() > 1 && !group.leader.empty()) {
      listing.leadership = group.leader + ", one of " + std::to_string(group.members.size()) + ", in term " +
                           std::to_string(group.term) + " since " + http::MomentText(group.change_time_ms) + ": " +
                           group.change_reason;
    }
    listing.group_problems = std::move(group.problems);
    return listing;
  };
  jobs.record = [&master, &context](const std::string& id, const std::string& caller) -> Result<history::JobRecord> {
    Result<history::JobRecord> known = RecordReader(
                                           context.loop, [&master]() -> const Engine& { return master.engine(); }, id)
                                           .ReadToShow();
    if (!known.ok()) known = ReadHistoryToShow(context, id);
    TUSK_TRY(known.status());
    TUSK_TRY(context.access.Check(caller, known->job.user, "see " + id));
    return known;
  };
  jobs.now_ms = [&context] { return context.clock.WallMillis(); };
  jobs.stream = [&context](const history::JobRecord& record) -> std::string {
    if (!IsStream(record.job.arguments) || record.job.outcome != history::Outcome::kRunning) return {};
    if (!record.job.waiting.empty()) return {};
    const auto files = context.source(record.job.user);
    const auto status = files.ok() ? AskDriver(record, **files, kDriverPatience) : Result<stream::StreamStatus>(files.status());
    return status.ok() ? StreamSection(*status) : StreamSection(status.status());
  };
  return jobs;
}

}  // namespace

void AddJobTrackerPages(http::HttpServer& server, const std::string& host, observe::Metrics& metrics, JobMaster& master,
                        const metadata::SpaceWatch& space) {
  const MasterContext& context = master.context();
  const std::function<Status()> ready = [&master, &space] { return CheckJobTrackerReady(master, space); };
  http::AddDaemonPages(server, {.title = "JobTracker", .metrics = &metrics, .ready = ready});
  server.Route("GET", "/status.json", [&master, &context, &space](const http::Request& request) {
    const Viewer viewer = context.access.ViewerOf(request.user);
    std::string status = context.loop.CallBlocking([&] {
      std::string object = StatusJson(master.engine(), context.group.term(), context.clock.WallMillis(), viewer);
      return object.insert(object.rfind('}'), ",\"group\":" + ToJson(context.group.status()));
    });
    auto response = http::Response::Json(space.AddToStatus(std::move(status)));
    response.headers["Cache-Control"] = "no-store";
    return response;
  });
  // It waits for the streams' drivers, so it must not take one of the few threads of the other pages.
  server.Stream("GET", "/streams.json", [&master](http::Exchange& exchange) {
    static_cast<void>(exchange.Answer(ServeStreamList(master, exchange.request())));
  });
  // As in HDFS, for load balancers.
  server.Route("GET", "/isActive", [&master, &context](const http::Request&) {
    const bool leads = context.loop.CallBlocking([&] { return master.leadership() != nullptr; });
    return leads ? http::Response{.body = "active\n"} : http::Response::Error(405, "this JobTracker does not lead");
  });
  http::AddMonitoringTargets(server, [&master, &server, host] { return JobTrackerTargets(master, {host, server.port()}); });
  AddJobPages(server, JobPagesOf(master, ready));
}

}  // namespace tusk::mr::jobtracker
