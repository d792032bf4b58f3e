// What the SQL gateway knows of the data's path. docs/console/lineage.md has the routes.
//
// Errors: kInvalidArgument, and those of the connection. Thread: any.
#pragma once

#include "cluster/console/sql/connection.h"
#include "cluster/console/sql/messages.h"

namespace tusk::console {

Result<json::object> ReadLineage(const Gateway& gateway, const Caller& caller);
Result<json::object> ReadLastChanges(const Gateway& gateway, const Caller& caller, const json::object& request);

}  // namespace tusk::console
