// `grant`, `revoke` and `user_permission` as operations on a table's IAM policy. The user "*" stands for all users.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <vector>

#include "tablets/model/permissions.h"

namespace tusk::tablets {

// Replaces what the user has. The permission "owner" takes the table from its present owner.
Status Grant(const std::string& user, const std::string& permission, iam::Policy* policy);
// kNotFound: the policy does not name the user.
Status Revoke(const std::string& user, iam::Policy* policy);

struct UserPermission {
  std::string user, permission;
};
std::vector<UserPermission> ListPermissions(const iam::Policy& policy);

}  // namespace tusk::tablets
