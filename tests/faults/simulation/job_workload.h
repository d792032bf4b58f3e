// A client of the JobTrackers: submits jobs, changes their priority and kills them, and remembers what was acknowledged.
//
// There are no TaskTrackers, because they start processes. A job with a map therefore runs until it is killed, and a job without
// input is committed at once.
//
// Thread: that of one client, and later the verifier's. Owner: the world.
// Errors: a function returns the promise that was broken, or an empty string.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "common/base/random.h"
#include "common/rpc/leader_client.h"
#include "dfs/client/file_system.h"
#include "mapreduce/protocol/job.capnp.h"
#include "tests/faults/simulation/kernel/scheduler.h"

namespace tusk::sim {

class JobWorkload {
 public:
  explicit JobWorkload(std::vector<net::Endpoint> jobtrackers) : jobtrackers_(std::move(jobtrackers)) {}

  // Calls `promised` after each acknowledgement.
  std::string Run(uint64_t seed, Nanos longest_pause, const std::function<void()>& promised);
  // Waits until the JobTrackers show every acknowledged change. Call it when all is healed.
  std::string Verify(dfs::FileSystem& fs, Nanos deadline) const;

 private:
  struct OwedJob {
    std::string id{};
    bool has_map = false;
    bool raised = false;
    bool may_be_killed = false;
    bool killed = false;
  };

  std::string Submit(const rpc::LeaderClient& leader, const std::string& name, bool has_map);
  static std::string Change(const rpc::LeaderClient& leader, OwedJob& job, bool kill);
  // kUnavailable: the job may still get there.
  Status Compare(capnp::List<mr::wire::JobStatus>::Reader jobs, dfs::FileSystem& fs) const;

  const std::vector<net::Endpoint> jobtrackers_;
  std::map<std::string, OwedJob> owed_;  // by name
};

}  // namespace tusk::sim
