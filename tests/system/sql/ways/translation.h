// Translates a query as a session does, for the tables that an engine knows. Thread: that of the engine.
#pragma once

#include <string>

#include "common/base/result.h"
#include "sqlgateway/execution/engine/engine.h"

namespace tusk::sql::jobs {

// Returns the query in the engine's dialect.
Result<std::string> TranslateQuery(engine::Engine& engine, const std::string& sql);

}  // namespace tusk::sql::jobs
