// What is wrong with a cluster, from facts that were gathered before.
//
// Thread: pure functions.
#pragma once

#include <boost/json.hpp>
#include <map>
#include <string>
#include <vector>

#include "cluster/net/daemon_facts.h"

namespace tusk::cluster {

struct ClusterFacts {
  std::vector<DaemonFacts> daemons;
  std::map<std::string, boost::json::value> statuses;  // /status.json of the masters, by role
  struct Stream {
    std::string name, hindrance;
  };
  std::vector<Stream> streams;  // those that are stuck
  HostFacts here;
  bool local = false;  // `tusk cluster` runs it, on this machine
  std::string start;   // the command for a local cluster that does not run at present
  int64_t now_ms = 0;
};

// Sorted: worst first.
std::vector<Finding> Judge(const ClusterFacts& facts);

// Its parts.
void JudgeDaemons(const ClusterFacts& facts, std::vector<Finding>* findings);
void JudgeFiles(const ClusterFacts& facts, std::vector<Finding>* findings);
void JudgeJobs(const ClusterFacts& facts, std::vector<Finding>* findings);
void JudgeIngest(const ClusterFacts& facts, std::vector<Finding>* findings);

}  // namespace tusk::cluster
