#include "common/text/date_pattern.h"

#include <algorithm>

#include "common/text/calendar.h"
#include "common/text/scanner.h"

namespace tusk::text {
namespace {

constexpr std::string_view kPatternFields = "YymbBhdejaAHIMSfgnpzZTF%";
constexpr int64_t kFirstYearOfLastCentury = 69;

struct PatternFields {
  int64_t year = Scanner::kMissing, month = 1, day = 1, day_of_year = 1, hour = 0, minute = 0, second = 0, micros = 0;
  bool has_time = false;
  std::optional<bool> is_afternoon{};
  std::string_view zone{};
};

std::string_view TakeWhile(Scanner& in, bool (*accepts)(char)) {
  const std::string_view rest = in.rest();
  const std::string_view word = rest.substr(0, static_cast<size_t>(std::ranges::find_if_not(rest, accepts) - rest.begin()));
  in.Take(word);
  return word;
}

bool IsPatternLetter(char c) { return ToLower(c) >= 'a' && ToLower(c) <= 'z'; }
bool IsZoneCharacter(char c) {
  return IsPatternLetter(c) || IsDigit(c) || std::string_view("+-:/_").find(c) != std::string_view::npos;
}

bool MatchPattern(Scanner& in, std::string_view pattern, PatternFields& out);

bool MatchField(Scanner& in, char field, PatternFields& out) {
  out.has_time = out.has_time || field == 'H' || field == 'I';
  switch (field) {
    case 'Y': return (out.year = in.TakeNumber(4, 4)) >= 0;
    case 'y':
      if ((out.year = in.TakeNumber(2, 2)) < 0) return false;
      out.year += out.year >= kFirstYearOfLastCentury ? 1900 : 2000;
      return true;
    case 'm': return (out.month = in.TakeNumber(1, 2)) >= 0;
    case 'b':
    case 'B':
    case 'h': return (out.month = MonthFromName(TakeWhile(in, IsPatternLetter))) > 0;
    case 'e': in.Take(' '); [[fallthrough]];
    case 'd': return (out.day = in.TakeNumber(1, 2)) >= 0;
    case 'j': return (out.day_of_year = in.TakeNumber(1, 3)) > 0;
    case 'a':
    case 'A': return !TakeWhile(in, IsPatternLetter).empty();
    case 'H':
    case 'I': return (out.hour = in.TakeNumber(1, 2)) >= 0;
    case 'M': return (out.minute = in.TakeNumber(1, 2)) >= 0;
    case 'S': return (out.second = in.TakeNumber(1, 2)) >= 0;
    case 'f':
    case 'g':
    case 'n': return (out.micros = in.TakeFractionMicros()) >= 0;
    case 'p': {
      const std::string_view half = TakeWhile(in, IsPatternLetter);
      out.is_afternoon = EqualsIgnoreCase(half, "pm");
      return *out.is_afternoon || EqualsIgnoreCase(half, "am");
    }
    case 'z':
    case 'Z': return !(out.zone = TakeWhile(in, IsZoneCharacter)).empty();
    case 'T': return MatchPattern(in, "%H:%M:%S", out);
    case 'F': return MatchPattern(in, "%Y-%m-%d", out);
    default: return in.Take(field);
  }
}

// Removes a field from the front of the pattern and returns its letter, or 0 if the pattern ends too early.
char TakePatternField(std::string_view* pattern) {
  pattern->remove_prefix(pattern->starts_with("%-") ? 2 : 1);
  if (pattern->empty()) return 0;
  const char field = pattern->front();
  pattern->remove_prefix(1);
  return field;
}

bool MatchPattern(Scanner& in, std::string_view pattern, PatternFields& out) {
  while (!pattern.empty()) {
    if (pattern[0] == '%') {
      if (!MatchField(in, TakePatternField(&pattern), out)) return false;
    } else {
      if (!in.Take(pattern[0])) return false;
      pattern.remove_prefix(1);
    }
  }
  return true;
}

std::string FieldsOfPattern(std::string_view pattern) {
  std::string fields;
  for (size_t at = 0; (at = pattern.find('%')) != pattern.npos;) {
    pattern.remove_prefix(at);
    fields += TakePatternField(&pattern);
  }
  return fields;
}

}  // namespace

Status CheckDatePattern(std::string_view pattern) {
  const std::string fields = FieldsOfPattern(pattern);
  if (const size_t unknown = fields.find_first_not_of(kPatternFields); unknown != fields.npos)
    return InvalidArgument("the pattern " + QuoteValue(pattern) + " has the unknown field " +
                           QuoteValue("%" + fields.substr(unknown, 1)));
  if (fields.find_first_of("YyF") == fields.npos) return InvalidArgument("the pattern " + QuoteValue(pattern) + " has no year");
  return OkStatus();
}

std::optional<std::string> ParseByDatePattern(std::string_view value, std::string_view pattern) {
  Scanner in(value);
  PatternFields fields;
  if (!MatchPattern(in, pattern, fields) || !in.AtEnd()) return std::nullopt;
  if (fields.is_afternoon) {
    if (fields.hour > 12) return std::nullopt;
    fields.hour = fields.hour % 12 + (*fields.is_afternoon ? 12 : 0);
  }
  const auto first = DaysFromCivil(fields.year, fields.month, fields.day);
  const auto micros = MicrosOfDay(fields.hour, fields.minute, fields.second, fields.micros);
  if (!first || !micros || *first + fields.day_of_year - 1 > DaysFromCivil(fields.year, 12, 31)) return std::nullopt;
  std::string iso = FormatDate(*first + fields.day_of_year - 1);
  if (fields.has_time) iso.append(" ").append(FormatTimeOfDay(*micros));
  if (!fields.zone.empty()) iso.append(" ").append(fields.zone);
  return iso;
}

DateOrder DateOrderOfPattern(std::string_view pattern) {
  const std::string fields = FieldsOfPattern(pattern);
  return fields.starts_with("dm")   ? DateOrder::kDayFirst
         : fields.starts_with("md") ? DateOrder::kMonthFirst
                                    : DateOrder::kUnknown;
}

}  // namespace tusk::text
