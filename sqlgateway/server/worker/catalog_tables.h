// Adds everything that dialect/pg_catalog.sql is built on to the engine: the session's own settings, users and activity, and the
// tables and functions of system/.
//
// Thread: one; the functions are called while a statement runs.
#pragma once

#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/execution/warehouse/names/name_resolver.h"
#include "sqlgateway/server/worker/control.h"
#include "sqlgateway/server/worker/remote_databases.h"
#include "sqlgateway/values/protocol/session_state.h"

namespace tusk::sql::worker {

// The references must outlive the engine. `connect` opens a connection of another user that nobody else keeps.
void AddCatalogTables(engine::Engine& engine, catalog::Catalog& catalog, warehouse::NameResolver& names, SessionState& state,
                      warehouse::Transaction& transaction, Control& control, warehouse::FilesOfUser connect,
                      RemoteDatabases& remote);

}  // namespace tusk::sql::worker
