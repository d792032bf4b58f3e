#include "mapreduce/jobtracker/service.h"

#include <kj/exception.h>

#include <algorithm>

#include "common/base/try.h"
#include "common/base/units.h"
#include "mapreduce/client/staging_layout.h"
#include "mapreduce/datastream/status/stream_folder.h"
#include "mapreduce/history/history_files.h"
#include "mapreduce/history/record_json.h"
#include "mapreduce/jobtracker/check_output.h"
#include "mapreduce/jobtracker/laggard.h"
#include "mapreduce/jobtracker/record_reader.h"
#include "mapreduce/jobtracker/stream_driver.h"
#include "mapreduce/protocol/split_table.h"

namespace tusk::mr::jobtracker {
namespace {

// A held request comes back by itself, so that a proxy or a dead peer is noticed.
constexpr uint32_t kLongestWaitMs = 60'000;
// So many ids are skipped at most when other users have created directories with their names.
constexpr int kMaxSkippedJobIds = 1000;
constexpr unsigned kMaxEvents = 4096;
constexpr size_t kMaxRecordMessageBytes = 60 << 20;  // of one message, with room for its frame
// All TaskTrackers ask for a new job at once. Large replies are paced, or all of them would wait in memory and fill the network.
// The last TaskTracker must be served within its deadline of a minute.
constexpr size_t kSpecBytesPerMillisecond = 100'000, kUsualSplitBytes = 160;
constexpr std::chrono::microseconds kLongestSpecWait = std::chrono::seconds(30);
// Each finished map would cost a request of each reducer. So where many reducers run, each waits this long for every one of them,
// which limits a job to 2,000 requests per second, and gets the events in batches.
constexpr std::chrono::microseconds kEventPausePerReducer{500};
constexpr uint32_t kFewestPacedReducers = 64;

TimePoint WaitDeadline(const Clock& clock, uint32_t wait_ms) {
  return clock.Now() + std::chrono::milliseconds(std::min(wait_ms, kLongestWaitMs));
}

Status UnknownJob(const std::string& id) {
  return NotFound("no job " + id + " is known; `tusk job list --all` shows those that are");
}

// Returns the empty name for a daemon, and for everybody on a cluster without security.
std::string CallerOf(const rpc::CallContext& call) { return call.identity == nullptr ? std::string() : call.identity->user; }

// A split table is decoded on the pool, and only to check it: the log gets the table as it came.
Task<Result<JobSpec>> ReadSubmittedSpec(WorkerPool& pool, wire::JobSpec::Reader from) {
  if (!FindSplitTable(from)) co_return SpecFromWire(from);
  co_return co_await pool.Run([&from]() -> Result<JobSpec> {
    try {
      TUSK_ASSIGN(JobSpec spec, SpecFromWire(from));
      spec.splits = std::vector<Split>();
      return spec;
    } catch (const kj::Exception& error) {
      return InvalidArgument(std::string("the job's specification is malformed: ") + error.getDescription().cStr());
    }
  });
}

}  // namespace

Service::Service(Options options, uint64_t identifier, LoopThread& loop, Shell& shell, WorkerPool& pool,
                 JobFinisher::FileSystemSource source, JobAccess& access)
    : options_(std::move(options)),
      identifier_(identifier),
      loop_(loop),
      shell_(shell),
      pool_(pool),
      source_(std::move(source)),
      access_(access),
      newest_id_("job_" + std::to_string(identifier) + "_0000"),
      id_queue_changed_(loop.context()) {}

bool Service::IsAbandonedId(const std::string& id) const {
  // Until this term's identifier is committed, and after the term, another leader may give out the id.
  if (shell_.stopping() || shell_.engine().table().identifier() != identifier_) return false;
  return !history::IsOlder(newest_id_, id) && !reserved_ids_.contains(id) && shell_.engine().table().Find(id) == nullptr;
}

Task<Status> Service::Attempts(const rpc::CallContext& call, wire::AttemptsRequest::Reader request,
                               wire::AttemptsReply::Builder reply) {
  // The id of an attempt asks for the page that begins with its task.
  const auto first = ParseAttemptId(Str(request.getId()));
  const std::string id = first.ok() ? first->task.job : Str(request.getId());
  const Status allowed = co_await CheckOwner(call, id, "see");
  TUSK_CO_TRY(allowed);
  const Job* job = shell_.engine().table().Find(id);
  if (job == nullptr) co_return UnknownJob(id);
  if (!first.ok()) co_return FillAttempts(shell_.engine(), *job, reply);
  FillAttemptsPage(shell_.engine(), *job, first->task, reply);
  co_return OkStatus();
}

Task<Status> Service::ClusterStatus(const rpc::CallContext&, wire::ClusterStatusRequest::Reader,
                                    wire::ClusterStatusReply::Builder reply) {
  FillTrackers(shell_.engine(), shell_.clock().WallMillis(), reply);
  co_return OkStatus();
}

Task<Status> Service::GetJob(const rpc::CallContext& call, wire::GetJobRequest::Reader request,
                             wire::GetJobReply::Builder reply) {
  const std::string id = Str(request.getId());
  const Status allowed = co_await CheckOwner(call, id, "see");
  TUSK_CO_TRY(allowed);
  const Job* job = shell_.engine().table().Find(id);
  if (job == nullptr) co_return UnknownJob(id);
  const size_t bytes = job->spec.split_table.empty() ? job->spec.splits.size() * kUsualSplitBytes
                                                     : SplitTableWithoutHosts(job->spec.split_table).size();
  if (bytes > kSpecBytesPerMillisecond) {
    const TimePoint now = shell_.clock().Now(), turn = std::clamp<TimePoint>(next_spec_, now, now + kLongestSpecWait);
    const auto trackers = static_cast<int64_t>(std::max<size_t>(1, shell_.engine().trackers().alive()));
    next_spec_ =
        turn + std::min<Duration>(std::chrono::milliseconds(bytes / kSpecBytesPerMillisecond), kLongestSpecWait / trackers);
    const Status slept = co_await SleepFor(turn - now);
    if (!slept.ok() || shell_.stopping()) co_return TermEnded();
    job = shell_.engine().table().Find(id);
    if (job == nullptr) co_return UnknownJob(id);
  }
  SpecToWireForTasks(job->spec, reply.initSpec());
  reply.setSubmittedMs(job->submitted_ms);
  co_return OkStatus();
}

Task<Status> Service::CheckOwner(const rpc::CallContext& call, std::string id, const char* verb) {
  const Job* job = shell_.engine().table().Find(id);
  if (job == nullptr) co_return UnknownJob(id);
  const std::string caller = CallerOf(call), owner = job->spec.user;
  if (caller.empty() || caller == owner) co_return OkStatus();
  co_return co_await pool_.Run([&] { return access_.Check(caller, owner, std::string(verb) + " " + id); });
}

Task<Status> Service::ListJobs(const rpc::CallContext& call, wire::ListJobsRequest::Reader request,
                               wire::ListJobsReply::Builder reply) {
  Viewer viewer{CallerOf(call), CallerOf(call).empty()};
  if (!viewer.is_administrator) {
    const Status known = co_await pool_.Run([this, &viewer] {
      viewer = access_.ViewerOf(viewer.user);
      return OkStatus();
    });
    TUSK_CO_TRY(known);
  }
  std::vector<const Job*> jobs;
  for (const auto& [index, job] : shell_.engine().table().by_age()) {
    if (request.getAll() || !IsFinished(job->phase)) jobs.push_back(job);
  }
  auto list = reply.initJobs(static_cast<unsigned>(jobs.size()));
  for (unsigned i = 0; i < list.size(); ++i) {
    (viewer.MaySee(jobs[i]->spec.user) ? FillStatus : FillListedStatus)(shell_.engine(), *jobs[i], list[i]);
  }
  co_return OkStatus();
}

Status Service::CreateJobDirectory(dfs::FileSystem& fs, const std::string& id, const std::string& output) const {
  const std::string path = options_.staging + "/jobs/" + id;
  Status created = fs.Mkdirs(path, false, kOwnerOnlyMode);
  if (created.code() == Code::kNotFound || created.code() == Code::kPermissionDenied) {
    // The staging directory was deleted. If the JobTracker lacks the right to repair it, the user may have that right.
    if (!options_.repair_staging().ok()) TUSK_TRY(fs.Mkdirs(options_.staging + "/jobs"));
    created = fs.Mkdirs(path, false, kOwnerOnlyMode);
  }
  TUSK_TRY(created);
  // With the output's policy, the tasks write to the right storage at once. If this fails, the NameNode moves the replicas when it
  // publishes them.
  const Result<uint8_t> policy = StoragePolicyOfOutput(fs, output);
  if (policy.ok() && *policy != dfs::kNoStoragePolicy) (void)fs.SetStoragePolicy(path, *policy);
  return OkStatus();
}

// The path of this directory is compiled into job binaries and can be predicted, so it must exist before the first task does.
Task<Result<std::string>> Service::ReserveJobId(std::string user, std::string output) {
  // The ids contain the identifier of this term's first entry.
  if (shell_.engine().table().identifier() != identifier_) {
    const Status started = co_await shell_.PumpAndWait();
    TUSK_CO_TRY(started);
  }
  for (int skipped = 0;; ++skipped) {
    if (shell_.stopping()) co_return TermEnded();
    const std::string id = shell_.engine().NewJobId();
    newest_id_ = id;
    reserved_ids_.insert(id);
    id_queue_.push_back(id);
    Status created = co_await pool_.Run([this, &user, &id, &output]() -> Status {
      TUSK_ASSIGN(auto fs, source_(user));
      return CreateJobDirectory(*fs, id, output);
    });
    while (created.ok() && id_queue_.front() != id) {
      const bool notified = co_await id_queue_changed_.WaitUntil(TimePoint::max());
      if (!notified) created = TermEnded();
    }
    std::erase(id_queue_, id);
    id_queue_changed_.NotifyAll();
    if (created.ok()) co_return id;
    reserved_ids_.erase(id);
    if (created.code() != Code::kAlreadyExists || skipped == kMaxSkippedJobIds) {
      co_return created.WithContext("cannot create the job's directory in " + options_.staging + "/jobs");
    }
  }
}

Task<Status> Service::Submit(const rpc::CallContext& call, wire::SubmitRequest::Reader request,
                             wire::SubmitReply::Builder reply) {
  const std::string token = Str(request.getToken());
  if (token.empty() || token.size() > 128) co_return InvalidArgument("a submission needs a token of 1 to 128 bytes");
  Engine& engine = shell_.engine();
  if (const Job* job = engine.table().FindByToken(token)) {
    reply.setId(job->id);
    co_return OkStatus();
  }
  TUSK_CO_ASSIGN(JobSpec spec, co_await ReadSubmittedSpec(pool_, request.getSpec()));
  TUSK_CO_TRY(rpc::CheckUser(call, spec.user));
  if (options_.check_room) TUSK_CO_TRY(options_.check_room());
  TUSK_CO_TRY(engine.CheckQueue(spec.queue));
  TUSK_CO_TRY(engine.CheckNeeds(spec));
  if (spec.max_attempts == 0) spec.max_attempts = options_.max_attempts;
  const Status free = co_await pool_.Run([this, &spec]() -> Status {
    TUSK_ASSIGN(auto fs, source_(spec.user));
    // Programs built against earlier releases leave a stream's state readable. It still runs if this fails.
    if (const std::string* folder = StreamFolderOf(spec.arguments)) (void)stream::MakeFolderPrivate(*fs, *folder);
    return CheckOutput(*fs, spec.output);
  });
  // A repetition of this request may have been accepted meanwhile, and its job may even have ended.
  if (engine.table().FindByToken(token) == nullptr) TUSK_CO_TRY(free);
  const auto check_writers = [&engine, &spec]() -> Status {
    const std::string other = engine.JobWritingTo(spec.output);
    if (other.empty()) return OkStatus();
    return AlreadyExists("job " + other + " is already writing to " + spec.output + "; choose another output directory");
  };
  if (engine.table().FindByToken(token) == nullptr) {
    TUSK_CO_TRY(check_writers());
    const Result<std::string> id = co_await ReserveJobId(spec.user, spec.output);
    TUSK_CO_TRY(id.status());
    // Other requests were served meanwhile, perhaps a repetition of this one.
    const bool is_repeated = engine.table().FindByToken(token) != nullptr;
    Status accepted = is_repeated ? OkStatus() : check_writers();
    if (!is_repeated && accepted.ok()) {
      engine.Propose(Submitted{*id, token, std::move(spec)});
      accepted = co_await shell_.PumpAndWait();
      if (accepted.code() == Code::kResourceExhausted) {
        accepted = accepted.WithContext("cannot store the job; if it has very many input splits, raise mapreduce.split_bytes");
      }
    }
    reserved_ids_.erase(*id);
    TUSK_CO_TRY(accepted);
  }
  const Job* job = engine.table().FindByToken(token);
  if (job == nullptr) co_return Internal("a job was journaled but is not known");
  reply.setId(job->id);
  co_return OkStatus();
}

Task<Status> Service::JobStatus(const rpc::CallContext& call, wire::JobStatusRequest::Reader request,
                                wire::JobStatusReply::Builder reply) {
  const std::string id = Str(request.getId());
  if (shell_.stopping()) co_return TermEnded();
  const Status allowed = co_await CheckOwner(call, id, "see");
  TUSK_CO_TRY(allowed);
  const Engine& engine = shell_.engine();
  const TimePoint deadline = WaitDeadline(shell_.clock(), request.getWaitMs());
  while (engine.table().Find(id) != nullptr && engine.VersionOf(id) == request.getVersion()) {
    const bool changed = co_await shell_.WaitForChange(id, deadline);
    if (!changed || shell_.stopping()) break;
  }
  if (shell_.stopping()) co_return TermEnded();
  const Job* job = engine.table().Find(id);
  if (job == nullptr) co_return UnknownJob(id);
  FillStatus(engine, *job, reply.initStatus());
  reply.getStatus().setWaiting(engine.WhyWaiting(*job));
  reply.setVersion(engine.VersionOf(id));
  auto counters = reply.initCounters(static_cast<unsigned>(job->counters.size()));
  unsigned next = 0;
  for (const auto& [name, value] : job->counters) {
    counters[next].setName(name);
    counters[next++].setValue(value);
  }
  if (!request.getSlowest()) co_return OkStatus();
  if (const auto laggard = FindLaggard(*job, engine.running(), shell_.clock().WallMillis())) {
    auto slowest = reply.initSlowest();
    slowest.setId(laggard->attempt.ToString());
    slowest.setTracker(laggard->tracker);
    slowest.setRunningMs(laggard->running_ms);
    slowest.setUsualMs(laggard->usual_ms);
  }
  co_return OkStatus();
}

Task<Status> Service::KillJob(const rpc::CallContext& call, wire::KillJobRequest::Reader request, wire::KillJobReply::Builder) {
  const std::string id = Str(request.getId());
  const auto attempt = ParseAttemptId(id);
  const std::string job_id = attempt.ok() ? attempt->task.job : id;
  const Status allowed = co_await CheckOwner(call, job_id, "kill");
  if (allowed.code() != Code::kNotFound) TUSK_CO_TRY(allowed);  // The engine words that error.
  if (attempt.ok()) {
    TUSK_CO_TRY(shell_.engine().KillAttempt(*attempt, "killed by a client"));
    shell_.Pump();
    co_return shell_.stopping() ? TermEnded() : OkStatus();
  }
  const Job* before = shell_.engine().table().Find(id);
  if (before != nullptr && before->phase == JobPhase::kKilled) co_return OkStatus();  // a repeated request
  TUSK_CO_TRY(shell_.engine().Kill(id, "killed by a client"));
  const Status journaled = co_await shell_.PumpAndWait();
  TUSK_CO_TRY(journaled);
  const Job* job = shell_.engine().table().Find(id);
  if (job != nullptr && job->phase != JobPhase::kKilled) {
    co_return FailedPrecondition("job " + id + " came first: it is " + std::string(JobPhaseName(job->phase)));
  }
  co_return OkStatus();
}

Task<Status> Service::SetPriority(const rpc::CallContext& call, wire::SetPriorityRequest::Reader request,
                                  wire::SetPriorityReply::Builder) {
  const std::string id = Str(request.getId());
  const Status allowed = co_await CheckOwner(call, id, "change");
  if (allowed.code() != Code::kNotFound) TUSK_CO_TRY(allowed);  // The engine words that error.
  TUSK_CO_TRY(shell_.engine().SetPriority(id, Str(request.getPriority())));
  co_return co_await shell_.PumpAndWait();
}

Task<Status> Service::JobRecord(const rpc::CallContext& call, wire::JobRecordRequest::Reader request,
                                wire::JobRecordReply::Builder reply) {
  const std::string id = Str(request.getId());
  const Status allowed = co_await CheckOwner(call, id, "see");
  TUSK_CO_TRY(allowed);
  const auto text = co_await pool_.Run([this, &id]() -> Result<std::string> {
    RecordReader reader(
        loop_, [this]() -> const Engine& { return shell_.engine(); }, id);
    TUSK_ASSIGN(const history::JobRecord record, reader.ReadToShow());
    if (history::HasTooManyTasksToShow(record.job)) return ResourceExhausted(history::TooManyTasksText(record.job));
    return history::RecordText(record);
  });
  TUSK_CO_TRY(text.status());
  if (text->size() > kMaxRecordMessageBytes) {
    co_return ResourceExhausted("the record of " + id + " has " + FormatBytes(text->size()) +
                                ", too much for an answer; the JobTracker's page /jobs/" + id + " shows it");
  }
  reply.setRecord(AsData(*text));
  co_return OkStatus();
}

Task<Status> Service::CanCommit(const rpc::CallContext&, wire::CanCommitRequest::Reader request,
                                wire::CanCommitReply::Builder reply) {
  TUSK_CO_ASSIGN(const AttemptId attempt, FromWire(request.getAttempt()));
  CommitAnswer answer = shell_.engine().CanCommit(attempt);
  if (answer == CommitAnswer::kAskJournal) {
    const Status journaled = co_await shell_.PumpAndWait();
    TUSK_CO_TRY(journaled);
    answer = shell_.engine().IsGranted(attempt) ? CommitAnswer::kGranted : CommitAnswer::kRefused;
  }
  if (answer == CommitAnswer::kNotYetKnown) {
    co_return Unavailable("the JobTracker has begun a new term and does not know " + attempt.ToString() +
                          " yet; its TaskTracker registers shortly");
  }
  if (shell_.stopping()) co_return TermEnded();
  reply.setEpoch(shell_.engine().epoch());
  reply.setGranted(answer == CommitAnswer::kGranted);
  co_return OkStatus();
}

Task<Status> Service::MapEvents(const rpc::CallContext&, wire::MapEventsRequest::Reader request,
                                wire::MapEventsReply::Builder reply) {
  const std::string id = Str(request.getJob());
  const uint32_t from = request.getFrom();
  const TimePoint deadline = WaitDeadline(shell_.clock(), request.getWaitMs());
  const Job* job = shell_.engine().table().Find(id);
  const uint32_t reducers = shell_.engine().running().CountOfJob(id, TaskKind::kReduce);
  if (job != nullptr && reducers >= kFewestPacedReducers && request.getReducer() < job->reduces.size() &&
      job->maps_done < job->maps.size() && job->events.size() < size_t{from} + kMaxEvents) {
    const Duration pause = std::min<Duration>(reducers * kEventPausePerReducer, deadline - shell_.clock().Now());
    const Status slept = co_await SleepFor(pause);
    if (!slept.ok()) co_return TermEnded();
    job = shell_.engine().table().Find(id);
  }
  while (job != nullptr && job->phase == JobPhase::kRunning && job->events.size() <= from) {
    const bool changed = co_await shell_.WaitForMapEvents(id, deadline);
    job = shell_.engine().table().Find(id);
    if (!changed || shell_.stopping()) break;
  }
  if (shell_.stopping()) co_return TermEnded();
  if (job == nullptr) co_return UnknownJob(id);
  reply.setEpoch(shell_.engine().epoch());
  if (request.getReducer() < job->reduces.size()) ToWire(job->RangeOf(request.getReducer()), reply);
  if (job->events.size() <= from) co_return OkStatus();
  auto events = reply.initEvents(std::min(kMaxEvents, static_cast<unsigned>(job->events.size() - from)));
  for (unsigned i = 0; i < events.size(); ++i) {
    const MapEvent& event = job->events[from + i];
    events[i].setMap(event.map);
    events[i].setAttempt(event.attempt);
    events[i].setHost(event.host);
    events[i].setShufflePort(event.shuffle_port);
    events[i].setLost(event.lost);
  }
  co_return OkStatus();
}

Task<Status> Service::FetchFailed(const rpc::CallContext&, wire::FetchFailedRequest::Reader request,
                                  wire::FetchFailedReply::Builder) {
  TUSK_CO_ASSIGN(const AttemptId reducer, FromWire(request.getReducer()));
  TUSK_CO_ASSIGN(const AttemptId map, FromWire(request.getMap()));
  shell_.engine().FetchFailed(reducer, map, Str(request.getMessage()));
  shell_.Pump();
  co_return OkStatus();
}

}  // namespace tusk::mr::jobtracker
