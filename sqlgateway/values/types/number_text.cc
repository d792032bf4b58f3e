#include "sqlgateway/values/types/number_text.h"

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <limits>

#include "common/text/ascii.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::types {
namespace {

template <class Number>
constexpr std::string_view kNumberTypeName = std::is_same_v<Number, float>    ? "real"
                                             : std::is_same_v<Number, double> ? "double precision"
                                             : sizeof(Number) == 2            ? "smallint"
                                             : sizeof(Number) == 4            ? "integer"
                                                                              : "bigint";

constexpr std::string_view kInvalidBinaryNumber = "22P03";

// The binary form of numeric has digits to the base 10,000, and marks special values in its sign.
constexpr int kBinaryDigitWidth = 4, kBinaryBase = 10000, kBinaryDigitsPerWord = 4;
constexpr uint16_t kBinaryNegative = 0x4000, kBinaryNan = 0xC000, kBinaryInfinity = 0xD000, kBinaryMinusInfinity = 0xF000;

Status InvalidNumberText(std::string_view type, std::string_view text) {
  return Refuse(sqlstate::kInvalidText, "invalid input syntax for type " + std::string(type) + ": \"" + std::string(text) + "\"");
}

Status NumberTextOutOfRange(std::string_view prefix, std::string_view type, std::string_view text) {
  return Refuse(sqlstate::kNumberOutOfRange,
                std::string(prefix) + "\"" + std::string(text) + "\" is out of range for type " + std::string(type));
}

// std::from_chars takes a minus sign, but no plus sign.
std::string_view WithoutPlusSign(std::string_view text) {
  if (text.starts_with('+') && !text.starts_with("+-")) text.remove_prefix(1);
  return text;
}

template <class Integer>
Result<Integer> ReadIntegerText(std::string_view text, std::string_view type) {
  const std::string_view digits = WithoutPlusSign(text::Trim(text));
  Integer number = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
  if (error == std::errc::result_out_of_range) return NumberTextOutOfRange("value ", type, text);
  if (error != std::errc() || end != digits.data() + digits.size()) return InvalidNumberText(type, text);
  return number;
}

// Whether the decimal number lies exactly halfway between the value and one of its neighbors.
template <class Float>
bool IsHalfwayToNeighbor(std::string_view decimal, Float value) {
  for (const Float direction : {Float{0}, std::numeric_limits<Float>::max()}) {
    const long double halfway = (static_cast<long double>(value) + std::nextafter(value, direction)) / 2;
    if (halfway == value || std::strtold(std::string(decimal).c_str(), nullptr) != halfway) continue;
    char exact[400];
    std::snprintf(exact, sizeof exact, "%.1Lf", halfway);
    if (Compare(*ParseNumeric(exact), *ParseNumeric(decimal)) == 0) return true;
  }
  return false;
}

// Returns the shortest digits of a value that is not negative, in scientific notation. PostgreSQL avoids digits that identify the value
// only by the rule that ties go to even. Such digits can be the shortest only where neighboring values are more than 1 apart.
template <class Float>
std::string_view ShortestDigits(Float value, char (&buffer)[40]) {
  const auto print = [&](auto... precision) {
    const char* end = std::to_chars(buffer, buffer + sizeof buffer, value, std::chars_format::scientific, precision...).ptr;
    return std::string_view(buffer, static_cast<size_t>(end - buffer));
  };
  std::string_view digits = print();
  if (value < static_cast<Float>(uint64_t{1} << std::numeric_limits<Float>::digits) || !IsHalfwayToNeighbor(digits, value))
    return digits;
  for (int precision = std::max(static_cast<int>(digits.find('e')) - 1, 1);; ++precision) {
    digits = print(precision);
    const Result<Float> read = ParseFloat<Float>(digits);
    if (read.ok() && *read == value && !IsHalfwayToNeighbor(digits, value)) return digits;
  }
}

}  // namespace

Result<bool> ParseBool(std::string_view text) {
  const std::string_view word = text::Trim(text);
  const auto abbreviates = [word](std::string_view whole) { return !word.empty() && text::StartsWithIgnoreCase(whole, word); };
  if (abbreviates("true") || abbreviates("yes") || word == "1" || text::EqualsIgnoreCase(word, "on")) return true;
  if (abbreviates("false") || abbreviates("no") || word == "0" || (word.size() > 1 && abbreviates("off"))) return false;
  return InvalidNumberText("boolean", text);
}

