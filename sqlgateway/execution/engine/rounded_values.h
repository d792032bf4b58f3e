// Counts the approximate values, such as quotients, that were rounded to fit a column of numeric without a precision.
//
// Thread: any. The count is that of the process, which runs one statement at a time.
#pragma once

#include <atomic>
#include <cstdint>

namespace tusk::sql::engine {

inline std::atomic<uint64_t> rounded_value_count{0};

}  // namespace tusk::sql::engine
