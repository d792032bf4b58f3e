// Base64 with the alphabet for URLs, and without padding (RFC 4648, section 5).
//
// Thread: pure functions.
#pragma once

#include <algorithm>

#include "common/text/base64.h"

namespace tusk::text {

inline std::string ToBase64Url(std::string_view bytes) {
  std::string digits = ToBase64(bytes);
  std::erase(digits, '=');
  std::ranges::replace(digits, '+', '-');
  std::ranges::replace(digits, '/', '_');
  return digits;
}

inline std::optional<std::string> FromBase64Url(std::string_view given) {
  std::string digits(given);
  std::ranges::replace(digits, '-', '+');
  std::ranges::replace(digits, '_', '/');
  digits.append((4 - digits.size() % 4) % 4, '=');
  return FromBase64(digits);
}

}  // namespace tusk::text
