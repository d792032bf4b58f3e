#include "sqlgateway/values/times/zone.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <utility>

#include "common/base/byte_codec.h"
#include "common/text/ascii.h"
#include "sqlgateway/values/times/tokens.h"
#include "sqlgateway/values/times/values.h"

namespace tusk::sql::times {
namespace {

constexpr int64_t kSecondsPerDay = 86'400;

bool TakeNumberBetween(std::string_view* text, int least, int most, int* number) {
  const std::string_view digits = TakeDigits(text);
  const int64_t value = NumberOf(digits);
  *number = static_cast<int>(value);
  return !digits.empty() && value >= least && value <= most;
}

// Reads [+-]hh[:mm[:ss]].
bool TakePosixSeconds(std::string_view* text, int32_t* result) {
  const bool negative = Take(text, '-');
  if (!negative) Take(text, '+');
  int hours = 0, minutes = 0, seconds = 0;
  if (!TakeNumberBetween(text, 0, 167, &hours)) return false;
  if (Take(text, ':') && !TakeNumberBetween(text, 0, 59, &minutes)) return false;
  if (Take(text, ':') && !TakeNumberBetween(text, 0, 60, &seconds)) return false;
  *result = (hours * 3600 + minutes * 60 + seconds) * (negative ? -1 : 1);
  return true;
}

bool TakePosixName(std::string_view* text, std::string* name) {
  const bool quoted = Take(text, '<');
  const size_t end = std::min(text->find_first_of(quoted ? ">" : "0123456789,+-"), text->size());
  *name = text->substr(0, end);
  text->remove_prefix(end);
  return !quoted || Take(text, '>');
}

struct TzifCounts {
  static constexpr size_t kHeaderBytes = 44;
  uint64_t universal = 0, standard = 0, leaps = 0, transitions = 0, periods = 0, characters = 0;
  uint64_t DataBytes(size_t time_bytes) const {
    return transitions * (time_bytes + 1) + periods * 6 + characters + leaps * (time_bytes + 4) + standard + universal;
  }
};

std::optional<TzifCounts> TakeTzifHeader(std::string_view* bytes, size_t time_bytes) {
  if (bytes->size() < TzifCounts::kHeaderBytes || !bytes->starts_with("TZif")) return std::nullopt;
  const auto count = [bytes](size_t index) { return BigEndian32(bytes->substr(20 + 4 * index, 4)); };
  const TzifCounts counts{count(0), count(1), count(2), count(3), count(4), count(5)};
  bytes->remove_prefix(TzifCounts::kHeaderBytes);
  return counts.DataBytes(time_bytes) <= bytes->size() ? std::optional(counts) : std::nullopt;
}

}  // namespace

int64_t Zone::Change::LocalSeconds(int64_t year) const {
  int64_t days = DaysOf({year, kind == 'M' ? month : 1, 1});
  if (kind == 'M') {
    const int64_t later = FloorModulo(day - Weekday(days), 7) + 7 * (week - 1);
    days += later < DaysInMonth(year, month) ? later : later - 7;
  } else {
    days += kind == 'D' || (day >= 60 && IsLeapYear(year)) ? day : day - 1;
  }
  return days * kSecondsPerDay + time_s;
}

bool Zone::TakeChange(std::string_view* text, Change* change) {
  if (!Take(text, ',')) return false;
  change->kind = Take(text, 'M') ? 'M' : Take(text, 'J') ? 'J' : 'D';
  const bool valid = change->kind == 'M' ? TakeNumberBetween(text, 1, 12, &change->month) && Take(text, '.') &&
                                               TakeNumberBetween(text, 1, 5, &change->week) && Take(text, '.') &&
                                               TakeNumberBetween(text, 0, 6, &change->day)
                                         : TakeNumberBetween(text, change->kind == 'J', 365, &change->day);
  return valid && (!Take(text, '/') || TakePosixSeconds(text, &change->time_s));
}

std::optional<Zone::YearlyRule> Zone::ParseRule(std::string_view text) {
  YearlyRule rule;
  int32_t west_s = 0;
  if (!TakePosixName(&text, &rule.standard.abbreviation) || !TakePosixSeconds(&text, &west_s)) return std::nullopt;
  rule.standard.offset_s = -west_s;
  if (text.empty()) return rule;
  Period daylight{.is_daylight = true};
  west_s -= 3600;
  if (!TakePosixName(&text, &daylight.abbreviation) || daylight.abbreviation.empty()) return std::nullopt;
  if (!text.empty() && text[0] != ',' && !TakePosixSeconds(&text, &west_s)) return std::nullopt;
  daylight.offset_s = -west_s;
  rule.daylight = std::move(daylight);
  if (!text.empty() && !(TakeChange(&text, &rule.begin) && TakeChange(&text, &rule.end) && text.empty())) return std::nullopt;
  return rule;
}

ZonePtr Zone::Utc() {
  auto zone = std::make_shared<Zone>();
  zone->name_ = "UTC";
  zone->rule_ = ParseRule("UTC0");
  return zone;
}

ZonePtr Zone::Fixed(int32_t offset_s) {
  const Clock clock(std::abs(int64_t{offset_s}) * kMicrosPerSecond);
  char digits[40];
  std::snprintf(digits, sizeof digits, "%02d:%02d:%02d", static_cast<int>(clock.hour), static_cast<int>(clock.minute),
                static_cast<int>(clock.second));
  std::string_view shown = digits;
  while (shown.ends_with(":00")) shown.remove_suffix(3);
  return FromPosix((offset_s < 0 ? "<-" : "<+") + std::string(shown) + (offset_s < 0 ? ">+" : ">-") + std::string(shown));
}

ZonePtr Zone::FromPosix(std::string_view specification) {
  auto zone = std::make_shared<Zone>();
  zone->name_ = text::ToUpper(specification);
  zone->rule_ = ParseRule(zone->name_);
  return zone->rule_ ? zone : nullptr;
}

ZonePtr Zone::FromTzif(std::string name, std::string_view bytes) {
  // The first block has times of 32 bits, and the second repeats it with 64 bits.
  auto counts = TakeTzifHeader(&bytes, 4);
  if (!counts) return nullptr;
  bytes.remove_prefix(counts->DataBytes(4));
  counts = TakeTzifHeader(&bytes, 8);
  if (!counts || counts->periods == 0 || counts->leaps != 0) return nullptr;
  const std::string_view indexes = bytes.substr(counts->transitions * 8), periods = indexes.substr(counts->transitions);
  const std::string_view characters = periods.substr(counts->periods * 6, std::min<uint64_t>(counts->characters, 512));
  auto zone = std::make_shared<Zone>();
  zone->name_ = std::move(name);
  for (size_t i = 0; i < counts->periods; ++i) {
    const auto offset_s = static_cast<int32_t>(BigEndian32(periods.substr(i * 6, 4)));
    const auto begin = static_cast<uint8_t>(periods[i * 6 + 5]);
    if (begin >= characters.size() || offset_s <= -2 * kSecondsPerDay || offset_s >= 2 * kSecondsPerDay) return nullptr;
    zone->periods_.push_back(
        {offset_s, std::string(characters.substr(begin, characters.find('\0', begin) - begin)), periods[i * 6 + 4] != 0});
  }
  for (size_t i = 0; i < counts->transitions; ++i) {
    const Transition transition{static_cast<int64_t>(BigEndian(bytes.substr(i * 8, 8))), static_cast<uint8_t>(indexes[i])};
    if (transition.period >= counts->periods || (i > 0 && transition.utc_s <= zone->transitions_.back().utc_s)) return nullptr;
    zone->transitions_.push_back(transition);
  }
  const std::string_view footer = text::Trim(bytes.substr(counts->DataBytes(8)), "\n");
  zone->rule_ = ParseRule(footer);
  return zone->rule_ || footer.empty() ? zone : nullptr;
}

const Zone::Period& Zone::At(int64_t utc_s) const {
  if (!rule_ || (!transitions_.empty() && utc_s <= transitions_.back().utc_s)) {
    const auto next = std::upper_bound(transitions_.begin(), transitions_.end(), utc_s,
                                       [](int64_t instant, const Transition& transition) { return instant < transition.utc_s; });
    return periods_[next == transitions_.begin() ? 0 : std::prev(next)->period];
  }
  if (!rule_->daylight) return rule_->standard;
  const int64_t year = CivilDateOf(FloorDivide(utc_s + rule_->standard.offset_s, kSecondsPerDay)).year;
  const int64_t begin = rule_->begin.LocalSeconds(year) - rule_->standard.offset_s;
  const int64_t end = rule_->end.LocalSeconds(year) - rule_->daylight->offset_s;
  const bool is_daylight = begin < end ? utc_s >= begin && utc_s < end : utc_s >= begin || utc_s < end;
  return is_daylight ? *rule_->daylight : rule_->standard;
}

int32_t Zone::OffsetOfLocal(int64_t local_s) const {
  const int32_t before = At(local_s - kSecondsPerDay).offset_s, after = At(local_s + kSecondsPerDay).offset_s;
  return before == after || At(local_s - after).offset_s == after ? after : before;
}

std::optional<int32_t> Zone::ConstantOffset() const {
  const int32_t offset_s = At(0).offset_s;
  const bool varies =
      std::any_of(periods_.begin(), periods_.end(), [&](const Period& other) { return other.offset_s != offset_s; });
  return varies || (rule_ && rule_->daylight) ? std::nullopt : std::optional(offset_s);
}

int32_t Zone::OffsetOfAbbreviation(std::string_view abbreviation, int64_t utc_s) const {
  std::optional<int32_t> found;
  for (const Transition& transition : transitions_) {
    if (found && transition.utc_s > utc_s) break;
    const Period& period = periods_[transition.period];
    if (text::EqualsIgnoreCase(period.abbreviation, abbreviation)) found = period.offset_s;
  }
  return found.value_or(At(utc_s).offset_s);
}

}  // namespace tusk::sql::times
