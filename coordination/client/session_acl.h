// The ACL with which a client keeps its znodes to itself.
//
// Thread: a pure function.
#pragma once

#include <string>

#include "coordination/tree/acl.h"

namespace tusk::coordination {

// For Operation::acl: admits only the logins of the session that sends the operation.
inline std::string AclOfSession() { return EncodeAcl({{kAllPermissions, {"auth", ""}}}); }
// The same, but everybody may read.
inline std::string ReadableAclOfSession() { return EncodeAcl({{kAllPermissions, {"auth", ""}}, {kRead, {"world", "anyone"}}}); }

}  // namespace tusk::coordination
