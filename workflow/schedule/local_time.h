// Instants and the clocks of time zones. An instant is in seconds since 1970 UTC. A local time counts the same way on a zone's clock.
//
// Thread: any.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "sqlgateway/values/times/zone.h"

namespace tusk::flow {

using sql::times::Zone;
using sql::times::ZonePtr;

inline constexpr int64_t kDaySeconds = 86'400;
// The first instant of the year 10000.
inline constexpr int64_t kEndOfTime = 253'402'300'800;

// Accepts only names of the time zone database, such as Asia/Seoul. Errors: kInvalidArgument.
Result<ZonePtr> NamedZone(std::string_view name);

int64_t ToLocal(int64_t time_s, const Zone& zone);
// A repeated local time gives its first instant, and a skipped one the end of the gap.
int64_t FromLocal(int64_t local_s, const Zone& zone);
// Returns the days since 1970 of a local time or an instant.
constexpr int64_t DaysOf(int64_t seconds) { return seconds / kDaySeconds - (seconds % kDaySeconds < 0 ? 1 : 0); }

// Writes 2026-01-31T02:00+09:00, or 2026-01-31T02:00Z. Seconds are written unless they are 0.
std::string FormatTime(int64_t time_s, const Zone& zone);

// The instants that a date or a time stands for. `end_s` is exclusive.
struct TimeSpan {
  int64_t begin_s = 0, end_s = 0;
};
// Reads 2026-01-31, which is that whole day in `zone`, or 2026-01-31T02:00[:00][Z|+09:00], which is one second. A space may stand
// for the T. Errors: kInvalidArgument.
Result<TimeSpan> ParseTime(std::string_view text, const Zone& zone);
// Reads only a time that has its offset, for a flow whose zone is unknown. Errors: kInvalidArgument.
Result<TimeSpan> ParseTimeWithoutZone(std::string_view text);

}  // namespace tusk::flow
