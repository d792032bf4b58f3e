// Says why a job waits: what it needs, and who holds it. The texts name only what every user may see of a job.
#include <algorithm>
#include <cmath>

#include "common/base/units.h"
#include "mapreduce/jobtracker/engine.h"

namespace tusk::mr::jobtracker {
namespace {

constexpr size_t kNamedHolders = 3;

std::string Counted(uint64_t count, const std::string& thing) {
  return std::to_string(count) + " " + thing + (count == 1 ? "" : "s");
}

std::string SlotsText(double count, TaskKind kind) {
  return Counted(static_cast<uint64_t>(std::ceil(count)), kind == TaskKind::kMap ? "map slot" : "reduce slot");
}

std::string NeedsText(const WaitingJob& tasks) {
  return SlotsText(tasks.slots, tasks.kind) + (tasks.memory == 0 ? "" : " and " + FormatBytes(tasks.memory) + " of memory");
}

// A debt is named if it is more than a slot for a few seconds.
std::string DebtText(const ShareNode& job, Lane lane) {
  constexpr double kNamedDebtSeconds = 5;
  for (const auto& [node, name] :
       {std::pair<const ShareNode*, const char*>{&job.queue(), "its queue"}, {job.parent, "its user"}, {&job, "it"}}) {
    if (node->in(lane).debt_seconds > kNamedDebtSeconds)
      return std::string("; others come first, because ") + name + " has recently had more than a fair share";
  }
  return {};
}

// How many tasks fit now, beside the streams, and into the empty cluster.
struct FittingTasks {
  uint64_t now = 0, beside_streams = 0, when_empty = 0;
};

FittingTasks CountFittingTasks(const SlotTable& trackers, const WaitingJob& tasks) {
  FittingTasks fitting;
  for (const auto& [name, tracker] : trackers.all()) {
    fitting.now += CountFittingNow(tracker, tasks);
    fitting.beside_streams += CountFittingEver(tracker, tasks);
    fitting.when_empty += CountFittingWhenEmpty(tracker, tasks);
  }
  return fitting;
}

}  // namespace

std::string Engine::DescribeHolders(const JobRun& waiting, TaskKind kind, const ShareNode* queue) const {
  struct Holder {
    double slots = 0, memory = 0;
    const JobRun* run = nullptr;
  };
  // If slots are free, memory is short, and tasks of both kinds hold that.
  const bool by_memory = queue == nullptr && slots_.free_slots(kind) > 0 && !waiting.share->is_stream;
  std::vector<Holder> holders;
  for (const auto& [age, run] : sharing_) {
    Holder holder{.run = run};
    for (const Lane lane : kLanes) {
      holder.slots += KindOf(lane) == kind ? run->share->in(lane).slots : 0;
      holder.memory += run->share->in(lane).memory;
    }
    const bool counts = run != &waiting && (queue == nullptr || &run->share->queue() == queue);
    if (counts && (holder.slots > 0 || (by_memory && holder.memory > 0))) holders.push_back(holder);
  }
  const size_t named = std::min(holders.size(), kNamedHolders);
  std::ranges::stable_sort(holders, std::greater<>(),
                           [by_memory](const Holder& one) { return by_memory ? one.memory : one.slots; });
  std::string text;
  for (const Holder& holder : std::span(holders).first(named)) {
    const JobRun& run = *holder.run;
    text += (text.empty() ? "; " : ", ") + std::string(run.share->is_stream ? "the stream " : "") + run.job->id + " (" +
            run.job->spec.user + ", queue " + run.share->queue().rules.name + ") holds " + SlotsText(holder.slots, kind);
    if (by_memory && holder.memory > 0) text += " and " + FormatBytes(static_cast<uint64_t>(holder.memory));
  }
  return holders.size() == named ? text : text + ", and the rest is with " + Counted(holders.size() - named, "other job");
}

std::string Engine::WhyNoTrackerServes() const {
  std::map<std::string, uint64_t> counts;
  for (const auto& [name, tracker] : trackers_.all()) {
    if (TakesTasks(tracker)) continue;
    ++counts[!tracker.alive                   ? "dead"
             : table_.drains().contains(name) ? "drained or draining"
             : tracker.has_no_disk            ? "without a usable disk"
             : tracker.suspect                ? "not answering"
                                              : "set aside"];
  }
  std::string text;
  for (const auto& [state, count] : counts) {
    text += (text.empty() ? "; " : ", ") + Counted(count, "TaskTracker") + (count == 1 ? " is " : " are ") + state;
  }
  return text;
}

std::string Engine::WhyStreamWaits(const JobRun& run) const {
  const WaitingJob tasks = Waiting(run, TaskKind::kMap);
  const Claim& claim = run.share->claim(Lane::kMaps);
  const ShareNode& queue = run.share->queue();
  const uint64_t all = claim.running + claim.waiting;
  const FittingTasks fitting = CountFittingTasks(slots_, tasks);
  const std::string needs = "the stream needs room for " + Counted(all, "task") + " at once, each with " + NeedsText(tasks);
  if (all > 1 && all * tasks.slots > queue.rules.max_slots) {
    return needs + ", but its queue " + queue.rules.name + " has a maximum of " + SlotsText(queue.rules.max_slots, tasks.kind) +
           "; lower its parallelism, or raise the maximum";
  }
  if (fitting.when_empty + claim.running < all) {
    return needs + ", but the whole cluster has room for " + std::to_string(fitting.when_empty) + WhyNoTrackerServes() +
           (slots_.all().size() < trackers_.all().size() ? "; bring them back, or lower" : "; add slots, or lower") +
           " its parallelism";
  }
  if (!FitsQueueMaximum(*run.share, Lane::kMaps, claim.waiting)) {
    return needs + ", which would take its queue " + queue.rules.name + " above its maximum of " +
           SlotsText(queue.rules.max_slots, tasks.kind) + DescribeHolders(run, tasks.kind, &queue);
  }
  return needs + ", and there is room for " + std::to_string(claim.running + fitting.now) +
         DescribeHolders(run, tasks.kind, nullptr) + WhyNoTrackerServes();
}

std::string Engine::WhyTasksWait(const JobRun& run, TaskKind kind) const {
  const WaitingJob tasks = Waiting(run, kind);
  const ShareNode& queue = run.share->queue();
  const std::string needs = std::string(kind == TaskKind::kMap ? "each map" : "each reducer") + " needs " + NeedsText(tasks);
  if (!FitsQueueMaximum(*run.share, run.LaneOf(kind), 1)) {
    return needs + ", but its queue " + queue.rules.name + " is at its maximum of " + SlotsText(queue.rules.max_slots, kind) +
           DescribeHolders(run, kind, &queue);
  }
  const FittingTasks fitting = CountFittingTasks(slots_, tasks);
  if (fitting.when_empty == 0) return needs + ", and no TaskTracker in service is that large" + WhyNoTrackerServes();
  const std::string holders = DescribeHolders(run, kind, nullptr) + WhyNoTrackerServes();
  if (fitting.beside_streams == 0) return needs + ", and streams leave no TaskTracker that much" + holders;
  if (fitting.now == 0)
    return needs + ", and no TaskTracker has that much free" + holders + DebtText(*run.share, run.LaneOf(kind));
  if (!run.unwanted.empty() || !run.pending.all_avoids().empty()) {
    return needs + " on a TaskTracker where the job has not failed, and waits up to " +
           FormatDuration(RetryPatience(run.job->failed_attempts)) + " for one" + holders;
  }
  return needs + ", and the free ones are far from its input, or are kept for a larger task whose turn comes first" + holders;
}

std::string Engine::WhyWaiting(const Job& job) const {
  auto* found = runs_.Find(job.id);
  if (found == nullptr || found->share == nullptr) return {};
  const JobRun& run = *found;
  if (waiting_for_trackers() && job.submit_term < options_.epoch && running_.CountOfJob(job.id) == 0) {
    return "a new JobTracker has taken over, and waits for " + Counted(awaited_.size(), "TaskTracker") + " to report, such as " +
           awaited_.begin()->first;
  }
  for (const Lane lane : {Lane::kMaps, Lane::kReduces}) {
    const Claim& claim = run.share->claim(lane);
    const bool is_stream = run.share->is_stream && lane == Lane::kMaps;
    if (claim.waiting == 0 || (claim.running > 0 && !is_stream)) continue;
    if (slots_.all().empty()) return "no TaskTracker takes tasks" + WhyNoTrackerServes();
    return is_stream ? WhyStreamWaits(run) : WhyTasksWait(run, KindOf(lane));
  }
  return {};
}

}  // namespace tusk::mr::jobtracker
