#include "workflow/schedule/cron.h"

#include <algorithm>
#include <bit>
#include <charconv>
#include <chrono>
#include <string>
#include <vector>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/delimited.h"

namespace tusk::flow {
namespace {

constexpr size_t kLongestCron = 1000;
constexpr uint64_t kEveryHour = (uint64_t{1} << 24) - 1;

struct CronField {
  std::string_view name;
  int first, last;
  std::string_view words;  // Three letters for each value.
};

constexpr std::string_view kWeekdayWords = "SUNMONTUEWEDTHUFRISAT";
constexpr CronField kMinute{"minute", 0, 59, ""}, kHour{"hour", 0, 23, ""}, kDay{"day of the month", 1, 31, ""},
    kMonth{"month", 1, 12, "JANFEBMARAPRMAYJUNJULAUGSEPOCTNOVDEC"}, kUnixWeekday{"day of the week", 0, 7, kWeekdayWords},
    kQuartzWeekday{"day of the week", 1, 7, kWeekdayWords};

constexpr std::pair<std::string_view, std::string_view> kCronNames[] = {
    {"@HOURLY", "0 * * * *"},  {"@DAILY", "0 0 * * *"},  {"@MIDNIGHT", "0 0 * * *"}, {"@WEEKLY", "0 0 * * 0"},
    {"@MONTHLY", "0 0 1 * *"}, {"@YEARLY", "0 0 1 1 *"}, {"@ANNUALLY", "0 0 1 1 *"}};

bool HasBit(uint64_t bits, unsigned bit) { return (bits >> bit & 1) != 0; }

Result<int> CronValue(std::string_view text, const CronField& field) {
  for (size_t at = 0; at < field.words.size(); at += 3) {
    if (field.words.substr(at, 3) == text) return field.first + static_cast<int>(at / 3);
  }
  int value = -1;
  const char* const end = text.data() + text.size();
  if (std::from_chars(text.data(), end, value).ptr == end && value >= field.first && value <= field.last) return value;
  return InvalidArgument("the " + std::string(field.name) + " is \"" + std::string(text) + "\", but must be from " +
                         std::to_string(field.first) + " to " + std::to_string(field.last));
}

}  // namespace

class CronParser {
 public:
  explicit CronParser(CronDialect dialect) : is_quartz_(dialect == CronDialect::kQuartz) {}

  Result<Cron> Parse(std::string_view text) {
    for (const auto& [name, meaning] : kCronNames) {
      if (!is_quartz_ && text == name) text = meaning;
    }
    std::vector<std::string_view> fields = text::SplitNonEmpty(text, text::kWhitespace);
    if (fields.size() != 5) {
      return InvalidArgument("it needs five fields (minute, hour, day of the month, month, day of the week), but has " +
                             std::to_string(fields.size()));
    }
    TUSK_ASSIGN(cron_.minutes_, ReadList(fields[0], kMinute));
    TUSK_ASSIGN(cron_.hours_, ReadList(fields[1], kHour));
    TUSK_TRY(ReadDays(fields[2]));
    TUSK_ASSIGN(cron_.months_, ReadList(fields[3], kMonth));
    TUSK_TRY(ReadWeekdays(fields[4]));
    cron_.either_day_ = Restricts(fields[2]) && Restricts(fields[4]);
    // The calendar repeats after 28 years.
    for (int64_t day = 0; day < 28 * 366; ++day) {
      if (cron_.MatchesDay(day)) return cron_;
    }
    return InvalidArgument("no such day exists");
  }

 private:
  // As in Vixie's cron, */2 does not count as a restriction.
  bool Restricts(std::string_view field) const { return is_quartz_ ? field != "*" && field != "?" : !field.starts_with('*'); }

  Result<uint64_t> ReadList(std::string_view text, const CronField& field) const {
    uint64_t bits = 0;
    for (std::string_view item : text::Split(text, ',')) {
      int step = 1, first = field.first, last = field.last;
      const size_t slash = item.find('/');
      if (slash != item.npos) {
        const std::string name = "step of the " + std::string(field.name);
        TUSK_ASSIGN(step, CronValue(item.substr(slash + 1), {name, is_quartz_ ? 0 : 1, field.last, ""}));
        item = item.substr(0, slash);
      }
      if (const size_t dash = item.find('-'); dash != item.npos) {
        TUSK_ASSIGN(first, CronValue(item.substr(0, dash), field));
        TUSK_ASSIGN(last, CronValue(item.substr(dash + 1), field));
      } else if (item != "*" && !(is_quartz_ && item.empty() && slash != item.npos)) {
        TUSK_ASSIGN(first, CronValue(item, field));
        if (slash == item.npos) last = first;
      }
      // In Quartz, a step of 0 leaves all values of *, and otherwise only the first.
      if (step == 0 && item != "*" && !item.empty()) last = first;
      step = std::max(step, 1);
      if (&field == &kUnixWeekday && last == 0 && first > 0) last = 7;
      const int count = field.last - field.first + 1;
      if (last < first && !is_quartz_)
        return InvalidArgument("the " + std::string(field.name) + " has the range " + std::string(item) +
                               ", which runs backward");
      if (last < first) last += count;
      for (int value = first; value <= last; value += step) bits |= uint64_t{1} << (field.first + (value - field.first) % count);
    }
    return bits;
  }

