// What the scheduler's worker threads use to reach the cluster. It outlives all terms.
//
// Thread: any.
#pragma once

#include <string>
#include <string_view>

#include "common/config/config.h"
#include "common/runtime/worker_pool.h"
#include "dfs/client/users.h"
#include "workflow/core/state.h"
#include "workflow/steps/job_link.h"

namespace tusk::flow {

struct ClusterAccess {
  const config::Config& config;
  dfs::Users& users;
  JobLink& jobs;
  WorkerPool& short_work;  // For what takes a few requests.
  WorkerPool& steps;       // It has a thread for each step that may execute.
  std::string programs;    // The directory of this program.
};

// The key in FlowRecord::attachments of the DFS directory with the flow's runs.
inline constexpr std::string_view kDirectoryAttachment = "directory";

inline std::string DirectoryOf(const FlowRecord& flow) {
  const auto found = flow.attachments.find(kDirectoryAttachment);
  return found == flow.attachments.end() ? "" : found->second;
}

}  // namespace tusk::flow
