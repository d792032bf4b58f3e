// Which users an administrator means by a name, which may be spelled as the KDC or the directory shows it.
//
// Thread: pure function.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.h"
#include "common/config/config.h"

namespace tusk::login {

// Returns the users as whom the cluster's logins admit this name. These are two if it is a principal, and can be in a JWT as well.
// kInvalidArgument: the logins know the person under another name, which the message gives if it can be told.
Result<std::vector<std::string>> UsersNamed(const config::Config& config, const std::string& name);

}  // namespace tusk::login
