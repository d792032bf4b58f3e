// Hive's arithmetic on dates. Days and microseconds count from 1970, in the proleptic Gregorian calendar and without a zone.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace tusk::sql::hive {

// These are add_months, next_day and trunc, which return days. An unknown name gives nothing.
int64_t AddMonths(int64_t days, int32_t months);
std::optional<int64_t> NextWeekday(int64_t days, std::string_view name);
std::optional<int64_t> TruncateDate(int64_t days, std::string_view unit);
double MonthsBetween(int64_t later_micros, int64_t earlier_micros);

}  // namespace tusk::sql::hive
