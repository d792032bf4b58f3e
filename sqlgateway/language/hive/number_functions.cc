#include "sqlgateway/language/hive/number_functions.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstdlib>
#include <numbers>

#include "common/base/try.h"
#include "common/java/float_text.h"
#include "common/text/ascii.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/strings/utf8.h"
#include "sqlgateway/values/types/number_text.h"

namespace tusk::sql::hive {
namespace {

using types::Numeric;

// No double has digits beyond this place, on either side of the point.
constexpr int64_t kMaxRoundingDigits = 400;

std::string WithThousands(std::string number) {
  const size_t begin = number.starts_with('-') ? 1 : 0;
  for (size_t at = std::min(number.find('.'), number.size()); at > begin + 3;) number.insert(at -= 3, ",");
  return number;
}

// A conversion of printf, such as %-8.2f.
struct PrintfConversion {
  std::string_view flags{};
  size_t width = 0;
  std::optional<size_t> precision{};
  char letter = 0;

  bool Has(char flag) const { return flags.find(flag) != flags.npos; }
};

PrintfConversion TakePrintfConversion(std::string_view* format) {
  const auto take = [format](std::string_view characters, size_t limit) {
    const std::string_view taken = format->substr(0, std::min(format->find_first_not_of(characters), limit));
    format->remove_prefix(taken.size());
    return taken;
  };
  const auto number = [&] { return static_cast<size_t>(ParseInteger(take("0123456789", 4)).value_or(0)); };
  PrintfConversion conversion{take("-+0,", 4)};
  conversion.width = number();
  if (!take(".", 1).empty()) conversion.precision = number();
  const std::string_view letter = take("sdf%n", 1);
  conversion.letter = letter.empty() ? '\0' : letter[0];
  return conversion;
}

Result<std::string> PrintfArgument(const PrintfConversion& conversion, std::optional<std::string_view> argument) {
  std::string text(argument.value_or("null"));
  const bool is_number = argument && conversion.letter != 's';
  if (is_number) {
    const auto number = ParseDecimal(text);
    if (!number || (conversion.letter == 'd' && number->scale() > 0))
      return Refuse(sqlstate::kInvalidParameter, std::string("printf cannot write ") + text + " with %" + conversion.letter);
    const size_t digits = conversion.letter == 'd' ? 0 : conversion.precision.value_or(6);
    text = types::NumericToText(types::Rescale(*number, static_cast<int>(digits)));
    if (number->sign() < 0 && !text.starts_with('-')) text.insert(0, "-");
    if (conversion.Has(',')) text = WithThousands(std::move(text));
    if (conversion.Has('+') && number->sign() >= 0) text.insert(0, "+");
  } else if (conversion.precision) {
    text.resize(strings::PrefixBytes(text, *conversion.precision));
  }
  const size_t padding = conversion.width - std::min(conversion.width, strings::CountCharacters(text));
  if (is_number && conversion.Has('0')) return text.insert(text::IsDigit(text[0]) ? 0 : 1, padding, '0');
  return text.insert(conversion.Has('-') ? text.size() : 0, padding, ' ');
}

}  // namespace

std::optional<int64_t> ParseInteger(std::string_view text) {
  text = text::Trim(text);
  const bool is_negative = text.starts_with('-');
  if (is_negative || text.starts_with('+')) text.remove_prefix(1);
  const std::string_view whole = text.substr(0, text.find('.')), fraction = text.substr(std::min(whole.size() + 1, text.size()));
  if (text.empty() || !std::ranges::all_of(whole, text::IsDigit) || !std::ranges::all_of(fraction, text::IsDigit))
    return std::nullopt;
  uint64_t magnitude = 0;
  if (std::from_chars(whole.data(), whole.data() + whole.size(), magnitude).ec == std::errc::result_out_of_range ||
      magnitude > uint64_t{INT64_MAX} + (is_negative ? 1 : 0))
    return std::nullopt;
  return static_cast<int64_t>(is_negative ? 0 - magnitude : magnitude);
}

std::optional<double> ParseDouble(std::string_view text) {
  text = text::Trim(text);
  const double sign = text.starts_with('-') ? -1 : 1;
  if (text.starts_with('-') || text.starts_with('+')) text.remove_prefix(1);
  if (text == "NaN") return NAN;
  if (text == "Infinity") return sign * HUGE_VAL;
  if (!text.empty() && std::string_view("dDfF").find(text.back()) != std::string_view::npos) text.remove_suffix(1);
  if (text.empty() || (!text::IsDigit(text[0]) && text[0] != '.')) return std::nullopt;
  double value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (end != text.data() + text.size()) return std::nullopt;
  return sign * (error == std::errc() ? value : std::strtod(std::string(text).c_str(), nullptr));
}

std::optional<Numeric> ParseDecimal(std::string_view text) {
  auto number = types::ParseNumeric(text);
  return number.ok() && number->is_finite() ? std::optional(std::move(*number)) : std::nullopt;
}

int64_t WrapInteger(int64_t value, int64_t bits) {
  return bits == 8    ? static_cast<int8_t>(value)
         : bits == 16 ? static_cast<int16_t>(value)
         : bits == 32 ? static_cast<int32_t>(value)
                      : value;
}

int64_t TruncateDouble(double value, int64_t bits) {
  if (std::isnan(value)) return 0;
  if (bits < 64) return WrapInteger(static_cast<int64_t>(std::clamp<double>(value, INT32_MIN, INT32_MAX)), bits);
  return value >= 0x1p63 ? INT64_MAX : value <= -0x1p63 ? INT64_MIN : static_cast<int64_t>(value);
}

int64_t ShiftInteger(int64_t value, int64_t places, int64_t bits, bool to_left) {
  places &= bits == 32 ? 31 : 63;
  return to_left ? WrapInteger(static_cast<int64_t>(static_cast<uint64_t>(value) << places), bits) : value >> places;
}

std::optional<types::Int128> ComputeDecimal(const Numeric& left, char operation, const Numeric& right, int scale) {
  if ((operation == '/' || operation == '%') && right.is_zero()) return std::nullopt;
  const Numeric exact = operation == '+'   ? types::Add(left, right)
                        : operation == '-' ? types::Subtract(left, right)
                        : operation == '*' ? types::Multiply(left, right)
                        : operation == '%' ? *types::Remainder(left, right)
                                           : types::DivideToScale(left, right, scale, types::Rounding::kHalfAwayFromZero);
  const Numeric result = types::Rescale(exact, scale);
  return result.is_small() && result.DigitCount() <= types::kInt128Digits ? std::optional(result.unscaled()) : std::nullopt;
}

Numeric RoundDecimal(const Numeric& value, int64_t digits, std::string_view function) {
  const int scale = static_cast<int>(std::clamp(digits, -kMaxRoundingDigits, kMaxRoundingDigits));
  if (function == "round") return types::Rescale(value, scale);
  Numeric cut = types::Rescale(value, scale, types::Rounding::kTowardZero);
  if (function == "trunc") return cut;
  Numeric rounded = types::Rescale(value, scale);
  if (types::Compare(types::Subtract(rounded, value), types::Subtract(value, cut)) != 0) return rounded;
  const std::string kept = cut.Digits();
  const auto zeros = static_cast<size_t>(std::max(-scale, 0));
  return kept.size() <= zeros || (kept[kept.size() - zeros - 1] - '0') % 2 == 0 ? cut : rounded;
}

double RoundDouble(double value, int64_t digits, std::string_view function) {
  if (!std::isfinite(value)) return value;
  // Adding zero turns -0.0 into 0.0.
  if (digits == 0 && function == "round") return std::round(value) + 0.0;
  return *ParseDouble(types::NumericToText(RoundDecimal(*ParseDecimal(java::FloatText(value)), digits, function)));
}

std::optional<double> ApplyMathFunction(std::string_view function, double value) {
  if (function.starts_with('l')) {
    if (value <= 0) return std::nullopt;
    return function == "log10" ? std::log10(value) : function == "log2" ? std::log(value) / std::log(2.0) : std::log(value);
  }
  if (function == "sqrt") return value < 0 ? std::nullopt : std::optional(std::sqrt(value));
  if (function == "exp") return std::exp(value);
  // In double precision, the C library misses exact roots such as that of 27.
  if (function == "cbrt") return static_cast<double>(std::cbrt(static_cast<long double>(value)));
  if (function == "degrees") return value * (180 / std::numbers::pi);
  if (function == "radians") return value * (std::numbers::pi / 180);
  if (function == "sin") return std::sin(value);
  if (function == "cos") return std::cos(value);
  if (function == "tan") return std::tan(value);
  if (function == "atan") return std::atan(value);
  if (std::abs(value) > 1) return std::nullopt;
  return function == "asin" ? std::asin(value) : std::acos(value);
}

std::optional<std::string> ConvertBase(std::string_view digits, int64_t from, int64_t to) {
  digits = text::Trim(digits);
  if (digits.empty() || from < 2 || from > 36 || to < -36 || to > 36 || (to > -2 && to < 2)) return std::nullopt;
  const bool is_negative = digits.starts_with('-');
  uint64_t value = 0;
  const auto read =
      std::from_chars(digits.data() + (is_negative ? 1 : 0), digits.data() + digits.size(), value, static_cast<int>(from));
  if (read.ec == std::errc::result_out_of_range) value = UINT64_MAX;
  // A negative base asks for a signed result.
  const bool has_high_bit = value > INT64_MAX;
  if (to > 0 && is_negative) value = has_high_bit ? UINT64_MAX : 0 - value;
  if (to < 0 && has_high_bit) value = 0 - value;
  char buffer[64];
  char* const end = std::to_chars(buffer, buffer + sizeof buffer, value, static_cast<int>(std::abs(to))).ptr;
  return (to < 0 && (is_negative || has_high_bit) ? "-" : "") + text::ToUpper(std::string(buffer, end));
}

std::optional<std::string> FormatNumber(std::string_view decimal, int64_t digits) {
  const auto number = ParseDecimal(decimal);
  if (!number || digits < 0) return std::nullopt;
  const std::string text = types::NumericToText(RoundDecimal(*number, std::min<int64_t>(digits, types::kInt128Digits), "bround"));
  return WithThousands(decimal.starts_with('-') && !text.starts_with('-') ? "-" + text : text);
}

std::optional<std::string> FormatNumber(double value, int64_t digits) {
  if (digits < 0) return std::nullopt;
  if (!std::isfinite(value)) return std::isnan(value) ? "NaN" : value < 0 ? "-∞" : "∞";
  // Java writes the shortest digits, but decides a tie in them by the exact value.
  const std::string shortest = java::FloatText(value);
  if (ParseDecimal(shortest)->scale() <= digits || digits > types::kInt128Digits) return FormatNumber(shortest, digits);
  char buffer[128];
  char* const end = std::to_chars(buffer, buffer + sizeof buffer, value, std::chars_format::fixed, static_cast<int>(digits)).ptr;
  return WithThousands(std::string(buffer, end));
}

Result<std::string> FormatArguments(std::string_view format, const std::vector<std::optional<std::string_view>>& arguments) {
  const std::string_view whole = format;
  std::string text;
  size_t next = 0;
  for (size_t percent = format.find('%'); percent != format.npos; percent = format.find('%')) {
    text += format.substr(0, percent);
    format.remove_prefix(percent + 1);
    const PrintfConversion conversion = TakePrintfConversion(&format);
    if (conversion.letter == '\0')
      return Refuse(sqlstate::kNotSupported, "the format " + strings::QuoteForMessage(whole) + " is not supported",
                    "printf has %s, %d and %f.");
    if (conversion.letter == '%' || conversion.letter == 'n') {
      text += conversion.letter == 'n' ? '\n' : '%';
      continue;
    }
    if (next == arguments.size())
      return Refuse(sqlstate::kInvalidParameter,
                    "printf has too few arguments for the format " + strings::QuoteForMessage(whole));
    TUSK_ASSIGN(const std::string written, PrintfArgument(conversion, arguments[next++]));
    text += written;
  }
  return text.append(format);
}

}  // namespace tusk::sql::hive
