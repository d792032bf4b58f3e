#include "ingest/databases/import/position.h"

#include <algorithm>
#include <charconv>

#include "common/text/calendar.h"
#include "common/text/sql_quoting.h"

namespace tusk::databases {
namespace {

bool TakePositionNumber(std::string_view& word, uint64_t& number) {
  const auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), number);
  word.remove_prefix(static_cast<size_t>(end - word.data()));
  if (error != std::errc() || !word.starts_with(',')) return false;
  word.remove_prefix(1);
  return true;
}

// Returns -1 if there are no digits.
int64_t NumberAt(std::string_view value, size_t offset, size_t size) {
  int64_t number = -1;
  if (offset + size <= value.size()) std::from_chars(value.data() + offset, value.data() + offset + size, number);
  return number;
}

}  // namespace

// This is FNV-1a.
uint64_t HashSource(std::string_view description) {
  uint64_t hash = 0xCBF29CE484222325;
  for (const char c : description) hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001B3;
  return hash;
}

// Hadoop's paths cannot have colons.
std::string FormatPosition(const Position& position) {
  std::string value = position.value;
  std::ranges::replace(value, ' ', '@');
  std::ranges::replace(value, ':', '_');
  return std::string(kPositionPrefix) + std::to_string(position.source) + "," + std::to_string(position.rows) + "," + value;
}

std::optional<Position> ParsePosition(std::string_view word) {
  if (!word.starts_with(kPositionPrefix)) return std::nullopt;
  word.remove_prefix(kPositionPrefix.size());
  Position position;
  if (!TakePositionNumber(word, position.source) || !TakePositionNumber(word, position.rows)) return std::nullopt;
  position.value = word;
  std::ranges::replace(position.value, '@', ' ');
  std::ranges::replace(position.value, '_', ':');
  return position;
}

std::string LayoutName(const ImportOptions& options, const std::vector<Column>& columns) {
  if (options.format != FileFormat::kText) return std::string(kLayoutPrefix) + "typed";
  const Delimiters& marks = options.delimiters;
  std::string layout{marks.field, marks.line, marks.enclose, marks.escape, marks.always_encloses ? '1' : '0'};
  layout += text::QuoteSqlString(marks.null_string) + "," + text::QuoteSqlString(marks.null_non_string);
  for (const Column& column : columns) layout += "," + text::QuoteSqlName(column.name);
  return std::string(kLayoutPrefix) + std::to_string(HashSource(layout));
}

std::string EarlierTime(std::string_view value, int64_t seconds) {
  constexpr size_t kDateSize = 10, kSecondsSize = 19;
  const bool is_date = value.size() == kDateSize;
  const auto days = text::DaysFromCivil(NumberAt(value, 0, 4), NumberAt(value, 5, 2), NumberAt(value, 8, 2));
  const auto micros = is_date ? 0 : text::MicrosOfDay(NumberAt(value, 11, 2), NumberAt(value, 14, 2), NumberAt(value, 17, 2), 0);
  if (!days || !micros || value[4] != '-' || value.ends_with("BC")) return "";
  const int64_t earlier = *days * text::kDayMicros + *micros - seconds * text::kSecondMicros;
  if (text::DayOf(earlier) < text::DaysFromCivil(1, 1, 1)) return "";
  return text::FormatDatetime(earlier, ' ').substr(0, is_date ? kDateSize : kSecondsSize) + (value.ends_with("+00") ? "+00" : "");
}

}  // namespace tusk::databases
