#include "common/java/float_text.h"

#include <algorithm>
#include <charconv>
#include <cmath>

namespace tusk::java {

template <class Float>
std::string FloatText(Float value) {
  if (std::isnan(value)) return "NaN";
  if (std::isinf(value)) return value < 0 ? "-Infinity" : "Infinity";
  const bool is_plain = value == 0 || (std::abs(value) >= static_cast<Float>(1e-3) && std::abs(value) < static_cast<Float>(1e7));
  const auto format = is_plain ? std::chars_format::fixed : std::chars_format::scientific;
  char buffer[48];
  char* end = std::to_chars(buffer, buffer + sizeof buffer, value, format).ptr;
  // There is always a decimal, and it need not be zero: the smallest double is 4.9E-324.
  if (std::find(buffer, end, '.') == end) end = std::to_chars(buffer, buffer + sizeof buffer, value, format, 1).ptr;
  if (is_plain) return std::string(buffer, end);
  char* const exponent = std::find(buffer, end, 'e');
  return std::string(buffer, exponent) + "E" + std::to_string(std::stoi(std::string(exponent + 1, end)));
}

template std::string FloatText(float value);
template std::string FloatText(double value);

}  // namespace tusk::java
