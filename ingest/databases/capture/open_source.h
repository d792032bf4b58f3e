// Chooses the source of a subscription.
//
// Errors: those of the source. Thread: any.
#pragma once

#include <memory>
#include <string>

#include "ingest/databases/capture/subscription_options.h"
#include "sqlgateway/storage/remote/subscription.h"

namespace tusk::databases::capture {

// `allowed_hosts` is the setting sql.allowed_databases.
Result<std::unique_ptr<ChangeSource>> OpenSource(const sql::remote::Subscription& subscription,
                                                 const SubscriptionOptions& options, const std::string& allowed_hosts);

}  // namespace tusk::databases::capture
