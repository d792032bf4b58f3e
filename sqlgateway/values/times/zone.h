// A time zone: the offset from UTC at each instant. Instants are seconds since 1970, and offsets are east of Greenwich.
//
// Thread: any. A zone never changes.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tusk::sql::times {

class Zone;
using ZonePtr = std::shared_ptr<const Zone>;

class Zone {
 public:
  struct Period {
    int32_t offset_s = 0;
    std::string abbreviation{};
    bool is_daylight = false;
  };

  static ZonePtr Utc();
  // Returns null for an offset of a week or more. The zone's name and abbreviation are PostgreSQL's, such as <-07>+07 and -07.
  static ZonePtr Fixed(int32_t offset_s);
  // Reads a POSIX specification such as CET-1CEST,M3.5.0,M10.5.0/3. Returns null if it is malformed.
  static ZonePtr FromPosix(std::string_view specification);
  // Reads a file of the time zone database (RFC 8536). Returns null if it is malformed or has leap seconds.
  static ZonePtr FromTzif(std::string name, std::string_view bytes);

  const std::string& name() const { return name_; }
  bool has_history() const { return !transitions_.empty(); }
  const Period& At(int64_t utc_s) const;
  // A local time that was skipped has the offset before the change, and one that occurred twice has the offset after it.
  int32_t OffsetOfLocal(int64_t local_s) const;
  // Returns the offset if the zone has never had another one.
  std::optional<int32_t> ConstantOffset() const;
  // Returns what the abbreviation has meant most recently, or else first. If the zone has never used it, the zone's offset.
  int32_t OffsetOfAbbreviation(std::string_view abbreviation, int64_t utc_s) const;

 private:
  // The day and local time of a yearly change.
  struct Change {
    char kind = 'M';  // M: a weekday of a month; J: a day from 1 that skips February 29; D: a day from 0
    int month = 0, week = 0, day = 0;
    int32_t time_s = 7200;
    int64_t LocalSeconds(int64_t year) const;
  };
  struct YearlyRule {
    Period standard{};
    std::optional<Period> daylight{};
    Change begin{'M', 3, 2, 0}, end{'M', 11, 1, 0};
  };
  struct Transition {
    int64_t utc_s = 0;
    size_t period = 0;
  };

  static std::optional<YearlyRule> ParseRule(std::string_view text);
  static bool TakeChange(std::string_view* text, Change* change);

  std::string name_;
  std::vector<Period> periods_;  // The first one applies before all transitions.
  std::vector<Transition> transitions_;
  std::optional<YearlyRule> rule_;  // It applies after all transitions.
};

}  // namespace tusk::sql::times
