// What has_table_privilege() and its relatives, the ACL columns of pg_catalog and the privilege views of information_schema
// stand on. pg_catalog.sql gives them their names.
//
// Thread: the engine calls them while a statement runs, and they hold `catalog_mutex` meanwhile.
#pragma once

#include <memory>
#include <mutex>

#include "sqlgateway/engine/engine.h"
#include "sqlgateway/protocol/session_state.h"
#include "sqlgateway/warehouse/name_resolver.h"

namespace tusk::sql::worker {

// `connect` opens a connection of another user that nobody else keeps. The references must outlive the engine.
void AddPrivilegeFunctions(engine::Engine& engine, catalog::Catalog& catalog, warehouse::NameResolver& names, SessionState& state,
                           std::shared_ptr<std::mutex> catalog_mutex, warehouse::FilesOfUser connect);

}  // namespace tusk::sql::worker
