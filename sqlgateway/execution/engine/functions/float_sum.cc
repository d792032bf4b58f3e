#include "sqlgateway/execution/engine/functions/float_sum.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cmath>

#include "sqlgateway/execution/engine/exact_numbers.h"

namespace tusk::sql::engine {
namespace {

constexpr int kDigitBits = 64, kFractionBits = 52, kMinExponent = -1074;

void AddDigit(__int128 digit, duckdb::hugeint_t* sum) {
  if (sum != nullptr) *sum = Huge(Native(*sum) + digit);
}

// With carries, the lowest first; the last one has the sign.
std::array<uint64_t, 4> Carried(__int128 low, __int128 middle, __int128 high) {
  middle += low >> kDigitBits;
  high += middle >> kDigitBits;
  return {static_cast<uint64_t>(low), static_cast<uint64_t>(middle), static_cast<uint64_t>(high),
          static_cast<uint64_t>(high >> kDigitBits)};
}

}  // namespace

void FloatSum::RaiseTo(int64_t new_place) {
  for (; place < new_place; ++place) {
    low = middle;
    middle = high;
    high = Huge(0);
  }
}

// Null: that place is too low to be kept.
duckdb::hugeint_t* FloatSum::DigitsAt(int64_t at) {
  return at == place ? &high : at == place - 1 ? &middle : at == place - 2 ? &low : nullptr;
}

void FloatSum::Add(double number) {
  ++count;
  if (!std::isfinite(number)) {
    beyond += number;
    return;
  }
  const auto bits = std::bit_cast<uint64_t>(std::abs(number));
  const uint64_t exponent = std::max<uint64_t>(bits >> kFractionBits, 1) - 1;
  // What is left of the exponent is the leading 1, which the smallest numbers do not have.
  const unsigned __int128 digits = static_cast<unsigned __int128>(bits - (exponent << kFractionBits)) << (exponent % kDigitBits);
  const auto at = static_cast<int64_t>(exponent / kDigitBits);
  const __int128 sign = number < 0 ? -1 : 1;
  RaiseTo(at + 1);
  AddDigit(sign * static_cast<uint64_t>(digits >> kDigitBits), DigitsAt(at + 1));
  AddDigit(sign * static_cast<uint64_t>(digits), DigitsAt(at));
}

void FloatSum::Add(const FloatSum& other) {
  count += other.count;
  beyond += other.beyond;
  RaiseTo(other.place);
  AddDigit(Native(other.high), DigitsAt(other.place));
  AddDigit(Native(other.middle), DigitsAt(other.place - 1));
  AddDigit(Native(other.low), DigitsAt(other.place - 2));
}

double FloatSum::Total() const {
  if (!std::isfinite(beyond)) return beyond;
  auto digits = Carried(Native(low), Native(middle), Native(high));
  const bool is_negative = static_cast<int64_t>(digits.back()) < 0;
  if (is_negative) digits = Carried(-Native(low), -Native(middle), -Native(high));
  size_t first = digits.size() - 1;
  while (first > 1 && digits[first] == 0) --first;
  // Two digits have more bits than a double; of the others, rounding needs to know only whether there is anything.
  const bool has_rest = std::any_of(digits.data(), digits.data() + first - 1, [](uint64_t digit) { return digit != 0; });
  const auto leading = (static_cast<unsigned __int128>(digits[first]) << kDigitBits) | digits[first - 1] | (has_rest ? 1u : 0u);
  const int64_t leading_place = place - 3 + static_cast<int64_t>(first);
  const double size = std::ldexp(static_cast<double>(leading), static_cast<int>(leading_place) * kDigitBits + kMinExponent);
  return is_negative ? -size : size;
}

}  // namespace tusk::sql::engine
