#include <algorithm>
#include <array>
#include <span>

#include "common/base/try.h"
#include "common/text/calendar.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/times/conversions.h"
#include "sqlgateway/values/times/patterns.h"
#include "sqlgateway/values/times/tokens.h"

namespace tusk::sql::times {
namespace {

// Reads the fields of a text, and then combines them. As in PostgreSQL, a field with the value 0 counts as absent.
class PatternReader {
 public:
  explicit PatternReader(std::string_view input) : input_(input), rest_(input) {}

  Status Read(const Pattern& pattern) {
    for (size_t i = 0; i < pattern.size() && !rest_.empty(); ++i) {
      const PatternItem& item = pattern[i];
      is_fixed_ = is_fixed_ || item.kind == Kind::kFixedMode;
      if (!is_fixed_ && (i == 0 || item.kind > Kind::kSeparator)) SkipSpaces();
      if (item.kind <= Kind::kSeparator) {
        SkipLiteral(item);
      } else if (item.kind != Kind::kFixedMode) {
        const PatternItem* const next = i + 1 < pattern.size() ? &pattern[i + 1] : nullptr;
        const bool digits_follow = next != nullptr && (next->kind >= Kind::kOffsetMinutes || text::IsDigit(next->text[0]));
        TUSK_TRY(ReadField(item, digits_follow && !item.fill_mode && item.ordinal == '\0'));
        surplus_ = 0;
        if (!is_fixed_) SkipSpaces();
      }
    }
    return OkStatus();
  }

  Result<int64_t> Days() {
    const std::optional<int64_t> year = Year();
    CivilDate date{year.value_or(0), 1, 1};
    if (Value(Kind::kJulianDay) != 0) date = CivilDateOf(Value(Kind::kJulianDay) - kJulianDayOf1970);
    int64_t day_of_year = Value(Kind::kDayOfYear), day = Value(Kind::kDayOfMonth);
    if (const int64_t week = Value(Kind::kWeekOfYear); week != 0 && is_iso_) {
      const int64_t weekday = Value(Kind::kWeekday);
      date = CivilDateOf(MondayOf({date.year, week}) + (weekday == 0 ? 0 : weekday > 1 ? weekday - 2 : 6));
    } else if (week != 0) {
      day_of_year = (week - 1) * 7 + 1;
    }
    if (Value(Kind::kWeekOfMonth) != 0) day = (Value(Kind::kWeekOfMonth) - 1) * 7 + 1;
    if (day < 0 || day > 31 || Value(Kind::kMonth) < 0 || Value(Kind::kMonth) > 12) return FieldOutOfRange();
    if (day != 0) date.day = static_cast<int>(day);
    if (Value(Kind::kMonth) != 0) date.month = static_cast<int>(Value(Kind::kMonth));
    if (day_of_year != 0 && (date.month == 1 || date.day == 1)) {
      if (date.year == 0 && Value(Kind::kEra) == 0)
        return Refuse(sqlstate::kInvalidDatetime, "cannot calculate day of year without year information");
      const CivilDate counted = CivilDateOf((is_iso_ ? MondayOf({date.year, 1}) : DaysOf({date.year, 1, 1})) + day_of_year - 1);
      if (!is_iso_ && counted.year != date.year) return FieldOutOfRange();
      date = {counted.year, date.month == 1 ? counted.month : date.month, date.day == 1 ? counted.day : date.day};
    }
    if (date.day > DaysInMonth(date.year, date.month)) return FieldOutOfRange();
    return DaysOf(date);
  }

