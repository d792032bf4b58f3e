// Pig's datetime: an instant with a time zone, which is read, written and moved as Joda-Time does it. The default zone is UTC.
//
// Errors: kInvalidArgument with the text that could not be read; kUnimplemented for a letter of a pattern.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::sql::pig {

// In SQL it is STRUCT(millis BIGINT, zone VARCHAR). Two values are equal if their `millis` are.
struct Datetime {
  int64_t millis = 0;
  std::string zone = "UTC";  // "UTC", an offset such as "+05:30", or a name such as "Europe/Berlin"
};

// Reads ISO 8601, as a cast and ToDate(text) do. The result keeps the text's offset.
Result<Datetime> ParseDatetime(std::string_view text);
// Returns the text that DUMP prints, such as 2020-01-02T03:04:05.000Z.
Result<std::string> DatetimeText(const Datetime& time);

// These take a pattern such as yyyy-MM-dd. The parsed value is in `zone`. If that is empty, it is in the zone that
// the text names, or else in UTC, whatever offset the text has.
Result<Datetime> ParseDatetime(std::string_view text, std::string_view pattern, std::string_view zone);
Result<std::string> FormatDatetime(const Datetime& time, std::string_view pattern);

// Returns the field for which `letter` stands in a pattern. S is the millisecond.
Result<int64_t> DatetimeField(const Datetime& time, char letter);
// Adds or subtracts an ISO 8601 period such as P1M2DT3H.
Result<Datetime> AddPeriod(const Datetime& time, std::string_view period, bool subtract);
// Returns the number of whole months, which is negative if `later` is earlier.
Result<int64_t> WholeMonthsBetween(const Datetime& later, const Datetime& earlier);
// Returns the beginning of the year, month, week, day, hour, minute or second: y, M, w, d, H, m or s.
Result<Datetime> TruncateDatetime(const Datetime& time, char letter);

}  // namespace tusk::sql::pig
