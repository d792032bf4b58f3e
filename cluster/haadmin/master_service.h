// The NameNodes or the JobTrackers of a configuration, and the names by which operators call them.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.h"
#include "common/config/config.h"
#include "common/net/endpoint.h"

namespace tusk::cluster {

struct MasterService {
  std::string role = {};     // "namenode"
  std::string noun = {};     // "NameNode"
  std::string setting = {};  // "dfs.namenode_address"
  std::string command = {};  // "tusk haadmin"
  std::vector<net::Endpoint> addresses = {};

  // Returns "namenode2" for the second address of the list, "namenode" for the only one, and "-" for one that is not listed.
  std::string NameOf(const std::string& address) const;
  // Accepts such a name, a host that has one of the masters, or any HOST:PORT. kNotFound lists the masters.
  Result<net::Endpoint> Find(const std::string& name) const;
};

Result<MasterService> NameNodeService(const config::Config& config);
Result<MasterService> JobTrackerService(const config::Config& config);

// Whether `name` can only mean a JobTracker, as "jobtracker2" or an address of their list does.
bool NamesJobTracker(const MasterService& jobtrackers, const std::string& name);

}  // namespace tusk::cluster
