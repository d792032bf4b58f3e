// What only the metastore's clients know of a database or view has no place in PostgreSQL's CREATE statements. A dump carries it
// as a security label of the provider "tusk", which pg_dump writes after the object.
//
// Errors, thread: as in work.h.
#pragma once

#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/system/catalog_registry.h"

namespace tusk::sql::worker {

// Only pg_dump sees rows in it.
void AddLabelTable(CatalogRegistry& registry);

Result<Outcome> RestoreLabel(Work& work, const dialect::Comment& label);

}  // namespace tusk::sql::worker
