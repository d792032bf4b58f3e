// The VACUUM that the gateway sends by itself (gateway/compactor.h). Without a table, it only reports those that need one.
// Errors, thread: as in work.h.
#pragma once

#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

Status RunAutovacuum(Work& work, const dialect::Maintain& maintain);

}  // namespace tusk::sql::worker