  Result<int64_t> Micros() {
    const Clock of_day(Value(Kind::kSecondOfDay) * kMicrosPerSecond);
    const auto either = [this](Kind kind, int64_t otherwise) { return Value(kind) != 0 ? Value(kind) : otherwise; };
    int64_t hour = either(Kind::kHour24, of_day.hour);
    const int64_t minute = either(Kind::kMinute, of_day.minute), second = either(Kind::kSecond, of_day.second);
    const int64_t fraction = Value(Kind::kFraction) + millis_as_micros_;
    if (has_12_hours_) {
      if (hour < 1 || hour > 12) {
        return Refuse(sqlstate::kInvalidDatetime, "hour \"" + std::to_string(hour) + "\" is invalid for the 12-hour clock",
                      "Use HH24 for hours from 0 to 23.");
      }
      hour = hour % 12 + 12 * Value(Kind::kHalfOfDay);
    }
    if (std::min({hour, minute, second, fraction}) < 0 || hour > 23 || minute > 59 || second > 59 || fraction >= kMicrosPerSecond)
      return FieldOutOfRange();
    return hour * kMicrosPerHour + minute * kMicrosPerMinute + second * kMicrosPerSecond + fraction;
  }

  Result<ZoneReference> ZoneOr(const ZoneReference& otherwise) {
    if (offset_sign_ == 0) return otherwise;
    const int64_t hours = Value(Kind::kOffsetHours), minutes = Value(Kind::kOffsetMinutes);
    if (hours < 0 || hours > 15 || minutes < 0 || minutes > 59) return InputError(InputFault::kOffset, input_, "timestamp");
    return ZoneReference{nullptr, "", static_cast<int32_t>(offset_sign_ * (hours * 3600 + minutes * 60))};
  }

  int32_t precision() const { return precision_; }

 private:
  using Kind = PatternItem::Kind;

  int64_t& Value(Kind kind) { return values_[static_cast<size_t>(kind)]; }
  Status FieldOutOfRange() const { return InputError(InputFault::kField, input_, "timestamp"); }
  static Status InvalidValue(const PatternItem& item, std::string_view found, std::string hint) {
    size_t size = std::min(found.size(), item.width == 0 ? 9 : item.width);
    while (size < found.size() && (found[size] & 0xC0) == 0x80) ++size;
    return Refuse(sqlstate::kInvalidDatetime,
                  "invalid value \"" + std::string(found.substr(0, size)) + "\" for \"" + item.text + "\"", std::move(hint));
  }

  void SkipSpaces() { surplus_ += static_cast<int64_t>(TakeWhile(&rest_, IsSpace).size()); }

  // A separator matches any separator or nothing. Another character matches anything, also a space that was skipped already.
  void SkipLiteral(const PatternItem& item) {
    if (is_fixed_ || (item.kind == Kind::kCharacter && surplus_ <= 0)) {
      TakeCharacter(&rest_);
    } else if (item.kind == Kind::kSeparator && !rest_.empty() && (IsSpace(rest_[0]) || IsPunctuation(rest_[0]))) {
      rest_.remove_prefix(1);
    } else {
      --surplus_;
    }
  }

  static Status Store(const PatternItem& item, int64_t value, int64_t* field) {
    if (*field != 0 && *field != value)
      return Refuse(sqlstate::kInvalidDatetime, "conflicting values for \"" + item.text + "\" field in formatting string");
    *field = value;
    return OkStatus();
  }

  // Returns the index of the longest name that the text begins with.
  Result<int64_t> TakeName(const PatternItem& item, std::span<const std::string_view> names) {
    size_t found = 0, size = 0;
    for (size_t i = 0; i < names.size(); ++i) {
      const std::string_view name = item.width == 0 ? names[i] : names[i].substr(0, item.width);
      if (name.size() > size && text::StartsWithIgnoreCase(rest_, name)) found = i, size = name.size();
    }
    if (size == 0) return InvalidValue(item, rest_, "Write a name such as " + std::string(names[0]) + ".");
    rest_.remove_prefix(size);
    return static_cast<int64_t>(found);
  }

