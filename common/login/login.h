// The result of a login by any method.
//
// Thread: values.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "common/base/try.h"
#include "common/net/token_state.h"

namespace tusk::login {

struct Login {
  // The user, and the token of Tusk that the login stands for.
  net::Identity token{};
  // The proxy user who acts for that user, if any. The token of that user has the same end.
  std::string real_user{};
  // The ID by which the delegation token is cancelled, if the login was made with one.
  std::optional<net::Identity> delegation{};
};

inline Status Denied(std::string why) { return {Code::kPermissionDenied, std::move(why)}; }

// Checks against the revocations that this process knows.
inline Status CheckStillValid(const Login& login) {
  TUSK_TRY(net::CheckNotRevoked(login.token));
  if (!login.real_user.empty()) TUSK_TRY(net::CheckNotRevoked({login.real_user, login.token.expires_s}));
  if (login.delegation && !net::CheckNotRevoked(*login.delegation).ok())
    return Denied("this delegation token of " + login.token.user + " has been cancelled; get a new one");
  return OkStatus();
}

}  // namespace tusk::login
