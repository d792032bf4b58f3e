// The names and groups of this machine's accounts.
//
// The system's databases may be on a slow server, so each lookup has a thread of its own, and its result is kept for two seconds or
// for a hundred times as long as it took. Only the caller that starts a lookup waits for it, and for a quarter of a second at most.
// Thread: any.
#pragma once

#include <cstdint>

#include "common/net/admission_policy.h"

namespace tusk::net {

// Includes the primary and the supplementary groups. kUnavailable: the databases have failed, or have not answered yet.
Result<LocalAccount> FindLocalAccount(uint32_t uid);

}  // namespace tusk::net
