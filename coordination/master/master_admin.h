// The operator's calls to a group of masters. `masters` is the address list of the NameNodes or of the JobTrackers.
//
// On a secured cluster, every call but FetchMasterStatus needs a daemon's credentials.
// Thread: any but the client's loop. All calls block.
#pragma once

#include <chrono>
#include <functional>
#include <string>
#include <vector>

#include "common/rpc/client.h"
#include "coordination/master/master_status.h"

namespace tusk::coordination {

// Asks one master, whatever its role.
Result<MasterStatus> FetchMasterStatus(rpc::Client& client, const net::Endpoint& master,
                                       std::chrono::milliseconds deadline = std::chrono::seconds(2));

// Makes the master at `to` active, or the most current standby if `to` is empty, and returns the address of the new active master
// once it serves. It succeeds at once if `to` is active already.
Result<std::string> HandOverMaster(rpc::Client& client, const std::vector<net::Endpoint>& masters, const std::string& to);

// Adds the running master at `address`, and waits until it votes. Meanwhile `progress`, which may be null, is told about once a
// second how far it is behind.
Status AddMaster(rpc::Client& client, const std::vector<net::Endpoint>& masters, const std::string& address,
                 const std::function<void(const MasterMember&)>& progress);

// Removes a member, which is named by its address or by its id in hexadecimal digits.
Status RemoveMaster(rpc::Client& client, const std::vector<net::Endpoint>& masters, const std::string& member);

// After a majority is lost for good: makes the running master at `survivor` a new group of one. Changes that only the lost masters
// had are gone, and those masters can come back only with empty directories. kFailedPrecondition: the group has a leader or a
// majority, or another running master has more of the log.
Status ForceRecovery(rpc::Client& client, const net::Endpoint& survivor);

}  // namespace tusk::coordination