Result<uint32_t> ParseOid(std::string_view text) {
  const Result<int64_t> number = ReadIntegerText<int64_t>(text, "oid");
  if (!number.ok()) return number.status();
  if (*number < std::numeric_limits<int32_t>::min() || *number > std::numeric_limits<uint32_t>::max())
    return NumberTextOutOfRange("value ", "oid", text);
  return static_cast<uint32_t>(*number);
}

template <class Integer>
Result<Integer> ParseInteger(std::string_view text) {
  return ReadIntegerText<Integer>(text, kNumberTypeName<Integer>);
}

template <class Integer>
Status IntegerOutOfRange() {
  return Refuse(sqlstate::kNumberOutOfRange, std::string(kNumberTypeName<Integer>) + " out of range");
}

template <class Integer>
Result<Integer> NumericToInteger(const Numeric& value) {
  if (!value.is_finite()) {
    return Refuse(sqlstate::kNotSupported, std::string("cannot convert ") + (value.is_nan() ? "NaN" : "infinity") + " to " +
                                               std::string(kNumberTypeName<Integer>));
  }
  const Numeric whole = Rescale(value, 0);
  if (!whole.is_small() || whole.unscaled() != static_cast<Integer>(whole.unscaled())) return IntegerOutOfRange<Integer>();
  return static_cast<Integer>(whole.unscaled());
}

template <class Float>
Result<Float> ParseFloat(std::string_view text) {
  const std::string_view trimmed = text::Trim(text);
  Float number = 0;
  const auto [stop, error] = std::from_chars(trimmed.data(), trimmed.data() + trimmed.size(), number);
  if (error == std::errc() && stop == trimmed.data() + trimmed.size()) return number;
  // The C library also reads a plus sign, hexadecimal digits and denormal numbers.
  const std::string terminated(trimmed);
  char* end = nullptr;
  errno = 0;
  if constexpr (std::is_same_v<Float, float>) {
    number = std::strtof(terminated.c_str(), &end);
  } else {
    number = std::strtod(terminated.c_str(), &end);
  }
  if (errno == ERANGE && (number == 0 || std::isinf(number))) return NumberTextOutOfRange("", kNumberTypeName<Float>, trimmed);
  if (terminated.empty() || end != terminated.data() + terminated.size()) return InvalidNumberText(kNumberTypeName<Float>, text);
  return number;
}

template <class Float>
void AppendFloatText(Float value, int extra_digits, std::string* out) {
  if (std::isnan(value)) return void(*out += "NaN");
  if (std::signbit(value)) *out += '-';
  value = std::fabs(value);
  if (std::isinf(value)) return void(*out += "Infinity");
  constexpr int kGuaranteedDigits = std::numeric_limits<Float>::digits10;
  char buffer[40];
  if (extra_digits <= 0) {
    const int precision = std::max(kGuaranteedDigits + extra_digits, 1);
    return void(
        out->append(buffer, std::to_chars(buffer, buffer + sizeof buffer, value, std::chars_format::general, precision).ptr));
  }
  const std::string_view scientific = ShortestDigits(value, buffer);
  const size_t e = scientific.find('e');
  const std::string_view exponent_text = WithoutPlusSign(scientific.substr(e + 1));
  int exponent = 0;
  std::from_chars(exponent_text.data(), exponent_text.data() + exponent_text.size(), exponent);
  if (exponent < -4 || exponent >= kGuaranteedDigits) return void(*out += scientific);
  const std::string_view fraction = e > 1 ? scientific.substr(2, e - 2) : std::string_view();
  if (exponent < 0) {
    out->append("0.").append(static_cast<size_t>(-exponent - 1), '0').append(1, scientific[0]).append(fraction);
    return;
  }
  const size_t moved = std::min(fraction.size(), static_cast<size_t>(exponent));
  out->append(1, scientific[0]).append(fraction.substr(0, moved)).append(static_cast<size_t>(exponent) - moved, '0');
  if (moved < fraction.size()) out->append(1, '.').append(fraction.substr(moved));
}

