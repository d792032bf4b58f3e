// Who a member of a group is, and what the group's configuration notes of each member.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "coordination/raft/types.h"

namespace tusk::coordination {

// It is kept in the member's folder. A folder that was emptied has another one, so what it had promised as the old
// member nobody expects of it.
struct MemberIdentity {
  raft::NodeId self = raft::kNobody;
  uint64_t cluster = 0;            // 0: it belongs to no group yet
  uint64_t log_cluster = 0;        // as the log's files have it
  raft::Configuration first = {};  // that this member began the group with; empty: another one did
};

// How messages speak of the members of one kind of group.
struct MemberWords {
  std::string noun = "coordinator";
  std::string members_setting = "coordination.members";
  // The command up to its verb `member`.
  std::string command = "tusk coord";
};

// What the configuration notes of each member: "10.0.0.1:2888;10.0.0.1:2181;1".
struct MemberInfo {
  std::string address;         // for the other members
  std::string client_address;  // of a master: its pages; empty: not known
  uint64_t number = 0;         // what ZooKeeper's users call it by; 0: none yet
};
std::string ToText(const MemberInfo& info);
MemberInfo MemberInfoOf(std::string_view text);
MemberInfo MemberInfoOf(const raft::Configuration& configuration, raft::NodeId node);
// `wanted` if nobody has it, else the smallest free one.
uint64_t FreeNumber(const raft::Configuration& configuration, uint64_t wanted);
// By address, number, or id in hexadecimal digits.
std::optional<raft::NodeId> FindMember(const raft::Configuration& configuration, std::string_view name);

// Whether who asks may know the group's id, which is what members prove themselves with, and all that it has. kPermissionDenied.
// No secret: anybody may.
Status CheckSecret(std::string_view given, std::string_view secret);

// Returns the number that is all of `text`.
std::optional<uint64_t> NumberIn(std::string_view text, int base = 10);

}  // namespace tusk::coordination
