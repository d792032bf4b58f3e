// Decides who sees the passwords of a table: its owner and superusers, who need them in dumps and through the metastore.
//
// Errors: those of the file system. Thread: that of the session.
#pragma once

#include <string>

#include "common/base/try.h"
#include "sqlgateway/storage/catalog/catalog.h"
#include "sqlgateway/storage/catalog/passwords.h"
#include "sqlgateway/storage/catalog/stored_privileges.h"

namespace tusk::sql::worker {

// The relation has a definition, and `user` is the user of the catalog's file system.
inline Result<catalog::Definition> DefinitionShownTo(const std::string& user, catalog::Catalog& catalog,
                                                     const catalog::Relation& relation) {
  const catalog::Definition& stored = *relation.definition;
  if (!catalog::HasPasswords(stored) && catalog::PasswordFolderOf(catalog.warehouse(), stored).empty()) return stored;
  TUSK_ASSIGN(const bool may_see, relation.owner == user ? Result<bool>(true) : catalog::IsSuperuser(catalog.files()));
  if (!may_see) return catalog::WithoutPasswords(stored);
  Result<catalog::Definition> whole = catalog::WithPasswords(catalog.files(), catalog.warehouse(), relation.owner, stored);
  // Lost passwords must not break the listing of all tables.
  if (whole.status().code() == Code::kPermissionDenied) return catalog::WithoutPasswords(stored);
  return whole;
}

}  // namespace tusk::sql::worker
