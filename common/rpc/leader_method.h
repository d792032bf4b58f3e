// The method that every master serves for LeaderClient.
#pragma once

#include "common/rpc/leader.capnp.h"
#include "common/rpc/method.h"

namespace tusk::rpc {

inline constexpr Method<wire::FindLeaderRequest, wire::FindLeaderReply> kFindLeader{320, "find_leader", Repeat::kSafe};

}  // namespace tusk::rpc
