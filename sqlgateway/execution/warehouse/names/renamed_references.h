// Rewrites stored texts for objects that are renamed.
//
// Two transactions that rename different tables of one view both rewrite it. The later commit applies its renames to the view
// that the earlier one has left.
//
// Thread: that of the Context.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/context.h"
#include "sqlgateway/execution/warehouse/names/dependencies.h"

namespace tusk::sql::warehouse {

// Replaces the dependent's references. A relation in a query keeps its old name as its alias, by which its columns are named.
std::string WithReplacements(const Dependent& dependent,
                             const std::function<std::optional<std::string>(const dialect::Reference&)>& replacement);

// Another transaction has replaced the object of `change` with `stored`, or removed it. Returns the definition to store instead,
// or nothing if the object is gone.
// Errors: 40001 unless it is a view that this transaction has changed only to follow renames.
Result<std::optional<std::string>> RebaseDefinition(Context& context, const NameChange& change,
                                                    const std::optional<catalog::Relation>& stored);

// `followed` is the new name of a relation, if that is the only reason for the change.
NameChange Redefinition(const catalog::Relation& file, const catalog::Definition& definition, const dialect::Name& followed);

bool ReadsColumn(const dialect::Reference& reference, const std::string& column);
// Returns a subquery with the relation's columns as they were, or nothing if the query sees no difference. `after` has the new name
// of each column, and then the new columns. `have_moved` says that the query would see another order, or miss a column.
std::optional<std::string> FormerColumns(const dialect::Reference& reference, const std::vector<std::string>& before,
                                         const std::vector<std::string>& after, bool have_moved = false);

}  // namespace tusk::sql::warehouse
