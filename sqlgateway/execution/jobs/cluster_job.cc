// Submits the job of a query to the cluster, and watches it.
#include <atomic>
#include <chrono>
#include <future>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/execution/engine/rounded_values.h"
#include "sqlgateway/execution/jobs/batch.h"
#include "sqlgateway/execution/jobs/batch_program.h"
#include "sqlgateway/execution/jobs/stage_profiles.h"

namespace tusk::sql::jobs {
namespace {

constexpr std::chrono::milliseconds kLook{20};  // at whether a query is to stop

}  // namespace

RunJob OnCluster(mr::JobClient& client, std::string binary, std::string name, std::function<void(const mr::JobStatus&)> news,
                 std::function<bool()> is_stopped) {
  return [&client, binary = std::move(binary), name = std::move(name), news = std::move(news),
          is_stopped = std::move(is_stopped)](mr::JobDescription job, const KeepRunning& keep_running) -> Status {
    job.binary = binary;
    if (job.name.empty()) job.name = name;
    TUSK_ASSIGN(const std::string id, client.Submit(job));
    NoteProfiledJob(id);
    std::atomic<bool> is_abandoned = false;
    auto end = std::async(std::launch::async, [&] {
      return client.Watch(id, [&](const mr::JobStatus& status) {
        if (news) news(status);
        if (!is_abandoned && !keep_running(status.counters)) is_abandoned = true;
      });
    });
    while (end.wait_for(kLook) == std::future_status::timeout) {
      if (!is_abandoned && !(is_stopped && is_stopped())) continue;
      TUSK_TRY(client.Kill(id));
      break;
    }
    TUSK_ASSIGN(const mr::JobStatus status, end.get());
    if (is_abandoned) return Cancelled(id + " was abandoned");
    if (const auto rounded = status.counters.find(kRoundedValuesCounter); rounded != status.counters.end())
      engine::rounded_value_count += static_cast<uint64_t>(rounded->second);
    if (status.state == mr::JobState::kSucceeded) return OkStatus();
    if (status.state == mr::JobState::kKilled) return Cancelled(id + ", which ran the query, was killed: " + status.failure);
    // The report of a task that exceeded its limit names the setting.
    if (status.failure.find("mapreduce.task_memory") != std::string::npos)
      return Refuse(sqlstate::kOutOfMemory, "a task of " + id + " has run out of memory");
    return Aborted(id + ", which ran the query, failed: " + status.failure);
  };
}

}  // namespace tusk::sql::jobs
