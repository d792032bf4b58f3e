// The server's response to a startup packet, and the initial state of the session.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>

#include "sqlgateway/server/gateway/startup_packet.h"
#include "sqlgateway/values/protocol/session_state.h"

namespace tusk::sql::gateway {

SessionState InitialSessionState(const StartupPacket& packet, const std::string& address, int32_t process);

// The thirteen parameters that PostgreSQL 15 reports, the key for cancel requests, and ReadyForQuery.
std::string StartupResponse(const SessionState& state, bool is_superuser, uint32_t key);

}  // namespace tusk::sql::gateway
