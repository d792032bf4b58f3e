// Detects how the numbers or dates of a column are written, and rewrites them as SQL reads them.
// Detection reports an ambiguity and never resolves it: the caller uses other columns or an option, or fails.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace tusk::text {

enum class ValueFormat : uint8_t {
  kVerbatim,      // text, or values that need no rewriting
  kDecimalPoint,  // 1,234.5
  kDecimalComma,  // 1.234,5
  kDayFirst,      // 31.12.2026, 31/12/2026
  kMonthFirst,    // 12/31/2026
};

constexpr bool IsDateFormat(ValueFormat format) { return format == ValueFormat::kDayFirst || format == ValueFormat::kMonthFirst; }

struct SniffedColumn {
  ValueFormat format = ValueFormat::kVerbatim;
  // The index of the first value that has a different meaning in `alternative`.
  std::optional<size_t> ambiguous_value{};
  // Another format that fits all values, or kVerbatim. If there is one, the column proves nothing about the rest of its file.
  ValueFormat alternative = ValueFormat::kVerbatim;
  // The '.' or ',' before a fraction, if the values allow no other reading. Otherwise it is 0.
  char proven_decimal_separator = 0;
};

// `values` are trimmed and not empty. A format is chosen only if it fits all of them.
SniffedColumn SniffColumn(std::span<const std::string_view> values);
inline SniffedColumn SniffValue(std::string_view value) { return SniffColumn({&value, 1}); }

// A value that does not fit the format is returned unchanged.
std::string NormalizeValue(std::string_view value, ValueFormat format);

// Whether the text is a number or a date in any format, and therefore not the name of a column.
bool IsNumberOrDate(std::string_view text);

}  // namespace tusk::text
