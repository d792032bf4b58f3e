// What the handlers of Bigtable's calls share: names of tables, and permissions.
//
// Thread: any.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "common/grpc/call.h"
#include "tablets/model/permissions.h"
#include "tablets/server/router.h"

namespace tusk::tablets {

// A cluster is one instance, so any project and instance are accepted.
Status CheckInstanceName(std::string_view name);
// Returns the T of projects/P/instances/I/tables/T.
Result<std::string> ParseTableName(std::string_view name);

// Returns the table if the caller has the permission on it. A call that lasts asks again for each page, so that it ends when its
// permission or its token is revoked.
Result<std::shared_ptr<const Table>> AuthorizeTable(Router& router, const serve::GrpcCall& call, const std::string& full_name,
                                                    Permission permission);

}  // namespace tusk::tablets
