// A master's status on the wire.
//
// Thread: AskMaster runs on the client's loop.
#pragma once

#include <chrono>
#include <string>

#include "common/rpc/client.h"
#include "coordination/master/master.capnp.h"
#include "coordination/master/peer.h"

namespace tusk::coordination {

void WriteMasterStatus(const MasterStatus& status, const FoundingFacts& facts, wire::MasterStatusReply::Builder reply);
// A malformed reply gives a peer that was not reached.
MasterPeer ReadMasterStatus(std::string address, wire::MasterStatusReply::Reader reply);

Task<MasterPeer> AskMaster(rpc::Client& client, const Clock& clock, std::string address, std::chrono::milliseconds deadline);

}  // namespace tusk::coordination
