#include "sqlgateway/tools/shell/load_headings.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <span>
#include <string>
#include <utility>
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

struct QuantityRow {
  std::string_view text;
  std::vector<std::optional<double>> quantities{};
  bool mentions_total = false;
  // The row has neither a word nor a date.
  bool is_bare = true;
};

// Returns the rows that have a number.
std::vector<QuantityRow> QuantityRowsOf(std::string_view sample, const text::CsvLayout& layout, text::Spelling stated) {
  const auto spellings = text::DetectSpellings(sample, layout, std::vector<std::optional<text::ValueKind>>(layout.width), stated);
  std::vector<QuantityRow> rows;
  std::string_view rest = sample.substr(layout.data_offset);
  for (text::CsvRecord record; !rest.empty(); record.clear()) {
    const text::CsvParse parse = layout.Parse(rest, &record);
    if (!parse.ok()) break;
    QuantityRow row{rest.substr(0, parse.bytes)};
    rest.remove_prefix(parse.bytes);
    row.quantities.resize(std::min(record.size(), layout.width));
    for (size_t i = 0; i < row.quantities.size(); ++i) {
      const std::string_view value = text::TrimSpaces(layout.ValueOf(record[i]).value_or(""));
      row.quantities[i] = QuantityIn(value, spellings[i]);
      if (row.quantities[i] || value.empty()) continue;
      row.is_bare = false;
      row.mentions_total |= text::MentionsTotal(value);
    }
    if (std::ranges::any_of(row.quantities, &std::optional<double>::has_value)) rows.push_back(std::move(row));
  }
  return rows;
}

ColumnSum SumOfColumn(std::span<const QuantityRow> rows, size_t column) {
  ColumnSum sum;
  for (const QuantityRow& row : rows) {
    if (column >= row.quantities.size() || row.quantities[column].value_or(0) == 0) continue;
    sum.sum += *row.quantities[column];
    ++sum.terms;
  }
  return sum;
}

// Such a text begins with the mark of a footnote or with a label such as "Source:", or it is a sentence.
bool IsWordedAsNote(std::string_view text) {
  constexpr std::string_view kStarts[] = {"*", "†", "‡", "¹", "©", "(1)", "[1]", "1)"};
  if (std::ranges::any_of(kStarts, [text](std::string_view start) { return text.starts_with(start); })) return true;
  const auto spaces = std::ranges::count(text, ' ');
  return text.find(": ") != text.npos || text.ends_with(':') || spaces >= 5 || (spaces >= 2 && text.ends_with('.'));
}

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
  std::vector<ColumnSum> columns(layout.width);
  for (const QuantityRow& row : QuantityRowsOf(sample, layout, stated)) {
    for (size_t i = 0; i < row.quantities.size(); ++i) {
      if (!row.quantities[i]) continue;
      if (row.mentions_total && columns[i].Equals(*row.quantities[i])) return row.text;
      columns[i].sum += *row.quantities[i];
      ++columns[i].terms;
    }
  }
  return std::nullopt;
}

std::optional<std::string_view> FindLeadingTotals(std::string_view text, const text::CsvLayout& layout, text::Spelling stated) {
  const std::vector<QuantityRow> rows = QuantityRowsOf(text, layout, stated);
  if (rows.empty() || !rows[0].mentions_total) return std::nullopt;
  for (size_t i = 0; i < rows[0].quantities.size(); ++i) {
    if (SumOfColumn(std::span(rows).subspan(1), i).Equals(rows[0].quantities[i].value_or(0))) return rows[0].text;
  }
  return std::nullopt;
}

std::optional<std::string_view> FindTrailingSums(std::string_view text, const text::CsvLayout& layout, text::Spelling stated) {
  const std::vector<QuantityRow> rows = QuantityRowsOf(text, layout, stated);
  if (rows.empty()) return std::nullopt;
  const QuantityRow& last = rows.back();
  const auto above = std::span(rows).first(rows.size() - 1);
  size_t sums = 0, others = 0, most_terms = 0;
  double largest = 0;
  for (size_t i = 0; i < last.quantities.size(); ++i) {
    const double total = last.quantities[i].value_or(0);
    if (total == 0) continue;
    const ColumnSum column = SumOfColumn(above, i);
    // Without a label, only the error of floating point is allowed.
    if (column.terms < 2 || std::abs(total - column.sum) > std::abs(total) * 1e-11) {
      ++others;
      continue;
    }
    ++sums;
    most_terms = std::max(most_terms, column.terms);
    largest = std::max(largest, std::abs(total));
  }
  // The other numbers may be averages, but then the row more likely continues a column of ids.
  if (sums == 0 || sums <= others) return std::nullopt;
  // Few or small numbers add up by chance, as 1, 2, 3 and 10, 20, 30 do. A missing label or a second sum makes up for that.
  const bool lacks_label = last.is_bare && std::ranges::none_of(above, &QuantityRow::is_bare);
  const size_t evidence = most_terms + (sums - 1) + (lacks_label ? 2 : 0) + (largest >= 100 ? 1 : 0);
  return evidence >= 4 && (largest >= 10 || lacks_label) ? std::optional(last.text) : std::nullopt;
}

std::optional<std::string_view> FindFootnotes(std::string_view sample, const text::CsvLayout& layout) {
  std::optional<std::string_view> notes;
  bool has_data = false, follows_gap = false;
  size_t data_rows = 0, worded_data_rows = 0;
  std::string_view rest = sample.substr(layout.data_offset);
  for (text::CsvRecord record; !rest.empty(); record.clear()) {
    const text::CsvParse parse = layout.Parse(rest, &record);
    if (!parse.ok()) return std::nullopt;
    const size_t filled = text::CountFilledFields(record);
    const std::string_view first = filled > 0 ? text::TrimSpaces(record[0].text) : "";
    if (filled > 1 || (filled == 1 && (first.empty() || text::IsNumberOrDate(first)))) {
      has_data |= filled > 1;
      ++data_rows;
      worded_data_rows += IsWordedAsNote(first);
      notes.reset();
    } else if (filled == 1 && has_data && !notes) {
      // A column of titles or questions has such texts in its data too.
      if (follows_gap || (IsWordedAsNote(first) && worded_data_rows * 4 < data_rows)) notes = rest;
    }
    follows_gap = filled == 0;
    rest.remove_prefix(parse.bytes);
  }
  return notes;
}

}  // namespace tusk::sql::shell
