#include "common/text/csv_report.h"

#include <algorithm>
#include <cstdlib>
#include <string>

#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "common/text/value_type.h"

namespace tusk::text {
namespace {

constexpr std::string_view kTotalLabels[] = {"total",  "totals",         "grand total", "subtotal", "sum",           "summe",
                                             "gesamt", "gesamtergebnis", "totaal",      "totale",   "zwischensumme", "insgesamt"};
constexpr std::string_view kStatisticLabels[] = {"average", "avg",     "mean",    "median",       "count",     "min",
                                                 "max",     "minimum", "maximum", "durchschnitt", "mittelwert"};

bool IsLabelAmong(std::string_view text, std::span<const std::string_view> labels) {
  const std::string_view word = Trim(text, " :*()");
  return std::ranges::any_of(labels, [word](std::string_view label) { return EqualsIgnoreCase(word, label); });
}

std::string_view TrimmedField(const CsvRecord& record, size_t column) {
  return column < record.size() ? TrimSpaces(record[column].text) : "";
}

bool IsDateOrTimestamp(std::string_view value) {
  const ValueType type = TypeOfValue(value, {}).type;
  return type == ValueType::kDate || type == ValueType::kTimestamp || type == ValueType::kTimestampTz;
}

bool IsPlainQuantity(std::string_view value) { return IsNumberOrDate(value) && !IsDateOrTimestamp(value); }

// Returns 0 for a field that is no year.
int YearInField(const CsvRecord& record, size_t column) {
  const std::string_view value = TrimmedField(record, column);
  const bool is_year = value.size() == 4 && std::ranges::all_of(value, IsDigit) && value >= "1900" && value <= "2100";
  return is_year ? std::stoi(std::string(value)) : 0;
}

// `column` is the second of two neighbors.
bool HasYearsAboveOtherValues(std::span<const CsvRecord> records, size_t column) {
  const auto has_years = [column](const CsvRecord& record) {
    return YearInField(record, column) != 0 && YearInField(record, column - 1) != 0;
  };
  const int step = std::abs(YearInField(records[0], column) - YearInField(records[0], column - 1));
  return (step == 1 || step == 5 || step == 10) && std::ranges::none_of(records.subspan(1), has_years);
}

bool HasDateAboveNumbers(std::span<const CsvRecord> records, size_t column) {
  const auto has_date = [column](const CsvRecord& record) { return IsDateOrTimestamp(TrimmedField(record, column)); };
  const auto has_number = [column](const CsvRecord& record) { return IsPlainQuantity(TrimmedField(record, column)); };
  const auto rows = records.subspan(1);
  return has_date(records[0]) && std::ranges::none_of(rows, has_date) && std::ranges::any_of(rows, has_number);
}

bool IsNoteRecord(const CsvRecord& record) {
  const auto first = std::ranges::find_if(record, [](const CsvField& field) { return !TrimSpaces(field.text).empty(); });
  if (first == record.end() || IsLabelAmong(first->text, kStatisticLabels)) return true;
  return std::ranges::none_of(record, [](const CsvField& field) { return IsPlainQuantity(TrimSpaces(field.text)); });
}

}  // namespace

bool MayHaveHeaderOfPeriods(std::span<const CsvRecord> records) {
  if (records.size() < 2) return false;
  for (size_t column = 1; column < records[0].size(); ++column) {
    if (HasYearsAboveOtherValues(records, column) || HasDateAboveNumbers(records, column)) return true;
  }
  return false;
}

bool MentionsTotal(std::string_view text) {
  return std::ranges::any_of(Split(text, ' '), [](std::string_view word) { return IsLabelAmong(word, kTotalLabels); });
}

bool IsLabeledAsTotal(const CsvRecord& record) {
  size_t filled = 0;
  for (const CsvField& field : record) {
    const std::string_view value = Trim(field.text, " :");
    if (value.empty()) continue;
    if (filled == 0 ? !IsLabelAmong(value, kTotalLabels) : !IsNumberOrDate(value)) return false;
    ++filled;
  }
  return filled > 1;
}

bool HasOnlyNotes(std::string_view records, const CsvLayout& layout) {
  if (records.size() > kMaxNoteBytes) return false;
  for (CsvRecord record; !records.empty(); record.clear()) {
    const CsvParse parse = layout.Parse(records, &record);
    // A note need not be well-formed.
    if (parse.ok() && !IsNoteRecord(record)) return false;
    records.remove_prefix(parse.bytes);
  }
  return true;
}

size_t CountFooterLines(std::string_view footer) {
  return CountLineEndings(footer.substr(0, footer.find_last_not_of("\r\n") + 1)) + 1;
}

}  // namespace tusk::text
