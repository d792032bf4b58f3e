#include <array>
#include <cctype>
#include <charconv>
#include <cmath>
#include <utility>

#include "sqlgateway/dialect/literals.h"

namespace tusk::sql::dialect {
namespace {

constexpr double kMicrosecondsPerSecond = 1e6, kSecondsPerDay = 86400, kDaysPerMonth = 30;

// INTERVAL_MASK of PostgreSQL's timestamp.h.
constexpr int kMonthField = 1 << 1, kYearField = 1 << 2, kDayField = 1 << 3, kHourField = 1 << 10, kMinuteField = 1 << 11,
              kSecondField = 1 << 12, kAllFields = 0x7FFF;

struct IntervalUnit {
  std::string_view name;
  double months, days, seconds;
};
constexpr auto kIntervalUnits = std::to_array<IntervalUnit>({
    {"microsecond", 0, 0, 1e-6},
    {"us", 0, 0, 1e-6},
    {"usec", 0, 0, 1e-6},
    {"millisecond", 0, 0, 1e-3},
    {"ms", 0, 0, 1e-3},
    {"msec", 0, 0, 1e-3},
    {"second", 0, 0, 1},
    {"sec", 0, 0, 1},
    {"s", 0, 0, 1},
    {"minute", 0, 0, 60},
    {"min", 0, 0, 60},
    {"m", 0, 0, 60},
    {"hour", 0, 0, 3600},
    {"hr", 0, 0, 3600},
    {"h", 0, 0, 3600},
    {"day", 0, 1, 0},
    {"d", 0, 1, 0},
    {"week", 0, 7, 0},
    {"w", 0, 7, 0},
    {"month", 1, 0, 0},
    {"mon", 1, 0, 0},
    {"quarter", 3, 0, 0},
    {"year", 12, 0, 0},
    {"yr", 12, 0, 0},
    {"y", 12, 0, 0},
    {"decade", 120, 0, 0},
    {"dec", 120, 0, 0},
    {"century", 1200, 0, 0},
    {"centurie", 1200, 0, 0},
    {"c", 1200, 0, 0},
    {"millennium", 12000, 0, 0},
    {"mil", 12000, 0, 0},
});

class IntervalReader {
 public:
  explicit IntervalReader(std::string_view text) : text_(text) {}

  std::optional<IntervalParts> Read(int fields) {
    SkipSpace();
    if (!text_.empty() && (text_[0] == 'P' || text_[0] == 'p')) return Iso() ? std::optional(parts_) : std::nullopt;
    if (!text_.empty() && text_[0] == '@') text_.remove_prefix(1);
    bool any = false;
    for (SkipSpace(); !text_.empty(); SkipSpace()) {
      if (any && (text_ == "ago" || text_ == "AGO")) {
        parts_ = {-parts_.months, -parts_.days, -parts_.microseconds};
        return parts_;
      }
      if (!Part(fields)) return std::nullopt;
      any = true;
    }
    return any ? std::optional(parts_) : std::nullopt;
  }

 private:
  void SkipSpace() {
    while (!text_.empty() && std::isspace(static_cast<unsigned char>(text_[0])) != 0) text_.remove_prefix(1);
  }

  std::optional<double> Number() {
    double value = 0;
    const char* const begin = text_.data() + (text_.starts_with('+') ? 1 : 0);
    const auto [end, error] = std::from_chars(begin, text_.data() + text_.size(), value, std::chars_format::fixed);
    if (error != std::errc() || !std::isfinite(value)) return std::nullopt;
    text_.remove_prefix(static_cast<size_t>(end - text_.data()));
    return value;
  }

  // What is left of a month goes to the days, and of a day to the time, as in PostgreSQL.
  bool Add(double value, const IntervalUnit& unit) {
    const double months = value * unit.months;
    double days = value * unit.days, seconds = value * unit.seconds;
    // Of months that are years, PostgreSQL keeps whole months.
    const double whole_months = unit.months >= 12 ? std::round(months) : std::trunc(months);
    if (unit.months > 0 && unit.months < 12) days += (months - whole_months) * kDaysPerMonth;
    const double whole_days = std::trunc(days);
    seconds += (days - whole_days) * kSecondsPerDay;
    const double microseconds = std::round(seconds * kMicrosecondsPerSecond);
    if (std::fabs(whole_months) > INT32_MAX || std::fabs(whole_days) > INT32_MAX || std::fabs(microseconds) > 9e18) return false;
    return !__builtin_add_overflow(parts_.months, static_cast<int64_t>(whole_months), &parts_.months) &&
           !__builtin_add_overflow(parts_.days, static_cast<int64_t>(whole_days), &parts_.days) &&
           !__builtin_add_overflow(parts_.microseconds, static_cast<int64_t>(microseconds), &parts_.microseconds);
  }
  bool AddSeconds(double seconds) { return Add(seconds, {"second", 0, 0, 1}); }

