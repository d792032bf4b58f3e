// Signed JSON Web Tokens (RFC 7519) with the algorithms RS and ES of RFC 7518, and their keys (RFC 7517).
//
// Errors: kPermissionDenied names the check that failed.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

struct evp_pkey_st;

namespace tusk::login {

struct JwtKey {
  std::string id;
  // A whole name, such as "ES256", or "RS" for an RSA key that names no algorithm.
  std::string algorithm;
  std::shared_ptr<evp_pkey_st> key;
};
// Leaves out keys of other kinds and uses, and RSA keys of less than 2,048 bits.
Result<std::vector<JwtKey>> ParseJwtKeys(std::string_view text);

struct JwtRules {
  std::string issuer, audience, user_claim;
};
bool LooksLikeJwt(std::string_view text);
// Returns the user. kNotFound: none of the keys has signed it, so newer keys may help.
Result<std::string> VerifyJwt(std::string_view jwt, const std::vector<JwtKey>& keys, const JwtRules& rules, int64_t now_s);

}  // namespace tusk::login