  // With a `width`, the number must have exactly that many characters.
  Result<int64_t> TakeNumber(const PatternItem& item, std::optional<size_t> width) {
    TakeWhile(&rest_, IsSpace);
    std::string_view field = rest_.substr(0, width.value_or(rest_.size()));
    const size_t available = field.size();
    const bool negative = Take(&field, '-');
    if (!negative) Take(&field, '+');
    const std::string_view digits = TakeDigits(&field);
    const size_t used = available - field.size();
    if (digits.empty()) return InvalidValue(item, rest_, "The field must be an integer.");
    if (width && used < *width) return InvalidValue(item, rest_, "Put FM before the field if it can have fewer digits.");
    if (NumberOf(digits) > INT32_MAX)
      return Refuse(sqlstate::kDatetimeOutOfRange, "value for \"" + item.text + "\" in source string is out of range");
    rest_.remove_prefix(used);
    return negative ? -NumberOf(digits) : NumberOf(digits);
  }

  Status ReadField(const PatternItem& item, bool has_fixed_width) {
    static constexpr std::string_view kHalves[] = {"AM", "PM", "A.M.", "P.M."}, kEras[] = {"AD", "BC", "A.D.", "B.C."};
    const Kind kind = item.kind;
    is_iso_ = is_iso_ || kind >= Kind::kIsoYear;
    is_gregorian_ =
        is_gregorian_ || (kind >= Kind::kYear && kind < Kind::kIsoYear) || kind == Kind::kMonthName || kind == Kind::kRomanMonth;
    if (is_iso_ && is_gregorian_) {
      return Refuse(sqlstate::kInvalidDatetime, "invalid combination of date conventions",
                    "Use either the fields of the Gregorian calendar or those of the ISO week date.");
    }
    has_12_hours_ = has_12_hours_ || kind == Kind::kHalfOfDay || kind == Kind::kHour12;
    const auto store_name = [&](std::span<const std::string_view> names, int first, Kind field) -> Status {
      TUSK_ASSIGN(const int64_t index, TakeName(item, names));
      return Store(item, first + index, &Value(field));
    };
    switch (kind) {
      case Kind::kHalfOfDay: return store_name(std::span(kHalves).subspan(item.width - 2, 2), 0, kind);
      case Kind::kEra: return store_name(std::span(kEras).subspan(item.width - 2, 2), 0, kind);
      case Kind::kMonthName: return store_name(text::kMonthNames, 1, Kind::kMonth);
      case Kind::kRomanMonth: return store_name(kRomanMonths, 1, Kind::kMonth);
      case Kind::kWeekdayName: return store_name(kWeekdayNames, 1, Kind::kWeekday);
      case Kind::kZoneName:
      case Kind::kOffset:
        return Refuse(sqlstate::kNotSupported, "formatting field \"" + item.text + "\" is only supported in to_char",
                      "Use TZH:TZM.");
      case Kind::kOffsetHours: ReadOffsetSign(); break;
      case Kind::kOffsetMinutes: offset_sign_ = offset_sign_ == 0 ? 1 : offset_sign_; break;
      default: break;
    }
    const size_t before = rest_.size();
    TUSK_ASSIGN(int64_t number,
                TakeNumber(item, has_fixed_width && kind != Kind::kYearWithComma ? std::optional(item.width) : std::nullopt));
    if (kind == Kind::kYearWithComma) {
      std::string_view units = Take(&rest_, ',') ? rest_.substr(0, 3) : "";
      units = TakeDigits(&units);
      if (units.empty()) return Refuse(sqlstate::kInvalidDatetime, "invalid input string for \"Y,YYY\"");
      number = number * 1000 + NumberOf(units);
      rest_.remove_prefix(units.size());
      if (number != static_cast<int32_t>(number)) return FieldOutOfRange();
    }
    TUSK_TRY(StoreNumber(item, number, before - rest_.size()));
    for (int i = 0; i < 2 && item.ordinal != '\0'; ++i) TakeCharacter(&rest_);
    return OkStatus();
  }