  bool Part(int fields) {
    const bool negative = text_.starts_with('-');
    std::optional<double> value = Number();
    if (!value) return false;
    const double sign = negative ? -1 : 1;
    if (text_.starts_with(':')) return Clock(std::fabs(*value), sign, fields);
    if (text_.starts_with('-')) {  // 1-2: years and months
      text_.remove_prefix(1);
      const std::optional<double> months = Number();
      return months && Add(*value, {"year", 12, 0, 0}) && Add(sign * *months, {"month", 1, 0, 0});
    }
    SkipSpace();
    size_t length = 0;
    while (length < text_.size() && std::isalpha(static_cast<unsigned char>(text_[length])) != 0) ++length;
    std::string word;
    for (const char c : text_.substr(0, length)) word += static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    const size_t behind_number = text_.substr(0, 20).find_first_not_of("+-0123456789");
    if (word.empty() && behind_number != text_.npos && text_[behind_number] == ':')
      return Add(*value, {"day", 0, 1, 0});  // 3 4:05:06
    if (word.empty() || word == "ago") return Add(*value, UnitOf(fields));
    text_.remove_prefix(length);
    for (const std::string_view name :
         {std::string_view(word), std::string_view(word).substr(0, word.size() - (word.ends_with('s') ? 1 : 0))}) {
      for (const IntervalUnit& unit : kIntervalUnits) {
        if (unit.name == name) return Add(*value, unit);
      }
    }
    return false;
  }

  // A bare number is of the last field, and of seconds without fields.
  static IntervalUnit UnitOf(int fields) {
    if (fields < 0 || fields == kAllFields || (fields & kSecondField) != 0) return {"second", 0, 0, 1};
    if ((fields & kMinuteField) != 0) return {"minute", 0, 0, 60};
    if ((fields & kHourField) != 0) return {"hour", 0, 0, 3600};
    if ((fields & kDayField) != 0) return {"day", 0, 1, 0};
    if ((fields & kMonthField) != 0) return {"month", 1, 0, 0};
    return {"year", 12, 0, 0};
  }

  // 1:30 is hours and minutes, or minutes and seconds where the fields say so.
  bool Clock(double first, double sign, int fields) {
    text_.remove_prefix(1);
    const std::optional<double> second = Number();
    if (!second || *second < 0) return false;
    if (!text_.starts_with(':')) {
      const bool minutes = fields == (kMinuteField | kSecondField);
      return AddSeconds(sign * (minutes ? first * 60 + *second : first * 3600 + *second * 60));
    }
    text_.remove_prefix(1);
    const std::optional<double> third = Number();
    return third && *third >= 0 && AddSeconds(sign * (first * 3600 + *second * 60 + *third));
  }

  bool Iso() {
    text_.remove_prefix(1);
    bool time = false, any = false;
    while (!text_.empty()) {
      if (text_[0] == 'T' || text_[0] == 't') {
        text_.remove_prefix(1);
        time = true;
        continue;
      }
      const std::optional<double> value = Number();
      if (!value || text_.empty()) return false;
      const char designator = static_cast<char>(std::toupper(static_cast<unsigned char>(text_[0])));
      text_.remove_prefix(1);
      const std::string_view letters = time ? "HMS" : "YMWD";
      static constexpr IntervalUnit kDateUnits[] = {{"", 12, 0, 0}, {"", 1, 0, 0}, {"", 0, 7, 0}, {"", 0, 1, 0}};
      static constexpr IntervalUnit kTimeUnits[] = {{"", 0, 0, 3600}, {"", 0, 0, 60}, {"", 0, 0, 1}};
      const size_t which = letters.find(designator);
      if (which == std::string_view::npos || !Add(*value, time ? kTimeUnits[which] : kDateUnits[which])) return false;
      any = true;
    }
    return any;
  }

  std::string_view text_;
  IntervalParts parts_;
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
