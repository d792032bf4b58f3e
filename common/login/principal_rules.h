// Maps Kerberos principals to users with the rules of hadoop.security.auth_to_local. The first rule that applies decides.
//
// DEFAULT takes only a principal with one part, as in MIT Kerberos. Hadoop would also take ann/admin for ann.
// Thread: immutable.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::login {

class PrincipalRules {
 public:
  static Result<PrincipalRules> Parse(std::string_view text, std::string default_realm);
  // kPermissionDenied: no rule gives a valid name.
  Result<std::string> UserOf(const std::string& principal) const;

 private:
  struct Rule;
  std::string default_realm_;
  // Null stands for DEFAULT.
  std::vector<std::shared_ptr<const Rule>> rules_;
};

}  // namespace tusk::login
