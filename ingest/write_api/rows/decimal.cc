#include "ingest/write_api/rows/decimal.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <cstring>

namespace tusk::sql::ingest {
namespace {

bool AllDigits(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return c >= '0' && c <= '9'; });
}

bool TakeSign(std::string_view* text) {  // true: minus
  const bool negative = text->starts_with('-');
  if (negative || text->starts_with('+')) text->remove_prefix(1);
  return negative;
}

}  // namespace

std::optional<Decimal> ParseDecimal(std::string_view text, int precision, int scale) {
  const bool negative = TakeSign(&text);
  int16_t exponent = 0;
  if (const size_t e = text.find_first_of("eE"); e != text.npos) {
    std::string_view power = text.substr(e + 1);
    const bool divides = TakeSign(&power);
    if (!AllDigits(power) || std::from_chars(power.begin(), power.end(), exponent).ec != std::errc()) return std::nullopt;
    if (divides) exponent = static_cast<int16_t>(-exponent);
    text = text.substr(0, e);
  }
  const size_t point = std::min(text.find('.'), text.size());
  const std::string_view whole = text.substr(0, point), decimals = text.substr(std::min(point + 1, text.size()));
  if (whole.size() + decimals.size() == 0 || !AllDigits(whole) || !AllDigits(decimals)) return std::nullopt;

  __int128 limit = 1;
  for (int i = 0; i < precision; ++i) limit *= 10;
  const __int128 tenth = limit / 10;
  Decimal number;
  bool up = false;
  int64_t left = std::ssize(whole) + exponent + scale;  // digits that are kept
  for (const std::string_view part : {whole, decimals}) {
    for (const char digit : part) {
      if (left > 0 && number.unscaled >= tenth) return std::nullopt;
      if (left > 0) number.unscaled = number.unscaled * 10 + (digit - '0');
      if (left == 0) up = digit >= '5';
      number.rounded |= left-- <= 0 && digit != '0';
    }
  }
  for (; left > 0 && number.unscaled != 0; --left, number.unscaled *= 10) {
    if (number.unscaled >= tenth) return std::nullopt;
  }
  if (up && ++number.unscaled >= limit) return std::nullopt;
  if (negative) number.unscaled = -number.unscaled;
  if ((decimals.empty() ? whole : decimals).back() == '0')
    number.padded_scale = std::max<int64_t>(std::ssize(decimals) - exponent, 0);
  return number;
}

std::string DecimalText(std::string_view bytes, int scale) {
  constexpr uint32_t kBillion = 1'000'000'000;
  const bool negative = !bytes.empty() && (bytes.back() & 0x80) != 0;
  std::array<uint32_t, kMaxDecimalBytes / sizeof(uint32_t)> limbs;
  limbs.fill(negative ? UINT32_MAX : 0);
  std::ranges::copy(bytes.substr(0, kMaxDecimalBytes), reinterpret_cast<char*>(limbs.data()));
  if (negative) {
    bool carry = true;
    for (uint32_t& limb : limbs) carry = (limb = ~limb + carry) == 0 && carry;
  }
  std::string text;  // backwards
  while (std::ranges::any_of(limbs, [](uint32_t limb) { return limb != 0; })) {
    uint64_t rest = 0;
    for (auto limb = limbs.rbegin(); limb != limbs.rend(); ++limb) {
      rest = rest << 32 | *limb;
      *limb = static_cast<uint32_t>(rest / kBillion);
      rest %= kBillion;
    }
    for (int i = 0; i < 9; ++i, rest /= 10) text += static_cast<char>('0' + rest % 10);
  }
  const auto decimals = static_cast<size_t>(scale);
  text.resize(std::max(text.find_last_not_of('0') + 1, decimals + 1), '0');
  const size_t zeros = std::min(text.find_first_not_of('0'), decimals);
  if (zeros < decimals) text.insert(decimals, ".");
  text.erase(0, zeros);
  if (negative) text += '-';
  std::ranges::reverse(text);
  return text;
}

}  // namespace tusk::sql::ingest
