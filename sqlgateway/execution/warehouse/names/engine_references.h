// Finds the relations in a query that only the engine's parser accepts.
//
// Thread: that of the engine.
#pragma once

#include <string>
#include <vector>

#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/language/dialect/references.h"

namespace tusk::sql::warehouse {

// The references have names, but no places in the text. A query that the engine refuses has none.
std::vector<dialect::Reference> RelationsInEngineQuery(engine::Engine& engine, const std::string& query);

}  // namespace tusk::sql::warehouse
