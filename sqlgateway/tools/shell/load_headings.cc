#include "sqlgateway/tools/shell/load_headings.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <string>
#include <vector>

#include "common/text/ascii.h"
#include "common/text/csv_report.h"
#include "common/text/csv_spelling.h"
#include "common/text/value_type.h"

namespace tusk::sql::shell {
namespace {

// More rows of words than these are data, such as codes of which only some are numbers.
constexpr size_t kMaxHeadings = 3;

bool RepeatsHeader(const text::CsvRecord& record, const text::CsvLayout& layout) {
  if (layout.names.size() < 2 || record.size() < layout.names.size()) return false;
  for (size_t i = 0; i < layout.names.size(); ++i) {
    if (!text::EqualsIgnoreCase(text::Trim(record[i].text), text::Trim(layout.names[i]))) return false;
  }
  return true;
}

std::optional<double> QuantityIn(std::string_view value, text::Spelling spelling) {
  std::string buffer;
  const auto respelled = text::RespellNumber(text::TrimSpaces(value), spelling.decimal_mark, {}, &buffer);
  if (!respelled.ok() || respelled->empty()) return std::nullopt;
  const std::string digits(*respelled);
  char* end = nullptr;
  const double number = std::strtod(digits.c_str(), &end);
  return *end == '\0' && std::isfinite(number) ? std::optional(number) : std::nullopt;
}

struct ColumnSum {
  double sum = 0;
  size_t terms = 0;

  // A single row that equals the one above it proves nothing. The terms may have been rounded to cents.
  bool Equals(double total) const {
    return terms > 1 && total != 0 &&
           std::abs(total - sum) <= std::min(0.005 * static_cast<double>(terms), std::abs(total) * 1e-3);
  }
};

}  // namespace

std::optional<Heading> FindHeading(std::string_view sample, const text::CsvLayout& layout, text::Spelling stated) {
  using enum text::ValueType;
  using RowTypes = std::vector<text::TypeEvidence>;
  const auto spellings = text::DetectSpellings(sample, layout, std::vector<std::optional<text::ValueKind>>(layout.width), stated);
  // For each column, these have the type of its values in rows with numbers or dates, and the first other rows that fill it.
  RowTypes columns(layout.width), types;
  std::vector<std::vector<Heading>> candidates(layout.width);
  size_t rows = 0, typed_rows = 0;
  std::string_view rest = sample.substr(layout.data_offset);
  for (text::CsvRecord record; !rest.empty(); record.clear()) {
    const text::CsvParse parse = layout.Parse(rest, &record);
    // The load itself reports a malformed row.
    if (!parse.ok()) break;
    const Heading row{rest.substr(0, parse.bytes), RepeatsHeader(record, layout), rows == 0};
    rest.remove_prefix(parse.bytes);
    if (layout.IsSkipped(record)) continue;
    if (row.repeats_header) return row;
    ++rows;
    types.clear();
    for (size_t i = 0; i < std::min(record.size(), layout.width); ++i)
      types.push_back(text::TypeOfValue(text::TrimSpaces(layout.ValueOf(record[i]).value_or("")), spellings[i]));
    const bool is_typed =
        std::ranges::any_of(types, [](text::TypeEvidence one) { return one.type != kNull && one.type != kText; });
    typed_rows += is_typed;
    for (size_t i = 0; i < types.size(); ++i) {
      if (is_typed) {
        columns[i].Add(types[i]);
      } else if (types[i].type == kText && candidates[i].size() <= kMaxHeadings) {
        // A code such as 007 is text, but no word.
        const bool is_word = record[i].text.find_first_not_of("0123456789.") != std::string_view::npos;
        if (is_word) candidates[i].push_back(row);
      }
    }
  }
  for (size_t i = 0; i < layout.width; ++i) {
    const text::ValueType type = columns[i].Decide();
    if (type != kText && type != kNull && !candidates[i].empty() && candidates[i].size() <= std::min(kMaxHeadings, typed_rows))
      return candidates[i].front();
  }
  return std::nullopt;
}

std::optional<std::string_view> FindTotalsRow(std::string_view sample, const text::CsvLayout& layout, text::Spelling stated) {
  const auto spellings = text::DetectSpellings(sample, layout, std::vector<std::optional<text::ValueKind>>(layout.width), stated);
  std::vector<ColumnSum> columns(layout.width);
  std::string_view rest = sample.substr(layout.data_offset);
  for (text::CsvRecord record; !rest.empty(); record.clear()) {
    const text::CsvParse parse = layout.Parse(rest, &record);
    if (!parse.ok()) break;
    bool has_sum = false;
    for (size_t i = 0; i < std::min(record.size(), layout.width); ++i) {
      const std::optional<double> quantity = QuantityIn(layout.ValueOf(record[i]).value_or(""), spellings[i]);
      if (!quantity) continue;
      has_sum |= columns[i].Equals(*quantity);
      columns[i].sum += *quantity;
      ++columns[i].terms;
    }
    if (has_sum && std::ranges::any_of(record, text::MentionsTotal, &text::CsvField::text)) return rest.substr(0, parse.bytes);
    rest.remove_prefix(parse.bytes);
  }
  return std::nullopt;
}

std::optional<std::string_view> FindFootnotes(std::string_view sample, const text::CsvLayout& layout) {
  std::optional<std::string_view> notes;
  bool has_data = false, follows_gap = false;
  std::string_view rest = sample.substr(layout.data_offset);
  for (text::CsvRecord record; !rest.empty(); record.clear()) {
    const text::CsvParse parse = layout.Parse(rest, &record);
    if (!parse.ok()) return std::nullopt;
    const size_t filled = text::CountFilledFields(record);
    const std::string_view first = filled == 1 ? text::TrimSpaces(record[0].text) : "";
    if (filled > 0 && (first.empty() || text::IsNumberOrDate(first))) {
      has_data |= filled > 1;
      notes.reset();
    } else if (filled > 0 && has_data && follows_gap && !notes) {
      notes = rest;
    }
    follows_gap = filled == 0;
    rest.remove_prefix(parse.bytes);
  }
  return notes;
}

}  // namespace tusk::sql::shell
