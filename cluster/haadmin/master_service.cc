#include "cluster/haadmin/master_service.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/rpc/leader_client.h"
#include "dfs/protocol/nameservice.h"
#include "dfs/protocol/settings.h"
#include "mapreduce/protocol/settings.h"

namespace tusk::cluster {
namespace {

Result<MasterService> WithMasterAddresses(MasterService service, const std::string& list, uint16_t default_port) {
  auto addresses = rpc::ParseAddressList(list, default_port);
  if (!addresses.ok()) return addresses.status().WithContext(service.setting);
  service.addresses = *std::move(addresses);
  return service;
}

}  // namespace

std::string MasterService::NameOf(const std::string& address) const {
  const auto found = std::ranges::find(addresses, address, &net::Endpoint::ToString);
  if (found == addresses.end()) return "-";
  return addresses.size() == 1 ? role : role + std::to_string(found - addresses.begin() + 1);
}

Result<net::Endpoint> MasterService::Find(const std::string& name) const {
  if (name.find(':') != std::string::npos) return net::ParseEndpoint(name);
  std::vector<net::Endpoint> found;
  std::string known;
  for (size_t i = 0; i < addresses.size(); ++i) {
    const std::string address = addresses[i].ToString();
    const bool is_id_of_getconf = role == "namenode" && name == "nn" + std::to_string(i + 1);
    if (name == NameOf(address) || name == role + std::to_string(i + 1) || name == addresses[i].host)
      found.push_back(addresses[i]);
    if (is_id_of_getconf && std::ranges::find(addresses, name, &net::Endpoint::host) == addresses.end())
      found.push_back(addresses[i]);
    known += (i == 0 ? "" : ", ") + NameOf(address) + " (" + address + ")";
  }
  if (found.size() == 1) return found.front();
  return NotFound("\"" + name + "\" names " + (found.empty() ? "no " : "more than one ") + noun +
                  "; write HOST:PORT, or one of " + known);
}

Result<MasterService> NameNodeService(const config::Config& config) {
  return WithMasterAddresses({"namenode", "NameNode", std::string(dfs::kNameNodeAddress.name), "tusk haadmin"},
                             config.Get(dfs::kNameNodeAddress), dfs::kNameNodePort);
}

Result<MasterService> JobTrackerService(const config::Config& config) {
  return WithMasterAddresses({"jobtracker", "JobTracker", std::string(mr::kJobTrackerAddress.name), "tusk haadmin --jobtracker"},
                             config.Get(mr::kJobTrackerAddress), 8021);
}

bool NamesJobTracker(const MasterService& jobtrackers, const std::string& name) {
  const bool numbered =
      name.starts_with(jobtrackers.role) && name.find_first_not_of("0123456789", jobtrackers.role.size()) == std::string::npos;
  return numbered || jobtrackers.NameOf(name) != "-";
}

}  // namespace tusk::cluster