  // A minus sign may have been skipped as a separator that the pattern does not have.
  void ReadOffsetSign() {
    const size_t position = input_.size() - rest_.size();
    if (Take(&rest_, '+') || Take(&rest_, ' ')) {
      offset_sign_ = 1;
    } else {
      offset_sign_ = Take(&rest_, '-') || (surplus_ > 0 && position > 0 && input_[position - 1] == '-') ? -1 : 1;
    }
  }

  Status StoreNumber(const PatternItem& item, int64_t number, size_t digits) {
    switch (item.kind) {
      case Kind::kQuarter: return OkStatus();
      case Kind::kHour12: return Store(item, number, &Value(Kind::kHour24));
      case Kind::kIsoDayOfYear: return Store(item, number, &Value(Kind::kDayOfYear));
      case Kind::kIsoWeek: return Store(item, number, &Value(Kind::kWeekOfYear));
      case Kind::kIsoWeekday: return Store(item, number >= 7 ? 1 : number + 1, &Value(Kind::kWeekday));
      case Kind::kFraction: {
        const bool is_millis = text::EqualsIgnoreCase(item.text, "MS");
        for (size_t place = is_millis ? std::min<size_t>(digits, 3) : digits; place < 6; ++place) number *= 10;
        if (item.text.size() == 3) precision_ = static_cast<int32_t>(item.width);
        return Store(item, number, is_millis ? &millis_as_micros_ : &Value(item.kind));
      }
      case Kind::kYear:
      case Kind::kYearWithComma:
      case Kind::kIsoYear:
        // A short year is the one closest to 2020.
        if (item.width < 4 && digits < 4) number += number < 70 ? 2000 : number < 100 ? 1900 : number < 520 ? 2000 : 1000;
        year_digits_ = item.width;
        return Store(item, number, &Value(Kind::kYear));
      default: return Store(item, number, &Value(item.kind));
    }
  }

  std::optional<int64_t> Year() {
    const int sign = Value(Kind::kEra) == 0 ? 1 : -1;
    const int64_t year = Value(Kind::kYear), century = sign * Value(Kind::kCentury);
    if (year == 0 && century == 0) return std::nullopt;
    if (year == 0) return (century > 0 ? century - 1 : century) * 100 + 1;
    if (century == 0 || year_digits_ > 2) return sign * year + (sign * year < 0);
    const int64_t in_century = year % 100 == 0 ? 100 : year % 100;
    return century > 0 ? (century - 1) * 100 + in_century : (century + 1) * 100 - in_century + 1;
  }

  const std::string_view input_;
  std::string_view rest_;
  std::array<int64_t, static_cast<size_t>(Kind::kIsoWeek) + 1> values_{};
  int64_t millis_as_micros_ = 0, offset_sign_ = 0;
  int64_t surplus_ = 0;  // how many more characters have been skipped since the last field than the pattern has
  size_t year_digits_ = 0;
  int32_t precision_ = -1;
  bool is_fixed_ = false, is_iso_ = false, is_gregorian_ = false, has_12_hours_ = false;
};

}  // namespace

Result<Date> DateFromPattern(std::string_view input, const Pattern& pattern) {
  PatternReader reader(input);
  TUSK_TRY(reader.Read(pattern));
  TUSK_TRY(reader.Micros());
  TUSK_TRY(reader.ZoneOr({}));
  TUSK_ASSIGN(const int64_t days, reader.Days());
  return CheckedDate(days);
}

Result<TimestampTz> TimestampFromPattern(std::string_view input, const Pattern& pattern, const ZoneReference& zone) {
  PatternReader reader(input);
  TUSK_TRY(reader.Read(pattern));
  TUSK_ASSIGN(const int64_t micros, reader.Micros());
  TUSK_ASSIGN(const int64_t days, reader.Days());
  TUSK_ASSIGN(const ZoneReference its_zone, reader.ZoneOr(zone));
  TUSK_ASSIGN(const TimestampTz instant, InstantOf(days, micros, its_zone));
  return Fit(instant, reader.precision());
}

}  // namespace tusk::sql::times
