// What GRANT and ALTER DEFAULT PRIVILEGES share. Errors, thread: as in work.h.
#pragma once

#include <string>
#include <string_view>

#include "sqlgateway/language/dialect/object_statements.h"
#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

inline constexpr std::string_view kInvalidGrantOperation = "0LP01", kTooManyGrantees = "54000";
// An ACL has 32 entries, of which five are not for grantees.
inline constexpr size_t kMaxGrantees = 27;

Result<catalog::Privileges> PrivilegesNamedIn(const dialect::Grant& grant, const warehouse::Securable& object);
// Resolves CURRENT_USER, and refuses a name that no user can have.
Result<std::string> ResolveUserName(const Work& work, const std::string& name);

// Makes a managed Hive table that the transaction has created over an existing directory of its owner close that directory.
Status CloseDirectoryOfNewHiveTable(Work& work, const dialect::Name& name);

Status RunAlterDefaultPrivileges(Work& work, const dialect::AlterDefaultPrivileges& alter);

}  // namespace tusk::sql::worker
