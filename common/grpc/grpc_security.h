// Authentication for Tusk's gRPC services. On a secured cluster a call has the header `authorization: Bearer TOKEN`.
// Elsewhere it may state its user in the header `x-tusk-user`.
//
// Thread: any.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.h"
#include "common/net/token.h"

namespace tusk::security {

inline constexpr char kAuthorizationHeader[] = "authorization", kUserHeader[] = "x-tusk-user";

// Parses the value of the authorization header. The token is not verified.
Result<net::Token> ParseBearerToken(std::string_view authorization);
// For trust authentication: returns the user that this value of the header states, or else the user of this process.
Result<std::string> StatedUserOf(std::string_view user);

}  // namespace tusk::security
