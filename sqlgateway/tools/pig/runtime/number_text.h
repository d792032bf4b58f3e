// Reads numbers as Pig's casts do, and narrows them as Java does.
//
// Source: Utf8StorageConverter and CastUtils of Apache Pig, and the grammar of Java's Double.valueOf.
// Thread: pure functions.
#pragma once

#include <cmath>
#include <cstdint>
#include <limits>
#include <optional>
#include <string_view>

namespace tusk::sql::pig {

// The two casts differ for numbers that are out of range, and in the suffix L.
enum class CastFrom : uint8_t { kBytearray, kChararray };

std::optional<int32_t> ParseInt(std::string_view text, CastFrom from);
std::optional<int64_t> ParseLong(std::string_view text, CastFrom from);
std::optional<float> ParseFloat(std::string_view text);
std::optional<double> ParseDouble(std::string_view text);
std::optional<bool> ParseBoolean(std::string_view word);

// Drops the fraction. NaN becomes zero, and a number that is out of range becomes the nearest limit.
template <class Integer>
Integer Saturate(double value) {
  using Limits = std::numeric_limits<Integer>;
  if (std::isnan(value)) return 0;
  if (value >= static_cast<double>(Limits::max())) return Limits::max();
  return value <= static_cast<double>(Limits::min()) ? Limits::min() : static_cast<Integer>(value);
}

}  // namespace tusk::sql::pig
