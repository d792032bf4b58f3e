// Answers about the scheduler's state: why a run is where it is, and which runs are late or stale.
//
// Thread: the Scheduler's.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "workflow/core/scheduler.h"

namespace tusk::flow {

// Returns the lines of `tusk flow why`: about the run at `time_s`, which need not exist, or else about the flow and its open runs.
// Times are written in `zone`, or without one in the flow's.
Result<std::string> Explain(const Scheduler& scheduler, std::string_view flow, std::optional<int64_t> time_s, int64_t now_ms,
                            const Zone* zone = nullptr);

bool IsLate(const Run& run, int64_t now_ms);

// Returns the inputs of an ended run whose version is no longer the recorded one. `current_version` may block, so call this on a
// copy of the run. Its error is returned, because an unknown version is neither stale nor fresh.
Result<std::vector<Input>> ChangedInputs(const Run& run, const std::function<Result<std::string>(const Input&)>& current_version);

}  // namespace tusk::flow
