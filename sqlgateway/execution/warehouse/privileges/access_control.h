// Decides who may do what with a schema or relation. It sees the stored privileges, and the open transaction's own changes.
//
// Errors: 42501 with PostgreSQL's messages; those of the file system.
// Thread: one.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "sqlgateway/execution/warehouse/transactions/transaction.h"
#include "sqlgateway/storage/catalog/catalog.h"
#include "sqlgateway/storage/catalog/privileges.h"

namespace tusk::sql::warehouse {

// The empty name stands for the user who runs the gateway.
using FilesOfUser = std::function<Result<std::shared_ptr<dfs::FileSystem>>(const std::string& user)>;

// Something that privileges are granted on.
struct Securable {
  catalog::ObjectType type = catalog::ObjectType::kTable;
  // A schema has no `name`.
  std::string schema{}, name{};
  // Where the privileges are stored.
  std::string path{};
  // The owner, if it is known without reading `path`.
  std::string owner{};
  // What messages call it.
  std::string noun = "table";
};

// In all methods, `user` is the user of the catalog's file system.
class AccessControl {
 public:
  AccessControl(catalog::Catalog& catalog, const Transaction& transaction, FilesOfUser files_of)
      : catalog_(catalog), transaction_(transaction), files_of_(std::move(files_of)) {}

  Securable Of(const catalog::Relation& relation) const;
  Securable OfSchema(const std::string& schema) const;

  Result<catalog::AccessList> ListOn(const Securable& object, const std::string& user);
  // Whether the user holds at least one of the privileges.
  Result<bool> Holds(const Securable& object, const std::string& user, catalog::Privileges wanted);
  Status Require(const Securable& object, const std::string& user, catalog::Privileges wanted);
  // A superuser passes for the owner.
  Status RequireOwner(const Securable& object, const std::string& user);
  // Checks ownership of the relation's name, which for a table in another directory may differ from that of its files.
  Status RequireOwner(const catalog::Relation& relation, const std::string& user);

  // Ensures that the files which another user is about to write into a table will belong to its owner.
  Status PrepareForWriter(const catalog::Relation& table, const std::string& user);

  // Moves what a committed DROP has hidden to the trash of the gateway's own user. The owner of a schema may drop the tables
  // of others in it, but the file system does not let that owner delete their files.
  Status TrashAsGateway(const std::string& hidden_place);

 private:
  Result<catalog::AccessList> StoredList(const Securable& object, const std::string& user);

  catalog::Catalog& catalog_;
  const Transaction& transaction_;
  const FilesOfUser files_of_;
};

Status PermissionDenied(const Securable& object);

}  // namespace tusk::sql::warehouse
