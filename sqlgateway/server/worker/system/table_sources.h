// The rows behind pg_table_sources: the relations from which statements have made the rows of each table.
//
// Thread: as in catalog_registry.h.
#pragma once

#include "sqlgateway/server/worker/system/catalog_registry.h"

namespace tusk::sql::worker {

// Whether the session's user may read the whole relation. Only then does the catalog say how its rows were made.
bool MaySelectAll(SystemCatalog& catalog, const catalog::Relation& relation);

void AddTableSources(CatalogRegistry& registry);

}  // namespace tusk::sql::worker
