#include "common/java/joda_parser.h"

#include <algorithm>
#include <array>

#include "common/text/calendar.h"

namespace tusk::java {
namespace {

// Collects the fields of a text.
class JodaReader {
 public:
  JodaReader(std::string_view text, std::string_view zone, int64_t current_year)
      : scanner_(text), zone_(zone), current_year_(current_year) {}

  bool Take(const DatePattern::Part& part, bool precedes_number) {
    if (part.count == 0) return TakeWord({&part.letter, 1});
    if (part.letter == 'Z' && part.count < 3) {
      const std::string_view before = scanner_.rest();
      if (!TakeJodaOffsetSeconds(&scanner_)) return false;
      zone_ = before.substr(0, before.size() - scanner_.rest().size());
      return true;
    }
    if (part.letter == 'Z' || part.letter == 'z') return TakeZoneName(part.letter == 'z');
    std::optional<int64_t>& value = field(part.letter == 'Y' ? 'y' : part.letter);
    if (part.letter == 'y' || part.letter == 'Y') {
      value = TakeYear(part, precedes_number);
    } else if (part.letter == 'S') {
      const std::string_view digits = scanner_.rest().substr(0, std::min<size_t>(part.count, 18));
      if (scanner_.TakeNumber(1, digits.size()) < 0) return false;
      value = text::Scanner(digits).TakeFractionMicros() / 1000;
    } else if (part.is_number()) {
      size_t width = part.letter == 'D' ? 3 : 2;
      if (part.letter == 'e') width = 1;
      value = scanner_.TakeNumber(1, std::clamp<size_t>(part.count, width, 9));
      return *value >= 0;
    } else {
      value = TakeDateName(part.letter, &scanner_);
    }
    return value.has_value();
  }

  // Returns nothing if text is left, or a field is out of range.
  std::optional<JodaTime> Finish() {
    const std::optional<int64_t> days = Days();
    const int64_t half = (field('a').value_or(1) - 1) * 12;
    const int64_t hour_of_half = field('h').value_or(field('K').value_or(0)) % 12;
    const int64_t hour = field('H').value_or(field('k').value_or(half + hour_of_half) % 24);
    const auto micros = text::MicrosOfDay(hour, field('m').value_or(0), field('s').value_or(0), field('S').value_or(0) * 1000);
    if (!scanner_.AtEnd() || !days || !micros || !InRange('h', 1, 12) || !InRange('K', 0, 11) || !InRange('k', 1, 24))
      return std::nullopt;
    return JodaTime{*days, *micros / 1000, zone_};
  }

 private:
  std::optional<int64_t>& field(char letter) { return fields_[static_cast<size_t>(letter)]; }
  bool InRange(char letter, int64_t low, int64_t high) {
    return !field(letter) || (*field(letter) >= low && *field(letter) <= high);
  }

  bool TakeWord(std::string_view word) {
    return text::StartsWithIgnoreCase(scanner_.rest(), word) && scanner_.Take(scanner_.rest().substr(0, word.size()));
  }

  bool TakeZoneName(bool is_abbreviation) {
    constexpr std::pair<std::string_view, std::string_view> kAbbreviations[] = {{"UTC", "UTC"},
                                                                                {"UT", "UTC"},
                                                                                {"GMT", "UTC"},
                                                                                {"EST", "America/New_York"},
                                                                                {"EDT", "America/New_York"},
                                                                                {"CST", "America/Chicago"},
                                                                                {"CDT", "America/Chicago"},
                                                                                {"MST", "America/Denver"},
                                                                                {"MDT", "America/Denver"},
                                                                                {"PST", "America/Los_Angeles"},
                                                                                {"PDT", "America/Los_Angeles"}};
    if (!is_abbreviation) {
      zone_ = scanner_.rest().substr(0, scanner_.rest().find_first_of(" ,;])"));
      return scanner_.Take(zone_);
    }
    for (const auto& [abbreviation, zone] : kAbbreviations) {
      if (!scanner_.Take(abbreviation)) continue;
      zone_ = zone;
      return true;
    }
    return false;
  }

  std::optional<int64_t> TakeYear(const DatePattern::Part& part, bool precedes_number) {
    const size_t before = scanner_.rest().size();
    const bool is_negative = part.letter == 'y' && scanner_.Take('-');
    const int64_t year = scanner_.TakeNumber(1, precedes_number ? std::min<size_t>(part.count, 9) : 9);
    if (year < 0) return std::nullopt;
    if (is_negative || part.count != 2 || before - scanner_.rest().size() != 2) return is_negative ? -year : year;
    // Two digits mean a year from 80 years ago on.
    const int64_t first = current_year_ - 80;
    return first + (year - first % 100 + 100) % 100;
  }

  std::optional<int64_t> Days() {
    // A day without a year is in 2000, so that February 29 exists.
    const int64_t year = field('y').value_or(field('M') || field('d') || field('D') || field('E') || field('e') ? 2000 : 1970);
    if (!InRange('D', 1, text::DaysOf({year + 1, 1, 1}) - text::DaysOf({year, 1, 1})) || !InRange('e', 1, 7)) return std::nullopt;
    text::CivilDate date{year, field('M').value_or(1), 1};
    // The day of the year is set after the month, and before the day of the month.
    if (field('D')) date = text::CivilDateOf(text::DaysOf({year, 1, *field('D')}));
    date.day = field('d').value_or(date.day);
    const std::optional<int64_t> days = text::CheckedDays(date);
    if (!days || (!field('E') && !field('e'))) return days;
    // A day of the week moves the date within its week, which begins on Monday.
    return *days - (text::WeekdayOf(*days) + 6) % 7 + (field('e') ? *field('e') - 1 : (*field('E') + 5) % 7);
  }

  text::Scanner scanner_;
  std::string zone_;
  const int64_t current_year_;
  std::array<std::optional<int64_t>, 128> fields_{};
};

}  // namespace

std::optional<int32_t> TakeJodaOffsetSeconds(text::Scanner* scanner) {
  if (scanner->Take('Z') || scanner->Take('z')) return 0;
  const int sign = scanner->Take('-') ? -1 : 1;
  if (sign > 0 && !scanner->Take('+')) return std::nullopt;
  const int64_t hours = scanner->TakeNumber(2, 2),
                minutes = scanner->Take(':') || scanner->AtDigit() ? scanner->TakeNumber(2, 2) : 0;
  if (hours < 0 || hours > 23 || minutes < 0 || minutes > 59) return std::nullopt;
  return sign * (hours * 3600 + minutes * 60);
}

std::optional<JodaTime> ParseJodaTime(const DatePattern& pattern, std::string_view text, std::string_view zone,
                                      int64_t current_year) {
  JodaReader reader(text, zone, current_year);
  const auto& parts = pattern.parts();
  for (size_t i = 0; i < parts.size(); ++i) {
    if (!reader.Take(parts[i], i + 1 < parts.size() && parts[i + 1].is_number())) return std::nullopt;
  }
  return reader.Finish();
}

}  // namespace tusk::java
