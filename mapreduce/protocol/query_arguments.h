// How a job that runs a query describes it. Only the job's owner and administrators see its arguments, and the history keeps them.
//
// Thread: constants and a pure function.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace tusk::mr {

// The name of a job with a statement begins with this.
inline constexpr std::string_view kQueryJobPrefix = "SQL: ";
inline constexpr std::string_view kStatementArgument = "tusk.query.statement";
inline constexpr std::string_view kQueryStagePrefix = "tusk.query.stage.";

// `counter` is the job's counter of the stage's finished tasks.
inline std::pair<std::string, std::string> StageArgument(const std::string& counter, uint32_t tasks, const std::string& name) {
  return {std::string(kQueryStagePrefix) + counter, std::to_string(tasks) + " " + name};
}

}  // namespace tusk::mr
