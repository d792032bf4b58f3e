// In the list of revoked tokens, the ID of a token that expired in 1970 stands for all tokens and certificates of its user.
#pragma once

#include <string>

#include "common/net/token.h"

namespace tusk::net {

inline Identity AllCredentialsOf(const std::string& user) { return {user, 1}; }

}  // namespace tusk::net
