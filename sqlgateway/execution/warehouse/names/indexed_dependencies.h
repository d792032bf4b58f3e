// Keeps and reads the index of catalog/dependency_index.h. An object mentions the relations in its texts, and each part of its location.
// A small catalog has no index.
//
// Thread: that of the NameResolver.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/context.h"

namespace tusk::sql::warehouse {

// Returns at least the objects that mention the name and that the user can find, or nothing if the index cannot tell.
std::optional<std::vector<catalog::Relation>> ObjectsMentioning(NameResolver& names, const std::string& name);

// Returns the objects that get a name or a definition in the transaction.
std::set<dialect::Name> RedefinedObjects(const Transaction& transaction);
// This comes before their commit, in case the process is killed, and again after it, in case the index has been completed meanwhile.
Status IndexObjects(NameResolver& names, const std::set<dialect::Name>& objects);

// Compares the index with the whole catalog, unless it is complete.
Status CompleteDependencyIndex(NameResolver& names);
Status InvalidateDependencyIndex(NameResolver& names);

// Gives the table a marker if it refers to other objects, so that DependentsOf finds it without an index.
Status MarkIfDependent(Context& context, const dialect::Name& table, const tables::Metadata& metadata);

}  // namespace tusk::sql::warehouse
