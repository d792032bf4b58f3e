#include "common/text/csv_dialect.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <vector>

#include "common/text/ascii.h"
#include "common/text/value_format.h"

namespace tusk::text {
namespace {

constexpr size_t kSniffedRecords = 200;

// Returns no records if one of them is malformed.
std::vector<CsvRecord> ParseSample(std::string_view sample, const CsvDialect& dialect, bool is_truncated) {
  std::vector<CsvRecord> records;
  while (!sample.empty() && records.size() < kSniffedRecords) {
    const CsvParse parse = ParseCsvRecord(sample, dialect, &records.emplace_back());
    if (!parse.ok() && !(is_truncated && parse.end == CsvEnd::kUnclosedQuote)) return {};
    sample.remove_prefix(parse.bytes);
  }
  // Blank records count only if there are no others.
  if (!std::ranges::all_of(records, IsBlankRecord)) std::erase_if(records, IsBlankRecord);
  return records;
}

// The wrong delimiter splits quoted fields, which leaves their quotes inside unquoted ones.
bool HasStrayQuote(const CsvRecord& record) {
  return std::ranges::any_of(record,
                             [](const CsvField& field) { return !field.quoted && field.text.find('"') != field.text.npos; });
}

// Whether each comma stands in a number. A comma that delimits fields would hardly do so in every record.
bool HasOnlyDecimalCommas(const CsvRecord& record) {
  return std::ranges::all_of(record, [](const CsvField& field) {
    return field.text.find(',') == field.text.npos || field.quoted || IsNumberOrDate(TrimSpaces(field.text));
  });
}

}  // namespace

std::optional<SniffedCsv> ParseSepLine(std::string_view text) {
  constexpr std::string_view kPrefix = "sep=";
  if (!text.starts_with(kPrefix) || text.size() == kPrefix.size()) return std::nullopt;
  const std::string_view rest = text.substr(kPrefix.size() + 1);
  const size_t line_end = rest.starts_with("\r\n") ? 2 : rest.starts_with('\n') || rest.starts_with('\r') ? 1 : 0;
  if (line_end == 0 && !rest.empty()) return std::nullopt;
  return SniffedCsv{{text[kPrefix.size()]}, kPrefix.size() + 1 + line_end};
}

std::optional<SniffedCsv> SniffCsv(std::string_view sample, bool is_truncated, CsvDialect dialect) {
  if (const auto declared = ParseSepLine(sample)) return declared;
  std::optional<SniffedCsv> best;
  std::tuple<bool, size_t, bool, size_t> best_score{};
  for (const char delimiter : kCsvDelimiters) {
    if (sample.find(delimiter) == sample.npos) continue;
    dialect.delimiter = delimiter;
    const std::vector<CsvRecord> records = ParseSample(sample, dialect, is_truncated);
    const CsvWidth width = MostCommonWidth(records);
    const bool beats_comma =
        delimiter == kHiveDelimiter || (delimiter != ',' && std::ranges::all_of(records, HasOnlyDecimalCommas));
    // Quotes count first, because the wrong delimiter also takes each line of a quoted field for a record.
    const std::tuple score(std::ranges::none_of(records, HasStrayQuote), width.records, beats_comma, width.fields);
    if (width.fields < 2 || width.records * 2 <= records.size() || score <= best_score) continue;
    best = SniffedCsv{dialect};
    best_score = score;
  }
  return best;
}

CsvWidth MostCommonWidth(std::span<const CsvRecord> records) {
  std::map<size_t, size_t> counts;
  for (const CsvRecord& record : records) ++counts[record.size()];
  CsvWidth width;
  for (const auto& [fields, count] : counts) {
    if (count > width.records) width = {fields, count};
  }
  return width;
}

}  // namespace tusk::text
