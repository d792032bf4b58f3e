// Checks the command of a STREAM, and prepares what its tasks need.
//
// Errors: kUnimplemented for a clause that is not supported; those of the files that are shipped.
// Thread: the runner's.
#pragma once

#include "sqlgateway/tools/pig/runtime/executor.h"
#include "sqlgateway/tools/pig/runtime/split_reader.h"

namespace tusk::sql::pig {

Status CheckCommand(const syntax::StreamCommand& command);

// Says how the step's rows are written to its command, and how the command's output is read.
Status PrepareStream(const Step& step, Runner& runner, bool is_local, Executor& executor, WriteSpec* written, ScanSpec* read);

}  // namespace tusk::sql::pig
