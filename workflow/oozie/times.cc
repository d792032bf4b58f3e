#include "workflow/oozie/times.h"

#include <algorithm>
#include <cstdlib>
#include <vector>

#include "common/base/try.h"
#include "common/java/date_pattern.h"
#include "common/text/calendar.h"

namespace tusk::flow::oozie {
namespace {

constexpr int64_t kYearZero = -62'167'219'200;
constexpr std::string_view kUnitNames[] = {"MINUTE", "HOUR", "DAY", "WEEK", "MONTH", "YEAR"};
// Those of months and years are averages.
constexpr int64_t kUnitSeconds[] = {60, 3600, kDaySeconds, 7 * kDaySeconds, 2'629'746, 31'556'952};

// Source: java.time.ZoneId.SHORT_IDS. EST, MST and HST are in the time zone database.
constexpr std::pair<std::string_view, std::string_view> kJavaZones[] = {
    {"ACT", "Australia/Darwin"},    {"AET", "Australia/Sydney"},  {"AGT", "America/Argentina/Buenos_Aires"},
    {"ART", "Africa/Cairo"},        {"AST", "America/Anchorage"}, {"BET", "America/Sao_Paulo"},
    {"BST", "Asia/Dhaka"},          {"CAT", "Africa/Harare"},     {"CNT", "America/St_Johns"},
    {"CST", "America/Chicago"},     {"CTT", "Asia/Shanghai"},     {"EAT", "Africa/Addis_Ababa"},
    {"ECT", "Europe/Paris"},        {"IST", "Asia/Kolkata"},      {"IET", "America/Indiana/Indianapolis"},
    {"JST", "Asia/Tokyo"},          {"MIT", "Pacific/Apia"},      {"NET", "Asia/Yerevan"},
    {"NST", "Pacific/Auckland"},    {"PLT", "Asia/Karachi"},      {"PNT", "America/Phoenix"},
    {"PST", "America/Los_Angeles"}, {"VST", "Asia/Ho_Chi_Minh"},  {"PRT", "America/Puerto_Rico"},
    {"SST", "Pacific/Guadalcanal"}, {"Universal", "UTC"}};

// Returns the numbers of a text that has `form`, in which each 9 stands for 1 to 4 digits.
std::optional<std::vector<int64_t>> NumbersInForm(std::string_view text, std::string_view form) {
  std::vector<int64_t> numbers;
  for (const char c : form) {
    const size_t length = c == '9' ? std::min(text.find_first_not_of("0123456789"), text.size()) : text.starts_with(c) ? 1 : 0;
    if (length == 0 || length > 4) return std::nullopt;
    if (c == '9') numbers.push_back(std::stoll(std::string(text.substr(0, length))));
    text.remove_prefix(length);
  }
  return text.empty() ? std::optional(numbers) : std::nullopt;
}

int64_t InstantOfLocal(int64_t local_s, const Zone& zone) { return local_s - zone.OffsetOfLocal(local_s); }

}  // namespace

Result<Unit> ParseUnit(std::string_view name) {
  const auto* const found = std::ranges::find(kUnitNames, name);
  if (found != std::end(kUnitNames)) return static_cast<Unit>(found - kUnitNames);
  return InvalidArgument("the unit " + std::string(name) + " is none of MINUTE, HOUR, DAY, WEEK, MONTH and YEAR");
}

std::string_view NameOf(Unit unit) { return kUnitNames[static_cast<size_t>(unit)]; }

int32_t OffsetIn(std::string_view text) {
  const std::string_view end = text.substr(text.size() - std::min<size_t>(text.size(), 5));
  const auto numbers = NumbersInForm(end, end.starts_with('-') ? "-9" : "+9");
  if (!numbers || end.size() != 5 || (*numbers)[0] > 2359 || (*numbers)[0] % 100 > 59) return 0;
  return static_cast<int32_t>(((*numbers)[0] / 100 * 60 + (*numbers)[0] % 100) * (end[0] == '-' ? -60 : 60));
}

Result<int64_t> ParseOozieTime(std::string_view text) {
  const int32_t offset_s = OffsetIn(text);
  const bool has_offset = offset_s != 0 || text.ends_with("+0000");
  if (const auto numbers =
          NumbersInForm(text.substr(0, text.size() - (has_offset ? 5 : 0)), has_offset ? "9-9-9T9:9" : "9-9-9T9:9Z")) {
    const auto days = text::DaysFromCivil((*numbers)[0], (*numbers)[1], (*numbers)[2]);
    if (days && (*numbers)[3] < 24 && (*numbers)[4] < 60)
      return *days * kDaySeconds + (*numbers)[3] * 3600 + (*numbers)[4] * 60 - offset_s;
  }
  return InvalidArgument("\"" + std::string(text) + "\" is not a time such as 2026-01-31T02:00Z");
}

std::string FormatOozieTime(int64_t time_s, int32_t offset_s) {
  return *FormatByPattern(time_s, "yyyy-MM-dd'T'HH:mmXX", offset_s);
}

Result<std::string> FormatByPattern(int64_t time_s, std::string_view pattern, int32_t offset_s) {
  TUSK_ASSIGN(const auto compiled,
              java::DatePattern::Compile(pattern, java::DateDialect::kSimpleDateFormat, /*for_parsing=*/false));
  return compiled.Format((time_s + offset_s) * text::kSecondMicros, offset_s);
}

Result<ZonePtr> ParseZone(std::string_view name) {
  if (name.starts_with("GMT+") || name.starts_with("GMT-")) {
    std::string digits(name.substr(4));
    if (digits.size() == 4) digits.insert(2, ":");
    const auto numbers = NumbersInForm(digits, "9:9");
    if (!numbers || (*numbers)[0] > 23 || (*numbers)[1] > 59)
      return InvalidArgument("the time zone " + std::string(name) + " is not in the form GMT+05:30");
    return Zone::Fixed(static_cast<int32_t>(((*numbers)[0] * 60 + (*numbers)[1]) * (name[3] == '+' ? 60 : -60)));
  }
  for (const auto& [brief, full] : kJavaZones) {
    if (name == brief) return NamedZone(full);
  }
  return NamedZone(name);
}

int64_t AddUnits(int64_t time_s, Unit unit, int64_t count, const Zone& zone) {
  const int64_t unit_s = kUnitSeconds[static_cast<size_t>(unit)], limit = (kEndOfTime - kYearZero) / unit_s + 1;
  count = std::clamp(count, -limit, limit);
  int64_t sum = time_s + count * unit_s;
  if (count != 0 && unit >= Unit::kMonth) {
    const int64_t local = ToLocal(time_s, zone);
    // The day keeps its number, unless the month is too short.
    const text::CivilDate from = text::CivilDateOf(DaysOf(local));
    const int64_t months =
        std::max<int64_t>(from.year * 12 + from.month - 1 + (unit == Unit::kYear ? 12 * count : count), -1) + 12;
    text::CivilDate to{months / 12 - 1, months % 12 + 1, 1};
    to.day = std::min(from.day, text::DaysInMonth(to));
    const int64_t days = text::DaysOf(to);
    sum = InstantOfLocal(local + (days - DaysOf(local)) * kDaySeconds, zone);
  } else if (unit == Unit::kDay || unit == Unit::kWeek) {
    // Java corrects the sum by the change of the offset, unless that leads to another day.
    const int64_t offset = zone.At(time_s).offset_s, corrected = sum + offset - zone.At(sum).offset_s;
    if (DaysOf(ToLocal(corrected, zone)) == DaysOf(sum + offset)) sum = corrected;
  }
  return std::clamp(sum, kYearZero, kEndOfTime);
}

int64_t BeginningOf(int64_t time_s, Unit unit, int64_t count, const Zone& zone) {
  int64_t days = DaysOf(ToLocal(AddUnits(time_s, unit, count, zone), zone));
  if (unit == Unit::kWeek) days -= text::WeekdayOf(days);
  if (unit == Unit::kMonth) days -= text::CivilDateOf(days).day - 1;
  return InstantOfLocal(days * kDaySeconds, zone);
}

int64_t Series::IndexAt(int64_t time_s) const {
  time_s = std::min(time_s, kEndOfTime - 1);
  if (time_s < first_s) return -1;
  int64_t n = (time_s - first_s) / kUnitSeconds[static_cast<size_t>(unit)] / step;
  while (At(n) > time_s) --n;
  while (At(n + 1) <= time_s) ++n;
  return n;
}

std::optional<int64_t> NextCronTime(const Cron& cron, int32_t offset_s, int64_t start_s, const Zone& zone, int64_t after_s) {
  const auto next = [&](int64_t time_s) {
    const std::optional<int64_t> local_s = cron.Next(time_s + offset_s);
    return local_s ? std::optional(*local_s - offset_s) : std::nullopt;
  };
  const int64_t max_shift_s = zone.ConstantOffset() ? 0 : 7200;
  std::optional<int64_t> best;
  for (auto time = next(std::max(start_s - 1, after_s - max_shift_s)); time && (!best || *time < *best + max_shift_s);
       time = next(*time)) {
    const int64_t day_before = *time - kDaySeconds, shift = zone.At(start_s).offset_s - zone.At(*time).offset_s;
    const bool moves = shift != 0 && std::abs(shift) <= max_shift_s && day_before >= start_s - 60 && next(day_before) == time;
    const int64_t nominal = *time + (moves ? shift : 0);
    if (nominal > after_s && (!best || nominal < *best)) best = nominal;
  }
  return best;
}

}  // namespace tusk::flow::oozie
