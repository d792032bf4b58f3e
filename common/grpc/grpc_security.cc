#include "common/grpc/grpc_security.h"

#include "common/base/login_name.h"
#include "common/base/try.h"

namespace tusk::security {

Result<net::Token> ParseBearerToken(std::string_view authorization) {
  return net::ParseToken(authorization.substr(authorization.find(' ') + 1));
}

Result<std::string> StatedUserOf(std::string_view user) {
  static const std::string kOwnUser = LoginName();
  if (user.empty()) return kOwnUser;
  TUSK_TRY(net::CheckUserName(user).WithContext(kUserHeader));
  return std::string(user);
}

}  // namespace tusk::security
