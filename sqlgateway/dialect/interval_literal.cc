#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <cmath>
#include <utility>

#include "common/text/ascii.h"
#include "sqlgateway/dialect/literals.h"

namespace tusk::sql::dialect {
namespace {

constexpr int64_t kMicrosPerSecond = 1'000'000, kMicrosPerMinute = 60 * kMicrosPerSecond, kMicrosPerHour = 60 * kMicrosPerMinute,
                  kMicrosPerDay = 24 * kMicrosPerHour, kDaysPerMonth = 30;

// INTERVAL_MASK of PostgreSQL's timestamp.h.
constexpr int kMonthField = 1 << 1, kYearField = 1 << 2, kDayField = 1 << 3, kHourField = 1 << 10, kMinuteField = 1 << 11,
              kSecondField = 1 << 12, kAllFields = 0x7FFF;

struct IntervalUnit {
  int64_t months = 0, days = 0, microseconds = 0;
  bool operator==(const IntervalUnit&) const = default;
};
constexpr IntervalUnit kYearUnit{12, 0, 0}, kMonthUnit{1, 0, 0}, kWeekUnit{0, 7, 0}, kDayUnit{0, 1, 0},
    kHourUnit{0, 0, kMicrosPerHour}, kMinuteUnit{0, 0, kMicrosPerMinute}, kSecondUnit{0, 0, kMicrosPerSecond};

// Each name is also accepted with a plural "s".
constexpr auto kIntervalUnits = std::to_array<std::pair<std::string_view, IntervalUnit>>({
    {"microsecond", {0, 0, 1}},
    {"us", {0, 0, 1}},
    {"usec", {0, 0, 1}},
    {"usecond", {0, 0, 1}},
    {"millisecond", {0, 0, 1000}},
    {"ms", {0, 0, 1000}},
    {"msec", {0, 0, 1000}},
    {"msecond", {0, 0, 1000}},
    {"second", kSecondUnit},
    {"sec", kSecondUnit},
    {"s", kSecondUnit},
    {"minute", kMinuteUnit},
    {"min", kMinuteUnit},
    {"m", kMinuteUnit},
    {"hour", kHourUnit},
    {"hr", kHourUnit},
    {"h", kHourUnit},
    {"day", kDayUnit},
    {"d", kDayUnit},
    {"week", kWeekUnit},
    {"w", kWeekUnit},
    {"month", kMonthUnit},
    {"mon", kMonthUnit},
    {"quarter", {3, 0, 0}},
    {"year", kYearUnit},
    {"yr", kYearUnit},
    {"y", kYearUnit},
    {"decade", {120, 0, 0}},
    {"dec", {120, 0, 0}},
    {"century", {1200, 0, 0}},
    {"centurie", {1200, 0, 0}},
    {"cent", {1200, 0, 0}},
    {"c", {1200, 0, 0}},
    {"millennium", {12000, 0, 0}},
    {"millennia", {12000, 0, 0}},
    {"mil", {12000, 0, 0}},
});

// The whole part of a number is kept apart from its fraction, because a double does not hold every count of microseconds.
struct IntervalNumber {
  bool negative = false;
  uint64_t whole = 0;
  double fraction = 0;
  bool has_point = false;
};

class IntervalReader {
 public:
  explicit IntervalReader(std::string_view text) : text_(text) {}

  std::optional<IntervalParts> Read(int fields) {
    SkipSpace();
    while (!text_.empty() && IsSpace(text_.back())) text_.remove_suffix(1);
    const bool is_iso = text_.starts_with('P') || text_.starts_with('p');
    if (!(is_iso ? ReadIso() : ReadParts(fields))) return std::nullopt;
    if (months_ != static_cast<int32_t>(months_) || days_ != static_cast<int32_t>(days_) ||
        microseconds_ != static_cast<int64_t>(microseconds_))
      return std::nullopt;
    return IntervalParts{static_cast<int64_t>(months_), static_cast<int64_t>(days_), static_cast<int64_t>(microseconds_)};
  }

