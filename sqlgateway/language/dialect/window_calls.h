// Flink's windowing table functions TUMBLE, HOP and SESSION, which add window_start, window_end and window_time to a table's rows.
//
// PostgreSQL's grammar reads them as calls in FROM: tumble(bids, descriptor(at), interval '1 minute').
// Source: the Apache Flink manual, "Windowing table-valued functions".
// Errors: SQL errors. Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sqlgateway/language/dialect/syntax_tree.h"

namespace tusk::sql::dialect {

struct WindowCall {
  enum class Kind : uint8_t { kTumble, kHop, kSession };
  Kind kind = Kind::kTumble;
  // The rows are those of the table, or of the query if that is not empty.
  Name table{};
  std::string query{};
  // The columns of a session's PARTITION BY, and the column of the event time.
  std::vector<std::string> keys{};
  std::string time{};
  // A session's gap is its size, and a tumbling window slides by its size.
  int64_t size_us = 0, slide_us = 0, offset_us = 0;
};

// Blanks out the words that only Flink's grammar has: TABLE(TUMBLE(TABLE bids, ...)), PARTITION BY, and the plural of INTERVAL '2'
// MINUTES. Everything else keeps its position. Returns whether the text has changed.
bool RespellWindowCalls(std::string* text);

// Returns the call if the function is one of the three and has a DESCRIPTOR, and otherwise null.
const PgQuery__FuncCall* FindWindowCall(const PgQuery__RangeFunction& range);
Result<WindowCall> ReadWindowCall(const PgQuery__FuncCall& call);

// Returns a query without such a call that has its rows. The names of its helper columns begin with kWindowHelperPrefix.
std::string WindowQuery(const WindowCall& call);
inline constexpr std::string_view kWindowHelperPrefix = "tusk window ";

// Returns an expression for the latest start of a window at or before `time`. It does not apply to sessions.
std::string WindowStartText(const WindowCall& call, const std::string& time);
// Returns an interval literal. It has no days, whose length would depend on the time zone.
std::string IntervalText(int64_t microseconds);
// Reads an interval without months. A day has 24 hours.
Result<int64_t> ParseFixedInterval(std::string_view text, int32_t modifier = -1);

}  // namespace tusk::sql::dialect
