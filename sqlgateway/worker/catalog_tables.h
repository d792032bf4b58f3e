// What pg_catalog.sql stands on: the session's view of schemas, relations, columns and itself, as table functions of the engine.
//
// Thread: one; the functions are called while a statement runs.
#pragma once

#include "sqlgateway/engine/engine.h"
#include "sqlgateway/protocol/session_state.h"
#include "sqlgateway/warehouse/name_resolver.h"
#include "sqlgateway/worker/control.h"

namespace tusk::sql::worker {

// A user's oid follows from the name.
uint32_t UserOid(const std::string& name);

// `names` and `state` must outlive the engine. `connect` is for AddPrivilegeFunctions.
void AddCatalogTables(engine::Engine& engine, catalog::Catalog& catalog, warehouse::NameResolver& names, SessionState& state,
                      Control& control, warehouse::FilesOfUser connect);

}  // namespace tusk::sql::worker