 private:
  static bool IsSpace(char c) { return std::isspace(static_cast<unsigned char>(c)) != 0; }
  void SkipSpace() {
    while (!text_.empty() && IsSpace(text_.front())) text_.remove_prefix(1);
  }
  bool Skip(char c) {
    if (!text_.starts_with(c)) return false;
    text_.remove_prefix(1);
    return true;
  }
  size_t CountDigits(size_t from) const { return std::min(text_.find_first_not_of("0123456789", from), text_.size()) - from; }

  // Returns the letters at the front, in lower case, without consuming them.
  std::string PeekWord() const {
    std::string word;
    for (size_t i = 0; i < text_.size() && std::isalpha(static_cast<unsigned char>(text_[i])) != 0; ++i)
      word += text::ToLower(text_[i]);
    return word;
  }

  std::optional<IntervalNumber> ReadUnsigned(bool negative) {
    IntervalNumber number{.negative = negative};
    const size_t digits = CountDigits(0);
    if (digits > 0 && std::from_chars(text_.data(), text_.data() + digits, number.whole).ec != std::errc()) return std::nullopt;
    text_.remove_prefix(digits);
    number.has_point = text_.starts_with('.');
    const size_t decimals = number.has_point ? CountDigits(1) : 0;
    if (digits + decimals == 0) return std::nullopt;
    if (decimals > 0) std::from_chars(text_.data(), text_.data() + 1 + decimals, number.fraction);
    if (number.has_point) text_.remove_prefix(1 + decimals);
    return number;
  }
  std::optional<IntervalNumber> ReadSigned() {
    const bool negative = Skip('-');
    if (negative || Skip('+')) SkipSpace();
    return ReadUnsigned(negative);
  }

  // As in PostgreSQL, a fraction of years is rounded to months, one of months goes to the days, and one of days to the time.
  void Add(const IntervalNumber& number, const IntervalUnit& unit) {
    const __int128 sign = number.negative ? -1 : 1, whole = number.whole;
    const bool is_years = unit.months >= kYearUnit.months;
    const double months = number.fraction * static_cast<double>(unit.months);
    const double whole_months = is_years ? std::rint(months) : std::trunc(months);
    const double days = number.fraction * static_cast<double>(unit.days) + (is_years ? 0 : months - whole_months) * kDaysPerMonth;
    const double microseconds =
        number.fraction * static_cast<double>(unit.microseconds) + (days - std::trunc(days)) * kMicrosPerDay;
    months_ += sign * (whole * unit.months + static_cast<int64_t>(whole_months));
    days_ += sign * (whole * unit.days + static_cast<int64_t>(days));
    microseconds_ += sign * (whole * unit.microseconds + std::llrint(microseconds));
  }

  bool ReadParts(int fields) {
    if (Skip('@')) SkipSpace();
    do {
      if (!ReadPart(fields)) return false;
      SkipSpace();
      if (Skip(',')) SkipSpace();
      if (PeekWord() == "ago" && text_.size() == 3) {
        months_ = -months_, days_ = -days_, microseconds_ = -microseconds_;
        return true;
      }
    } while (!text_.empty());
    return true;
  }

  bool ReadPart(int fields) {
    const std::optional<IntervalNumber> number = ReadSigned();
    if (!number) return false;
    // A number without a unit is a count of days if hours follow it: "3 4:05:06" and "3 4 hours".
    const bool needs_hours = std::exchange(needs_hours_, false);
    if (Skip(':')) return ReadClock(*number, fields);
    if (Skip('-')) return !needs_hours && ReadYearsAndMonths(*number);
    SkipSpace();
    const std::string word = PeekWord();
    if (word.empty() || word == "ago") {
      needs_hours_ = word.empty() && !text_.empty();
      Add(*number, needs_hours_ ? kDayUnit : UnitOf(fields));
      return !needs_hours || (!needs_hours_ && UnitOf(fields) == kHourUnit);
    }
    text_.remove_prefix(word.size());
    const auto* const named = std::ranges::find_if(kIntervalUnits, [&word](const auto& unit) {
      return word.starts_with(unit.first) && (word.size() == unit.first.size() || word.substr(unit.first.size()) == "s");
    });
    if (named == kIntervalUnits.end()) return false;
    Add(*number, named->second);
    return !needs_hours || named->second == kHourUnit;
  }

