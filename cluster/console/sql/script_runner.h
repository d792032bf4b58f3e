// Sends the statements of a script one by one, and records what comes back.
//
// Invariant: every result is read to its end unless the user cancels, because stopping early would abort the transaction.
// Thread:    one for each script.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cluster/console/sql/connection.h"
#include "cluster/console/sql/script.h"
#include "cluster/console/sql/script_run.h"

namespace tusk::console {

struct ScriptOrder {
  std::vector<ScriptStatement> statements;
  // Without one, the session keeps its dialect.
  std::optional<Dialect> dialect;
  size_t max_rows = 0;
  // A second connection asks for the progress of a long statement.
  Gateway gateway;
  Caller caller;
  std::shared_ptr<SpoolSpace> space;
};

// Returns the state of the session's transaction, with which the caller finishes the run.
std::string RunScript(GatewayConnection& connection, const ScriptOrder& order, ScriptRun& run);

}  // namespace tusk::console
