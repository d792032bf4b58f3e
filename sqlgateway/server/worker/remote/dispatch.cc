#include "sqlgateway/server/worker/remote/dispatch.h"

#include <utility>

#include "common/base/try.h"
#include "sqlgateway/server/worker/remote/catalog_tables.h"
#include "sqlgateway/server/worker/remote/foreign_scan.h"
#include "sqlgateway/server/worker/remote/statements.h"

namespace tusk::sql::worker {
namespace {

Status RunRemoteChange(RemoteChange& change, const dialect::RemoteStatement& statement) {
  const dialect::Node& node = *statement.syntax;
  switch (node.node_case) {
    case PG_QUERY__NODE__NODE_CREATE_EXTENSION_STMT: return CreateExtension(change, *node.create_extension_stmt);
    case PG_QUERY__NODE__NODE_CREATE_FOREIGN_SERVER_STMT: return CreateServer(change, *node.create_foreign_server_stmt);
    case PG_QUERY__NODE__NODE_ALTER_FOREIGN_SERVER_STMT: return AlterServer(change, *node.alter_foreign_server_stmt);
    case PG_QUERY__NODE__NODE_DROP_STMT: return DropServersOrExtensions(change, *node.drop_stmt);
    case PG_QUERY__NODE__NODE_GRANT_STMT: return GrantUsage(change, *node.grant_stmt);
    case PG_QUERY__NODE__NODE_CREATE_USER_MAPPING_STMT: return CreateUserMapping(change, *node.create_user_mapping_stmt);
    case PG_QUERY__NODE__NODE_ALTER_USER_MAPPING_STMT: return AlterUserMapping(change, *node.alter_user_mapping_stmt);
    case PG_QUERY__NODE__NODE_DROP_USER_MAPPING_STMT: return DropUserMapping(change, *node.drop_user_mapping_stmt);
    case PG_QUERY__NODE__NODE_CREATE_FOREIGN_TABLE_STMT:
      return CreateForeignTable(change, *node.create_foreign_table_stmt, statement.table);
    case PG_QUERY__NODE__NODE_IMPORT_FOREIGN_SCHEMA_STMT: return ImportForeignSchema(change, *node.import_foreign_schema_stmt);
    case PG_QUERY__NODE__NODE_CREATE_SUBSCRIPTION_STMT: return CreateSubscription(change, *node.create_subscription_stmt);
    case PG_QUERY__NODE__NODE_ALTER_SUBSCRIPTION_STMT: return AlterSubscription(change, *node.alter_subscription_stmt);
    case PG_QUERY__NODE__NODE_DROP_SUBSCRIPTION_STMT: return DropSubscription(change, *node.drop_subscription_stmt);
    case PG_QUERY__NODE__NODE_RENAME_STMT: {
      const PgQuery__RenameStmt& rename = *node.rename_stmt;
      const bool is_server = rename.rename_type == PG_QUERY__OBJECT_TYPE__OBJECT_FOREIGN_SERVER;
      return (is_server ? RenameServer : RenameSubscription)(change, std::string(dialect::StringOf(rename.object)),
                                                             rename.newname);
    }
    case PG_QUERY__NODE__NODE_ALTER_OWNER_STMT: {
      const PgQuery__AlterOwnerStmt& alter = *node.alter_owner_stmt;
      const std::string owner = UserOfRole(change.work, *alter.newowner);
      if (owner == remote::kEverybody) return Refuse(sqlstate::kUndefinedObject, "role \"public\" does not exist");
      const bool is_server = alter.object_type == PG_QUERY__OBJECT_TYPE__OBJECT_FOREIGN_SERVER;
      return (is_server ? ChangeServerOwner : ChangeSubscriptionOwner)(change, std::string(dialect::StringOf(alter.object)),
                                                                       owner);
    }
    default: return Refuse(sqlstate::kInternal, "this is no statement about other databases");
  }
}

class RemoteDispatcher final : public RemoteDatabases {
 public:
  explicit RemoteDispatcher(RemoteContext context) : context_(std::move(context)), scans_(context_) {
    context_.names.UseForeignTables(std::bind_front(&ForeignScans::QueryOf, &scans_));
  }

  void AddCatalogTables(CatalogRegistry& registry) override { AddRemoteCatalogTables(registry, context_); }

  Status Run(Work& work, const dialect::RemoteStatement& statement) override {
    TUSK_ASSIGN(const remote::RemoteCatalog before, context_.Load());
    RemoteChange change{work, context_, before};
    TUSK_TRY(RunRemoteChange(change, statement));
    if (change.catalog != before) context_.Stage(change.catalog);
    return OkStatus();
  }

  Result<Outcome> Insert(Work& work, const catalog::Relation& foreign_table, const dialect::Insert& insert) override {
    return InsertIntoForeignTable(work, context_, foreign_table, insert);
  }

  std::vector<std::string> EndStatement() override { return scans_.EndStatement(); }

  Status StoreCatalog() override {
    TUSK_ASSIGN(const remote::RemoteCatalog staged, context_.Load());
    return context_.Store(staged);
  }

 private:
  const RemoteContext context_;
  ForeignScans scans_;
};

}  // namespace

std::unique_ptr<RemoteDatabases> MakeRemoteDatabases(catalog::Catalog& catalog, warehouse::NameResolver& names,
                                                     warehouse::Transaction& transaction, Control& control,
                                                     warehouse::FilesOfUser files_of, warehouse::FilesOfUser connect) {
  return std::make_unique<RemoteDispatcher>(
      RemoteContext{catalog, names, transaction, control, std::move(files_of), std::move(connect)});
}

}  // namespace tusk::sql::worker
