#include "sqlgateway/files/sheet.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "common/base/try.h"
#include "sqlgateway/files/sheet_row.h"
#include "sqlgateway/files/sheet_values.h"

namespace tusk::sql::files {
namespace {

constexpr size_t kRowsToJudge = 200, kMostTitles = 20;

struct Sheet {
  std::vector<SheetRow> rows;
  bool mixed_ends = false;     // of lines
  bool spaces_before = false;  // a blank stands between a separator and a quote
};

// Nothing: a quote is not closed, or goes on behind it.
std::optional<Sheet> Cut(std::string_view text, char separator, size_t most_rows) {
  Sheet sheet;
  bool ends[3] = {};  // LF, CR LF, CR
  size_t at = 0;
  while (at < text.size() && sheet.rows.size() < most_rows) {
    const CutRow cut = CutSheetRow(text.substr(at), separator, &sheet.rows.emplace_back());
    if (cut.end == CutRow::End::kInQuotes || cut.end == CutRow::End::kBehindQuote) return std::nullopt;
    if (cut.end != CutRow::End::kNone) ends[static_cast<size_t>(cut.end)] = true;
    sheet.spaces_before = sheet.spaces_before || cut.spaces_before;
    at += cut.bytes;
  }
  sheet.mixed_ends = ends[0] + ends[1] + ends[2] > 1;
  return sheet;
}

// How many columns most rows have, and how many rows that are.
std::pair<size_t, size_t> WidthOf(const std::vector<SheetRow>& rows) {
  std::map<size_t, size_t> counts;
  for (const SheetRow& row : rows) counts[row.size()] += IsBlank(row) ? 0 : 1;
  const auto most = std::ranges::max_element(counts, {}, [](const auto& each) { return each.second; });
  if (most == counts.end()) return {0, 0};
  return {most->first, most->second};
}

std::vector<std::string_view> ValuesOf(const std::vector<SheetRow>& rows, size_t first_row, size_t column) {
  std::vector<std::string_view> values;
  for (size_t row = first_row; row < rows.size(); ++row) {
    if (column >= rows[row].size()) continue;
    const std::string_view value = Trimmed(rows[row][column].text);
    if (!value.empty()) values.push_back(value);
  }
  return values;
}

// Names without a number or date among them, above a column that has nothing else.
bool IsHeader(const std::vector<SheetRow>& rows, size_t at) {
  const SheetRow& names = rows[at];
  bool has_values = false;
  size_t width = names.size();
  while (width > 0 && Trimmed(names[width - 1].text).empty()) --width;
  for (size_t column = 0; column < width; ++column) {
    const std::string_view name = Trimmed(names[column].text);
    if (name.empty() || IsValue(name)) return false;
    if (has_values) continue;
    const std::vector<std::string_view> values = ValuesOf(rows, at + 1, column);
    has_values = !values.empty() && std::ranges::all_of(values, IsValue);
  }
  return width > 1 && has_values;
}

// Titles above the header have one cell that says something.
size_t TitlesOf(const std::vector<SheetRow>& rows) {
  size_t titles = 0;
  while (titles < std::min(rows.size(), kMostTitles) && Filled(rows[titles]) <= 1) ++titles;
  return titles > 0 && titles < rows.size() && IsHeader(rows, titles) ? titles : 0;
}

std::string Described(const Sheet& sheet, size_t first_row, size_t column, size_t value, std::string_view text, const char* kind,
                      const char* way, const char* option) {
  // Which row it stands in, and so which line of the file.
  size_t row = first_row;
  for (size_t seen = 0; row < sheet.rows.size(); ++row) {
    const bool has_value = column < sheet.rows[row].size() && !Trimmed(sheet.rows[row][column].text).empty();
    if (has_value && seen++ == value) break;
  }
  const std::string_view cell = sheet.rows[row][column].text;
  const auto line = 1 + std::count(text.data(), cell.data(), '\n');
  return "line " + std::to_string(line) + " has the " + kind + " " + std::string(Trimmed(cell)) + ", which may be " + way +
         "; make it a table with " + option + " (CREATE TABLE t () WITH (format = csv, " + option + ", location = ...))";
}

// The form of each column, where need be with the help of the others.
Result<std::vector<ValueForm>> FormsOf(const Sheet& sheet, size_t first_row, size_t width, char separator,
                                       std::string_view text) {
  std::vector<JudgedColumn> columns;
  for (size_t column = 0; column < width; ++column) columns.push_back(JudgeColumn(ValuesOf(sheet.rows, first_row, column)));
  const auto is_sure = [&columns](ValueForm form) {
    return std::ranges::any_of(columns, [form](const JudgedColumn& column) { return column.form == form && !column.unclear; });
  };
  std::vector<ValueForm> forms;
  for (size_t i = 0; i < width; ++i) {
    const JudgedColumn& column = columns[i];
    forms.push_back(column.form);
    if (!column.unclear || is_sure(column.form)) continue;
    if (is_sure(column.other)) {
      forms.back() = column.other;
    } else if (column.other == ValueForm::kMonthFirst) {
      return InvalidArgument(
          Described(sheet, first_row, i, *column.unclear, text, "date", "day/month or month/day", "dateformat = '%d/%m/%Y'"));
    } else if (column.form == ValueForm::kPointNumber && separator == ';') {
      forms.back() = column.other;  // spreadsheets put semicolons where the comma stands in numbers
    } else if (column.form == ValueForm::kPointNumber && separator != ',') {
      return InvalidArgument(
          Described(sheet, first_row, i, *column.unclear, text, "number", "thousands or a fraction", "decimal_separator = ','"));
    }
  }
  return forms;
}

void AppendCell(const SheetCell& cell, std::string* out) {
  const std::string_view value = cell.text;
  if (cell.quoted) {
    *out += '"';
    *out += value;
    *out += '"';
    return;
  }
  if (value.find_first_of(",\"") == value.npos) return void(*out += value);
  *out += '"';
  for (const char c : value) out->append(c == '"' ? 2 : 1, c);
  *out += '"';
}

}  // namespace

char SeparatorOf(std::string_view text) {
  char best = 0;
  std::pair<size_t, size_t> agreed;  // rows, columns
  for (const char separator : kSeparators) {
    const auto sheet = Cut(text, separator, kRowsToJudge);
    if (!sheet) continue;
    const auto [width, rows] = WidthOf(sheet->rows);
    const auto filled =
        static_cast<size_t>(std::ranges::count_if(sheet->rows, [](const SheetRow& row) { return !IsBlank(row); }));
    if (width < 2 || rows * 2 <= filled || std::pair(rows, width) <= agreed) continue;
    best = separator;
    agreed = {rows, width};
  }
  return best;
}

Result<std::optional<std::string>> CleanSheet(std::string_view text) {
  constexpr std::string_view kTold = "sep=";
  const std::string_view whole = text;
  const bool is_told = text.size() > kTold.size() + 1 && text.starts_with(kTold) &&
                       (text[kTold.size() + 1] == '\n' || text[kTold.size() + 1] == '\r');
  const char separator = is_told ? text[kTold.size()] : SeparatorOf(text);
  if (is_told) text.remove_prefix(std::min(text.find('\n'), text.size() - 1) + 1);
  if (separator == 0) return std::optional<std::string>();
  auto sheet = Cut(text, separator, SIZE_MAX);
  if (!sheet) return std::optional<std::string>();
  std::vector<SheetRow>& rows = sheet->rows;
  bool changed = is_told || separator != ',' || sheet->mixed_ends || sheet->spaces_before;

  changed =
      std::erase_if(rows, [](const SheetRow& row) { return IsBlank(row) && (row.size() > 1 || !row[0].text.empty()); }) > 0 ||
      changed;
  std::erase_if(rows, IsBlank);
  const size_t titles = TitlesOf(rows);
  rows.erase(rows.begin(), rows.begin() + static_cast<std::ptrdiff_t>(titles));
  changed = changed || titles > 0;
  if (rows.empty()) return std::optional<std::string>();
  const bool has_header = IsHeader(rows, 0);
  size_t width = WidthOf(rows).first;
  if (has_header) {
    const auto is_empty = [&](size_t column) { return ValuesOf(rows, 0, column).empty(); };
    while (width > 1 && is_empty(width - 1)) --width;
    const bool spaced = std::ranges::all_of(rows[0].begin() + 1, rows[0].end(),
                                            [](const SheetCell& cell) { return cell.quoted || cell.text.starts_with(' '); });
    for (SheetRow& row : rows) {
      while (row.size() > width && row.back().blank()) row.pop_back(), changed = true;
      for (SheetCell& cell : row) {
        if (spaced && !cell.quoted) cell.text = Trimmed(cell.text), changed = true;
      }
    }
  }
  const size_t first_row = has_header ? 1 : 0;
  TUSK_ASSIGN(const std::vector<ValueForm> forms, FormsOf(*sheet, first_row, width, separator, whole));
  changed = changed || std::ranges::any_of(forms, [](ValueForm form) { return form != ValueForm::kAsIs; });
  if (!changed) return std::optional<std::string>();

  std::string clean;
  clean.reserve(text.size() + text.size() / 8);
  for (size_t row = 0; row < rows.size(); ++row) {
    for (size_t column = 0; column < rows[row].size(); ++column) {
      if (column > 0) clean += ',';
      const SheetCell& cell = rows[row][column];
      const bool is_other =
          row >= first_row && column < width && forms[column] != ValueForm::kAsIs && !Trimmed(cell.text).empty();
      if (is_other) {
        clean += PlainValue(Trimmed(cell.text), forms[column]);
      } else {
        AppendCell(cell, &clean);
      }
    }
    clean += '\n';
  }
  return std::optional(std::move(clean));
}

}  // namespace tusk::sql::files
