// Logins over HTTPS: Kerberos (SPNEGO, RFC 4559), the directory's password, a JWT, and for WebHDFS a delegation token.
//
// Thread: UseWebLogins before other threads exist; the rest from any.
#pragma once

#include "common/http/http_server.h"
#include "common/login/logins.h"

namespace tusk::login {

inline constexpr const char* kTokenPath = "/login/token";

// Makes every HTTP server of this process take these logins, which must outlive them.
void UseWebLogins(const Logins& logins);
// Returns how the user of an admitted request has logged in.
Result<Login> LoginOf(const http::Request& request, const Logins& logins);
// Answers POST kTokenPath with one of Tusk's tokens, but not to a user who has only shown a token.
http::Response GiveToken(const http::Request& request);

}  // namespace tusk::login
