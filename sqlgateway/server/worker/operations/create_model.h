// CREATE MODEL, which the parser presents as a CREATE TABLE AS (dialect/model_syntax.h). Errors, thread: as in work.h.
#pragma once

#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

// `position` is the number of characters that the client has sent before the statement.
Result<Outcome> CreateModel(Work& work, const dialect::CreateTable& create, size_t position);

}  // namespace tusk::sql::worker
