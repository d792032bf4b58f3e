// The privileges that new objects start with. A relation belongs to its owner alone from its first byte, and its transaction then
// grants what the owner's default privileges say (storage/catalog/default_privileges.h).
//
// Errors: those of the file system. Thread: that of the operation.
#pragma once

#include <functional>
#include <string>

#include "sqlgateway/execution/warehouse/context.h"
#include "sqlgateway/storage/catalog/default_privileges.h"
#include "sqlgateway/storage/catalog/stored_privileges.h"

namespace tusk::sql::warehouse {

inline constexpr dfs::NewMode kOwnersDirectory{0700, 0700}, kOwnersFile{0600, 0600};

// Returns the default privileges as the transaction sees them. Without a schema, these are the ones that apply everywhere.
Result<catalog::DefaultPrivileges> DefaultsOf(dfs::FileSystem& files, const catalog::Catalog& catalog,
                                              const Transaction& transaction, const std::string& schema, const std::string& role);

struct NewRelation {
  std::string schema{}, name{};
  catalog::ObjectType type = catalog::ObjectType::kDefinition;
  // The directory of a table or a sequence, which is made if it does not exist. A definition has one if its privileges are
  // also those of the files there.
  std::string folder{};
  // Whether it is the sequence of a serial or identity column, which follows the privileges of its table.
  bool is_of_column = false;
};
// Every operation that creates a relation calls this before it writes anything into the directory.
Status SetInitialPrivileges(Context& context, const NewRelation& relation);
// The transaction has just created the schema.
Status SetInitialPrivilegesOfSchema(Context& context, const std::string& schema, const std::string& owner);

// Returns the directory that has the privileges of a definition that the transaction creates, or an empty text.
std::string FolderOfNewDefinition(const Transaction& transaction, const std::string& schema, const std::string& name);

// Adds the transaction's changes of default privileges. `stored_at` returns where a schema's directory is before the commit.
Status PlanDefaultPrivileges(Context& context, const std::function<std::string(const std::string& folder)>& stored_at,
                             catalog::PrivilegePlan* plan);

}  // namespace tusk::sql::warehouse