  // A bare number is of the last field, and of seconds without fields.
  static IntervalUnit UnitOf(int fields) {
    if (fields < 0 || fields == kAllFields || (fields & kSecondField) != 0) return kSecondUnit;
    if ((fields & kMinuteField) != 0) return kMinuteUnit;
    if ((fields & kHourField) != 0) return kHourUnit;
    if ((fields & kDayField) != 0) return kDayUnit;
    return (fields & kMonthField) != 0 ? kMonthUnit : kYearUnit;
  }

  // Reads the rest of "1-2".
  bool ReadYearsAndMonths(const IntervalNumber& years) {
    const std::optional<IntervalNumber> months = ReadUnsigned(years.negative);
    if (!months || months->has_point || years.has_point) return false;
    Add(years, kYearUnit);
    Add(*months, kMonthUnit);
    return true;
  }

  // "1:30" is hours and minutes. It is minutes and seconds if it has a fraction, or if the fields say so.
  bool ReadClock(const IntervalNumber& first, int fields) {
    const std::optional<IntervalNumber> second = ReadUnsigned(first.negative);
    if (!second || first.has_point) return false;
    const bool has_third = Skip(':');
    const bool has_hours = has_third || !(second->has_point || fields == (kMinuteField | kSecondField));
    Add(first, has_hours ? kHourUnit : kMinuteUnit);
    Add(*second, has_hours ? kMinuteUnit : kSecondUnit);
    if (!has_third) return true;
    const std::optional<IntervalNumber> third = ReadUnsigned(first.negative);
    if (!third || second->has_point) return false;
    Add(*third, kSecondUnit);
    return true;
  }

  bool ReadIso() {
    static constexpr IntervalUnit kDateUnits[] = {kYearUnit, kMonthUnit, kWeekUnit, kDayUnit};
    static constexpr IntervalUnit kTimeUnits[] = {kHourUnit, kMinuteUnit, kSecondUnit};
    text_.remove_prefix(1);
    bool time = false, any = false;
    while (!text_.empty()) {
      if (Skip('T') || Skip('t')) {
        time = true;
        continue;
      }
      const std::optional<IntervalNumber> number = ReadSigned();
      if (!number || text_.empty()) return false;
      const std::string_view letters = time ? "HMS" : "YMWD";
      const size_t which = letters.find(text::ToUpper(text_[0]));
      if (which == letters.npos) return false;
      text_.remove_prefix(1);
      Add(*number, time ? kTimeUnits[which] : kDateUnits[which]);
      any = true;
    }
    return any;
  }

  std::string_view text_;
  // One part adds less than 2^97, and a text has fewer than 2^30 parts, so these sums cannot overflow.
  __int128 months_ = 0, days_ = 0, microseconds_ = 0;
  bool needs_hours_ = false;
};

}  // namespace

std::optional<IntervalParts> ParseInterval(std::string_view text, int fields) { return IntervalReader(text).Read(fields); }

std::string IntervalFields(int fields, int precision) {
  constexpr auto kNames = std::to_array<std::pair<int, std::string_view>>({{kYearField, "year"},
                                                                           {kMonthField, "month"},
                                                                           {kDayField, "day"},
                                                                           {kHourField, "hour"},
                                                                           {kMinuteField, "minute"},
                                                                           {kSecondField, "second"}});
  const std::string digits = precision >= 0 ? "(" + std::to_string(precision) + ")" : "";
  if (fields == kAllFields) return digits;
  std::string_view first, last;
  for (const auto& [field, name] : kNames) {
    if ((fields & field) == 0) continue;
    if (first.empty()) first = name;
    last = name;
  }
  return " " + std::string(first) + (last == first ? "" : " to " + std::string(last)) + digits;
}

}  // namespace tusk::sql::dialect
