// The formats whose records can span several lines: application logs with stack traces, and the logs of CRI and Docker, which
// split long lines.
//
// Thread: pure functions.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "ingest/collect/format.h"

namespace tusk::collect {

// Says whether a line, without its line end, begins a record.
using StartsRecord = std::function<bool(std::string_view line)>;
// `pattern` is a POSIX extended regular expression. kInvalidArgument says what is wrong with it.
Result<StartsRecord> MatchRecordStart(const std::string& pattern);

constexpr bool JoinsLines(Format format) {
  return format == Format::kMultiline || format == Format::kCri || format == Format::kDocker;
}

// Returns the length of the first record of `text`, which has at least one whole line, or 0 if the record may still grow. With
// `is_end`, no further whole line is waited for. Without `starts`, indented lines and Java's "Caused by:" continue a record.
size_t JoinedRecordBytes(Format format, const StartsRecord& starts, std::string_view text, bool is_end);

// Converts the lines of one record, as the functions of format.h do.
Status ConvertJoined(Format format, std::string_view record, std::string* out);

}  // namespace tusk::collect
