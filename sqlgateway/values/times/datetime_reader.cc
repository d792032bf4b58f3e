#include "sqlgateway/values/times/datetime_reader.h"

#include <cmath>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/values/times/tokens.h"

namespace tusk::sql::times {
namespace {

// Each step returns false once the text is known to be invalid.
class DatetimeReader {
 public:
  DatetimeReader(bool time_only, const Settings& settings, const Now& now)
      : time_only_(time_only), settings_(settings), now_(now) {}

  Result<DatetimeFields> Read(std::string_view input, std::string_view type_name) {
    const auto tokens = Tokenize(input);
    bool valid = tokens.has_value();
    for (size_t i = 0; valid && i < tokens->size(); ++i) valid = ReadToken(*tokens, i);
    if (valid && Finish()) return std::move(result_);
    return zone_error_.ok() ? InputError(fault_, input, type_name) : zone_error_;
  }

 private:
  using Kind = Token::Kind;
  // A text may give each of these once.
  enum Part : unsigned {
    kYear = 1,
    kMonth = 2,
    kDayOfMonth = 4,
    kDayOfYear = 8,
    kHours = 16,
    kMinutes = 32,
    kSeconds = 64,
    kZone = 128,
    kDaylight = 256,
    kHalfOfDay = 512,
    kEra = 1024,
    kWeekday = 2048,
    kSpecial = 4096,
    kWholeDate = kYear | kMonth | kDayOfMonth,
    kWholeTime = kHours | kMinutes | kSeconds,
  };

  bool Has(unsigned parts) const { return (seen_ & parts) == parts; }
  bool Claim(unsigned parts) { return (std::exchange(seen_, seen_ | parts) & parts) == 0; }
  bool Fail(InputFault fault) {
    fault_ = fault;
    return false;
  }
  bool Set(unsigned part, int64_t* field, int64_t value) {
    *field = value;
    return Claim(part);
  }
  bool SetDays(int64_t days) {
    const CivilDate date = CivilDateOf(days);
    year_ = date.year, month_ = date.month, day_ = date.day;
    is_astronomical_year_ = true;
    return Claim(kWholeDate);
  }
  bool SetTime(Wide micros) {
    if (micros > kMicrosPerDay) return Fail(InputFault::kField);
    result_.micros = static_cast<int64_t>(micros);
    return Claim(kWholeTime);
  }
  bool SetZone(ZoneReference zone) {
    result_.zone = std::move(zone);
    return Claim(kZone);
  }
  bool TakeInteger(std::string_view* rest, int64_t* value) {
    const std::string_view digits = TakeDigits(rest);
    *value = NumberOf(digits);
    return *value > INT32_MAX ? Fail(InputFault::kField) : !digits.empty();
  }

  bool ReadToken(const std::vector<Token>& tokens, size_t index) {
    const Token& token = tokens[index];
    const char label = std::exchange(label_, '\0');
    // Before a time of day, a date is recognized only where it cannot be anything else.
    const bool may_be_date =
        !time_only_ || (index == 0 && tokens.size() > 1 &&
                        (tokens.back().kind == Kind::kDate || (token.kind == Kind::kDate && tokens[1].kind == Kind::kTime)));
    switch (token.kind) {
      case Kind::kWord: return label == '\0' && ReadWord(token.text);
      case Kind::kSigned: return label == '\0' && ReadOffset(token.text);
      case Kind::kTime: {
        Wide micros = 0;
        const InputFault fault = ReadClock(token.text, false, &micros);
        return fault != InputFault::kNone ? Fail(fault) : (label == '\0' || label == 't') && SetTime(micros);
      }
      case Kind::kNumber: return label != '\0' ? ReadLabeled(label, token.text) : ReadNumber(token.text, may_be_date);
      case Kind::kDate: break;
    }
    const std::string_view all = token.text;
    if (label == '\0' && may_be_date && !Has(kMonth | kDayOfMonth)) return ReadDate(all);
    if (label == '\0' && !text::IsDigit(all[0])) {
      ZonePtr zone = FindZone(all);
      if (!zone) zone_error_ = UnknownZone(all);
      return zone && SetZone({std::move(zone)});
    }
    // What remains is a time or a Julian day with an offset, as in 040506-08.
    const size_t minus = all.find('-');
    if (minus == all.npos || !ReadOffset(all.substr(minus))) return false;
    if (label == 'j') return !time_only_ && ReadLabeled(label, all.substr(0, minus)) && SetTime(0);
    return (label == '\0' || label == 't') && ReadConcatenated(all.substr(0, minus), !time_only_ && !Has(kWholeDate));
  }

