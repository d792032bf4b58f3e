// The tables behind the catalog's views of wrappers, servers, user mappings, foreign tables and subscriptions.
//
// Thread: as in system/catalog_registry.h.
#pragma once

#include "sqlgateway/server/worker/remote/remote_context.h"
#include "sqlgateway/server/worker/system/catalog_registry.h"

namespace tusk::sql::worker {

// `context` must outlive the engine's queries.
void AddRemoteCatalogTables(CatalogRegistry& registry, const RemoteContext& context);

}  // namespace tusk::sql::worker
