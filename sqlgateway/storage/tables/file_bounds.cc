#include "sqlgateway/storage/tables/file_bounds.h"

#include <algorithm>
#include <charconv>
#include <cmath>

#include "sqlgateway/storage/tables/deletion_vector.h"
#include "sqlgateway/storage/tables/file_stats.h"

namespace tusk::sql::tables {
namespace {

// Whether the text has this form, in which 0 stands for any digit.
bool HasDigitsAs(std::string_view text, std::string_view form) {
  return std::ranges::equal(text, form, [](char c, char wanted) { return wanted == '0' ? c >= '0' && c <= '9' : c == wanted; });
}

int DigitsAt(std::string_view text, size_t at, size_t count) {
  int number = 0;
  for (const char digit : text.substr(at, count)) number = number * 10 + (digit - '0');
  return number;
}

std::optional<std::chrono::minutes> BoundZoneOffset(std::string_view zone, bool has_zone) {
  if (zone == "Z" || (zone.empty() && !has_zone)) return std::chrono::minutes(0);
  if (!has_zone || !(zone.starts_with('+') || zone.starts_with('-'))) return std::nullopt;
  const bool has_minutes = HasDigitsAs(zone.substr(1), "00:00");
  if (!has_minutes && !HasDigitsAs(zone.substr(1), "00")) return std::nullopt;
  const std::chrono::minutes offset(DigitsAt(zone, 1, 2) * 60 + (has_minutes ? DigitsAt(zone, 4, 2) : 0));
  return zone.starts_with('-') ? -offset : offset;
}

template <class Number>
std::optional<Bound> ReadNumberBound(const std::string& text) {
  Number number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc() || end != text.data() + text.size() || !std::isfinite(number)) return std::nullopt;
  return Bound(static_cast<long double>(number));
}

// A maximum may be only a prefix of the largest text. No byte of UTF-8 is as large as 0xFF.
std::string AboveAllWithPrefix(std::string prefix) {
  // A writer that compares UTF-16 may end the prefix with U+FFFD, although emoji are larger in UTF-8. Half a surrogate pair
  // before it has become a question mark.
  if (const size_t mark = prefix.find("\xEF\xBF\xBD"); mark != prefix.npos) {
    prefix.resize(mark);
    if (prefix.ends_with('?')) prefix.pop_back();
  }
  return prefix + '\xFF';
}

std::optional<Bound> ReadTimeBound(const std::string& text, const std::string& type, bool is_high) {
  namespace chrono = std::chrono;
  // Before the first day, a file may use another calendar than its log. Before the second, a time may have been truncated towards
  // 1970, or have lost the seconds of its zone's offset.
  constexpr chrono::sys_days kFirstTrusted = chrono::year(1900) / 1 / 2, kFirstExact = chrono::year(1973) / 1 / 1;
  auto time = ParseTimeBound(type == "date" ? text + " 00:00:00" : text, type == "timestamp");
  if (!time || *time < kFirstTrusted) return std::nullopt;
  if (type != "date" && *time < kFirstExact) *time += chrono::minutes(is_high ? 1 : -1);
  return Bound(static_cast<long double>(time->time_since_epoch().count()));
}

std::optional<Bound> ReadBound(const std::string& text, const std::string& type, bool is_high) {
  if (type == "long" || type == "integer" || type == "short" || type == "byte") return ReadNumberBound<int64_t>(text);
  if (type == "string") return Bound(is_high ? AboveAllWithPrefix(text) : text);
  if (type == "date" || type == "timestamp" || type == "timestamp_ntz") return ReadTimeBound(text, type, is_high);
  if (type == "boolean" && (text == "true" || text == "false")) return Bound(text == "true" ? 1.0L : 0.0L);
  // These are what a saturating conversion to 64 bits leaves of a larger number.
  if (text == "9223372036854775807" || text == "-9223372036854775808") return std::nullopt;
  if (type == "float" || type == "double" || type.starts_with("decimal")) return ReadNumberBound<double>(text);
  return std::nullopt;
}

}  // namespace

ColumnBounds ReadBounds(const DataFile& file, const Field& column) {
  ColumnBounds bounds;
  // The NULLs that writers count in a nested column may be those of its elements.
  if (column.type.starts_with('{')) return bounds;
  const FileStats stats = ReadStats(file, {column});
  const ColumnStats& known = stats.columns[0];
  if (known.low) bounds.low = ReadBound(*known.low, column.type, false);
  if (known.high) bounds.high = ReadBound(*known.high, column.type, true);
  if (bounds.low && bounds.high && *bounds.low > *bounds.high) return {};
  bounds.may_have_null = known.nulls != 0u;
  bounds.may_have_value = known.nulls.value_or(0) == 0 || known.nulls != stats.rows;
  return bounds;
}

std::optional<uint64_t> CountLiveRows(const DataFile& file) {
  // A writer that has not counted may say 0. The limit keeps the sum over a table's files from overflowing.
  constexpr uint64_t kMaxRows = uint64_t{1} << 36;
  const uint64_t rows = ReadStats(file, {}).rows.value_or(0);
  if (rows == 0 || rows > kMaxRows) return std::nullopt;
  if (file.deletion_vector.empty()) return rows;
  const Result<DeletionVector> vector = ParseDeletionVector(file.deletion_vector);
  if (!vector.ok() || vector->rows > rows) return std::nullopt;
  return rows - vector->rows;
}

std::optional<std::chrono::sys_time<std::chrono::microseconds>> ParseTimeBound(std::string_view text, bool has_zone) {
  namespace chrono = std::chrono;
  constexpr size_t kSecondsEnd = 19, kFractionDigits = 6;
  const std::string_view whole = text.substr(0, kSecondsEnd);
  if (!HasDigitsAs(whole, "0000-00-00 00:00:00") && !HasDigitsAs(whole, "0000-00-00T00:00:00")) return std::nullopt;
  std::string_view rest = text.substr(kSecondsEnd);
  std::string fraction;
  if (rest.starts_with('.')) {
    fraction = rest.substr(1, std::min(rest.find_first_not_of("0123456789", 1), rest.size()) - 1);
    rest.remove_prefix(1 + fraction.size());
  }
  const auto offset = BoundZoneOffset(rest, has_zone);
  const auto date = chrono::year(DigitsAt(text, 0, 4)) / DigitsAt(text, 5, 2) / DigitsAt(text, 8, 2);
  if (!offset || !date.ok() || fraction.size() > kFractionDigits) return std::nullopt;
  fraction.resize(kFractionDigits, '0');
  return chrono::sys_days(date) + chrono::hours(DigitsAt(text, 11, 2)) + chrono::minutes(DigitsAt(text, 14, 2)) - *offset +
         chrono::seconds(DigitsAt(text, 17, 2)) + chrono::microseconds(DigitsAt(fraction, 0, kFractionDigits));
}

}  // namespace tusk::sql::tables
