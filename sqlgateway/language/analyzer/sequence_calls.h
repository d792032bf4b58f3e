// The engine evaluates each expression for many rows at once, so currval and lastval cannot follow a nextval row by row.
//
// Thread: that of the analysis.
#pragma once

#include <string_view>

#include "sqlgateway/language/analyzer/scope.h"

namespace tusk::sql::analyzer {

// Whether the engine's text calls currval or lastval.
bool ReadsLastNumber(std::string_view sql);
// Fails if currval or lastval in the engine's text `reading` would depend on a nextval in `advancing`. Sequences are compared
// only if their names are constants. Errors: 0A000.
Status CheckSequenceCalls(const Scope& scope, std::string_view advancing, std::string_view reading);

}  // namespace tusk::sql::analyzer
