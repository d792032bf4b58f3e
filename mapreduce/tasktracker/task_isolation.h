// Isolates the jobs of a secured cluster from the daemons and from each other: gives each job a token and a sandbox.
//
// A job may write jobs/<job id>/attempts and packs (job_files.h), and read the rest of its directory. Its binary stays read-only,
// because it is a hard link into the cache.
// Thread: any; calls block.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "common/config/config.h"
#include "mapreduce/tasktracker/sandbox.h"

namespace tusk::mr::tasktracker {

struct IsolatedJob {
  std::vector<std::string> settings;     // NAME=VALUE, for the task host
  std::vector<std::string> environment;  // NAME=VALUE, in place of inherited variables
  std::shared_ptr<const Sandbox> sandbox;
};

// Returns the variables that tell a task where the tablet servers are, and whom its own ports serve. Job binaries would refuse them
// as flags.
std::vector<std::string> VariablesOfAllTasks(const config::Config& config);

class TaskIsolation {
 public:
  // Returns null if connections are plain. kFailedPrecondition: isolation.mode is "required" and the kernel cannot confine tasks.
  static Result<std::unique_ptr<TaskIsolation>> Open(const config::Config& config);

  // Writes the job's token into `directory`, which JobFiles::PrepareJob has made. `memory_group` is that of its host, or empty.
  Result<IsolatedJob> Prepare(const std::string& job, const std::string& user, const std::string& directory,
                              const std::string& memory_group) const;

  // What tasks can do although they should not, in sentences.
  const std::vector<std::string>& gaps() const { return gaps_; }

 private:
  explicit TaskIsolation(const config::Config& config) : config_(config) {}

  const config::Config config_;
  bool confines_ = false;
  KernelSupport kernel_;
  std::vector<PathGrant> shared_grants_;
  std::string search_path_;
  std::vector<std::string> gaps_;
};

}  // namespace tusk::mr::tasktracker
