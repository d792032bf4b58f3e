// Between members, and from the operator's commands to one: numbers on the wire, names in logs and metrics. Append only.
#pragma once

#include "common/rpc/method.h"
#include "coordination/group/members.capnp.h"

namespace tusk::coordination {

inline constexpr auto kGreet =
    rpc::ForDaemons(rpc::Method<wire::GreetRequest, wire::GreetReply>{303, "coordination_greet", rpc::Repeat::kSafe});
inline constexpr auto kChangeMembers = rpc::ForDaemons(
    rpc::Method<wire::ChangeMembersRequest, wire::ChangeMembersReply>{304, "coordination_change_members", rpc::Repeat::kSafe});

}  // namespace tusk::coordination
