// The rows behind pg_relation_sources and pg_relation_changes.
//
// Thread: as in catalog_registry.h.
#pragma once

#include "sqlgateway/server/worker/system/catalog_registry.h"

namespace tusk::sql::worker {

void AddLineageTables(CatalogRegistry& registry);

}  // namespace tusk::sql::worker
