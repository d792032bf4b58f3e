#include <algorithm>
#include <charconv>
#include <cmath>
#include <utility>

#include "sqlgateway/values/times/input.h"
#include "sqlgateway/values/times/tokens.h"
#include "sqlgateway/values/times/units.h"

namespace tusk::sql::times {
namespace {

// A number whose two parts have the same sign.
struct Quantity {
  Wide whole = 0;
  double fraction = 0;
};

// Adds up quantities. A fraction spills into the smaller fields, but a fraction of a year only into months.
class IntervalSum {
 public:
  // Returns false if the unit is not one of an interval.
  bool Add(Quantity quantity, Unit unit) {
    switch (unit) {
      case Unit::kMicrosecond: AddMicros(quantity, 1); break;
      case Unit::kMillisecond: AddMicros(quantity, 1000); break;
      case Unit::kSecond: AddMicros(quantity, kMicrosPerSecond); break;
      case Unit::kMinute: AddMicros(quantity, kMicrosPerMinute); break;
      case Unit::kHour: AddMicros(quantity, kMicrosPerHour); break;
      case Unit::kDay: AddDays(quantity, 1); break;
      case Unit::kWeek: AddDays(quantity, 7); break;
      case Unit::kMonth:
        Increase<int32_t>(&months_, quantity.whole);
        AddDays({0, quantity.fraction}, 30);
        break;
      case Unit::kYear: AddYears(quantity, 1); break;
      case Unit::kDecade: AddYears(quantity, 10); break;
      case Unit::kCentury: AddYears(quantity, 100); break;
      case Unit::kMillennium: AddYears(quantity, 1000); break;
      default: return false;
    }
    return true;
  }

  void Negate() {
    for (Wide* field : {&years_, &months_, &days_}) Increase<int32_t>(field, -std::exchange(*field, 0));
    Increase<int64_t>(&micros_, -std::exchange(micros_, 0));
  }

  bool has_micros() const { return micros_ != 0; }

  Result<Interval> Total(std::string_view input) const {
    if (overflowed_) return InputError(InputFault::kIntervalField, input, "interval");
    return CheckedInterval(years_ * 12 + months_, days_, micros_);
  }

 private:
  template <class Field>
  void Increase(Wide* field, Wide amount) {
    *field += amount;
    overflowed_ = overflowed_ || static_cast<Field>(amount) != amount || static_cast<Field>(*field) != *field;
  }
  void AddMicros(Quantity quantity, int64_t unit) {
    Increase<int64_t>(&micros_, quantity.whole * unit);
    const double micros = quantity.fraction * static_cast<double>(unit), rest = micros - std::trunc(micros);
    Increase<int64_t>(&micros_, static_cast<int64_t>(micros) + (rest > 0.5) - (rest < -0.5));
  }
  void AddDays(Quantity quantity, int unit) {
    Increase<int32_t>(&days_, quantity.whole * unit);
    const double days = quantity.fraction * unit;
    Increase<int32_t>(&days_, static_cast<int64_t>(days));
    AddMicros({0, days - std::trunc(days)}, kMicrosPerDay);
  }
  void AddYears(Quantity quantity, int unit) {
    Increase<int32_t>(&years_, quantity.whole * unit);
    Increase<int32_t>(&months_, std::llrint(quantity.fraction * unit * 12));
  }