  bool ReadOffset(std::string_view rest) {
    const int sign = rest[0] == '-' ? -1 : 1;
    rest.remove_prefix(1);
    const std::string_view digits = TakeDigits(&rest);
    int64_t hours = NumberOf(digits), minutes = 0, seconds = 0;
    if (Take(&rest, ':')) {
      minutes = NumberOf(TakeDigits(&rest));
      if (Take(&rest, ':')) seconds = NumberOf(TakeDigits(&rest));
    } else if (rest.empty() && digits.size() > 2) {
      minutes = hours % 100;
      hours /= 100;
    }
    if (hours > 15 || minutes > 59 || seconds > 59) return Fail(InputFault::kOffset);
    return rest.empty() && SetZone({nullptr, "", static_cast<int32_t>(sign * (hours * 3600 + minutes * 60 + seconds))});
  }

  // Reads a date with separators. The name of a month is taken first, since it decides what the numbers mean.
  bool ReadDate(std::string_view rest) {
    std::vector<std::string_view> numbers;
    bool names_month = false;
    while (!rest.empty()) {
      TakeWhile(&rest, IsPunctuation);
      if (const std::string_view digits = TakeDigits(&rest); !digits.empty()) {
        numbers.push_back(digits);
      } else if (const std::optional<int> month = MonthNamed(TakeWhile(&rest, IsLetter)); month && Set(kMonth, &month_, *month)) {
        names_month = true;
      } else {
        return false;
      }
      rest.remove_prefix(rest.empty() ? 0 : 1);
    }
    for (const std::string_view number : numbers) {
      if (!ReadDatePart(number, names_month)) return false;
    }
    return (seen_ & ~(kDayOfYear | kZone)) == kWholeDate;
  }

  bool ReadNumber(std::string_view number, bool may_be_date) {
    const size_t point = number.find('.');
    if (point != number.npos) {
      if (may_be_date && (seen_ & kWholeDate) == 0) return ReadDate(number);
      return ReadConcatenated(number, false);
    }
    if (time_only_) return ReadConcatenated(number, false);
    if (number.size() >= 6 && ((seen_ & kWholeDate) == 0 || (seen_ & kWholeTime) == 0))
      return ReadConcatenated(number, !Has(kWholeDate));
    return ReadDatePart(number, names_month_);
  }

  // Reads yyyymmdd or yymmdd, or else hhmmss or hhmm with an optional fraction.
  bool ReadConcatenated(std::string_view rest, bool may_be_date) {
    const std::string_view digits = TakeDigits(&rest);
    const size_t size = digits.size();
    if (may_be_date && rest.empty() && size >= 6) {
      return SetYear(digits.substr(0, size - 4)) && Set(kMonth, &month_, NumberOf(digits.substr(size - 4, 2))) &&
             Set(kDayOfMonth, &day_, NumberOf(digits.substr(size - 2)));
    }
    const std::optional<double> fraction = rest.empty() ? 0 : FractionOf(rest);
    if (!fraction || (size != 4 && size != 6)) return false;
    const int64_t minute = NumberOf(digits.substr(2, 2)), second = NumberOf(digits.substr(4));
    if (minute > 59 || second > 60) return Fail(InputFault::kField);
    return SetTime(NumberOf(digits.substr(0, 2)) * kMicrosPerHour + minute * kMicrosPerMinute + second * kMicrosPerSecond +
                   std::llrint(*fraction * kMicrosPerSecond));
  }

  bool SetYear(std::string_view digits) {
    is_short_year_ = digits.size() <= 2;
    return TakeInteger(&digits, &year_) && Claim(kYear);
  }

