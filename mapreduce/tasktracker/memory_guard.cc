#include "mapreduce/tasktracker/memory_guard.h"

#include <algorithm>
#include <map>

#include "common/base/units.h"

namespace tusk::mr::tasktracker {
namespace {

constexpr std::chrono::seconds kMemorySampleInterval{1};
// The memory of a killed task takes a moment to come back.
constexpr std::chrono::seconds kPauseAfterMemoryKill{1};
constexpr std::chrono::seconds kRecentKernelKill{3};
constexpr uint64_t kLeastMemoryGrowth = 16 * kMiB;

std::map<AttemptId, uint64_t> MeasureUnlimitedTasks(const std::vector<TaskProcess>& processes) {
  const auto trees = ListProcessesOfTasks(processes);
  std::map<AttemptId, uint64_t> bytes;
  for (const TaskProcess& process : processes) {
    // A limit may apply to each process of a task, so that all of them together can exceed it.
    if (const uint64_t used = MeasureMemory(trees.at(process.attempt)); used > process.memory_limit)
      bytes[process.attempt] = used;
  }
  return bytes;
}

}  // namespace

MemoryGuard::MemoryGuard(WorkerPool& pool, const Clock& clock)
    : pool_(pool), clock_(clock), kernel_kills_(CountOutOfMemoryKills()) {}

Task<void> MemoryGuard::CountKernelKills() {
  const Result<uint64_t> kills = co_await pool_.Run([]() -> Result<uint64_t> { return CountOutOfMemoryKills(); });
  if (!kills.ok()) co_return;
  if (*kills > kernel_kills_) last_kernel_kill_ = clock_.Now();
  kernel_kills_ = *kills;
}

Task<std::optional<std::pair<AttemptId, std::string>>> MemoryGuard::Check(std::vector<TaskProcess> processes) {
  const TimePoint now = clock_.Now();
  const bool is_due = now >= next_sample_;
  if (is_due) {
    next_sample_ = now + kMemorySampleInterval;
    co_await CountKernelKills();
  }
  std::optional<MemoryRoom> room;
  std::optional<std::map<AttemptId, uint64_t>> used;
  const auto is_short = [&room] { return room && room->available < MemoryReserve(room->total); };
  const auto measure = [&] {
    room = ReadMemoryRoom();
    if (is_due || is_short()) used = MeasureUnlimitedTasks(processes);
    return OkStatus();
  };
  const Status measured = co_await pool_.Run(measure);
  if (!measured.ok() || !used) co_return std::nullopt;
  meter_.Sample(now, *used);
  if (!is_short() || now < next_kill_) co_return std::nullopt;
  // A task that has grown by less than what is left may still fit.
  const std::optional<GrowthMeter::Grower> grower = meter_.FindGrower(std::max(room->available, kLeastMemoryGrowth));
  if (!grower) co_return std::nullopt;
  next_kill_ = now + kPauseAfterMemoryKill;
  std::string message = "grew to " + FormatBytes(grower->bytes) + " of memory and was killed, because the node had only " +
                        FormatBytes(room->available) + " of " + FormatBytes(room->total) +
                        " left; let it use less, or reserve what it needs with --task-memory";
  co_return std::pair(grower->attempt, std::move(message));
}

Task<std::string> MemoryGuard::ExplainFailure(std::string message) {
  co_await CountKernelKills();
  if (last_kernel_kill_ && clock_.Now() - *last_kernel_kill_ < kRecentKernelKill) {
    message += " (the node ran out of memory at that moment, and the kernel killed a process)";
  }
  co_return message;
}

}  // namespace tusk::mr::tasktracker
