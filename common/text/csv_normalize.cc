#include "common/text/csv_normalize.h"

#include <algorithm>
#include <span>
#include <utility>
#include <vector>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/csv_dialect.h"
#include "common/text/csv_header.h"
#include "common/text/date.h"
#include "common/text/value_format.h"

namespace tusk::text {
namespace {

struct CsvTable {
  std::vector<CsvRecord> records;
  size_t width = 0;
  bool has_header = false;
  // The layout differs from that of plain CSV.
  bool changed = false;

  std::span<const CsvRecord> data() const { return std::span(records).subspan(has_header ? 1 : 0); }
};

// Leaves out blank records. Returns nullopt if a record is malformed.
std::optional<CsvTable> ParseTable(std::string_view text, CsvDialect dialect) {
  CsvTable table;
  std::optional<CsvEnd> line_ending;
  while (!text.empty()) {
    CsvRecord& record = table.records.emplace_back();
    const CsvParse parse = ParseCsvRecord(text, dialect, &record);
    if (!parse.ok()) return std::nullopt;
    text.remove_prefix(parse.bytes);
    if (!line_ending) line_ending = parse.end;
    if (parse.has_space_before_quote || (parse.end != CsvEnd::kEndOfText && parse.end != *line_ending)) table.changed = true;
    if (IsBlankRecord(record)) {
      if (record.size() > 1 || !record[0].text.empty()) table.changed = true;
      table.records.pop_back();
    }
  }
  return table;
}

// Removes trailing delimiters, and the spaces around fields if the header has one after each delimiter.
void RemovePadding(CsvTable* table) {
  while (table->width > 1 && ColumnValues(table->records, table->width - 1).empty()) --table->width;
  const bool spaced = std::ranges::all_of(std::span(table->records[0]).subspan(1),
                                          [](const CsvField& field) { return field.quoted || field.text.starts_with(' '); });
  for (CsvRecord& record : table->records) {
    while (record.size() > table->width && record.back().IsMissing()) {
      record.pop_back();
      table->changed = true;
    }
    for (CsvField& field : record) {
      if (!spaced || field.quoted) continue;
      field.text = TrimSpaces(field.text);
      table->changed = true;
    }
  }
}

// Chooses the format of each column. The other columns decide for one that is ambiguous.
Result<std::vector<ValueFormat>> ChooseFormats(const CsvTable& table, char delimiter, std::string_view text,
                                               const OptionAdvice& advice, std::span<const size_t> text_columns) {
  const auto ambiguous = [&](std::string_view value, const char* kind, const char* readings, std::string_view option) {
    const auto line = 1 + std::count(text.data(), value.data(), '\n');
    return InvalidArgument("line " + std::to_string(line) + " has the " + kind + " " + std::string(value) + ", which may be " +
                           readings + "; " + advice(option));
  };
  // A text column is never rewritten, but it still shows how the other columns of its file are written.
  const auto is_text = [&text_columns](size_t column) { return std::ranges::count(text_columns, column) > 0; };
  std::vector<SniffedColumn> columns;
  for (size_t i = 0; i < table.width; ++i) {
    const std::vector<std::string_view> values = ColumnValues(table.data(), i);
    if (!is_text(i) && !values.empty() && std::ranges::all_of(values, HasAmbiguousYear)) {
      const char mark = values[0][2];
      return ambiguous(values[0], "date", "written with the year first or last",
                       std::string("dateformat = '%d") + mark + "%m" + mark + "%y'");
    }
    columns.push_back(SniffColumn(values));
  }
  const auto is_certain = [&columns](ValueFormat format) {
    return std::ranges::any_of(
        columns, [format](const SniffedColumn& c) { return c.format == format && c.alternative == ValueFormat::kVerbatim; });
  };
  const auto is_proven = [&columns](char separator) {
    return std::ranges::count(columns, separator, &SniffedColumn::proven_decimal_separator) > 0;
  };
  const bool has_only_decimal_commas = is_proven(',') && !is_proven('.');

  std::vector<ValueFormat> formats;
  for (size_t i = 0; i < table.width; ++i) {
    const SniffedColumn& column = columns[i];
    ValueFormat& format = formats.emplace_back(is_text(i) ? ValueFormat::kVerbatim : column.format);
    if (is_text(i) || !column.ambiguous_value) continue;
    const auto value = [&] { return ColumnValues(table.data(), i)[*column.ambiguous_value]; };
    // 1.500 is what programs write for one and a half, so only a decimal comma elsewhere in the file puts it in doubt.
    const bool is_plain = format == ValueFormat::kVerbatim;
    if (is_plain ? !has_only_decimal_commas : is_certain(format)) continue;
    // Spreadsheets use semicolons in the locales that have a decimal comma.
    if ((!is_plain && is_certain(column.alternative)) || (!IsDateFormat(format) && delimiter == ';')) {
      format = column.alternative;
    } else if (IsDateFormat(format)) {
      return ambiguous(value(), "date", "day/month or month/day", "dateformat = '%d/%m/%Y'");
    } else if (is_plain || delimiter != ',') {
      return ambiguous(value(), "number", "thousands or a fraction", "decimal_separator = ','");
    }
  }
  return formats;
}

void AppendCsvField(const CsvField& field, std::string* out) {
  if (field.quoted) {
    out->append(1, '"').append(field.text).append(1, '"');
  } else if (field.text.find_first_of(",\"") == field.text.npos) {
    *out += field.text;
  } else {
    *out += '"';
    for (const char c : field.text) out->append(c == '"' ? 2 : 1, c);
    *out += '"';
  }
}

void AppendCsvRecord(const CsvRecord& record, std::span<const ValueFormat> formats, std::string* out) {
  for (size_t i = 0; i < record.size(); ++i) {
    if (i > 0) *out += ',';
    if (i < formats.size() && formats[i] != ValueFormat::kVerbatim && !TrimSpaces(record[i].text).empty()) {
      *out += NormalizeValue(TrimSpaces(record[i].text), formats[i]);
    } else {
      AppendCsvField(record[i], out);
    }
  }
  *out += '\n';
}

}  // namespace

Result<std::optional<std::string>> NormalizeCsv(std::string_view text, const OptionAdvice& advice,
                                                std::span<const size_t> text_columns) {
  const auto sniffed = SniffCsv(text);
  if (!sniffed) return std::optional<std::string>();
  auto table = ParseTable(text.substr(sniffed->sep_line_bytes), sniffed->dialect);
  if (!table || table->records.empty()) return std::optional<std::string>();

  const std::optional<size_t> header = FindHeaderByValues(table->records);
  const size_t titles = header.value_or(0);
  table->records.erase(table->records.begin(), table->records.begin() + static_cast<std::ptrdiff_t>(titles));
  table->has_header = header.has_value();
  table->width = MostCommonWidth(table->records).fields;
  if (table->has_header) RemovePadding(&*table);

  TUSK_ASSIGN(const std::vector<ValueFormat> formats,
              ChooseFormats(*table, sniffed->dialect.delimiter, text, advice, text_columns));
  const bool changed = table->changed || titles > 0 || sniffed->sep_line_bytes > 0 || sniffed->dialect.delimiter != ',' ||
                       std::ranges::any_of(formats, [](ValueFormat format) { return format != ValueFormat::kVerbatim; });
  if (!changed) return std::optional<std::string>();

  std::string plain;
  plain.reserve(text.size() + text.size() / 8);
  if (table->has_header) AppendCsvRecord(table->records[0], {}, &plain);
  for (const CsvRecord& record : table->data()) AppendCsvRecord(record, formats, &plain);
  return std::optional(std::move(plain));
}

}  // namespace tusk::text
