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

#include "sqlgateway/execution/warehouse/context.h"
#include "sqlgateway/execution/warehouse/dependencies.h"

namespace tusk::sql::warehouse {

// Replaces the dependent's references. A relation in a query keeps its old name as its alias, by which its columns are named.
std::string WithReplacements(const Dependent& dependent,
                             const std::function<std::optional<std::string>(const dialect::Reference&)>& replacement);

// Another transaction has replaced the object of `change` with `stored`, or removed it. Returns the definition to store instead,
// or nothing if the object is gone.
// Errors: 40001 unless it is a view that this transaction has changed only to follow renames.
Result<std::optional<std::string>> RebaseDefinition(Context& context, const NameChange& change,
                                                    const std::optional<catalog::Relation>& stored);

}  // namespace tusk::sql::warehouse
