// Whether a text may be given to the parser, which has no guard of its own: it recurses once for each level and each operator of a chain.
//
// Thread: any.
#pragma once

#include <cstddef>
#include <functional>
#include <string_view>

#include "common/base/result.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::dialect {

// A chain is what one operand hangs on: 1 + 1 + ..., a JOIN b JOIN ..., SELECT ... UNION SELECT .... What AND, OR and commas separate is no chain,
// so a list of any length is welcome.
inline constexpr size_t kMaxNesting = 1000, kMaxChain = 10'000;
// The parser takes about 200 bytes for each word, and keeps four copies of the text.
inline constexpr size_t kMaxTokens = 4'000'000, kMaxBytes = size_t{256} << 20;

// How deep the parser's recursion can go for this text, or why it may not be parsed: 54001.
Result<size_t> DepthOf(std::string_view text);

// Runs it where the stack holds for that depth: here, or on a thread with a large stack. False: there was no memory for one, and it did not run.
[[nodiscard]] bool RunWithStackFor(size_t depth, const std::function<void()>& work);

}  // namespace tusk::sql::dialect
