// Recognizes the statements about other databases, which worker/remote runs. Thread: pure functions.
#pragma once

#include <string>

#include "sqlgateway/language/dialect/syntax_tree.h"

namespace tusk::sql::dialect {

// Returns the command tag, or an empty text for all other statements. CREATE FOREIGN TABLE is in statements.h.
std::string RemoteStatementTag(const Node& statement);

}  // namespace tusk::sql::dialect
