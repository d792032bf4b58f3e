// Java's patterns for dates, such as yyyy-MM-dd, in the dialects of three libraries. Names are those of the locale en_US, and the
// calendar is the proleptic Gregorian one.
//
// Thread: values and pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "common/text/scanner.h"

namespace tusk::java {

enum class DateDialect { kSimpleDateFormat, kDateTimeFormatter, kJodaTime };

struct ZonedTime {
  int64_t days = 0;    // since 1970, in the zone
  int64_t micros = 0;  // since midnight
  int64_t offset_s = 0;
  std::string_view zone{};
  std::string_view abbreviation{};
};

class DatePattern {
 public:
  // A part is a letter that is repeated `count` times, or a literal byte if `count` is 0.
  struct Part {
    char letter = 0;
    size_t count = 0;

    bool is_number() const;
  };

  // Errors: kUnimplemented, which names the letter; kInvalidArgument for a quote that is not closed.
  static Result<DatePattern> Compile(std::string_view pattern, DateDialect dialect, bool for_parsing);

  const std::vector<Part>& parts() const { return parts_; }
  bool has_offset() const;

  std::string Format(const ZonedTime& time) const;
  std::string Format(int64_t local_micros, int64_t offset_s) const;
  // Returns whole seconds, as microseconds since 1970: the instant if the pattern has an offset, and otherwise the local time.
  // For kJodaTime, whose texts can name a zone, use joda_parser.h.
  std::optional<int64_t> Parse(std::string_view text) const;

 private:
  std::vector<Part> parts_;
  DateDialect dialect_ = DateDialect::kSimpleDateFormat;
};

// Returns the field for which `letter` stands, if that is a number. S is the millisecond.
std::optional<int64_t> DateField(DateDialect dialect, char letter, const ZonedTime& time);

// Takes a name for the letter M, E or a, or its first three letters, in any case. January, Sunday and AM are 1.
std::optional<int64_t> TakeDateName(char letter, text::Scanner* scanner);

}  // namespace tusk::java