template <class Float>
Result<Float> NumericToFloat(const Numeric& value) {
  // If the type holds both operands exactly, their quotient is rounded only once.
  constexpr Int128 kExactIntegers = Int128{1} << std::numeric_limits<Float>::digits;
  constexpr int kExactPowers = std::is_same_v<Float, float> ? 10 : 18;
  if (value.is_small() && value.unscaled() < kExactIntegers && value.unscaled() > -kExactIntegers &&
      value.scale() <= kExactPowers) {
    return static_cast<Float>(static_cast<int64_t>(value.unscaled())) /
           static_cast<Float>(static_cast<int64_t>(TenToThe(value.scale())));
  }
  return ParseFloat<Float>(NumericToText(value));
}

template <class Float>
Numeric FloatToNumeric(Float value) {
  std::string digits;
  AppendFloatText(value, 0, &digits);
  return ParseNumeric(digits).value().MarkApproximate();
}

Result<Numeric> ParseNumeric(std::string_view text) {
  std::string_view rest = text::Trim(text);
  if (text::EqualsIgnoreCase(rest, "nan")) return Numeric(Numeric::Kind::kNan);
  const bool is_negative = rest.starts_with('-');
  if (is_negative || rest.starts_with('+')) rest.remove_prefix(1);
  if (text::EqualsIgnoreCase(rest, "inf") || text::EqualsIgnoreCase(rest, "infinity"))
    return Numeric(is_negative ? Numeric::Kind::kMinusInfinity : Numeric::Kind::kInfinity);
  const auto take_digits = [&rest] {
    const std::string_view taken(rest.begin(), std::ranges::find_if_not(rest, text::IsDigit));
    rest.remove_prefix(taken.size());
    return taken;
  };
  std::string digits(take_digits());
  int64_t scale = 0;
  if (rest.starts_with('.')) {
    rest.remove_prefix(1);
    const std::string_view decimals = take_digits();
    digits += decimals;
    scale = static_cast<int64_t>(decimals.size());
  }
  if (digits.empty()) return InvalidNumberText("numeric", text);
  if (!rest.empty()) {
    if (text::ToLower(rest[0]) != 'e') return InvalidNumberText("numeric", text);
    const Result<int32_t> exponent = ParseInteger<int32_t>(rest.substr(1));
    if (!exponent.ok())
      return FromStatus(exponent.status()).code == sqlstate::kInvalidText ? InvalidNumberText("numeric", text)
                                                                          : NumericOverflow();
    if (*exponent >= std::numeric_limits<int32_t>::max() / 2) return NumericOverflow();
    scale -= *exponent;
  }
  const auto significant = static_cast<int64_t>(digits.size() - std::min(digits.find_first_not_of('0'), digits.size()));
  if (scale > kMaxNumericScale || (significant > 0 && significant - scale > kMaxWholeDigits)) return NumericOverflow();
  return Numeric::FromDigits(is_negative, digits, static_cast<int>(scale));
}

void AppendNumericText(const Numeric& value, std::string* out) {
  if (value.sign() < 0) *out += '-';
  if (!value.is_finite()) return void(*out += value.is_nan() ? "NaN" : "Infinity");
  const std::string digits = value.Digits();
  const auto scale = static_cast<size_t>(value.scale());
  const size_t whole = digits.size() - std::min(scale, digits.size());
  if (whole == 0) *out += '0';
  out->append(digits, 0, whole);
  if (scale > 0) out->append(1, '.').append(scale - (digits.size() - whole), '0').append(digits, whole);
}

std::string NumericToText(const Numeric& value) {
  std::string written;
  AppendNumericText(value, &written);
  return written;
}

