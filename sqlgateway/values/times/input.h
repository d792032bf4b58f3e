// Reads the text of dates, times and intervals as PostgreSQL 15 does (its manual, section 8.5 and appendix B).
//
// Errors: 22007 for the syntax, 22008 and 22015 for a field's range, 22009 for an offset and 22023 for an unknown zone.
// Thread: any.
#pragma once

#include <cstdint>
#include <functional>
#include <string_view>

#include "common/base/result.h"
#include "sqlgateway/values/times/settings.h"
#include "sqlgateway/values/times/values.h"

namespace tusk::sql::times {

// Returns the time of the transaction. It is called only for a text that depends on it, such as 'today'.
using Now = std::function<TimestampTz()>;

Result<Date> ParseDate(std::string_view text, const Settings& settings, const Now& now);
Result<Time> ParseTime(std::string_view text, const Settings& settings, const Now& now);
Result<TimeTz> ParseTimeTz(std::string_view text, const Settings& settings, const Now& now);
Result<Timestamp> ParseTimestamp(std::string_view text, const Settings& settings, const Now& now);
Result<TimestampTz> ParseTimestampTz(std::string_view text, const Settings& settings, const Now& now);

// The modifier's fields give the unit of a number that has none. The caller applies the modifier with Fit.
Result<Interval> ParseInterval(std::string_view text, int32_t modifier = -1, IntervalStyle style = IntervalStyle::kPostgres);

}  // namespace tusk::sql::times
