// A coordinator's identity file, and how the members of its group are written in the settings and for ZooKeeper's clients.
//
// Thread: pure functions, but for identities: they block on the disk.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/storage/disk.h"
#include "coordination/group/members.h"

namespace tusk::coordination {

inline constexpr const char* kCoordinationGroup = "coordination";

// Makes one where there is none. kFailedPrecondition: the folder has lost its log.
Result<MemberIdentity> OpenIdentity(storage::Disk& disk, const std::string& directory);
Status SaveIdentity(storage::Disk& disk, const std::string& directory, const MemberIdentity& identity);  // durable on return
Log::Options LogOptionsOf(const MemberIdentity& identity, const std::string& directory);

// The setting coordination.members: every address once, in order, with `address` among them; empty: `address` alone.
Result<std::vector<std::string>> ParseMembers(const std::string& members, const std::string& address);

// The data of /zookeeper/config. Source: ZooKeeper's QuorumMaj and QuorumServer (3.8).
std::string ClientConfiguration(const raft::Configuration& configuration, LogIndex version);
// "server.4=10.0.0.4:2888:3888:participant;2181", of which number and address count. Nothing for what is no voter's.
std::optional<MemberInfo> ParseServer(std::string_view text);

}  // namespace tusk::coordination
