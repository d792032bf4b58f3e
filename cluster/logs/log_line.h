// One record of a daemon's log, read back from either of its forms (common/observe/log_record.h).
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tusk::cluster {

inline constexpr std::string_view kLogLevels = "DIWEF";  // rising

struct LogLine {
  int64_t micros = 0;                            // since 1970
  char level = 'I';                              // of kLogLevels
  std::string component, node, source, message;  // fields stand behind the message: name=value
  bool json = false;
  uint32_t more_lines = 0;  // below it that are no records, and have become part of its message
};

// nullopt: the line is no record of its own: a stack trace, or what a library printed.
std::optional<LogLine> ParseLogLine(std::string_view line);

// "2026-03-01T12:00:00.123456Z".
std::optional<int64_t> ParseUtcMicros(std::string_view text);

// What messages have in common that differ in numbers, paths and addresses only: "block # of # is damaged".
std::string KindOf(std::string_view message);

}  // namespace tusk::cluster
