// Finds the objects that may refer to a name, as the open transaction sees them (mention_index.h), and keeps the markers of tables.
//
// Thread: that of the NameResolver.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/context.h"

namespace tusk::sql::warehouse {

// Makes the catalog read with the rights of NameResolver::FilesToSearchWith while it exists.
class SearchRights {
 public:
  explicit SearchRights(NameResolver& names) : catalog_(names.catalog()), own_(catalog_.shared_files()) {
    catalog_.UseFiles(names.FilesToSearchWith());
  }
  ~SearchRights() { catalog_.UseFiles(own_); }
  SearchRights(const SearchRights&) = delete;

 private:
  catalog::Catalog& catalog_;
  const std::shared_ptr<dfs::FileSystem> own_;
};

// Returns at least the objects that mention the name, also those that the user cannot see. The resolver notes a failed read.
std::vector<catalog::Relation> ObjectsMentioning(NameResolver& names, const std::string& name);

// Returns the objects that get a name or a definition in the transaction.
std::set<dialect::Name> RedefinedObjects(const Transaction& transaction);

// Gives the table a marker if it refers to other objects, by which DependentsOf finds it.
Status MarkIfDependent(Context& context, const dialect::Name& table, const tables::Metadata& metadata);

}  // namespace tusk::sql::warehouse
