#include "sqlgateway/execution/jobs/stage_counters.h"

#include <cstdlib>
#include <numeric>

namespace tusk::sql::jobs {
namespace {

constexpr char kTasksSuffix[] = "TASKS", kBytesSuffix[] = "BYTES", kOutOfMemorySuffix[] = "OUT_OF_MEMORY";
constexpr char kHotPartitionInfix[] = "BYTES_TO_";

std::string CounterPrefixOf(uint32_t fragment) { return "SQL_X" + std::to_string(fragment) + "_"; }

}  // namespace

StageOutput OutputOfTask(const std::vector<uint64_t>& bytes, bool reports_hot_partitions) {
  constexpr uint64_t kMaxHotPartitions = 50;
  StageOutput output{.tasks = 1, .bytes = std::accumulate(bytes.begin(), bytes.end(), uint64_t{0})};
  if (!reports_hot_partitions) return output;
  for (uint32_t partition = 0; partition < bytes.size(); ++partition) {
    const bool has_twice_its_share = bytes[partition] * bytes.size() > 2 * output.bytes;
    if (has_twice_its_share && bytes[partition] * kMaxHotPartitions > output.bytes)
      output.hot_partitions[partition] = bytes[partition];
  }
  return output;
}

std::string FinishedTasksCounter(uint32_t fragment) { return CounterPrefixOf(fragment) + kTasksSuffix; }

JobCounters StageCounters(uint32_t fragment, const StageOutput& output) {
  JobCounters counters;
  const auto add = [&](const std::string& suffix, uint64_t value) {
    if (value > 0) counters[CounterPrefixOf(fragment) + suffix] = static_cast<int64_t>(value);
  };
  add(kTasksSuffix, output.tasks);
  add(kBytesSuffix, output.bytes);
  add(kOutOfMemorySuffix, output.is_out_of_memory ? 1 : 0);
  for (const auto& [partition, bytes] : output.hot_partitions) add(kHotPartitionInfix + std::to_string(partition), bytes);
  return counters;
}

StageOutput ReadStageCounters(uint32_t fragment, const JobCounters& counters) {
  const std::string prefix = CounterPrefixOf(fragment), hot = prefix + kHotPartitionInfix;
  const auto get = [&](const char* suffix) {
    const auto found = counters.find(prefix + suffix);
    return found == counters.end() ? uint64_t{0} : static_cast<uint64_t>(found->second);
  };
  StageOutput output{.tasks = get(kTasksSuffix), .bytes = get(kBytesSuffix), .is_out_of_memory = get(kOutOfMemorySuffix) > 0};
  for (auto counter = counters.lower_bound(hot); counter != counters.end() && counter->first.starts_with(hot); ++counter) {
    const auto partition = static_cast<uint32_t>(std::strtoul(counter->first.c_str() + hot.size(), nullptr, 10));
    output.hot_partitions[partition] = static_cast<uint64_t>(counter->second);
  }
  return output;
}

}  // namespace tusk::sql::jobs
