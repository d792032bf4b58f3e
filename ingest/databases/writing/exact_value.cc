#include "ingest/databases/writing/exact_value.h"

#include <algorithm>
#include <charconv>

#include "common/base/json_text.h"
#include "common/base/try.h"
#include "common/base/utf8.h"
#include "common/text/ascii.h"

namespace tusk::databases {
namespace {

// No type of a database has more digits than PostgreSQL's numeric, with 131,072 before the point.
constexpr int kMaxExponent = 131'072;

std::string_view TakeDigits(std::string_view& text) {
  const auto count = static_cast<size_t>(std::ranges::find_if_not(text, text::IsDigit) - text.begin());
  const std::string_view digits = text.substr(0, count);
  text.remove_prefix(count);
  return digits;
}

bool TakeOneOf(std::string_view& text, std::string_view characters) {
  if (text.empty() || characters.find(text.front()) == characters.npos) return false;
  text.remove_prefix(1);
  return true;
}

std::string_view WithoutTrailingZeros(std::string_view digits) { return digits.substr(0, digits.find_last_not_of('0') + 1); }

// The value is digits * 10^exponent. The digits have no zero at either end, so equal numbers have equal members.
struct ScaledDigits {
  bool is_negative = false;
  std::string digits{};
  int64_t exponent = 0;
  bool operator==(const ScaledDigits&) const = default;
};

std::optional<ScaledDigits> ParseScaledDigits(std::string_view text) {
  ScaledDigits number{.is_negative = text.starts_with('-')};
  TakeOneOf(text, "+-");
  number.digits = TakeDigits(text);
  const std::string_view fraction = TakeOneOf(text, ".") ? TakeDigits(text) : "";
  number.digits += fraction;
  if (number.digits.empty()) return std::nullopt;
  if (TakeOneOf(text, "eE")) {
    const bool is_negative = text.starts_with('-');
    TakeOneOf(text, "+-");
    const std::string_view digits = TakeDigits(text);
    if (std::from_chars(digits.begin(), digits.end(), number.exponent).ec != std::errc() || number.exponent > kMaxExponent)
      return std::nullopt;
    if (is_negative) number.exponent = -number.exponent;
  }
  if (!text.empty()) return std::nullopt;
  const size_t kept = WithoutTrailingZeros(number.digits).size();
  if (kept == 0) return ScaledDigits{};
  number.exponent += static_cast<int64_t>(number.digits.size() - kept) - static_cast<int64_t>(fraction.size());
  number.digits.resize(kept);
  number.digits.erase(0, number.digits.find_first_not_of('0'));
  return number;
}

void WritePlain(const ScaledDigits& number, std::string& out) {
  out = number.digits.empty() ? "0" : number.digits;
  if (number.exponent >= 0) {
    out.append(static_cast<size_t>(number.exponent), '0');
  } else {
    const auto decimals = static_cast<size_t>(-number.exponent);
    if (out.size() <= decimals) out.insert(0, decimals - out.size() + 1, '0');
    out.insert(out.size() - decimals, 1, '.');
  }
  if (number.is_negative) out.insert(0, 1, '-');
}

// A number such as 0.1 has no exact binary form. It fits if its digits can be read back from the nearest one.
template <class Float>
bool SurvivesAs(std::string_view text, const ScaledDigits& number) {
  constexpr size_t kMaxExactDigits = 767;
  if (number.digits.empty()) return true;
  TakeOneOf(text, "+");
  Float nearest = 0;
  if (number.digits.size() > kMaxExactDigits || std::from_chars(text.begin(), text.end(), nearest).ec != std::errc())
    return false;
  char printed[kMaxExactDigits + 16];
  if (ParseScaledDigits({printed, std::to_chars(printed, std::end(printed), nearest).ptr}) == number) return true;
  const int decimals = static_cast<int>(number.digits.size()) - 1;
  return ParseScaledDigits(
             {printed, std::to_chars(printed, std::end(printed), nearest, std::chars_format::scientific, decimals).ptr}) ==
         number;
}

Status TooManyDecimals(const TargetColumn& column, std::string_view value, int scale) {
  return DoesNotFit(column, value,
                    "it would be rounded to " + std::to_string(scale) + " decimals; round it yourself, or widen the column");
}

Result<std::string_view> ExactNumber(const TargetColumn& column, std::string_view value, std::string& scratch) {
  const bool is_integer = column.kind == ValueKind::kInteger;
  if (is_integer && !value.empty() && std::ranges::all_of(value, text::IsDigit)) return value;
  if (value == "t" || value == "true") return std::string_view("1");
  if (value == "f" || value == "false") return std::string_view("0");
  if (!is_integer && (value == "NaN" || value == "Infinity" || value == "-Infinity")) return value;
  const std::string_view trimmed = text::TrimSpaces(value);
  const auto number = ParseScaledDigits(trimmed);
  if (!number) return DoesNotFit(column, value, "it is not a number");
  const std::optional<int> scale = is_integer ? 0 : column.scale;
  if (scale && !number->digits.empty() && -number->exponent > *scale) return TooManyDecimals(column, value, *scale);
  if (column.kind == ValueKind::kFloat || column.kind == ValueKind::kDouble) {
    if (column.kind == ValueKind::kFloat ? SurvivesAs<float>(trimmed, *number) : SurvivesAs<double>(trimmed, *number))
      return trimmed;
    return DoesNotFit(column, value, "it would lose digits; cast it to that type yourself, or widen the column");
  }
  // A column without a scale keeps the zeros at the end.
  if (!scale) return trimmed;
  WritePlain(*number, scratch);
  return std::string_view(scratch);
}

// The parts of [DATE][ TIME[.FRACTION][OFFSET]][ BC], in ISO 8601's order.
struct TimeParts {
  std::string_view date, time, fraction, offset, era;
};

// Takes three numbers with a separator between them. It takes nothing if they are not there.
std::string_view TakeTriple(std::string_view& text, std::string_view separator, size_t min_first_digits) {
  std::string_view rest = text;
  if (TakeDigits(rest).size() < min_first_digits) return {};
  for (int part = 0; part < 2; ++part) {
    if (!TakeOneOf(rest, separator)) return {};
    if (const size_t digits = TakeDigits(rest).size(); digits == 0 || digits > 2) return {};
  }
  const std::string_view triple = text.substr(0, text.size() - rest.size());
  text = rest;
  return triple;
}

std::optional<TimeParts> ParseTimeParts(std::string_view text) {
  TimeParts parts;
  if (text.ends_with(" BC")) parts.era = " BC";
  text.remove_suffix(parts.era.size());
  parts.date = TakeTriple(text, "-", 4);
  if (!parts.date.empty() && text.empty()) return parts;
  if (!parts.date.empty() && !TakeOneOf(text, " T")) return std::nullopt;
  // MySQL's times are durations, and can be negative.
  const char* const start = text.data();
  if (parts.date.empty()) TakeOneOf(text, "-");
  if (TakeTriple(text, ":", 1).empty()) return std::nullopt;
  parts.time = {start, text.data()};
  if (TakeOneOf(text, ".")) parts.fraction = WithoutTrailingZeros(TakeDigits(text));
  parts.offset = text;
  if (text.empty() || text == "Z") return parts;
  if (!TakeOneOf(text, "+-") || text.empty() || text.find_first_not_of("0123456789:") != text.npos) return std::nullopt;
  return parts;
}

Result<std::string_view> ExactTime(const TargetColumn& column, std::string_view value, std::string& scratch) {
  const bool has_date = column.kind != ValueKind::kTime, has_time = column.kind != ValueKind::kDate;
  if (has_date && (value == "infinity" || value == "-infinity")) return value;
  const auto parts = ParseTimeParts(value);
  if (!parts || parts->date.empty() == has_date) {
    const std::string form = !has_date ? "HH:MM:SS" : has_time ? "YYYY-MM-DD HH:MM:SS" : "YYYY-MM-DD";
    return DoesNotFit(column, value, "it is not in the form " + form);
  }
  const auto is_zero = [](std::string_view digits) { return digits.find_first_of("123456789") == digits.npos; };
  if (!has_time && !(is_zero(parts->time) && parts->fraction.empty()))
    return DoesNotFit(column, value, "it would lose its time of day; cast it to date yourself");
  if (column.scale && std::ssize(parts->fraction) > *column.scale) return TooManyDecimals(column, value, *column.scale);
  if (!column.has_zone && !is_zero(parts->offset))
    return DoesNotFit(column, value, "it would lose its offset; convert it to the column's time zone yourself");
  scratch = parts->date;
  if (has_time) {
    scratch.append(has_date ? " " : "").append(parts->time.empty() ? "00:00:00" : parts->time);
    if (!parts->fraction.empty()) scratch.append(".").append(parts->fraction);
    if (column.has_zone) scratch += is_zero(parts->offset) ? "+00:00" : parts->offset;
  }
  return std::string_view(scratch += parts->era);
}

Status CheckFractions(const TargetColumn& column, std::string_view value) {
  for (std::string_view rest = value; rest.find('.') != rest.npos;) {
    rest.remove_prefix(rest.find('.') + 1);
    if (column.scale && std::ssize(WithoutTrailingZeros(TakeDigits(rest))) > *column.scale)
      return TooManyDecimals(column, value, *column.scale);
  }
  return OkStatus();
}

Status CheckCharacters(const TargetColumn& column, std::string_view value) {
  if (!IsUtf8(value)) return DoesNotFit(column, value, "it is not UTF-8");
  if (column.length == 0 || value.size() <= column.length) return OkStatus();
  const auto characters = static_cast<uint64_t>(std::ranges::count_if(value, [](char c) { return (c & 0xC0) != 0x80; }));
  if (characters <= column.length) return OkStatus();
  return DoesNotFit(column, value, "it has " + std::to_string(characters) + " characters; shorten it, or widen the column");
}

Status CheckBytes(const TargetColumn& column, std::string_view value) {
  if (!value.starts_with("\\x") || value.size() % 2 != 0 ||
      std::ranges::any_of(value.substr(2), [](char c) { return text::HexDigitValue(c) < 0; }))
    return DoesNotFit(column, value, "it is not a binary value");
  if (column.length == 0 || value.size() / 2 - 1 == column.length) return OkStatus();
  return DoesNotFit(column, value, "the column holds exactly " + std::to_string(column.length) + " bytes");
}

Result<std::string_view> ExactScalar(const TargetColumn& column, std::string_view value, std::string& scratch) {
  switch (column.kind) {
    case ValueKind::kInteger:
    case ValueKind::kDecimal:
    case ValueKind::kFloat:
    case ValueKind::kDouble: return ExactNumber(column, value, scratch);
    case ValueKind::kDate:
    case ValueKind::kTime:
    case ValueKind::kTimestamp: return ExactTime(column, value, scratch);
    case ValueKind::kFractional: TUSK_TRY(CheckFractions(column, value)); return value;
    case ValueKind::kBinary: TUSK_TRY(CheckBytes(column, value)); return value;
    case ValueKind::kText:
    case ValueKind::kOther: break;
  }
  TUSK_TRY(CheckCharacters(column, value));
  return value;
}

// The database checks the array's syntax (PostgreSQL 15, "Array Input and Output Syntax").
Status CheckElements(const TargetColumn& column, std::string_view array, std::string& scratch) {
  if (array.find('{') == array.npos) return DoesNotFit(column, array, "it is not an array");
  std::string element;
  bool is_in_quotes = false, was_quoted = false;
  for (size_t at = array.find('{'); at < array.size(); ++at) {
    const char c = array[at];
    if (c == '\\' && at + 1 < array.size()) {
      element += array[++at];
    } else if (c == '"') {
      if (!was_quoted) element.clear();
      is_in_quotes = !is_in_quotes;
      was_quoted = true;
    } else if (is_in_quotes || (c != '{' && c != '}' && c != ',')) {
      element += c;
    } else {
      const std::string_view value = was_quoted ? std::string_view(element) : text::Trim(element);
      if (was_quoted || (!value.empty() && !text::EqualsIgnoreCase(value, "NULL")))
        TUSK_TRY(ExactScalar(column, value, scratch).status());
      element.clear();
      was_quoted = false;
    }
  }
  return OkStatus();
}

}  // namespace

Status DoesNotFit(const TargetColumn& column, std::string_view value, const std::string& reason) {
  constexpr size_t kShownBytes = 60;
  return InvalidArgument(QuoteJson(value.substr(0, kShownBytes)) + (value.size() > kShownBytes ? "..." : "") +
                         " does not fit column " + QuoteJson(column.name) + " of type " + column.type + ": " + reason);
}

Result<std::string_view> ExactValue(const TargetColumn& column, std::string_view value, std::string& scratch) {
  if (!column.is_array) return ExactScalar(column, value, scratch);
  TUSK_TRY(CheckElements(column, value, scratch));
  return value;
}

}  // namespace tusk::databases
