#include "mapreduce/jobtracker/speculation.h"

#include <algorithm>
#include <limits>

namespace tusk::mr::jobtracker {
namespace {

constexpr double kSlowerThanMedian = 1.5;
constexpr double kGain = 1.2;
constexpr size_t kOneInTasks = 10;

}  // namespace

size_t MostSpeculative(size_t tasks) { return std::max<size_t>(1, tasks / kOneInTasks); }

std::vector<uint32_t> FindStragglers(std::span<const RunningTask> running, std::vector<int64_t> finished_ms, size_t most) {
  if (finished_ms.empty() || running.empty()) return {};
  const auto middle = finished_ms.begin() + static_cast<ptrdiff_t>(finished_ms.size() / 2);
  std::nth_element(finished_ms.begin(), middle, finished_ms.end());
  const auto median = static_cast<double>(*middle);
  std::vector<std::pair<double, uint32_t>> slow;  // milliseconds left
  for (const RunningTask& task : running) {
    const auto age = static_cast<double>(task.age_ms);
    if (task.age_ms < kMinSpeculationAgeMs || age < kSlowerThanMedian * median) continue;
    const double left = task.progress > 0 ? age * (1 - task.progress) / task.progress : std::numeric_limits<double>::max();
    if (left > kGain * median) slow.emplace_back(left, task.index);
  }
  std::sort(slow.begin(), slow.end(),
            [](const auto& a, const auto& b) { return a.first != b.first ? a.first > b.first : a.second < b.second; });
  slow.resize(std::min(slow.size(), most));
  std::vector<uint32_t> indexes;
  for (const auto& [left, index] : slow) indexes.push_back(index);
  return indexes;
}

}  // namespace tusk::mr::jobtracker
