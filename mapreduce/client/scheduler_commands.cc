#include "mapreduce/client/scheduler_commands.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdio>
#include <map>
#include <set>
#include <thread>
#include <utility>

#include "common/base/json_writer.h"
#include "common/base/try.h"
#include "common/base/units.h"
#include "common/cli/command_line.h"
#include "common/cli/terminal_output.h"
#include "common/rpc/leader_client.h"
#include "common/runtime/loop_thread.h"
#include "mapreduce/client/job_text.h"
#include "mapreduce/protocol/methods.h"
#include "mapreduce/protocol/settings.h"

namespace tusk::mr {
namespace {

constexpr char kSchedulerProgram[] = "tusk job";
constexpr std::chrono::seconds kSchedulerDeadline{30}, kDrainProgressInterval{5};
constexpr std::chrono::milliseconds kDrainPollInterval{200};

// Makes one request, and gives the reply to `read`.
template <class Method, class Fill, class Read>
Status CallJobTracker(const config::Config& config, const Method& method, const Fill& fill, const Read& read) {
  TUSK_ASSIGN(auto addresses, rpc::ParseAddressList(config.Get(kJobTrackerAddress)));
  LoopThread loop("job-admin");
  rpc::Client client(loop, {});
  const rpc::LeaderClient leader(client, std::move(addresses));
  rpc::CallOptions options;
  options.deadline = kSchedulerDeadline;
  const auto reply = leader.CallBlocking(method, fill, options);
  if (reply.ok()) read(**reply);
  client.Stop();
  return reply.status();
}

void AddUse(wire::QueuesReply::Use::Reader use, JsonWriter& json) {
  json.Add("name", use.getName().cStr(), "jobs", use.getJobs(), "map_slots", use.getMapSlots());
  json.Add("reduce_slots", use.getReduceSlots(), "memory_bytes", use.getMemory(), "waiting_slots", use.getWaitingSlots());
}

std::string QueuesJson(wire::QueuesReply::Reader reply) {
  return JsonObject([&](JsonWriter& json) {
    json.Add("defined", reply.getIsDefined());
    json.Array("queues", reply.getQueues(), [&](wire::QueuesReply::Queue::Reader queue) {
      json.Object([&] {
        AddUse(queue.getUse(), json);
        json.Add("weight", queue.getWeight(), "min", queue.getMinSlots());
        json.AddUnlessEmpty("max", queue.getMaxSlots());
        json.Array("users", queue.getUsers(), [&](auto user) { json.Object([&] { AddUse(user, json); }); });
      });
    });
  });
}

void PrintUse(const std::string& label, const char* rules, wire::QueuesReply::Use::Reader use) {
  std::printf("%-20s %18s %5u %9.0f %12.0f %8s %8.0f\n", label.c_str(), rules, use.getJobs(), std::ceil(use.getMapSlots()),
              std::ceil(use.getReduceSlots()), FormatBytes(use.getMemory()).c_str(), use.getWaitingSlots());
}

void PrintQueues(wire::QueuesReply::Reader reply) {
  std::printf("%-20s %6s %5s %5s %5s %9s %12s %8s %8s\n", "QUEUE AND USER", "WEIGHT", "MIN", "MAX", "JOBS", "MAP SLOTS",
              "REDUCE SLOTS", "MEMORY", "WAITING");
  for (const auto queue : reply.getQueues()) {
    const std::string most = queue.getMaxSlots() == 0 ? "-" : std::to_string(queue.getMaxSlots());
    std::array<char, 64> rules{};
    std::snprintf(rules.data(), rules.size(), "%6g %5u %5s", queue.getWeight(), queue.getMinSlots(), most.c_str());
    PrintUse(queue.getUse().getName(), rules.data(), queue.getUse());
    for (const auto user : queue.getUsers()) PrintUse("  " + cli::ListedName(user.getName().cStr()), "", user);
  }
  if (reply.getIsDefined()) std::puts("These queues replace the setting mapreduce.queues, until `tusk job queues --reset`.");
}

Status OrderDrains(const config::Config& config, const SchedulerFlags& flags, bool end) {
  const int64_t timeout_ms = flags.timeout_seconds < 0 ? -1 : flags.timeout_seconds * 1000;
  for (const std::string& tracker : flags.trackers) {
    const auto fill = [&](auto request) {
      request.setTracker(tracker);
      request.setEnd(end);
      request.setTimeoutMs(timeout_ms);
    };
    TUSK_TRY(CallJobTracker(config, kDrainTracker, fill, [](auto) {}));
  }
  return OkStatus();
}

Result<std::vector<TrackerStatus>> NamedTrackers(JobClient& jobs, const std::vector<std::string>& names) {
  TUSK_ASSIGN(std::vector<TrackerStatus> trackers, jobs.Trackers());
  std::erase_if(trackers, [&names](const TrackerStatus& one) { return std::ranges::count(names, one.name) == 0; });
  return trackers;
}

// A new leader lists a TaskTracker only when that has registered, so one that is missing may still have tasks for a while.
Status AwaitDrained(JobClient& jobs, const std::vector<std::string>& names, Duration registration_time) {
  const std::set<std::string> wanted(names.begin(), names.end());
  std::map<std::string, std::string> shown;
  auto all_listed = std::chrono::steady_clock::now();
  for (auto next_progress = all_listed + std::chrono::seconds(1);; std::this_thread::sleep_for(kDrainPollInterval)) {
    TUSK_ASSIGN(const std::vector<TrackerStatus> trackers, NamedTrackers(jobs, names));
    const auto now = std::chrono::steady_clock::now();
    if (trackers.size() == wanted.size()) all_listed = now;
    bool is_done = trackers.size() == wanted.size() || now - all_listed > registration_time;
    for (const TrackerStatus& tracker : trackers) {
      if (!tracker.drain) return Aborted(tracker.name + " was put back into service before it was drained");
      is_done = is_done && tracker.drain->is_drained;
      if (tracker.drain->is_drained || now < next_progress) continue;
      const std::string text = DrainWaitText(tracker);
      if (std::exchange(shown[tracker.name], text) != text) std::fprintf(stderr, "%s\n", text.c_str());
    }
    if (is_done) return OkStatus();
    if (now >= next_progress) next_progress = now + kDrainProgressInterval;
  }
}

int PrintTrackerStates(JobClient& jobs, const SchedulerFlags& flags, bool json, const char* state) {
  const auto trackers = NamedTrackers(jobs, flags.trackers);
  if (!trackers.ok()) return cli::Fail(kSchedulerProgram, trackers.status());
  if (json) std::puts(TrackersJson(*trackers).c_str());
  for (const std::string& name : flags.trackers) {
    if (!json) std::printf("%s is %s\n", name.c_str(), state);
  }
  return cli::kExitOk;
}

}  // namespace

int RunQueues(const config::Config& config, const SchedulerFlags& flags, bool json) {
  using Action = wire::QueuesRequest::Action;
  const auto fill = [&flags](auto request) {
    request.setAction(flags.queues ? Action::DEFINE : flags.reset ? Action::RESET : Action::SHOW);
    request.setText(flags.queues.value_or(""));
  };
  const Status status = CallJobTracker(config, kManageQueues, fill, [json](wire::QueuesReply::Reader reply) {
    if (!json) return PrintQueues(reply);
    std::puts(QueuesJson(reply).c_str());
  });
  return status.ok() ? cli::kExitOk : cli::Fail(kSchedulerProgram, status);
}

int RunDrain(const config::Config& config, JobClient& jobs, const SchedulerFlags& flags, bool json) {
  Status status = OrderDrains(config, flags, false);
  if (status.ok() && !flags.no_wait) status = AwaitDrained(jobs, flags.trackers, config.Get(kTrackerDeadAfter));
  if (!status.ok()) return cli::Fail(kSchedulerProgram, status);
  return PrintTrackerStates(jobs, flags, json, flags.no_wait ? "draining" : "drained");
}

int RunUndrain(const config::Config& config, JobClient& jobs, const SchedulerFlags& flags, bool json) {
  const Status status = OrderDrains(config, flags, true);
  return status.ok() ? PrintTrackerStates(jobs, flags, json, "in service") : cli::Fail(kSchedulerProgram, status);
}

}  // namespace tusk::mr
