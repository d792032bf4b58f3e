// Answers the calls of a client that is not admitted, without a session of HTTP/2.
//
// Source: RFC 9113, RFC 7541, and gRPC over HTTP/2 ("Trailers-Only"). Thread: pure functions.
#pragma once

#include <string_view>

#include "common/net/port_rules.h"

namespace tusk::serve {

// The status is PERMISSION_DENIED. It is a net::RefusalWriter.
net::Refusal RefuseGrpcCalls(std::string_view received, const Status& why);

}  // namespace tusk::serve