  // A single number is the field that comes next in the order of DateStyle. One with three or more digits can be a year.
  bool ReadDatePart(std::string_view digits, bool names_month) {
    const int64_t value = NumberOf(digits);
    if (value > INT32_MAX) return Fail(InputFault::kField);
    const DateStyle::Order order = settings_.date_style.order;
    const bool looks_like_year = digits.size() >= 3 || order == DateStyle::Order::kYmd;
    switch (seen_ & kWholeDate) {
      case 0:
        if (looks_like_year) return SetYear(digits);
        return order == DateStyle::Order::kDmy ? Set(kDayOfMonth, &day_, value) : Set(kMonth, &month_, value);
      case kYear:
        if (digits.size() == 3 && value >= 1 && value <= 366) return Set(kDayOfYear | kMonth | kDayOfMonth, &day_, value);
        return Set(kMonth, &month_, value);
      case kMonth: return names_month && looks_like_year ? SetYear(digits) : Set(kDayOfMonth, &day_, value);
      case kYear | kMonth:
        if (!names_month || digits.size() < 3 || !is_short_year_) return Set(kDayOfMonth, &day_, value);
        // In 08-Jan-1999, the first number turns out to be the day.
        is_short_year_ = false;
        return Set(kDayOfMonth, &day_, std::exchange(year_, value));
      case kDayOfMonth: return Set(kMonth, &month_, value);
      case kMonth | kDayOfMonth: return SetYear(digits);
      case kWholeDate: return ReadConcatenated(digits, false);
      default: return false;
    }
  }

  // Reads the number after a letter, as in J2451187, T040506 or y2001m02d04h05mm06s07.
  bool ReadLabeled(char label, std::string_view rest) {
    if (label == 't') return ReadConcatenated(rest, false);
    int64_t value = 0;
    if (!TakeInteger(&rest, &value)) return false;
    const std::optional<double> fraction = rest.empty() ? 0 : FractionOf(rest);
    if (!fraction || (!rest.empty() && label != 'j' && label != 's')) return false;
    if (label == 'm' && Has(kMonth | kHours)) label = 'n';
    if ((label == 'h' && value > 24) || (label == 'n' && value > 59) || (label == 's' && value > 60))
      return Fail(InputFault::kField);
    switch (label) {
      case 'j':
        return SetDays(value - kJulianDayOf1970) && (rest.empty() || SetTime(static_cast<int64_t>(*fraction * kMicrosPerDay)));
      case 'y': return Set(kYear, &year_, value);
      case 'm': return Set(kMonth, &month_, value);
      case 'd': return Set(kDayOfMonth, &day_, value);
      case 'h': return Set(kHours, &result_.micros, result_.micros + value * kMicrosPerHour);
      case 'n': return Set(kMinutes, &result_.micros, result_.micros + value * kMicrosPerMinute);
      default:
        return Set(kSeconds, &result_.micros,
                   result_.micros + value * kMicrosPerSecond + std::llrint(*fraction * kMicrosPerSecond));
    }
  }

  bool ReadWord(std::string_view word) {
    if (const Abbreviation* abbreviation = FindAbbreviation(word)) {
      auto zone = ZoneReference::Of(*abbreviation);
      zone_error_ = zone.status();
      return zone.ok() && SetZone(std::move(*zone)) && (!abbreviation->is_daylight || Claim(kDaylight));
    }
    if (word == "at" || word == "on") return true;
    if (word == "am" || word == "pm") return Set(kHalfOfDay, &half_of_day_, word == "pm");
    if (word == "ad" || word == "bc") return Set(kEra, &is_bc_, word == "bc");
    if (word == "dst") return Set(kDaylight, &daylight_shift_s_, 3600);
    if (word == "allballs") return SetTime(0) && SetZone({});
    if (word == "jd" || word == "julian") word = "j";
    if (word == "mm" || (word.size() == 1 && std::string_view("jtymdhs").find(word) != word.npos)) {
      label_ = word == "mm" ? 'n' : word[0];
      return label_ != 't' || time_only_ || Has(kWholeDate);
    }
    if (word == "now") {
      int32_t offset_s = 0;
      const CivilTime local = LocalNow(&offset_s);
      return SetTime(local.micros) && (time_only_ || (SetDays(local.days) && SetZone({nullptr, "", offset_s})));
    }
    if (const std::optional<bool> valid = time_only_ ? std::nullopt : ReadWordOfDate(word)) return *valid;
    ZonePtr zone = FindZone(word);
    return zone && SetZone({std::move(zone)});
  }

