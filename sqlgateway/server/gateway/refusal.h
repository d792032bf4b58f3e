// Answers the start of a client of PostgreSQL that is not admitted.
//
// Thread: pure functions.
#pragma once

#include <string_view>

#include "common/net/port_rules.h"

namespace tusk::sql::gateway {

// The error is FATAL 28000, as for a client that pg_hba.conf does not list. It is a net::RefusalWriter.
net::Refusal RefuseStartup(std::string_view received, const Status& why);

}  // namespace tusk::sql::gateway