  Wide years_ = 0, months_ = 0, days_ = 0, micros_ = 0;
  bool overflowed_ = false;
};

Unit UnitOfBareNumber(int32_t modifier) {
  switch (LastIntervalField(modifier)) {
    case kYearField: return Unit::kYear;
    case kMonthField: return Unit::kMonth;
    case kDayField: return Unit::kDay;
    case kHourField: return Unit::kHour;
    case kMinuteField: return Unit::kMinute;
    default: return Unit::kSecond;
  }
}

constexpr unsigned UnitBit(Unit unit) { return 1u << static_cast<unsigned>(unit); }
constexpr unsigned kSecondBits = UnitBit(Unit::kMicrosecond) | UnitBit(Unit::kMillisecond) | UnitBit(Unit::kSecond);

// Reads 12, 1.5, or years and months as in 1-2, which sets the unit.
InputFault ReadQuantity(std::string_view rest, Quantity* quantity, Unit* unit) {
  for (const char digit : TakeDigits(&rest)) {
    quantity->whole = quantity->whole * 10 + (digit - '0');
    if (quantity->whole > Wide{INT64_MAX} + 1) return InputFault::kIntervalField;
  }
  if (Take(&rest, '-')) {
    const int64_t months = NumberOf(TakeDigits(&rest));
    if (months > 11) return InputFault::kIntervalField;
    quantity->whole = quantity->whole * 12 + months;
    *unit = Unit::kMonth;
    return rest.empty() ? InputFault::kNone : InputFault::kSyntax;
  }
  const std::optional<double> fraction = rest.empty() ? 0 : FractionOf(rest);
  quantity->fraction = fraction.value_or(0);
  return fraction ? InputFault::kNone : InputFault::kSyntax;
}

// The tokens are read backwards, because a unit follows its number, and a number before a time counts days.
InputFault ReadIntervalTokens(const std::vector<Token>& tokens, int32_t modifier, IntervalStyle style, IntervalSum* sum) {
  const auto has_sign = [](const Token& token) { return token.text[0] == '-' || token.text[0] == '+'; };
  // In the SQL standard, a single sign at the beginning applies to all fields.
  const bool all_negative = style == IntervalStyle::kSqlStandard && !tokens.empty() && tokens[0].text[0] == '-' &&
                            std::none_of(tokens.begin() + 1, tokens.end(), has_sign);
  std::optional<Unit> unit = UnitOfBareNumber(modifier);
  unsigned seen = 0;
  bool ago = false;
  for (auto token = tokens.rbegin(); token != tokens.rend(); ++token) {
    if (token->kind == Token::Kind::kWord) {
      unit = UnitNamed(token->text);
      ago = ago || token->text == "ago";
      if (token->text != "ago" && (!unit || *unit > Unit::kMillennium)) return InputFault::kSyntax;
      continue;
    }
    const int sign = all_negative || token->text[0] == '-' ? -1 : 1;
    const std::string_view digits = std::string_view(token->text).substr(has_sign(*token));
    Quantity quantity;
    unsigned units = 0;
    if (digits.find(':') != digits.npos) {
      const InputFault fault = ReadClock(digits, IntervalFields(modifier) == (kMinuteField | kSecondField), &quantity.whole);
      if (fault != InputFault::kNone) return fault == InputFault::kField ? InputFault::kIntervalField : fault;
      if (quantity.whole > INT64_MAX) return InputFault::kIntervalField;
      // PostgreSQL would drop the fraction in '1:00 1.5 days'.
      if (sum->has_micros()) return InputFault::kSyntax;
      sum->Add({quantity.whole * sign, 0}, Unit::kMicrosecond);
      units = kSecondBits | UnitBit(Unit::kMinute) | UnitBit(Unit::kHour);
    } else {
      Unit its_unit = unit.value_or(Unit::kEpoch);
      if (const InputFault fault = ReadQuantity(digits, &quantity, &its_unit); fault != InputFault::kNone) return fault;
      if (!sum->Add({quantity.whole * sign, quantity.fraction * sign}, its_unit)) return InputFault::kSyntax;
      units = its_unit == Unit::kSecond && quantity.fraction != 0 ? kSecondBits : UnitBit(its_unit);
      unit = its_unit;
    }
    if ((units & UnitBit(Unit::kHour)) != 0) unit = Unit::kDay;
    if ((std::exchange(seen, seen | units) & units) != 0) return InputFault::kSyntax;
  }
  if (ago) sum->Negate();
  return seen == 0 ? InputFault::kSyntax : InputFault::kNone;
}

InputFault TakeIsoQuantity(std::string_view* rest, Quantity* quantity) {
  double number = 0;
  const auto [end, error] = std::from_chars(rest->data(), rest->data() + rest->size(), number);
  if (error != std::errc() || IsLetter(rest->front())) return InputFault::kSyntax;
  if (!(std::abs(number) <= 1e15)) return InputFault::kIntervalField;
  rest->remove_prefix(static_cast<size_t>(end - rest->data()));
  *quantity = {static_cast<int64_t>(number), number - std::trunc(number)};
  return InputFault::kNone;
}

// Reads the date or the time of an ISO 8601 duration: 1Y2M3D, 0001-02-03 or 00010203; 4H5M6S, 04:05:06 or 040506.
InputFault ReadIsoPart(std::string_view rest, bool is_time, IntervalSum* sum) {
  static constexpr Unit kDateUnits[] = {Unit::kYear, Unit::kMonth, Unit::kDay, Unit::kWeek};
  static constexpr Unit kTimeUnits[] = {Unit::kHour, Unit::kMinute, Unit::kSecond};
  const Unit* const units = is_time ? kTimeUnits : kDateUnits;
  const std::string_view designators = is_time ? "HMS" : "YMDW";
  const bool has_designators = rest.find_first_of(designators) != rest.npos;
  for (size_t position = 0; !rest.empty(); ++position) {
    if (!has_designators && position > 0 && (position > 2 || !Take(&rest, is_time ? ':' : '-'))) return InputFault::kSyntax;
    std::string_view unsigned_number = rest.substr(rest.starts_with('-'));
    const size_t width = TakeDigits(&unsigned_number).size();
    Quantity quantity;
    if (const InputFault fault = TakeIsoQuantity(&rest, &quantity); fault != InputFault::kNone) return fault;
    if (has_designators) {
      const size_t index = rest.empty() ? rest.npos : designators.find(rest[0]);
      if (index == rest.npos) return InputFault::kSyntax;
      rest.remove_prefix(1);
      sum->Add(quantity, units[index]);
    } else if (position == 0 && rest.empty() && width == (is_time ? 6 : 8)) {
      sum->Add({quantity.whole / 10'000, 0}, units[0]);
      sum->Add({quantity.whole / 100 % 100, 0}, units[1]);
      sum->Add({quantity.whole % 100, 0}, units[2]);
      // PostgreSQL takes the fraction after hhmmss for one of a microsecond.
      sum->Add({0, quantity.fraction}, is_time ? Unit::kMicrosecond : Unit::kDay);
    } else {
      sum->Add(quantity, units[position]);
    }
  }
  return InputFault::kNone;
}

InputFault ReadIsoDuration(std::string_view rest, IntervalSum* sum) {
  if (!Take(&rest, 'P') || rest.empty()) return InputFault::kSyntax;
  const size_t time = rest.find('T');
  const InputFault fault = ReadIsoPart(rest.substr(0, time), false, sum);
  return fault != InputFault::kNone || time == rest.npos ? fault : ReadIsoPart(rest.substr(time + 1), true, sum);
}

}  // namespace

Result<Interval> ParseInterval(std::string_view input, int32_t modifier, IntervalStyle style) {
  IntervalSum sum;
  InputFault fault = InputFault::kSyntax;
  if (input.starts_with('P')) {
    fault = ReadIsoDuration(input, &sum);
  } else if (const auto tokens = Tokenize(input)) {
    fault = ReadIntervalTokens(*tokens, modifier, style, &sum);
  }
  if (fault != InputFault::kNone) return InputError(fault, input, "interval");
  return sum.Total(input);
}

}  // namespace tusk::sql::times
