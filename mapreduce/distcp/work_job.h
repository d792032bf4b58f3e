// A job of this process's program, in which each map takes one work list and returns its results.
//
// The lists are private files in the submitter's staging directory. Maps change their target directly, so speculative execution
// is off. While RunWorkJob waits, it hands renewed keys for S3 to the maps (key_relay.h).
// Thread: RunWorkJob blocks; the program as JobProgram.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "mapreduce/task/job_program.h"

namespace tusk::mr::distcp {

class WorkProgram : public JobProgram {
 public:
  ProgramTraits traits() const final;
  Status RunMap(MapRun& run) const final;
  Status RunReduce(ReduceRun& run) const final;

 private:
  // `own` is the task's file system.
  virtual Result<std::string> Work(MapRun& run, const std::shared_ptr<dfs::FileSystem>& own, std::string_view list) const = 0;
};

struct WorkJob {
  struct Map {
    std::string list;
    // The job's progress and rate are shown by this.
    uint64_t bytes = 0;
  };
  std::string name, queue{}, priority{};
  std::vector<Map> maps{};
};

struct WorkJobResults {
  std::vector<std::string> maps;
  // Whether an attempt has ended early.
  bool was_interrupted = false;
};

Result<WorkJobResults> RunWorkJob(const config::Config& config, const std::shared_ptr<dfs::FileSystem>& fs, const WorkJob& work);

}  // namespace tusk::mr::distcp
