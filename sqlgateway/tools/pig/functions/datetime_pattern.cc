// The patterns of Joda-Time's DateTimeFormat. Their letters, and how lenient they are, differ from those of Hive's patterns.
#include <algorithm>
#include <array>
#include <chrono>
#include <span>
#include <vector>

#include "common/base/try.h"
#include "common/text/calendar.h"
#include "sqlgateway/tools/pig/functions/local_time.h"
#include "sqlgateway/values/strings/utf8.h"

namespace tusk::sql::pig {
namespace {

// A letter that is repeated `count` times, or a literal character if `count` is 0.
struct PatternPart {
  char letter = 0;
  size_t count = 0;

  bool is_number() const {
    return count > 0 &&
           (std::string_view("yYxwDdeHkKhmsS").find(letter) != std::string_view::npos || (letter == 'M' && count < 3));
  }
};

Result<std::vector<PatternPart>> SplitPattern(std::string_view pattern, std::string_view letters) {
  std::vector<PatternPart> parts;
  bool quoted = false;
  for (size_t at = 0; at < pattern.size(); ++at) {
    const char c = pattern[at];
    if (c == '\'' && !pattern.substr(at).starts_with("''")) {
      quoted = !quoted;
    } else if (quoted || text::ToLower(c) == text::ToUpper(c)) {
      parts.push_back({c, 0});
      if (c == '\'') ++at;
    } else if (letters.find(c) == letters.npos || pattern.substr(at).starts_with("zzzz")) {
      return Status(Code::kUnimplemented, std::string("the letter ") + c + " of the pattern " +
                                              strings::QuoteForMessage(pattern) + " is not supported");
    } else if (at > 0 && pattern[at - 1] == c) {
      ++parts.back().count;
    } else {
      parts.push_back({c, 1});
    }
  }
  return parts;
}

std::string PaddedNumber(int64_t value, size_t width) {
  const std::string digits = std::to_string(std::abs(value));
  return (value < 0 ? "-" : "") + std::string(width - std::min(width, digits.size()), '0') + digits;
}

std::string FormatPart(const PatternPart& part, const LocalTime& local, const std::string& zone) {
  const size_t name_length = part.count < 4 ? 3 : std::string_view::npos;
  if (part.count == 0) return {part.letter};
  if (part.letter == 'S') return (PaddedNumber(local.millis % 1000, 3) + std::string(part.count, '0')).substr(0, part.count);
  if (part.count == 2 && std::string_view("yYx").find(part.letter) != std::string_view::npos)
    return PaddedNumber(std::abs(*local.Field(part.letter)) % 100, 2);
  if (part.is_number()) return PaddedNumber(*local.Field(part.letter), part.count);
  switch (part.letter) {
    case 'M': return std::string(text::kMonthNames[local.date.month - 1].substr(0, name_length));
    case 'E': return std::string(hive::kWeekdayNames[hive::WeekdayOf(local.days)].substr(0, name_length));
    case 'a': return local.millis < kMillisPerDay / 2 ? "AM" : "PM";
    case 'G': return local.date.year > 0 ? "AD" : "BC";
    case 'z': return local.abbreviation;
    default: return part.count > 2 ? zone : OffsetText(local.offset_s, part.count == 2);
  }
}

// Collects the fields of a text.
class PatternReader {
 public:
  PatternReader(std::string_view text, std::string_view zone) : scanner_(text), zone_(zone) {}

  bool Take(const PatternPart& part, bool precedes_number) {
    if (part.count == 0) return TakeWord({&part.letter, 1});
    if (part.letter == 'Z' && part.count < 3) {
      const std::optional<std::string> offset = TakeOffset(&scanner_);
      zone_ = offset.value_or("");
      return offset.has_value();
    }
    if (part.letter == 'Z' || part.letter == 'z') return TakeZoneName(part.letter == 'z');
    std::optional<int64_t>& value = field(part.letter == 'Y' ? 'y' : part.letter);
    if (part.letter == 'y' || part.letter == 'Y') {
      value = TakeYear(part, precedes_number);
    } else if (part.letter == 'S') {
      const size_t before = scanner_.rest().size();
      const int64_t digits = scanner_.TakeNumber(1, std::min<size_t>(part.count, 18));
      if (digits < 0) return false;
      value = std::stoll((PaddedNumber(digits, before - scanner_.rest().size()) + "00").substr(0, 3));
    } else if (part.is_number()) {
      value = scanner_.TakeNumber(1, std::clamp<size_t>(part.count, part.letter == 'D' ? 3 : part.letter == 'e' ? 1 : 2, 9));
      return *value >= 0;
    } else {
      constexpr std::string_view kHalves[] = {"AM", "PM"};
      using Names = std::span<const std::string_view>;
      value = TakeName(part.letter == 'M'   ? Names(text::kMonthNames)
                       : part.letter == 'E' ? Names(hive::kWeekdayNames)
                                            : Names(kHalves));
    }
    return value.has_value();
  }

