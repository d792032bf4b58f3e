// A query's job with its tasks in this process, one after the other: what a cluster runs, without its processes. Thread: one.
#pragma once

#include <memory>
#include <utility>

#include "common/storage/memory_disk.h"
#include "mapreduce/submit/local_runner.h"
#include "sqlgateway/execution/jobs/batch.h"
#include "sqlgateway/execution/jobs/batch_program.h"

namespace tusk::sql::jobs {

class LocalJob {
 public:
  explicit LocalJob(std::shared_ptr<dfs::FileSystem> files) : files_(std::move(files)) {}

  Status operator()(const mr::JobDescription& job, const KeepRunning& keep_running) {
    const auto stages = mr::JobStages::Of(job, BatchStages());
    if (!stages.ok()) return stages.status();
    mr::LocalOptions local;
    local.fs = files_;
    local.disk = disk_.get();
    local.directory = "/tasks";
    auto counters = mr::RunLocally(*stages, job, local);
    if (!counters.ok()) return counters.status();
    sent_bytes = (*counters)["MAP_OUTPUT_BYTES"];
    // The counters are reported as if one fragment had finished after another.
    const JobCounters all(counters->begin(), counters->end());
    JobCounters finished;
    for (uint32_t fragment = 0; fragment < counters->size(); ++fragment) {
      finished.merge(StageCounters(fragment, ReadStageCounters(fragment, all)));
      if (!keep_running(finished)) return Cancelled("the job was killed");
    }
    return OkStatus();
  }

  int64_t sent_bytes = 0;  // between the tasks of the last job

 private:
  const std::shared_ptr<dfs::FileSystem> files_;
  const std::shared_ptr<storage::MemoryDisk> disk_ = std::make_shared<storage::MemoryDisk>();
};

}  // namespace tusk::sql::jobs
