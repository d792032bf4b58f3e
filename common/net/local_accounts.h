// The names and groups of this machine's accounts.
//
// The system's databases may be on a slow server, so each lookup has a thread of its own, and its result is kept for two seconds or
// for a hundred times as long as it took. Callers wait only during its first quarter of a second.
// Thread: any.
#pragma once

#include <cstdint>

#include "common/net/admission_policy.h"

namespace tusk::net {

// Includes the primary and the supplementary groups. kUnavailable: the databases have failed, or have not answered yet.
Result<LocalAccount> FindLocalAccount(uint32_t uid);

}  // namespace tusk::net
