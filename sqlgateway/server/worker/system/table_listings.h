// The rows behind pg_relation_names and pg_table_versions.
//
// Thread: as in catalog_registry.h.
#pragma once

#include "sqlgateway/server/worker/system/catalog_registry.h"

namespace tusk::sql::worker {

void AddTableListings(CatalogRegistry& registry);

}  // namespace tusk::sql::worker
