#include "ingest/load/csv_mapping.h"

#include <algorithm>
#include <set>

#include "common/base/json_text.h"
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/csv_dialect.h"
#include "common/text/csv_header.h"
#include "common/text/date.h"

namespace tusk::sql::load {
namespace {

using text::CsvField;
using text::CsvRecord;
using text::TrimSpaces;
using text::ValueFormat;
using Kind = StreamColumn::Kind;
using Table = std::vector<StreamColumn>;

constexpr size_t kLongestShown = 60;
constexpr char kNoDelimiter = '\0';

std::string Shown(std::string_view text) { return QuoteJson(text.substr(0, kLongestShown)); }

const StreamColumn* ColumnNamed(std::string_view name, const Table& table) {
  auto found = std::ranges::find(table, name, &StreamColumn::name);
  if (found == table.end())
    found = std::ranges::find_if(table, [&](const StreamColumn& one) { return text::EqualsIgnoreCase(one.name, name); });
  return found == table.end() ? nullptr : &*found;
}

Result<text::CsvHeader> HeaderOf(std::string_view sample, const Table& table, const ReadOptions& options) {
  text::CsvHeader header;
  if (options.has_header && options.columns.empty()) {
    auto found = text::FindHeaderByNames(sample, [&table](std::string_view name) { return ColumnNamed(name, table) != nullptr; });
    if (!found)
      return InvalidArgument(
          "none of its first rows names a column of the table; give it a header, or say --no-header or --columns");
    header = std::move(*found);
  } else {
    const text::SniffedCsv sniffed = text::SniffCsv(sample).value_or(text::SniffedCsv{});
    header = {sniffed.dialect, sniffed.sep_line_bytes, options.columns};
    for (size_t i = 0; options.columns.empty() && i < table.size(); ++i) header.names.push_back(table[i].name);
  }
  if (header.names.size() == 1) header.dialect.delimiter = kNoDelimiter;
  return header;
}

// Returns the format that a value proves, or nullopt if it fits both formats of its kind or neither.
std::optional<ValueFormat> ProvenFormat(Kind kind, std::string_view value) {
  const text::SniffedColumn sniffed = text::SniffValue(value);
  if (sniffed.alternative != ValueFormat::kVerbatim || text::IsDateFormat(sniffed.format) != (kind == Kind::kDay))
    return std::nullopt;
  if (kind == Kind::kDay || sniffed.format == ValueFormat::kDecimalComma) return sniffed.format;
  return value.find_first_of(".,") != value.npos && text::IsNumberOrDate(value) ? std::optional(ValueFormat::kDecimalPoint)
                                                                                : std::nullopt;
}

// Returns for each column the formats that its values prove.
std::vector<std::set<ValueFormat>> ProvenFormats(std::string_view text, const CsvMapping& mapping) {
  std::vector<std::set<ValueFormat>> proven(mapping.columns.size());
  for (CsvRecord row; !text.empty(); row.clear()) {
    text.remove_prefix(text::ParseCsvRecord(text, mapping.dialect, &row).bytes);
    for (size_t i = 0; i < std::min(row.size(), proven.size()); ++i) {
      const Kind kind = mapping.columns[i].kind;
      if (kind != Kind::kNumber && kind != Kind::kDay) continue;
      if (const auto one = ProvenFormat(kind, TrimSpaces(row[i].text))) proven[i].insert(*one);
    }
  }
  return proven;
}

// A column that proves no format takes the one that the other columns of its kind prove.
void ChooseFormats(std::string_view text, const ReadOptions& options, CsvMapping* mapping) {
  const auto proven = ProvenFormats(text, *mapping);
  std::set<ValueFormat> of_all;
  for (const auto& formats : proven) of_all.insert(formats.begin(), formats.end());
  for (size_t i = 0; i < proven.size(); ++i) {
    CsvMapping::Column& column = mapping->columns[i];
    const bool is_day = column.kind == Kind::kDay;
    if (!is_day && column.kind != Kind::kNumber) continue;
    const ValueFormat first = is_day ? ValueFormat::kDayFirst : ValueFormat::kDecimalPoint;
    const ValueFormat second = is_day ? ValueFormat::kMonthFirst : ValueFormat::kDecimalComma;
    if (const std::string& told = is_day ? options.dates : options.decimal; !told.empty()) {
      column.format = told == "dmy" || told == "point" ? first : second;
    } else if (const auto& formats = proven[i].empty() ? of_all : proven[i];
               formats.contains(first) != formats.contains(second)) {
      column.format = formats.contains(first) ? first : second;
    }
  }
}

// Returns nullopt if the value is ambiguous.
std::optional<std::string> PlainCell(std::string_view value, const CsvMapping::Column& column, char separator) {
  if (column.kind == Kind::kNumber && value.find_first_not_of("0123456789") == value.npos) return std::string(value);
  if (auto date = column.kind == Kind::kDay ? text::NormalizeUnambiguousDate(value) : std::nullopt) return date;
  if (column.format) return text::NormalizeValue(value, *column.format);
  const text::SniffedColumn sniffed = text::SniffValue(value);
  const bool is_date = text::IsDateFormat(sniffed.format);
  if (is_date != (column.kind == Kind::kDay)) return std::string(value);
  if (!sniffed.ambiguous_value) return text::NormalizeValue(value, sniffed.format);
  if (is_date) return std::nullopt;
  // 1.234 or 1,234. Spreadsheets put semicolons where the comma stands in numbers, and programs write a point.
  const bool has_comma = value.find(',') != value.npos;
  if (separator == ';') return has_comma ? std::optional(text::NormalizeValue(value, ValueFormat::kDecimalComma)) : std::nullopt;
  return !has_comma ? std::optional(text::NormalizeValue(value, ValueFormat::kDecimalPoint)) : std::nullopt;
}

Status AppendCell(const CsvMapping& mapping, const CsvMapping::Column& column, const CsvField& cell, std::string* out) {
  const bool is_text = column.kind == Kind::kText;
  const std::string_view value = is_text && (cell.quoted || !mapping.spaced) ? cell.text : TrimSpaces(cell.text);
  if (value.empty() && !(is_text && cell.quoted)) {
    *out += "null";
  } else if (is_text || column.kind == Kind::kOther) {
    const bool has_quotes = cell.quoted && value.find('"') != value.npos;
    has_quotes ? AppendQuotedJson(CsvField{value, true}.Unescaped(), out) : AppendQuotedJson(value, out);
  } else if (const auto plain = PlainCell(value, column, mapping.dialect.delimiter)) {
    AppendQuotedJson(*plain, out);
  } else {
    return InvalidArgument(Shown(value) + (column.kind == Kind::kDay
                                               ? " may be day/month or month/day; say --dates dmy or --dates mdy"
                                               : " may have thousands or a fraction; say --decimal point or --decimal comma"));
  }
  return OkStatus();
}

}  // namespace

Result<CsvMapping> MapCsvToTable(std::string_view text, const Table& table, const ReadOptions& options) {
  TUSK_ASSIGN(text::CsvHeader header, HeaderOf(text, table, options));
  while (!header.names.empty() && header.names.back().empty()) header.names.pop_back();
  CsvMapping mapping{header.dialect, header.end, {}, header.has_space_after_delimiter, options.ignores_unknown_fields};
  std::set<const StreamColumn*> taken;
  for (const std::string& name : header.names) {
    const StreamColumn* const column = ColumnNamed(name, table);
    if (column == nullptr && !name.empty() && !options.ignores_unknown_fields)
      return InvalidArgument("the table has no column " + Shown(name) + "; add it, or say --ignore-unknown-fields");
    if (column != nullptr && !taken.insert(column).second)
      return InvalidArgument("it has the column " + Shown(name) + " twice; rename one");
    mapping.columns.push_back(column == nullptr ? CsvMapping::Column{}
                                                : CsvMapping::Column{QuoteJson(column->name) + ":", column->kind});
  }
  ChooseFormats(text.substr(header.end), options, &mapping);
  return mapping;
}

Status AppendAsJson(const CsvMapping& mapping, const CsvRecord& row, std::string* out) {
  size_t width = row.size();
  while (width > mapping.columns.size() && TrimSpaces(row[width - 1].text).empty()) --width;
  if (width != mapping.columns.size())
    return InvalidArgument("the row has " + std::to_string(width) + " fields for " + std::to_string(mapping.columns.size()) +
                           " columns");
  *out += '{';
  for (size_t i = 0; i < width; ++i) {
    const CsvMapping::Column& column = mapping.columns[i];
    if (column.key.empty()) {
      if (mapping.ignores_unknown_fields || TrimSpaces(row[i].text).empty()) continue;
      return InvalidArgument("the field " + Shown(row[i].text) +
                             " has no name in the header; give it one, or say --ignore-unknown-fields");
    }
    if (out->back() != '{') *out += ',';
    *out += column.key;
    TUSK_TRY(AppendCell(mapping, column, row[i], out));
  }
  *out += '}';
  return OkStatus();
}

}  // namespace tusk::sql::load
