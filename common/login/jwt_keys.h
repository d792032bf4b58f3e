// Verifies JWTs with the keys that their issuer publishes. It fetches them again when they are five minutes old, or when none of
// them fits, but at most once in five seconds. If the issuer does not answer, the last keys stay in use for an hour.
//
// Thread: any; blocks.
#pragma once

#include <mutex>

#include "common/base/clock.h"
#include "common/login/jwt.h"

namespace tusk::login {

class JwtIssuer {
 public:
  JwtIssuer(JwtRules rules, std::string keys_url, std::string authorities)
      : rules_(std::move(rules)), keys_url_(std::move(keys_url)), authorities_(std::move(authorities)) {}

  // kPermissionDenied: the JWT is not valid. kUnavailable: the keys cannot be fetched.
  Result<std::string> UserOf(std::string_view jwt);

 private:
  Result<std::vector<JwtKey>> Fetch() const;
  // The caller holds `fetching_`.
  void Refresh();
  Result<std::string> Verify(std::string_view jwt);

  const JwtRules rules_;
  const std::string keys_url_, authorities_;
  std::mutex keys_mutex_;
  std::vector<JwtKey> keys_;
  TimePoint usable_until_;
  // It guards the rest. A JWT whose key is known does not wait for it.
  std::mutex fetching_;
  Status last_fetch_;
  TimePoint fetched_, next_fetch_;
};

}  // namespace tusk::login
