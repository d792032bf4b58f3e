// Arguments of a stream's job beside the program's own.
#pragma once

#include <cstdint>
#include <string_view>

namespace tusk::stream {

inline constexpr std::string_view kNameArgument = "tusk.stream.name", kFolderArgument = "tusk.stream.folder",
                                  kTasksArgument = "tusk.stream.tasks", kIntervalArgument = "tusk.stream.interval_ms",
                                  kAttemptsArgument = "tusk.stream.restart_attempts",
                                  kSkipArgument = "tusk.stream.skip_bad_records",
                                  kDropArgument = "tusk.stream.allow_non_restored_state",
                                  kMemoryArgument = "tusk.stream.managed_memory";  // bytes, for a task's keyed state

inline constexpr int64_t kDefaultManagedMemory = 1 << 30;

}  // namespace tusk::stream
