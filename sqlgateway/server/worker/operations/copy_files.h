// COPY from and to files of the DFS.
//
// Thread: that of the session.
#pragma once

#include <string>

#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

Result<Outcome> CopyFromFiles(Work& work, const dialect::Copy& copy);
// `query` is in the engine's dialect.
Result<Outcome> CopyToFiles(Work& work, const std::string& query, const dialect::Copy& copy);

}  // namespace tusk::sql::worker
