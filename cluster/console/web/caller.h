// The user on whose behalf the console serves a request.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "common/base/result.h"
#include "common/http/http_server.h"
#include "common/net/token.h"

namespace tusk::console {

struct Caller {
  // Never empty. In a secured cluster it is the name that has logged in, and otherwise the name that was chosen in the header.
  std::string user;
  // A token of that user, which the SQL gateway takes as the password. It is empty in a cluster that is not secured.
  std::string token = {};
  // Whether the login was with the cluster's secret or a daemon's certificate. `user` is then the console's own account.
  bool is_daemon = false;
};

struct LoginRules {
  // The cluster's secret, if it is secured.
  std::optional<net::WireKey> secret;
  std::string default_user;
  std::string own_user;
};

// Takes a request that the server has admitted. A user who has logged in with a token keeps that token, so that its revocation
// ends what it has opened. A user with a certificate gets a token for one to two hours.
// Errors: kInvalidArgument if the chosen name cannot be a user's.
Result<Caller> IdentifyCaller(const http::Request& request, const LoginRules& rules, int64_t now_s);

}  // namespace tusk::console
