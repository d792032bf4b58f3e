// Base64 with the standard alphabet and padding (RFC 4648, section 4).
// Everything here is inline, so a library need not link common_text for it.
//
// Thread: pure functions.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace tusk::text {

inline constexpr std::string_view kBase64Digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
// This many bytes fill a line of 76 digits (RFC 2045, section 6.8).
inline constexpr size_t kBase64LineBytes = 57;

// Returns -1 if `c` is not in the alphabet.
inline int Base64DigitValue(char c) {
  static constexpr auto kValues = [] {
    std::array<int8_t, 256> values{};
    values.fill(-1);
    for (size_t i = 0; i < kBase64Digits.size(); ++i) values[static_cast<uint8_t>(kBase64Digits[i])] = static_cast<int8_t>(i);
    return values;
  }();
  return kValues[static_cast<uint8_t>(c)];
}

inline void AppendBase64(std::string_view bytes, std::string* out) {
  const size_t begin = out->size();
  out->resize(begin + (bytes.size() + 2) / 3 * 4, '=');
  char* to = out->data() + begin;
  const auto byte = [bytes](size_t at) -> uint32_t { return at < bytes.size() ? static_cast<uint8_t>(bytes[at]) : 0; };
  for (size_t at = 0; at < bytes.size(); at += 3) {
    const uint32_t group = byte(at) << 16 | byte(at + 1) << 8 | byte(at + 2);
    to[0] = kBase64Digits[group >> 18];
    to[1] = kBase64Digits[group >> 12 & 63];
    if (at + 1 < bytes.size()) to[2] = kBase64Digits[group >> 6 & 63];
    if (at + 2 < bytes.size()) to[3] = kBase64Digits[group & 63];
    to += 4;
  }
}

inline std::string ToBase64(std::string_view bytes) {
  std::string digits;
  AppendBase64(bytes, &digits);
  return digits;
}

// Refuses white space, and padding that is missing or misplaced. Like Java and Python, it ignores the last digit's unused bits.
inline std::optional<std::string> FromBase64(std::string_view digits) {
  if (digits.size() % 4 != 0) return std::nullopt;
  std::string bytes(digits.size() / 4 * 3, '\0');
  for (int i = 0; i < 2 && digits.ends_with('='); ++i) digits.remove_suffix(1);
  char* to = bytes.data();
  const auto value = [digits](size_t at) { return at < digits.size() ? Base64DigitValue(digits[at]) : 0; };
  for (size_t at = 0; at < digits.size(); at += 4) {
    const int group = value(at) << 18 | value(at + 1) << 12 | value(at + 2) << 6 | value(at + 3);
    if (group < 0) return std::nullopt;
    to[0] = static_cast<char>(group >> 16);
    to[1] = static_cast<char>(group >> 8);
    to[2] = static_cast<char>(group);
    to += 3;
  }
  bytes.resize(digits.size() * 3 / 4);
  return bytes;
}

}  // namespace tusk::text
