// Keeps views, constraints, defaults, domains and functions right when the objects that they refer to change.
// Errors, thread: as in work.h.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/names/dependencies.h"
#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

using Dependents = std::vector<warehouse::Dependent>;

// Replaces the session's search path while it exists.
class ScopedSearchPath {
 public:
  ScopedSearchPath(Work& work, const std::vector<std::string>& path);
  ~ScopedSearchPath();
  ScopedSearchPath(const ScopedSearchPath&) = delete;

 private:
  SessionState& state_;
  std::optional<std::string> before_;
};

// Replaces a definition when the transaction commits. That fails if another transaction has replaced it since `file` was read.
void ReplaceDefinition(Work& work, const catalog::Relation& file, const catalog::Definition& definition);
// Changes the metadata of a table that the user owns.
Status EditTable(Work& work, const dialect::Name& table, const char* operation,
                 const std::function<Status(tables::Metadata*)>& edit);
// Returns the table's marker, if the user may rename and drop it with the table.
std::optional<catalog::Relation> MarkerOf(Work& work, const catalog::Relation& table);

// Returns "view v", "constraint c on table t" and so on.
std::string DescribeDependent(Work& work, const warehouse::Dependent& dependent);
// Fails unless the user may change all of them. `change` is such as "rename table t".
Status RequireMayRewrite(Work& work, const Dependents& dependents, const std::string& change);
// Makes the dependents, which were found before the object was renamed, refer to its new name.
Status FollowRename(Work& work, const Dependents& dependents, const warehouse::ObjectId& object, const dialect::Name& new_name);

// Returns the views and foreign keys of other tables that use the column.
Dependents DependentsOfColumn(Work& work, const catalog::Relation& relation, const std::string& column);
// After columns were added to a relation or renamed, this makes its dependents go on reading what they read before.
// `after` begins with the new names of the columns `before`.
Status FollowColumns(Work& work, const catalog::Relation& relation, const std::vector<std::string>& before,
                     const std::vector<std::string>& after);

// Defaults and checks are stored with the labels, domain constraints and function bodies that they use. This renews them.
Status RetranslateTables(Work& work);

}  // namespace tusk::sql::worker
