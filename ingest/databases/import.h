// Imports one snapshot of a source into a table, in one transaction of the SQL gateway.
//
// Recovery: none is needed. The position of an incremental import is the greatest value of the check column in the table, so it
//           is committed with the rows, and a run that is killed at any point can be repeated.
// Thread: one.
#pragma once

#include <string>

#include "ingest/databases/connection.h"

namespace tusk::databases {

// Returns the line that reports the result. After an error, `gateway` must be closed.
Result<std::string> ImportTable(const ImportOptions& options, Connection& gateway);

}  // namespace tusk::databases