  Status ReadDays(std::string_view text) {
    if (is_quartz_ && text == "?") text = "*";
    if (is_quartz_ && text.ends_with('W')) {
      cron_.nearest_weekday_ = true;
      text.remove_suffix(1);
    }
    if (is_quartz_ && text == "L") {
      cron_.before_last_day_ = 0;
    } else if (is_quartz_ && text.starts_with("L-")) {
      TUSK_ASSIGN(cron_.before_last_day_, CronValue(text.substr(2), {"distance from the last day", 0, 30, ""}));
    } else {
      if (cron_.nearest_weekday_) TUSK_TRY(CronValue(text, kDay));
      TUSK_ASSIGN(cron_.days_, ReadList(text, kDay));
    }
    return OkStatus();
  }

  Status ReadWeekdays(std::string_view text) {
    if (!is_quartz_) {
      TUSK_ASSIGN(const uint64_t bits, ReadList(text, kUnixWeekday));
      cron_.weekdays_ = bits | bits >> 7;
      return OkStatus();
    }
    if (text == "?") text = "*";
    if (text == "L") text = "7";
    if (const size_t hash = text.find('#'); hash != text.npos) {
      TUSK_ASSIGN(cron_.week_, CronValue(text.substr(hash + 1), {"week after #", 1, 5, ""}));
      text = text.substr(0, hash);
    } else if (text.ends_with('L')) {
      cron_.week_ = -1;
      text.remove_suffix(1);
    }
    if (cron_.week_ != 0) TUSK_TRY(CronValue(text, kQuartzWeekday));
    TUSK_ASSIGN(const uint64_t bits, ReadList(text, kQuartzWeekday));
    cron_.weekdays_ = bits >> 1;
    return OkStatus();
  }

  const bool is_quartz_;
  Cron cron_;
};

Result<Cron> Cron::Parse(std::string_view text, CronDialect dialect) {
  if (text.size() > kLongestCron) return InvalidArgument("cannot read a cron expression of more than 1000 characters");
  Result<Cron> cron = CronParser(dialect).Parse(text::ToUpper(text::Trim(text)));
  if (!cron.ok()) return cron.status().WithContext("cannot read the cron expression \"" + std::string(text) + "\"");
  return cron;
}

bool Cron::MatchesDay(int64_t days) const {
  const std::chrono::sys_days today{std::chrono::days(days)};
  const std::chrono::year_month_day date(today);
  if (!HasBit(months_, static_cast<unsigned>(date.month()))) return false;
  const auto day = static_cast<int>(static_cast<unsigned>(date.day()));
  const auto last = static_cast<int>(static_cast<unsigned>((date.year() / date.month() / std::chrono::last).day()));

  bool by_day = HasBit(days_, static_cast<unsigned>(day));
  if (before_last_day_ || nearest_weekday_) {
    int wanted = before_last_day_ ? last - *before_last_day_ : std::countr_zero(days_);
    if (wanted < 1 || wanted > last) {
      wanted = 0;
    } else if (nearest_weekday_) {
      // The nearest weekday is never in another month.
      const std::chrono::weekday then(today + std::chrono::days(wanted - day));
      if (then == std::chrono::Saturday) wanted += wanted == 1 ? 2 : -1;
      if (then == std::chrono::Sunday) wanted += wanted == last ? -2 : 1;
    }
    by_day = day == wanted;
  }
  const bool by_weekday = HasBit(weekdays_, std::chrono::weekday(today).c_encoding()) &&
                          (week_ == 0 || (week_ < 0 ? day + 7 > last : (day + 6) / 7 == week_));
  return either_day_ ? by_day || by_weekday : by_day && by_weekday;
}

std::optional<int64_t> Cron::Next(int64_t after_s) const {
  int64_t day = DaysOf(after_s);
  auto minute = static_cast<unsigned>((after_s - day * kDaySeconds) / 60 + 1);
  for (; day * kDaySeconds < kEndOfTime; ++day, minute = 0) {
    if (!MatchesDay(day)) continue;
    for (; minute < 24 * 60; ++minute) {
      if (HasBit(hours_, minute / 60) && HasBit(minutes_, minute % 60)) return day * kDaySeconds + minute * 60;
    }
  }
  return std::nullopt;
}

std::optional<int64_t> Cron::Next(int64_t after_s, const Zone& zone) const {
  std::optional<int64_t> local_s = Next(ToLocal(after_s, zone));
  const auto is_over = [&](int64_t candidate_s) {
    const int64_t instant_s = FromLocal(candidate_s, zone);
    return instant_s <= after_s || (hours_ == kEveryHour && ToLocal(instant_s, zone) != candidate_s);
  };
  while (local_s && is_over(*local_s)) local_s = Next(*local_s);
  if (!local_s) return std::nullopt;
  const int64_t time_s = FromLocal(*local_s, zone);
  if (hours_ != kEveryHour) return time_s;
  // The second pass of a repeated hour has the offset that is in force afterwards.
  const int32_t offset_s = zone.At(after_s + kDaySeconds).offset_s;
  for (auto again = Next(after_s + offset_s); again && *again - offset_s < time_s; again = Next(*again)) {
    if (ToLocal(*again - offset_s, zone) == *again) return *again - offset_s;
  }
  // A repeated hour of a later day is found from its first pass, which comes before it.
  return time_s;
}

}  // namespace tusk::flow
