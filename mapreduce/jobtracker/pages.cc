#include "mapreduce/jobtracker/pages.h"

#include <algorithm>

#include "common/base/json_writer.h"
#include "mapreduce/jobtracker/job_record.h"
#include "mapreduce/jobtracker/stream_driver.h"

namespace tusk::mr::jobtracker {
namespace {

constexpr size_t kMaxJobs = 500;  // newest

void AddJob(const Engine& engine, const Job& job, const Viewer& viewer, JsonWriter& json) {
  const auto percent = [&](TaskKind kind) { return static_cast<int64_t>(100 * engine.ProgressOf(job, kind)); };
  json.Add("id", job.id, "name", job.spec.name, "user", job.spec.user, "state", JobPhaseName(job.phase));
  json.Add("queue", job.spec.queue_name(), "priority", job.spec.priority_name(), "maps", job.maps.size());
  json.Add("maps_done", job.maps_done, "reduces", job.reduces.size(), "reduces_done", job.reduces_done);
  json.Add("map_percent", percent(TaskKind::kMap), "reduce_percent", percent(TaskKind::kReduce));
  json.Add("failed_attempts", job.failed_attempts, "killed_attempts", job.killed_attempts);
  json.Add("running_attempts", engine.running().CountOfJob(job.id));
  const bool is_visible = viewer.MaySee(job.spec.user);
  json.Add("output", is_visible ? job.spec.output : std::string());
  json.Add("submitted_ms", job.submitted_ms, "finished_ms", job.finished_ms);
  if (is_visible) json.AddUnlessEmpty("failure", job.failure);
  json.AddUnlessEmpty("waiting", engine.WhyWaiting(job));
  json.Add("page", "/jobs/" + job.id);
}

ListedTracker ListTracker(const Engine& engine, const Tracker& tracker, bool is_aside, int64_t wall_ms) {
  ListedTracker listed{tracker, engine.running().Count(tracker.name, TaskKind::kMap),
                       engine.running().Count(tracker.name, TaskKind::kReduce), is_aside};
  if (!engine.table().drains().contains(tracker.name)) return listed;
  listed.drain = engine.ProgressOfDrain(tracker.name, wall_ms).is_drained ? "drained" : "draining";
  return listed;
}

void AddTracker(const ListedTracker& listed, JsonWriter& json) {
  const Tracker& tracker = listed.tracker;
  const char* const state = !tracker.alive ? "dead" : listed.set_aside ? "aside" : "alive";
  json.Add("name", tracker.name, "host", tracker.host, "rack", tracker.rack, "state", state, "rpc_port", tracker.rpc_port);
  json.Add("http_port", tracker.http_port, "map_slots", tracker.map_slots, "reduce_slots", tracker.reduce_slots);
  json.Add("running_maps", listed.running_maps, "running_reduces", listed.running_reduces, "failures", tracker.failures);
  json.AddUnlessEmpty("drain", listed.drain, "disk_problem", tracker.disk_problem);
}

observe::Counter& EndedJobs(observe::Metrics& metrics, const char* outcome) {
  return metrics.Counter("tusk_jobtracker_ended_jobs_total", "Jobs that have ended.", {{"outcome", outcome}});
}

}  // namespace

std::string StatusJson(const Engine& engine, uint64_t epoch, int64_t wall_ms, const Viewer& viewer) {
  const auto aside = engine.trackers().SetAside(wall_ms, engine.table().drains());
  return JsonObject([&](JsonWriter& json) {
    json.Add("service", "jobtracker", "epoch", epoch, "waiting_for_trackers", engine.waiting_for_trackers());
    json.Array("jobs", [&] {
      size_t count = 0;
      for (auto at = engine.table().by_age().rbegin(); at != engine.table().by_age().rend() && count < kMaxJobs; ++at, ++count) {
        json.Object([&] { AddJob(engine, *at->second, viewer, json); });
      }
    });
    json.Array("trackers", [&] {
      for (const auto& [name, tracker] : engine.trackers().all()) {
        json.Object([&, one = ListTracker(engine, tracker, aside.contains(name), wall_ms)] { AddTracker(one, json); });
      }
    });
  });
}

JobListing ListJobs(const Engine& engine, int64_t wall_ms, const JobSearch& search, const Viewer& viewer) {
  JobListing listing;
  listing.search = search;
  listing.now_ms = wall_ms;
  listing.waiting_for_trackers = engine.waiting_for_trackers();
  const auto& jobs = engine.table().by_age();
  // A stream may be older than thousands of jobs that have ended, so those that run have a limit of their own.
  size_t running = 0, ended = 0;
  for (auto at = jobs.rbegin(); at != jobs.rend(); ++at) {
    const Job& job = *at->second;
    if (!search.Matches(job.id, job.spec.name, job.spec.user, OutcomeOf(job.phase))) continue;
    const size_t page = (IsFinished(job.phase) ? ended : running)++ / kMaxJobs + 1;
    if (page > search.page) ++listing.more_jobs;
    if (page != search.page) continue;
    listing.jobs.push_back({SummaryOf(engine, job), engine.ProgressOf(job, TaskKind::kMap),
                            engine.ProgressOf(job, TaskKind::kReduce), engine.running().CountOfJob(job.id),
                            viewer.MaySee(job.spec.user)});
  }
  const auto aside = engine.trackers().SetAside(wall_ms, engine.table().drains());
  for (const auto& [name, tracker] : engine.trackers().all()) {
    listing.trackers.push_back(ListTracker(engine, tracker, aside.contains(name), wall_ms));
  }
  return listing;
}

Figures::Figures(observe::Metrics& metrics)
    : jobs_running_(metrics.Gauge("tusk_jobtracker_running_jobs", "Jobs that have not ended.")),
      streams_running_(metrics.Gauge("tusk_jobtracker_running_streams", "Streams among them.")),
      tasks_left_(
          metrics.Gauge("tusk_jobtracker_unfinished_tasks", "Tasks of running jobs that are not done; streams' never are.")),
      jobs_remembered_(metrics.Gauge("tusk_jobtracker_remembered_jobs", "Jobs that clients can ask about.")),
      attempts_running_(metrics.Gauge("tusk_jobtracker_running_attempts", "Attempts given to TaskTrackers.")),
      attempts_failed_(metrics.Counter("tusk_jobtracker_failed_attempts_total", "Attempts that failed.")),
      trackers_alive_(metrics.Gauge("tusk_jobtracker_alive_trackers", "TaskTrackers heard lately.")),
      trackers_dead_(metrics.Gauge("tusk_jobtracker_dead_trackers", "TaskTrackers that are silent.")),
      map_slots_(metrics.Gauge("tusk_jobtracker_map_slots", "Map slots of the TaskTrackers alive.")),
      reduce_slots_(metrics.Gauge("tusk_jobtracker_reduce_slots", "Reduce slots of the TaskTrackers alive.")),
      epoch_(metrics.Gauge("tusk_jobtracker_epoch", "Term of the job journal: grows with each start and each change of leader.")),
      succeeded_(EndedJobs(metrics, "succeeded")),
      failed_(EndedJobs(metrics, "failed")),
      killed_(EndedJobs(metrics, "killed")),
      job_seconds_(metrics.Histogram("tusk_jobtracker_job_seconds", "From the submission of a job until its end.",
                                     {0.5, 1, 2.5, 5, 10, 30, 60, 300, 900, 3600, 4 * 3600, 24 * 3600})) {}

void Figures::Ended(const Job& job) {
  (job.phase == JobPhase::kSucceeded ? succeeded_ : job.phase == JobPhase::kKilled ? killed_ : failed_).Increment();
  job_seconds_.Observe(static_cast<double>(job.finished_ms - job.submitted_ms) / 1000);
}

void Figures::Set(const Engine& engine, uint64_t epoch) {
  double running = 0, streams = 0, left = 0, alive = 0, failures = 0, maps = 0, reduces = 0;
  for (const auto& [index, job] : engine.table().unfinished()) {
    running += 1;
    streams += IsStream(job->spec.arguments) ? 1 : 0;
    left += static_cast<double>(job->maps.size() + job->reduces.size() - job->maps_done - job->reduces_done);
  }
  for (const auto& [name, tracker] : engine.trackers().all()) {
    failures += tracker.failures;
    if (!tracker.alive) continue;
    alive += 1;
    maps += tracker.map_slots;
    reduces += tracker.reduce_slots;
  }
  jobs_running_.Set(running);
  streams_running_.Set(streams);
  tasks_left_.Set(left);
  // Each term counts from 0.
  if (std::exchange(counted_epoch_, engine.epoch()) != engine.epoch()) counted_failures_ = 0;
  attempts_failed_.Increment(failures - std::exchange(counted_failures_, failures));
  trackers_dead_.Set(static_cast<double>(engine.trackers().all().size()) - alive);
  jobs_remembered_.Set(static_cast<double>(engine.table().by_age().size()));
  attempts_running_.Set(static_cast<double>(engine.running().size()));
  trackers_alive_.Set(alive);
  map_slots_.Set(maps);
  reduce_slots_.Set(reduces);
  epoch_.Set(static_cast<double>(epoch));
}

}  // namespace tusk::mr::jobtracker
