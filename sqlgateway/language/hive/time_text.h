// Reads and writes times as Hive does. A time is a number of microseconds since 1970, without a time zone.
//
// Thread: values and pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::sql::hive {

// Reads the text as CAST does: if the time of day is incomplete or invalid, the date alone counts. An offset is skipped.
std::optional<int64_t> ParseTimestamp(std::string_view text);

// Also accepts a time of day without a date.
std::optional<int64_t> ParseTimeOrTimestamp(std::string_view text);
// Accepts only a date with a whole time of day, as unix_timestamp does without a pattern.
std::optional<int64_t> ParseCompleteTimestamp(std::string_view text);

// A pattern of Java, such as yyyy-MM-dd.
class TimePattern {
 public:
  // `is_simple` selects the letters of SimpleDateFormat. Errors: kUnimplemented, which names the letter.
  static Result<TimePattern> Compile(std::string_view pattern, bool is_simple, bool for_parsing);
  bool has_offset() const;

  std::string Format(int64_t local, int64_t offset_s) const;
  // Returns the instant if the pattern has an offset, and otherwise the local time.
  std::optional<int64_t> Parse(std::string_view text) const;

 private:
  // A part is a letter that is repeated `count` times, or else a literal text.
  struct Part {
    char letter = 0;
    size_t count = 0;
    std::string literal{};
  };
  std::optional<int64_t> TakeField(size_t index, std::string_view* text) const;

  std::vector<Part> parts_;
  bool is_simple_ = false;
};

}  // namespace tusk::sql::hive
