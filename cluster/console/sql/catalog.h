// The answers of the routes under /api/sql/catalog, from plain SQL on a read-only connection.
//
// Errors: kNotFound for an unknown `topic`, kInvalidArgument for a wrong parameter, and those of the connection.
// Thread: any.
#pragma once

#include <map>
#include <string>

#include "cluster/console/sql/connection.h"
#include "cluster/console/sql/messages.h"

namespace tusk::console {

using QueryParameters = std::multimap<std::string, std::string>;

Result<json::object> ReadCatalog(const Gateway& gateway, const Caller& caller, std::string_view topic,
                                 const QueryParameters& parameters);

// Returns `otherwise` if the parameter is missing.
Result<uint64_t> NumberParameter(const QueryParameters& parameters, const std::string& name, uint64_t otherwise, uint64_t max);
// Returns an empty text if the parameter is missing.
Result<std::string> TextParameter(const QueryParameters& parameters, const std::string& name);

}  // namespace tusk::console
