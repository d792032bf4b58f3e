// Writes floating-point numbers as Java does, and therefore Hive: 1.0, 1.0E7, 1.5E-4, NaN and Infinity.
//
// Thread: pure functions.
#pragma once

#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstdlib>
#include <string>

namespace tusk::sql::hive {

template <class Float>
std::string FloatText(Float value) {
  if (std::isnan(value)) return "NaN";
  if (std::isinf(value)) return value < 0 ? "-Infinity" : "Infinity";
  const bool is_plain = value == 0 || (std::abs(value) >= static_cast<Float>(1e-3) && std::abs(value) < static_cast<Float>(1e7));
  char buffer[48];
  char* const end =
      std::to_chars(buffer, buffer + sizeof buffer, value, is_plain ? std::chars_format::fixed : std::chars_format::scientific)
          .ptr;
  char* const exponent = std::find(buffer, end, 'e');
  std::string text(buffer, exponent);
  if (text.find('.') == std::string::npos) text += ".0";
  return is_plain ? text : text + "E" + std::to_string(std::atoi(std::string(exponent + 1, end).c_str()));
}

}  // namespace tusk::sql::hive
