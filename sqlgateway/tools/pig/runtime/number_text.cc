#include "sqlgateway/tools/pig/runtime/number_text.h"

#include <charconv>
#include <cstdlib>
#include <string>

#include "common/text/ascii.h"

namespace tusk::sql::pig {
namespace {

std::string_view TrimLikeJava(std::string_view text) {
  while (!text.empty() && static_cast<uint8_t>(text.front()) <= ' ') text.remove_prefix(1);
  while (!text.empty() && static_cast<uint8_t>(text.back()) <= ' ') text.remove_suffix(1);
  return text;
}

template <class Integer>
std::optional<Integer> ParseDigits(std::string_view text) {
  // Java reads a bytearray with a plus sign as a double, which loses digits. Here all of them are kept.
  if (text.size() > 1 && text[0] == '+' && text[1] != '-') text.remove_prefix(1);
  Integer value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  return error == std::errc() && end == text.data() + text.size() ? std::optional(value) : std::nullopt;
}

template <class Float>
std::optional<Float> ParseJavaFloat(std::string_view text) {
  text = TrimLikeJava(text);
  const Float sign = text.starts_with('-') ? -1 : 1;
  if (text.starts_with('-') || text.starts_with('+')) text.remove_prefix(1);
  if (text == "NaN") return std::numeric_limits<Float>::quiet_NaN();
  if (text == "Infinity") return sign * std::numeric_limits<Float>::infinity();
  if (!text.empty() && std::string_view("fFdD").find(text.back()) != text.npos) text.remove_suffix(1);
  if (text.empty() || (text[0] != '.' && (text[0] < '0' || text[0] > '9'))) return std::nullopt;
  const bool is_hexadecimal = text.starts_with("0x") || text.starts_with("0X");
  if (is_hexadecimal && text.find_first_of("pP") == text.npos) return std::nullopt;
  Float value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error == std::errc() && end == text.data() + text.size()) return sign * value;
  if (!is_hexadecimal && error != std::errc::result_out_of_range) return std::nullopt;
  // Like Java, the C library gives infinity or zero for a number that is out of range.
  const std::string terminated(text);
  char* stop = nullptr;
  if constexpr (std::is_same_v<Float, float>) {
    value = std::strtof(terminated.c_str(), &stop);
  } else {
    value = std::strtod(terminated.c_str(), &stop);
  }
  return stop == terminated.c_str() + terminated.size() ? std::optional(sign * value) : std::nullopt;
}

template <class Integer>
std::optional<Integer> ParseJavaInteger(std::string_view text, CastFrom from) {
  if (const auto exact = ParseDigits<Integer>(text)) return exact;
  text = TrimLikeJava(text);
  constexpr bool kIsLong = sizeof(Integer) == sizeof(int64_t);
  if (kIsLong && from == CastFrom::kBytearray && (text.ends_with('l') || text.ends_with('L'))) text.remove_suffix(1);
  if (const auto exact = ParseDigits<Integer>(text)) return exact;
  const auto value = ParseDouble(text);
  if (!value) return std::nullopt;
  const double above = static_cast<double>(std::numeric_limits<Integer>::max()) + 1,
               below = static_cast<double>(std::numeric_limits<Integer>::min()) - 1;
  const bool is_lost = from == CastFrom::kChararray ? *value > above
                       : kIsLong                    ? !(*value <= above && *value >= below)
                                                    : !(*value<above&& * value> below);
  return is_lost ? std::nullopt : std::optional(Saturate<Integer>(*value));
}

}  // namespace

std::optional<int32_t> ParseInt(std::string_view text, CastFrom from) { return ParseJavaInteger<int32_t>(text, from); }
std::optional<int64_t> ParseLong(std::string_view text, CastFrom from) { return ParseJavaInteger<int64_t>(text, from); }
std::optional<float> ParseFloat(std::string_view text) { return ParseJavaFloat<float>(text); }
std::optional<double> ParseDouble(std::string_view text) { return ParseJavaFloat<double>(text); }

std::optional<bool> ParseBoolean(std::string_view word) {
  if (text::EqualsIgnoreCase(word, "true")) return true;
  return text::EqualsIgnoreCase(word, "false") ? std::optional(false) : std::nullopt;
}

}  // namespace tusk::sql::pig
