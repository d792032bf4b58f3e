#include "sqlgateway/execution/warehouse/privileges/access_control.h"

#include <set>

#include "common/base/try.h"
#include "dfs/client/anchor.h"
#include "sqlgateway/execution/warehouse/privileges/privilege_changes.h"
#include "sqlgateway/storage/catalog/stored_privileges.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::warehouse {
namespace {

std::string NounAndName(const Securable& object) {
  return object.noun + " " + (object.name.empty() ? object.schema : object.name);
}

// While a table is borrowed, its path must not be judged by another directory that somebody has put there for a moment.
const Lender* LenderOfObject(const Transaction& transaction, const Securable& object) {
  const auto found = transaction.lenders().find(object.path);
  return found == transaction.lenders().end() ? nullptr : &found->second;
}

// The list of an object that has no files before its transaction commits.
catalog::AccessList ListOfUncommitted(const Securable& object, const std::string& user) {
  catalog::AccessList list{.type = object.type, .owner = object.owner.empty() ? user : object.owner};
  const bool is_schema = object.type == catalog::ObjectType::kSchema;
  catalog::SetGranted(catalog::kPublicGrantee, is_schema ? catalog::privilege::kUsage : catalog::Privileges{0}, &list);
  return list;
}

void ApplyPendingPrivileges(const PrivilegeChange& change, catalog::AccessList* list) {
  if (change.kind == PrivilegeChange::Kind::kOwner) {
    list->owner = change.user;
    return catalog::SetGranted(change.user, 0, list);
  }
  std::set<std::string> grantees{change.user};
  if (change.kind == PrivilegeChange::Kind::kRestrict) {
    for (const auto& [grantee, privileges] : list->granted) grantees.insert(grantee);
  }
  for (const std::string& grantee : grantees) {
    const catalog::Privileges before = list->granted.contains(grantee) ? list->granted.at(grantee) : catalog::Privileges{0};
    catalog::SetGranted(grantee, GrantedAfter(change, grantee, before), list);
  }
}

}  // namespace

Status PermissionDenied(const Securable& object) {
  return ToStatus({std::string(sqlstate::kNoPermission), "permission denied for " + NounAndName(object)});
}

Securable AccessControl::Of(const catalog::Relation& relation) const {
  using Kind = catalog::Definition::Kind;
  Securable object{catalog::ObjectType::kTable, relation.schema, relation.name, relation.folder, relation.owner};
  if (!relation.definition) return object;
  if (relation.is_table() || relation.Is(Kind::kSequence)) {
    // Anybody can write a definition that points at the directory of another user.
    object.owner.clear();
    object.path = relation.definition->location;
    if (!relation.is_table()) object.type = catalog::ObjectType::kSequence, object.noun = "sequence";
    return object;
  }
  object.type = catalog::ObjectType::kDefinition;
  object.path = catalog_.FolderOf(relation.schema, relation.name);
  if (relation.Is(Kind::kView)) object.noun = "view";
  return object;
}

Securable AccessControl::OfSchema(const std::string& schema) const {
  return {catalog::ObjectType::kSchema, schema, "", catalog_.FolderOf(schema), "", "schema"};
}

Result<catalog::AccessList> AccessControl::StoredList(const Securable& object, const std::string& user) {
  if (LenderOfObject(transaction_, object) != nullptr)
    return catalog::ReadAccessList(*catalog_.FilesOfTable(object.path), object.path, object.type);
  const bool is_elsewhere = object.type == catalog::ObjectType::kSequence || object.type == catalog::ObjectType::kTable;
  if (!is_elsewhere && transaction_.HasSchema(object.schema) == true) return ListOfUncommitted(object, user);
  auto list = catalog::ReadAccessList(catalog_.files(), object.path, object.type);
  if (list.status().code() == Code::kNotFound) return ListOfUncommitted(object, user);
  if (list.status().code() != Code::kPermissionDenied) return list;
  // Everybody who can reach an object may know its privileges, but only its readers can read the attributes.
  TUSK_ASSIGN(const dfs::AclStatus acl, catalog_.files().GetAcl(object.path));
  if (const auto owners = files_of_(acl.owner); owners.ok()) list = catalog::ReadAccessList(**owners, object.path, object.type);
  if (list.status().code() != Code::kPermissionDenied) return list;
  return catalog::DecodeAccessList(object.type, acl, {});
}

Result<catalog::AccessList> AccessControl::ListOn(const Securable& object, const std::string& user) {
  TUSK_ASSIGN(catalog::AccessList list, StoredList(object, user));
  for (const PrivilegeChange& change : transaction_.rights()) {
    if (change.schema == object.schema && change.name == object.name && change.type == object.type)
      ApplyPendingPrivileges(change, &list);
  }
  return list;
}

Result<bool> AccessControl::Holds(const Securable& object, const std::string& user, catalog::Privileges wanted) {
  const Lender* const lender = LenderOfObject(transaction_, object);
  if (lender == nullptr && object.owner == user) return true;
  TUSK_ASSIGN(const catalog::AccessList list, ListOn(object, user));
  const auto files =
      lender == nullptr ? catalog_.shared_files() : dfs::Anchored(catalog_.shared_files(), {object.path, lender->directory});
  return catalog::HoldsAny(*files, object.path, list, user, wanted);
}

Status AccessControl::Require(const Securable& object, const std::string& user, catalog::Privileges wanted) {
  TUSK_ASSIGN(const bool holds, Holds(object, user, wanted));
  return holds ? OkStatus() : PermissionDenied(object);
}

Status AccessControl::RequireOwner(const Securable& object, const std::string& user) {
  const Lender* const lender = LenderOfObject(transaction_, object);
  std::string owner = lender == nullptr ? object.owner : lender->owner;
  if (owner.empty()) {
    TUSK_ASSIGN(const catalog::AccessList list, ListOn(object, user));
    owner = list.owner;
  }
  if (owner == user) return OkStatus();
  TUSK_ASSIGN(const bool superuser, catalog::IsSuperuser(catalog_.files()));
  return superuser ? OkStatus() : ToStatus({std::string(sqlstate::kNoPermission), "must be owner of " + NounAndName(object)});
}

Status AccessControl::RequireOwner(const catalog::Relation& relation, const std::string& user) {
  Securable object = Of(relation);
  object.owner = relation.owner;
  return RequireOwner(object, user);
}

Status AccessControl::TrashAsGateway(const std::string& hidden_place) {
  TUSK_ASSIGN(const auto files, files_of_(""));
  return files->Delete(hidden_place, true, dfs::Trash::kUse).status();
}

Status AccessControl::PrepareForWriter(const catalog::Relation& table, const std::string& user) {
  if (table.owner == user || table.definition) return OkStatus();
  TUSK_ASSIGN(const catalog::AccessList list, StoredList(Of(table), user));
  if (list.keeps_owner) return OkStatus();
  // A job cannot act as the owner, and files that an earlier release left to a grantee stay the grantee's.
  const auto owners = files_of_(table.owner);
  const Status prepared = owners.ok()
                              ? catalog::KeepOwnerOfNewFiles(*dfs::Anchored(*owners, {table.folder, table.inode}), table.folder)
                              : owners.status();
  return prepared.code() == Code::kPermissionDenied || prepared.code() == Code::kNotFound ? OkStatus() : prepared;
}

}  // namespace tusk::sql::warehouse