Result<Numeric> ReceiveNumeric(std::string_view bytes) {
  const auto word = [bytes](size_t index) {
    return static_cast<uint16_t>(static_cast<uint8_t>(bytes[2 * index]) << 8 | static_cast<uint8_t>(bytes[2 * index + 1]));
  };
  const auto invalid = [](const std::string& part) {
    return Refuse(kInvalidBinaryNumber, "invalid " + part + " in external \"numeric\" value");
  };
  constexpr size_t kHeaderWords = 4;
  if (bytes.size() < 2 * kHeaderWords || bytes.size() != 2 * (kHeaderWords + word(0))) return invalid("length");
  const uint16_t count = word(0), sign = word(2), scale = word(3);
  if (scale > kMaxNumericScale) return invalid("scale");
  if (sign == kBinaryNan) return Numeric(Numeric::Kind::kNan);
  if (sign == kBinaryInfinity) return Numeric(Numeric::Kind::kInfinity);
  if (sign == kBinaryMinusInfinity) return Numeric(Numeric::Kind::kMinusInfinity);
  if (sign != 0 && sign != kBinaryNegative) return invalid("sign");
  // This wraps around for a long value, which does not use it.
  uint64_t number = 0;
  for (size_t i = 0; i < count; ++i) {
    const uint16_t digit = word(kHeaderWords + i);
    if (digit >= kBinaryBase) return invalid("digit");
    number = number * kBinaryBase + digit;
  }
  // Digits beyond the scale are cut off, as in PostgreSQL.
  const int width = std::max((static_cast<int16_t>(word(1)) + 1) * kBinaryDigitWidth + scale, 0);
  if (count <= kBinaryDigitsPerWord && width <= kInt128Digits) {
    const int zeros = width - count * kBinaryDigitWidth;
    const Int128 magnitude = zeros >= 0 ? number * TenToThe(zeros) : Int128{number / static_cast<uint64_t>(TenToThe(-zeros))};
    return Numeric(sign == kBinaryNegative ? -magnitude : magnitude, scale);
  }
  std::string digits;
  for (size_t i = 0; i < count; ++i) digits.append(std::to_string(kBinaryBase + word(kHeaderWords + i)), 1);
  digits.resize(static_cast<size_t>(width), '0');
  return Numeric::FromDigits(sign == kBinaryNegative, digits, scale);
}

void SendNumeric(const Numeric& value, std::string* out) {
  const auto put = [out](int word) { out->append({static_cast<char>(word >> 8), static_cast<char>(word)}); };
  if (!value.is_finite()) {
    // PostgreSQL sends the scale 32 with an infinity.
    const int sign = value.is_nan() ? kBinaryNan : value.sign() > 0 ? kBinaryInfinity : kBinaryMinusInfinity;
    for (const int word : {0, 0, sign, value.is_nan() ? 0 : 32}) put(word);
    return;
  }
  std::string digits = value.Digits();
  const int exponent = static_cast<int>(digits.size()) - value.scale(), weight = digits.empty() ? 0 : (exponent - 1) >> 2;
  if (!digits.empty()) digits.insert(0, static_cast<size_t>((weight + 1) * kBinaryDigitWidth - exponent), '0');
  const size_t count = (digits.find_last_not_of('0') + kBinaryDigitWidth) / kBinaryDigitWidth;
  digits.resize(count * kBinaryDigitWidth, '0');
  for (const int word : {static_cast<int>(count), weight, value.sign() < 0 ? kBinaryNegative : 0, value.scale()}) put(word);
  for (size_t at = 0; at < digits.size(); at += kBinaryDigitWidth) {
    int digit = 0;
    std::from_chars(&digits[at], &digits[at] + kBinaryDigitWidth, digit);
    put(digit);
  }
}

template Result<int16_t> ParseInteger(std::string_view);
template Result<int32_t> ParseInteger(std::string_view);
template Result<int64_t> ParseInteger(std::string_view);
template Status IntegerOutOfRange<int16_t>();
template Status IntegerOutOfRange<int32_t>();
template Status IntegerOutOfRange<int64_t>();
template Result<int16_t> NumericToInteger(const Numeric&);
template Result<int32_t> NumericToInteger(const Numeric&);
template Result<int64_t> NumericToInteger(const Numeric&);
template Result<float> ParseFloat(std::string_view);
template Result<double> ParseFloat(std::string_view);
template void AppendFloatText(float, int, std::string*);
template void AppendFloatText(double, int, std::string*);
template Result<float> NumericToFloat(const Numeric&);
template Result<double> NumericToFloat(const Numeric&);
template Numeric FloatToNumeric(float);
template Numeric FloatToNumeric(double);

}  // namespace tusk::sql::types
