// What CREATE, ALTER and DROP SUBSCRIPTION do at the source.
//
// Errors: those of the options and the source. Thread: any.
#pragma once

#include <string>
#include <vector>

#include "sqlgateway/storage/remote/subscription.h"

namespace tusk::databases::capture {

// Returns notices for the user.
Result<std::vector<std::string>> ServeRequest(const sql::remote::SubscriptionRequest& request, const std::string& allowed_hosts);

}  // namespace tusk::databases::capture
