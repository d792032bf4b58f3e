// Renames the aliases that a macro assigns, so that they cannot collide with those of its caller.
//
// Thread: pure functions.
#pragma once

#include <set>
#include <span>
#include <string>

#include "sqlgateway/tools/pig/syntax.h"

namespace tusk::sql::pig {

struct AliasMask {
  // An alias is put between these, which gives Pig's names, such as macro_top_sorted_0.
  std::string prefix{}, suffix{};
  // The arguments and the results of the call keep their names.
  std::set<std::string> kept{};
};

// Fails if AS gives a field the name of a renamed alias, because later uses of that name would be ambiguous.
Status MaskAliases(const AliasMask& mask, std::span<syntax::Statement> statements);

}  // namespace tusk::sql::pig
