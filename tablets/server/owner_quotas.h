// Counts sorted tables against the quotas of their owners.
//
// A server writes table files as itself, because a flush that fails would keep the log of all its tablets. It gives them to an
// owner who has a quota afterwards. They stay out of that user's reach, below the servers' private directory.
// Thread: any; ChargeOwners blocks.
#pragma once

#include <map>
#include <set>
#include <string>

#include "tablets/server/server_context.h"

namespace tusk::tablets {

// `tables` are ids. Returns the owners who have no room left, with the error for their writes.
Result<std::map<std::string, Status>> ChargeOwners(const ServerContext& context, const std::set<std::string>& tables);

// Deletions are always allowed.
bool AddsCells(const wire::TabletRequest& request);

}  // namespace tusk::tablets
