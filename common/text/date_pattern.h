// Reads dates and timestamps by a pattern in the style of strptime, such as %d.%m.%y.
//
// The fields are %Y %y %m %b %B %h %d %e %j %a %A %H %I %M %S %f %g %n %p %z %Z %T %F and %%. As in POSIX, %y means 1969 to 2068.
// A hyphen after the percent sign is allowed, since leading zeros are optional anyway.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "common/base/status.h"
#include "common/text/value_format.h"

namespace tusk::text {

// Returns kInvalidArgument if the pattern has an unknown field, or lacks the year.
Status CheckDatePattern(std::string_view pattern);

// Returns the value in ISO form, or nullopt if it does not match the pattern or is not a valid date.
std::optional<std::string> ParseByDatePattern(std::string_view value, std::string_view pattern);

// Returns kUnknown if the pattern lacks a numeric day or month, or begins with the year.
DateOrder DateOrderOfPattern(std::string_view pattern);

}  // namespace tusk::text