  // Returns nothing if text is left, or a field is out of range.
  std::optional<Result<Datetime>> Finish() {
    const std::optional<int64_t> days = Days();
    const int64_t half = (field('a').value_or(1) - 1) * 12;
    const int64_t hour = field('H')   ? *field('H')
                         : field('k') ? *field('k') % 24
                                      : half + field('h').value_or(field('K').value_or(0)) % 12;
    const auto micros = text::MicrosOfDay(hour, field('m').value_or(0), field('s').value_or(0), field('S').value_or(0) * 1000);
    if (!scanner_.AtEnd() || !days || !micros || !InRange('h', 1, 12) || !InRange('K', 0, 11) || !InRange('k', 1, 24))
      return std::nullopt;
    return InstantOf(*days, *micros / 1000, zone_, true);
  }

 private:
  std::optional<int64_t>& field(char letter) { return fields_[static_cast<size_t>(letter)]; }
  bool InRange(char letter, int64_t low, int64_t high) {
    return !field(letter) || (*field(letter) >= low && *field(letter) <= high);
  }

  bool TakeWord(std::string_view word) {
    return text::StartsWithIgnoreCase(scanner_.rest(), word) && scanner_.Take(scanner_.rest().substr(0, word.size()));
  }

  // Returns the place of a name or of its first three letters, from 1.
  std::optional<int64_t> TakeName(std::span<const std::string_view> names) {
    for (size_t i = 0; i < names.size(); ++i) {
      if (TakeWord(names[i]) || TakeWord(names[i].substr(0, 3))) return i + 1;
    }
    return std::nullopt;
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
    return std::ranges::any_of(kAbbreviations,
                               [this](const auto& known) { return scanner_.Take(known.first) && (zone_ = known.second, true); });
  }

  std::optional<int64_t> TakeYear(const PatternPart& part, bool precedes_number) {
    const size_t before = scanner_.rest().size();
    const bool is_negative = part.letter == 'y' && scanner_.Take('-');
    const int64_t year = scanner_.TakeNumber(1, precedes_number ? std::min<size_t>(part.count, 9) : 9);
    if (year < 0) return std::nullopt;
    if (is_negative || part.count != 2 || before - scanner_.rest().size() != 2) return is_negative ? -year : year;
    // Two digits mean a year from 80 years ago on.
    const auto today = std::chrono::floor<std::chrono::days>(std::chrono::system_clock::now());
    const int64_t first = hive::CivilDateOf(today.time_since_epoch().count()).year - 80;
    return first + (year - first % 100 + 100) % 100;
  }

  std::optional<int64_t> Days() {
    // A day without a year is in 2000, so that February 29 exists.
    const int64_t year = field('y').value_or(field('M') || field('d') || field('D') || field('E') || field('e') ? 2000 : 1970);
    if (!InRange('D', 1, hive::DaysOf({year + 1, 1, 1}) - hive::DaysOf({year, 1, 1})) || !InRange('e', 1, 7)) return std::nullopt;
    hive::CivilDate date{year, field('M').value_or(1), 1};
    // The day of the year is set after the month, and before the day of the month.
    if (field('D')) date = hive::CivilDateOf(hive::DaysOf({year, 1, *field('D')}));
    date.day = field('d').value_or(date.day);
    const std::optional<int64_t> days = CheckedDays(date);
    if (!days || (!field('E') && !field('e'))) return days;
    // A day of the week moves the date within its week, which begins on Monday.
    return *days - (hive::WeekdayOf(*days) + 6) % 7 + (field('e') ? *field('e') - 1 : (*field('E') + 5) % 7);
  }

  text::Scanner scanner_;
  std::string zone_;
  std::array<std::optional<int64_t>, 128> fields_{};
};

}  // namespace

Result<std::string> FormatDatetime(const Datetime& time, std::string_view pattern) {
  TUSK_ASSIGN(const std::vector<PatternPart> parts, SplitPattern(pattern, "GyYxwMDdeEaHkKhmsSZz"));
  TUSK_ASSIGN(const LocalTime local, LocalTimeOf(time));
  std::string written;
  for (const PatternPart& part : parts) written += FormatPart(part, local, time.zone);
  return written;
}

Result<Datetime> ParseDatetime(std::string_view text, std::string_view pattern, std::string_view zone) {
  TUSK_ASSIGN(const std::vector<PatternPart> parts, SplitPattern(pattern, "yYMDdeEaHkKhmsSZz"));
  PatternReader reader(text, zone.empty() ? "UTC" : zone);
  size_t taken = 0;
  while (taken < parts.size() && reader.Take(parts[taken], taken + 1 < parts.size() && parts[taken + 1].is_number())) ++taken;
  std::optional<Result<Datetime>> read = taken == parts.size() ? reader.Finish() : std::nullopt;
  if (!read)
    return InvalidArgument(strings::QuoteForMessage(text) + " is not a datetime with the pattern " +
                           strings::QuoteForMessage(pattern));
  if (!read->ok()) return read->status().WithContext(strings::QuoteForMessage(text));
  Datetime time = **read;
  if (!zone.empty() || time.zone.find('/') == std::string::npos) time.zone = zone.empty() ? "UTC" : zone;
  TUSK_TRY(LocalTimeOf(time));
  return time;
}

}  // namespace tusk::sql::pig
