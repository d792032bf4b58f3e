#include "common/text/csv_header.h"

#include <algorithm>
#include <utility>

#include "common/text/ascii.h"
#include "common/text/csv_dialect.h"
#include "common/text/value_format.h"

namespace tusk::text {
namespace {

constexpr size_t kMaxTitleRecords = 20;

bool HasSpaceAfterDelimiters(const CsvRecord& record) {
  const auto is_bare = [](const CsvField& field) { return !field.quoted && !field.text.empty(); };
  const auto fields = std::span(record).subspan(1);
  return std::ranges::any_of(fields, is_bare) &&
         std::ranges::all_of(fields, [&](const CsvField& field) { return !is_bare(field) || field.text.starts_with(' '); });
}

bool BeginsWithHeader(std::span<const CsvRecord> records) {
  const CsvRecord& names = records.front();
  size_t width = names.size();
  while (width > 0 && TrimSpaces(names[width - 1].text).empty()) --width;
  bool has_typed_column = false;
  for (size_t column = 0; column < width; ++column) {
    const std::string_view name = TrimSpaces(names[column].text);
    if (name.empty() || IsNumberOrDate(name)) return false;
    if (has_typed_column) continue;
    const std::vector<std::string_view> values = ColumnValues(records.subspan(1), column);
    has_typed_column = !values.empty() && std::ranges::all_of(values, IsNumberOrDate);
  }
  return width > 1 && has_typed_column;
}

}  // namespace

std::optional<CsvHeader> FindHeaderByNames(std::string_view text, const std::function<bool(std::string_view)>& is_column) {
  const auto declared = ParseSepLine(text);
  std::optional<CsvHeader> best;
  size_t best_matches = 0;
  for (const char delimiter : declared ? std::string_view(&declared->dialect.delimiter, 1) : kCsvDelimiters) {
    size_t widest_title = 0;
    for (size_t at = declared ? declared->sep_line_bytes : 0, seen = 0; at < text.size() && seen <= kMaxTitleRecords;) {
      CsvRecord record;
      const CsvParse parse = ParseCsvRecord(text.substr(at), {delimiter}, &record);
      at += parse.bytes;
      if (parse.end == CsvEnd::kUnclosedQuote) break;
      const size_t filled = CountFilledFields(record);
      if (filled == 0) continue;
      CsvHeader header{{delimiter}, at, {}, HasSpaceAfterDelimiters(record)};
      for (const CsvField& field : record) header.names.emplace_back(TrimSpaces(field.Unescaped()));
      const auto matches = static_cast<size_t>(std::ranges::count_if(header.names, std::cref(is_column)));
      if (matches > best_matches && widest_title < std::max<size_t>(filled, 2)) {
        best = std::move(header);
        best_matches = matches;
      }
      widest_title = std::max(widest_title, filled);
      ++seen;
    }
  }
  return best;
}

std::optional<size_t> FindHeaderByValues(std::span<const CsvRecord> records) {
  size_t titles = 0;
  while (titles < std::min(records.size(), kMaxTitleRecords) && CountFilledFields(records[titles]) <= 1) ++titles;
  if (titles == records.size() || !BeginsWithHeader(records.subspan(titles))) return std::nullopt;
  return titles;
}

std::vector<std::string_view> ColumnValues(std::span<const CsvRecord> records, size_t column) {
  std::vector<std::string_view> values;
  for (const CsvRecord& record : records) {
    if (column >= record.size()) continue;
    const std::string_view value = TrimSpaces(record[column].text);
    if (!value.empty()) values.push_back(value);
  }
  return values;
}

}  // namespace tusk::text
