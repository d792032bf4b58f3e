#include "sqlgateway/execution/jobs/replanner.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "sqlgateway/values/protocol/sql_error.h"

#include "sqlgateway/execution/jobs/stage_name.h"

namespace tusk::sql::jobs {
namespace {

constexpr uint32_t kMaxRestarts = 3, kMaxMemoryRetries = 2;
constexpr double kMebibyte = 1 << 20;
// Fetching one task's output for one partition takes about as long as shuffling so many bytes.
constexpr double kSegmentCostBytes = 10'000;

std::string StageSends(uint32_t number, const Fragment& fragment, double bytes) {
  return "stage " + StageLabel(number, fragment) + " sends about " + std::to_string(std::llround(std::ceil(bytes / kMebibyte))) +
         " MiB";
}

}  // namespace

// The tasks that finish first are often the smallest, so one of them is not enough.
bool Replanner::Stage::IsMeasured() const {
  constexpr uint64_t kMinTasks = 4;
  constexpr double kMinDone = 0.01;
  return output.tasks >= std::min<uint64_t>(fragment.tasks, kMinTasks) && done() >= kMinDone;
}

Replanner::Replanner(const BatchPlan& plan, const ReplanLimits& limits, PlanFeedback earlier)
    : partitions_(plan.partitions), limits_(limits), earlier_(std::move(earlier)) {
  for (uint32_t i = 0; i < plan.fragments.size(); ++i) {
    Stage stage{.fragment = plan.fragments[i], .reader = i};
    for (const auto& [table, key] : stage.fragment.divided) {
      for (const tables::DataFile& file : plan.tables.at(table).snapshot->files)
        stage.table_bytes += static_cast<double>(file.size);
    }
    for (const uint32_t input : stage.fragment.inputs) stages_[input].reader = i;
    stages_.push_back(std::move(stage));
  }
}

double Replanner::Remaining(const Stage& stage) const { return 1 - (stage.done() + stages_[stage.reader].done()) / 2; }

double Replanner::SpentBytes() const {
  double bytes = 0;
  for (const Stage& stage : stages_) bytes += static_cast<double>(stage.output.bytes) + stage.table_bytes * stage.done();
  return bytes / limits_.slots;
}

std::optional<Replanner::Change> Replanner::ChangeJoin(uint32_t fragment) const {
  const Stage& stage = stages_[fragment];
  if (!stage.fragment.join_input) return std::nullopt;
  const JoinInput& input = *stage.fragment.join_input;
  const double bytes = stage.ProjectedBytes(), copies = bytes * partitions_;
  if (stage.fragment.exchange_kind == ExchangeKind::kBroadcast) {
    if (bytes <= 2 * MaxBroadcastBytes(limits_.broadcast_bytes, partitions_)) return std::nullopt;
    return Change{copies * Remaining(stage) / limits_.slots,
                  StageSends(fragment, stage.fragment, bytes) + ", which is too much to broadcast"};
  }
  if (!input.can_broadcast) return std::nullopt;
  const Stage& other = stages_[input.other_fragment];
  if (!IsBroadcastCheaper(bytes, bytes + other.JoinInputBytes(), partitions_, limits_.broadcast_bytes)) return std::nullopt;
  return Change{(other.JoinInputBytes() * Remaining(other) - 2 * copies) / limits_.slots,
                StageSends(fragment, stage.fragment, bytes) + ", which is little enough to broadcast"};
}

// The job ends no sooner than its largest task. Splitting a partition costs a copy of its partners for each task.
std::optional<Replanner::Change> Replanner::SplitHotPartitions(uint32_t fragment, uint32_t shares) const {
  const Stage& stage = stages_[fragment];
  if (!stage.fragment.join_input || !stage.fragment.join_input->can_split) return std::nullopt;
  const JoinInput& input = *stage.fragment.join_input;
  const double even_share = stage.ProjectedBytes() / shares;
  std::set<uint32_t> hot;
  double largest = 0;
  for (const auto& [partition, bytes] : stage.output.hot_partitions) {
    const double projected = static_cast<double>(bytes) / stage.done();
    if (projected <= even_share) continue;
    hot.insert(partition);
    largest = std::max(largest, projected);
  }
  if (hot.empty()) return std::nullopt;
  const double copies = stages_[input.other_fragment].JoinInputBytes() * static_cast<double>(hot.size());
  return Change{.gain = largest - even_share - copies / limits_.slots,
                .reason = StageSends(fragment, stage.fragment, largest) + " to one task, which all tasks will share",
                .hot_partitions = {{input.op, std::move(hot)}}};
}

// What does not fit into a task is written to its disk and read again.
std::optional<Replanner::Change> Replanner::AddPartitions(uint32_t fragment) const {
  constexpr uint32_t kMinGrowth = 4;
  const Stage& stage = stages_[fragment];
  if (stage.fragment.exchange_kind != ExchangeKind::kRepartition) return std::nullopt;
  const double bytes = stage.ProjectedBytes();
  const uint32_t wanted = PartitionsFor(static_cast<uint64_t>(bytes), limits_.task_bytes, limits_.slots);
  if (bytes / static_cast<double>(limits_.task_bytes) < kMinGrowth * partitions_ || wanted < 2 * partitions_) return std::nullopt;
  return Change{2 * bytes * (1 - stages_[stage.reader].done()) / limits_.slots,
                StageSends(fragment, stage.fragment, bytes) + ", which need " + std::to_string(wanted) + " tasks", wanted};
}

// A stage that is not measured yet is taken to send as much as it reads.
std::optional<Replanner::Change> Replanner::MergePartitions() const {
  constexpr double kMinTasks = 16;
  if (earlier_.partitions != 0) return std::nullopt;
  std::vector<double> sent;
  double largest = 0, senders = 0;
  for (const Stage& stage : stages_) {
    double read = stage.table_bytes;
    for (const uint32_t input : stage.fragment.inputs) read += sent[input];
    sent.push_back(stage.IsMeasured() ? stage.ProjectedBytes() : read);
    if (stage.fragment.level > 0 || !stage.fragment.bounds.empty()) largest = std::max(largest, read);
    if (stage.fragment.exchange_kind == ExchangeKind::kRepartition)
      senders += stage.fragment.tasks * (1 - stages_[stage.reader].done());
  }
  const double by_memory = PartitionsFor(static_cast<uint64_t>(largest), limits_.task_bytes, limits_.slots);
  const auto wanted = static_cast<uint32_t>(std::min(by_memory, std::max(largest / kMebibyte, kMinTasks)));
  if (senders <= 0 || 2 * wanted > partitions_) return std::nullopt;
  return Change{senders * (partitions_ - wanted) * kSegmentCostBytes / limits_.slots,
                "its shuffles need only " + std::to_string(wanted) + " tasks instead of " + std::to_string(partitions_), wanted};
}

PlanFeedback Replanner::FeedbackWith(const Change& change) const {
  PlanFeedback feedback = earlier_;
  ++feedback.restarts;
  feedback.reason = change.reason;
  for (const auto& [op, hot] : change.hot_partitions) feedback.hot_partitions[op].insert(hot.begin(), hot.end());
  if (change.partitions != 0) {
    feedback.partitions = change.partitions;
    feedback.hot_partitions.clear();
  }
  for (const Stage& stage : stages_) {
    const auto& input = stage.fragment.join_input;
    if (input && stage.IsMeasured())
      feedback.bytes[input->op] = std::max(stage.ProjectedBytes(), input->is_filtered ? input->estimated_bytes : 0);
  }
  return feedback;
}

Result<std::optional<PlanFeedback>> Replanner::AfterMemoryFailure(const std::string& reason, bool is_divisible) const {
  if (!is_divisible || earlier_.memory_failures >= kMaxMemoryRetries) {
    return Refuse(sqlstate::kOutOfMemory, reason + ", and dividing the stage further does not help",
                  "Raise mapreduce.task_memory, or avoid aggregates that hold all values of a large group, such as string_agg.");
  }
  PlanFeedback feedback = FeedbackWith({0, reason, std::min(partitions_ * kMemoryRetryFactor, kMaxShufflePartitions)});
  ++feedback.memory_failures;
  return std::optional(std::move(feedback));
}

// More partitions do not help a task that has run out of memory because of one key.
Result<std::optional<PlanFeedback>> Replanner::RelieveStage(uint32_t fragment) const {
  const Fragment& failed = stages_[fragment].fragment;
  for (const uint32_t input : failed.inputs) {
    if (!stages_[input].IsMeasured() || earlier_.restarts >= kMaxRestarts) continue;
    if (const auto split = SplitHotPartitions(input, partitions_)) return std::optional(FeedbackWith(*split));
  }
  return AfterMemoryFailure("a task of stage " + StageLabel(fragment, failed) + " has run out of memory",
                            failed.tasks > 1 || !failed.divided.empty() || partitions_ == 1);
}

Result<std::optional<PlanFeedback>> Replanner::Review(const JobCounters& counters) {
  for (uint32_t i = 0; i < stages_.size(); ++i) stages_[i].output = ReadStageCounters(i, counters);
  std::optional<Change> best = MergePartitions();
  for (uint32_t i = 0; i < stages_.size(); ++i) {
    if (stages_[i].output.is_out_of_memory) return RelieveStage(i);
    if (!stages_[i].IsMeasured() || stages_[stages_[i].reader].done() >= 1) continue;
    for (const std::optional<Change>& change :
         {ChangeJoin(i), SplitHotPartitions(i, std::min(partitions_, limits_.slots)), AddPartitions(i)}) {
      if (change && (!best || change->gain > best->gain)) best = change;
    }
  }
  // The tasks that are running are lost too, and the gain is only a projection.
  const double loss = 2 * SpentBytes() + static_cast<double>(limits_.min_gain_bytes);
  const bool pays = best && (best->gain > loss || limits_.min_gain_bytes == 0);
  return pays && earlier_.restarts < kMaxRestarts ? std::optional(FeedbackWith(*best)) : std::nullopt;
}

}  // namespace tusk::sql::jobs
