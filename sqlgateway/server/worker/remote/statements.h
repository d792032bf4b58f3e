// One function for each statement about other databases. Errors, thread: as in work.h.
#pragma once

#include "sqlgateway/language/dialect/object_statements.h"
#include "sqlgateway/server/worker/remote/remote_context.h"

namespace tusk::sql::worker {

// These change `catalog`, which the caller stages in the transaction. They are defined in servers.cc and user_mappings.cc.
struct RemoteChange {
  Work& work;
  const RemoteContext& context;
  remote::RemoteCatalog catalog;
};
Status CreateExtension(RemoteChange& change, const PgQuery__CreateExtensionStmt& statement);
Status CreateServer(RemoteChange& change, const PgQuery__CreateForeignServerStmt& statement);
Status AlterServer(RemoteChange& change, const PgQuery__AlterForeignServerStmt& statement);
Status RenameServer(RemoteChange& change, const std::string& name, const std::string& new_name);
Status ChangeServerOwner(RemoteChange& change, const std::string& name, const std::string& owner);
Status DropServersOrExtensions(RemoteChange& change, const PgQuery__DropStmt& statement);
Status GrantUsage(RemoteChange& change, const PgQuery__GrantStmt& statement);
Status CreateUserMapping(RemoteChange& change, const PgQuery__CreateUserMappingStmt& statement);
Status AlterUserMapping(RemoteChange& change, const PgQuery__AlterUserMappingStmt& statement);
Status DropUserMapping(RemoteChange& change, const PgQuery__DropUserMappingStmt& statement);

// These are defined in subscriptions.cc. The first two change the source too, and therefore store their changes themselves.
Status CreateSubscription(RemoteChange& change, const PgQuery__CreateSubscriptionStmt& statement);
Status DropSubscription(RemoteChange& change, const PgQuery__DropSubscriptionStmt& statement);
Status AlterSubscription(RemoteChange& change, const PgQuery__AlterSubscriptionStmt& statement);
Status RenameSubscription(RemoteChange& change, const std::string& name, const std::string& new_name);
Status ChangeSubscriptionOwner(RemoteChange& change, const std::string& name, const std::string& owner);

// These are defined in foreign_tables.cc, and leave `catalog` as it is.
Status CreateForeignTable(RemoteChange& change, const PgQuery__CreateForeignTableStmt& statement,
                          const dialect::CreateTable& table);
Status ImportForeignSchema(RemoteChange& change, const PgQuery__ImportForeignSchemaStmt& statement);

// This is defined in foreign_insert.cc.
Result<Outcome> InsertIntoForeignTable(Work& work, const RemoteContext& context, const catalog::Relation& table,
                                       const dialect::Insert& insert);

}  // namespace tusk::sql::worker
