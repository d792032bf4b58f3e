// Finds and lists enum types, domains and SQL functions (catalog/user_objects.h) as the open transaction sees them, and the
// tables that refer to other objects.
//
// Errors: those of the file system.
// Thread: that of the NameResolver.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <functional>
#include <memory>
#include "sqlgateway/execution/warehouse/names/name_resolver.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::sql::warehouse {

// The results are the files of the objects. Their `name` is that of the object, without the prefix of the file's name.
// A type is in definition->type, with its comment in definition->comment. Overloads are in definition->functions.
// A name without a schema is looked up in the current search path, or in `path` if that is given.
Result<std::optional<catalog::Relation>> FindUserType(NameResolver& names, const dialect::Name& name,
                                                      const std::vector<std::string>* path = nullptr);
// Returns one file for each schema that has functions of this name, in the order of the path.
Result<std::vector<catalog::Relation>> FindUserFunctions(NameResolver& names, const dialect::Name& name,
                                                         const std::vector<std::string>* path = nullptr);
// Returns an enum type or a domain with its labels or constraints, or null. `resolve` resolves the name of a domain's base type.
using ResolveType = std::function<Result<types::Type>(const std::string& text)>;
Result<std::shared_ptr<const types::UserType>> LoadUserType(NameResolver& names, const dialect::Name& name,
                                                            const ResolveType& resolve);
// Returns the objects of all schemas that the user can list. `prefix` is catalog::kTypeFile, kFunctionFile or kDependentFile.
std::vector<catalog::Relation> AllUserObjects(NameResolver& names, std::string_view prefix);

struct DependentTable {
  catalog::Relation relation;
  tables::SnapshotPtr snapshot;
};
// Returns the tables that may refer to other objects: by foreign keys, partitions, types, functions, sequences or a query.
std::vector<DependentTable> DependentTables(NameResolver& names);
// Returns the tables that have a foreign key to this one. It costs nothing for a table that has never been referred to.
std::vector<DependentTable> TablesReferringTo(NameResolver& names, const catalog::Relation& table,
                                              const tables::Metadata& metadata);

// Returns the schemas in which the stored query of `view` looks up names.
std::vector<std::string> PathOfStoredQuery(const catalog::Relation& view, const std::string& search_path);
std::optional<catalog::Relation> FindInPath(NameResolver& names, const dialect::Name& name, const std::vector<std::string>& path);

}  // namespace tusk::sql::warehouse
