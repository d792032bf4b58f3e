#include "ingest/load/csv_form.h"

#include <algorithm>
#include <set>

#include <boost/algorithm/string/predicate.hpp>
#include <boost/algorithm/string/replace.hpp>
#include "common/base/json_text.h"
#include "common/base/try.h"
#include "ingest/load/date_text.h"
#include "sqlgateway/files/sheet.h"

namespace tusk::sql::load {
namespace {

using files::SheetCell;
using files::SheetRow;
using files::Trimmed;
using files::ValueForm;
using Kind = StreamColumn::Kind;
using Table = std::vector<StreamColumn>;

constexpr size_t kMostRowsAboveHeader = 20, kLongestShown = 60;
constexpr std::string_view kExcelsHint = "sep=";
constexpr char kNoSeparator = '\0';

std::string Shown(std::string_view text) { return QuoteJson(text.substr(0, kLongestShown)); }
std::string Unquoted(std::string_view text) { return boost::replace_all_copy(std::string(text), "\"\"", "\""); }

const StreamColumn* ColumnNamed(std::string_view name, const Table& table) {
  auto found = std::ranges::find(table, name, &StreamColumn::name);
  if (found == table.end())
    found = std::ranges::find_if(table, [&](const StreamColumn& one) { return boost::iequals(one.name, name); });
  return found == table.end() ? nullptr : &*found;
}

struct Header {
  char separator = ',';
  size_t end = 0, known = 0;
  std::vector<std::string> names{};
  bool spaced = false;
};

// The row that names most columns. Rows above it are passed over, so they must not be such as could be meant for the table.
Header FindHeader(std::string_view text, char separator, const Table& table) {
  Header best;
  size_t widest_title = 0;
  for (size_t at = 0, rows = 0; at < text.size() && rows <= kMostRowsAboveHeader;) {
    SheetRow row;
    at += files::CutSheetRow(text.substr(at), separator, &row).bytes;
    const size_t filled = files::Filled(row);
    if (filled == 0) continue;
    Header header{separator, at};
    for (const SheetCell& cell : row)
      header.known += ColumnNamed(header.names.emplace_back(Unquoted(Trimmed(cell.text))), table) != nullptr;
    const auto has_blank = [](const SheetCell& cell) { return cell.quoted || cell.blank() || cell.text.starts_with(' '); };
    header.spaced = std::all_of(row.begin() + 1, row.end(), has_blank) &&
                    std::any_of(row.begin() + 1, row.end(), [](const SheetCell& cell) { return !cell.quoted && !cell.blank(); });
    if (header.known > best.known && widest_title < std::max<size_t>(filled, 2)) best = std::move(header);
    widest_title = std::max(widest_title, filled);
    ++rows;
  }
  if (best.names.size() == 1) best.separator = kNoSeparator;
  return best;
}

Result<Header> HeaderOf(std::string_view text, const Table& table, const ReadOptions& options) {
  const size_t behind = kExcelsHint.size() + 1;
  const bool is_told = text.starts_with(kExcelsHint) && text.size() > behind && (text[behind] == '\n' || text[behind] == '\r');
  const size_t begin = is_told ? behind : 0;
  const std::string_view separators = is_told ? text.substr(kExcelsHint.size(), 1) : files::kSeparators;
  Header best;
  if (!options.has_header || !options.columns.empty()) {
    best.names = options.columns;
    for (size_t i = 0; options.columns.empty() && i < table.size(); ++i) best.names.push_back(table[i].name);
    const char agreed = is_told ? separators[0] : files::SeparatorOf(text);
    best.separator = best.names.size() == 1 ? kNoSeparator : agreed != 0 ? agreed : ',';
  } else {
    for (const char separator : separators) {
      if (Header header = FindHeader(text.substr(begin), separator, table); header.known > best.known) best = std::move(header);
    }
    if (best.known == 0)
      return InvalidArgument(
          "none of its first rows names a column of the table; give it a header, or say --no-header or --columns");
  }
  best.end += begin;
  return best;
}

bool IsDateForm(ValueForm form) { return form == ValueForm::kDayFirst || form == ValueForm::kMonthFirst; }

// The form that a value proves; nothing: it reads as well in both, or in none.
std::optional<ValueForm> ProvenForm(Kind kind, std::string_view value) {
  const files::JudgedColumn judged = files::JudgeColumn({value});
  if (judged.other != ValueForm::kAsIs || IsDateForm(judged.form) != (kind == Kind::kDay)) return std::nullopt;
  if (kind == Kind::kDay || judged.form == ValueForm::kCommaNumber) return judged.form;
  return value.find_first_of(".,") != value.npos && files::IsValue(value) ? std::optional(ValueForm::kPointNumber) : std::nullopt;
}

// For each column the forms that its values prove.
std::vector<std::set<ValueForm>> ProvenForms(std::string_view text, const CsvForm& form) {
  std::vector<std::set<ValueForm>> proven(form.columns.size());
  for (SheetRow row; !text.empty(); row.clear()) {
    text.remove_prefix(files::CutSheetRow(text, form.separator, &row).bytes);
    for (size_t i = 0; i < std::min(row.size(), proven.size()); ++i) {
      const Kind kind = form.columns[i].kind;
      if (kind != Kind::kNumber && kind != Kind::kDay) continue;
      if (const auto one = ProvenForm(kind, Trimmed(row[i].text))) proven[i].insert(*one);
    }
  }
  return proven;
}

// A column that proves nothing is as the others of its kind are.
void JudgeForms(std::string_view text, const ReadOptions& options, CsvForm* form) {
  const auto proven = ProvenForms(text, *form);
  std::set<ValueForm> of_all;
  for (const auto& forms : proven) of_all.insert(forms.begin(), forms.end());
  for (size_t i = 0; i < proven.size(); ++i) {
    CsvForm::Column& column = form->columns[i];
    const bool is_day = column.kind == Kind::kDay;
    if (!is_day && column.kind != Kind::kNumber) continue;
    const ValueForm first = is_day ? ValueForm::kDayFirst : ValueForm::kPointNumber;
    const ValueForm second = is_day ? ValueForm::kMonthFirst : ValueForm::kCommaNumber;
    if (const std::string& told = is_day ? options.dates : options.decimal; !told.empty()) {
      column.form = told == "dmy" || told == "point" ? first : second;
    } else if (const auto& forms = proven[i].empty() ? of_all : proven[i]; forms.contains(first) != forms.contains(second)) {
      column.form = forms.contains(first) ? first : second;
    }
  }
}

// Nothing: it may be either.
std::optional<std::string> PlainCell(std::string_view value, const CsvForm::Column& column, char separator) {
  if (column.kind == Kind::kNumber && value.find_first_not_of("0123456789") == value.npos) return std::string(value);
  if (auto date = column.kind == Kind::kDay ? IsoDateOf(value) : std::nullopt) return date;
  if (column.form) return files::PlainValue(value, *column.form);
  const files::JudgedColumn judged = files::JudgeColumn({value});
  const bool is_date = IsDateForm(judged.form);
  if (is_date != (column.kind == Kind::kDay)) return std::string(value);
  if (!judged.unclear) return files::PlainValue(value, judged.form);
  if (is_date) return std::nullopt;
  // 1.234 or 1,234. Spreadsheets put semicolons where the comma stands in numbers, and programs write a point.
  const bool has_comma = value.find(',') != value.npos;
  if (separator == ';') return has_comma ? std::optional(files::PlainValue(value, ValueForm::kCommaNumber)) : std::nullopt;
  return !has_comma ? std::optional(files::PlainValue(value, ValueForm::kPointNumber)) : std::nullopt;
}

Status AppendCell(const CsvForm& form, const CsvForm::Column& column, const SheetCell& cell, std::string* out) {
  const bool is_text = column.kind == Kind::kText;
  const std::string_view value = is_text && (cell.quoted || !form.spaced) ? cell.text : Trimmed(cell.text);
  if (value.empty() && !(is_text && cell.quoted)) {
    *out += "null";
  } else if (is_text || column.kind == Kind::kOther) {
    cell.quoted&& value.find('"') != value.npos ? AppendQuotedJson(Unquoted(value), out) : AppendQuotedJson(value, out);
  } else if (const auto plain = PlainCell(value, column, form.separator)) {
    AppendQuotedJson(*plain, out);
  } else {
    return InvalidArgument(Shown(value) + (column.kind == Kind::kDay
                                               ? " may be day/month or month/day; say --dates dmy or --dates mdy"
                                               : " may have thousands or a fraction; say --decimal point or --decimal comma"));
  }
  return OkStatus();
}

}  // namespace

Result<CsvForm> JudgeCsv(std::string_view text, const Table& table, const ReadOptions& options) {
  TUSK_ASSIGN(Header header, HeaderOf(text, table, options));
  while (!header.names.empty() && header.names.back().empty()) header.names.pop_back();
  CsvForm form{header.separator, header.end, {}, header.spaced, options.ignores_unknown_fields};
  std::set<const StreamColumn*> taken;
  for (const std::string& name : header.names) {
    const StreamColumn* const column = ColumnNamed(name, table);
    if (column == nullptr && !name.empty() && !options.ignores_unknown_fields)
      return InvalidArgument("the table has no column " + Shown(name) + "; add it, or say --ignore-unknown-fields");
    if (column != nullptr && !taken.insert(column).second)
      return InvalidArgument("it has the column " + Shown(name) + " twice; rename one");
    form.columns.push_back(column == nullptr ? CsvForm::Column{} : CsvForm::Column{QuoteJson(column->name) + ":", column->kind});
  }
  JudgeForms(text.substr(header.end), options, &form);
  return form;
}

Status AppendAsJson(const CsvForm& form, const SheetRow& row, std::string* out) {
  size_t width = row.size();
  while (width > form.columns.size() && Trimmed(row[width - 1].text).empty()) --width;
  if (width != form.columns.size())
    return InvalidArgument("the row has " + std::to_string(width) + " fields for " + std::to_string(form.columns.size()) +
                           " columns");
  *out += '{';
  for (size_t i = 0; i < width; ++i) {
    const CsvForm::Column& column = form.columns[i];
    if (column.key.empty()) {
      if (form.ignores_unknown_fields || Trimmed(row[i].text).empty()) continue;
      return InvalidArgument("the field " + Shown(row[i].text) +
                             " has no name in the header; give it one, or say --ignore-unknown-fields");
    }
    if (out->back() != '{') *out += ',';
    *out += column.key;
    TUSK_TRY(AppendCell(form, column, row[i], out));
  }
  *out += '}';
  return OkStatus();
}

}  // namespace tusk::sql::load