  // Returns nothing if the word is not about the date.
  std::optional<bool> ReadWordOfDate(std::string_view word) {
    if (const std::optional<int> month = MonthNamed(word)) {
      // In 8 January 1999, the first number turns out to be the day.
      if (Has(kMonth) && !names_month_ && !Has(kDayOfMonth) && month_ >= 1 && month_ <= 31) {
        day_ = month_;
        seen_ ^= kMonth | kDayOfMonth;
      }
      names_month_ = true;
      return Set(kMonth, &month_, *month);
    }
    if (WeekdayNamed(word)) return Claim(kWeekday);
    if (word == "yesterday" || word == "today" || word == "tomorrow") {
      int32_t offset_s = 0;
      return SetDays(LocalNow(&offset_s).days + (word == "tomorrow") - (word == "yesterday"));
    }
    if (word != "epoch" && word != "infinity" && word != "-infinity") return std::nullopt;
    result_.infinity = word == "epoch" ? 0 : word[0] == '-' ? -1 : 1;
    return Claim(kSpecial);
  }

  CivilTime LocalNow(int32_t* offset_s) const {
    const int64_t micros = now_().micros;
    *offset_s = settings_.zone.OffsetAt(FloorDivide(micros, kMicrosPerSecond));
    return CivilTimeOf(micros, *offset_s);
  }

  bool FinishDate() {
    if (Has(kYear) && !is_astronomical_year_) {
      if (is_short_year_ && !is_bc_) year_ += year_ < 70 ? 2000 : 1900;
      if (year_ == 0) return Fail(InputFault::kField);
      if (is_bc_) year_ = 1 - year_;
    }
    if (Has(kDayOfYear)) {
      result_.days = DaysOf({year_, 1, 1}) + day_ - 1;
      return true;
    }
    if (month_ < 1 || month_ > 12 || day_ < 1 || day_ > 31) return Fail(InputFault::kMonthOrDay);
    if (!Has(kWholeDate)) return time_only_ && (seen_ & kWholeDate) == 0;
    const CivilDate date{year_, static_cast<int>(month_), static_cast<int>(day_)};
    result_.days = DaysOf(date);
    return date.day <= DaysInMonth(date.year, date.month) || Fail(InputFault::kField);
  }

  bool Finish() {
    if (Has(kSpecial)) {
      // A zone cannot change these values, and any other field would contradict them.
      const unsigned others = seen_ & ~(kSpecial | kZone);
      result_ = {result_.infinity, 0, 0, ZoneReference{}};
      return others == 0;
    }
    if (label_ != '\0' || !FinishDate() || (time_only_ && !Has(kWholeTime))) return false;
    if (Has(kHalfOfDay)) {
      if (result_.micros >= 13 * kMicrosPerHour) return Fail(InputFault::kField);
      result_.micros = result_.micros % (12 * kMicrosPerHour) + half_of_day_ * 12 * kMicrosPerHour;
    }
    if (daylight_shift_s_ != 0) {
      if (!result_.zone || result_.zone->zone) return false;
      result_.zone->offset_s += static_cast<int32_t>(daylight_shift_s_);
    }
    // A time without a date cannot tell which of a zone's offsets it has.
    const bool needs_date = result_.zone && result_.zone->zone && result_.zone->abbreviation.empty();
    if (needs_date && !result_.days && !result_.zone->zone->ConstantOffset()) return false;
    return result_.micros <= kMicrosPerDay || Fail(InputFault::kField);
  }

  const bool time_only_;
  const Settings& settings_;
  const Now& now_;
  DatetimeFields result_;
  unsigned seen_ = 0;
  char label_ = '\0';  // the letter before the next token, with n for minutes
  int64_t year_ = 0, month_ = 1, day_ = 1, half_of_day_ = 0, is_bc_ = 0, daylight_shift_s_ = 0;
  bool is_short_year_ = false, is_astronomical_year_ = false, names_month_ = false;
  InputFault fault_ = InputFault::kSyntax;
  Status zone_error_ = OkStatus();
};

}  // namespace

Result<DatetimeFields> ReadDatetime(std::string_view text, bool time_only, std::string_view type_name, const Settings& settings,
                                    const Now& now) {
  return DatetimeReader(time_only, settings, now).Read(text, type_name);
}

}  // namespace tusk::sql::times
