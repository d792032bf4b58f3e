// Bytes as hexadecimal digits (RFC 4648, section 8), in lowercase unless a name says otherwise.
// Everything here is inline, so a library need not link common_text for it.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "common/text/ascii.h"

namespace tusk::text {

// Returns the digit for the lowest four bits.
constexpr char HexDigit(uint64_t bits) { return "0123456789abcdef"[bits & 15]; }

inline void AppendHex(std::string_view bytes, std::string* out) {
  const size_t begin = out->size();
  out->resize(begin + 2 * bytes.size());
  char* to = out->data() + begin;
  for (const uint8_t byte : bytes) {
    to[0] = HexDigit(byte >> 4);
    to[1] = HexDigit(byte);
    to += 2;
  }
}

inline std::string ToHex(std::string_view bytes) {
  std::string digits;
  AppendHex(bytes, &digits);
  return digits;
}

// Accepts pairs of digits in either case, and nothing else.
inline std::optional<std::string> FromHex(std::string_view digits) {
  if (digits.size() % 2 != 0) return std::nullopt;
  std::string bytes(digits.size() / 2, '\0');
  for (size_t i = 0; i < bytes.size(); ++i) {
    const int high = HexDigitValue(digits[2 * i]), low = HexDigitValue(digits[2 * i + 1]);
    if (high < 0 || low < 0) return std::nullopt;
    bytes[i] = static_cast<char>(high << 4 | low);
  }
  return bytes;
}

// These append a prefix, such as "%", and the two digits of the byte.
inline void AppendHexEscape(std::string_view prefix, uint8_t byte, std::string* out) {
  out->append(prefix);
  out->push_back(HexDigit(byte >> 4));
  out->push_back(HexDigit(byte));
}

inline void AppendUpperHexEscape(std::string_view prefix, uint8_t byte, std::string* out) {
  out->append(prefix);
  out->push_back(ToUpper(HexDigit(byte >> 4)));
  out->push_back(ToUpper(HexDigit(byte)));
}

// Returns the lowest `width` digits of the number, with leading zeros.
inline std::string FixedWidthHex(uint64_t number, size_t width) {
  std::string digits(width, '0');
  for (size_t i = width; i > 0; --i) {
    digits[i - 1] = HexDigit(number);
    number >>= 4;
  }
  return digits;
}

// Writes 16 bytes in the groups of RFC 4122, section 3.
inline void AppendUuid(std::string_view bytes, std::string* out) {
  for (size_t i = 0; i < bytes.size(); ++i) {
    if (i == 4 || i == 6 || i == 8 || i == 10) out->push_back('-');
    out->push_back(HexDigit(static_cast<uint8_t>(bytes[i]) >> 4));
    out->push_back(HexDigit(static_cast<uint8_t>(bytes[i])));
  }
}

inline std::string UuidText(std::string_view bytes) {
  std::string uuid;
  AppendUuid(bytes, &uuid);
  return uuid;
}

}  // namespace tusk::text
