#include "common/text/csv_layout.h"

#include <algorithm>
#include <set>
#include <utility>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/csv_dialect.h"
#include "common/text/csv_report.h"

namespace tusk::text {
namespace {

constexpr size_t kMaxTitleRecords = 20, kLayoutRecords = 200;

// The first records of a sample, without blank ones.
struct HeadRecords {
  std::vector<CsvRecord> records;
  // For each record, the offset in the sample at which it ends.
  std::vector<size_t> ends;
  // The record after the last one is malformed.
  std::optional<CsvParse> failure;
};

HeadRecords ParseHead(std::string_view sample, const CsvLayout& layout) {
  HeadRecords head;
  for (size_t at = layout.data_offset; at < sample.size() && head.records.size() < kLayoutRecords;) {
    CsvRecord record;
    const CsvParse parse = layout.Parse(sample.substr(at), &record);
    if (!parse.ok()) {
      head.failure = parse;
      break;
    }
    at += parse.bytes;
    if (CountFilledFields(record) == 0) continue;
    head.records.push_back(std::move(record));
    head.ends.push_back(at);
  }
  return head;
}

size_t LineBytes(std::string_view text) {
  const size_t end = text.find_first_of("\r\n");
  return end == text.npos ? text.size() : end + (text.substr(end, 2) == "\r\n" ? 2 : 1);
}

bool HasTextAfterQuote(std::string_view text, const CsvDialect& dialect) {
  for (CsvRecord record; !text.empty(); record.clear()) {
    const CsvParse parse = ParseCsvRecord(text, dialect, &record);
    if (parse.end == CsvEnd::kTextAfterQuote) return true;
    text.remove_prefix(parse.bytes);
  }
  return false;
}

bool HasValues(const CsvRecord& record) {
  return std::ranges::any_of(record, [](const CsvField& field) { return IsNumberOrDate(TrimSpaces(field.text)); });
}

// Whether the word commonly stands in a column of numbers or dates, in place of a value.
bool IsPlaceholder(std::string_view word) {
  constexpr std::string_view kPlaceholders[] = {"na",  "n/a", "#n/a", "<na>", "nan", "nat", "null", "none",     "nil",
                                                "\\N", "-",   "--",   "?",    ".",   "inf", "-inf", "infinity", "-infinity"};
  return std::ranges::any_of(kPlaceholders, [word](std::string_view known) { return EqualsIgnoreCase(word, known); });
}

// Returns the words of the first record below which all records have numbers or dates.
std::vector<std::string_view> WordsAboveValues(std::span<const CsvRecord> records, const CsvLayout& layout) {
  std::vector<std::string_view> words;
  for (size_t column = 0; column < records[0].size(); ++column) {
    size_t filled = 0, typed = 0;
    for (const CsvRecord& record : records.subspan(1)) {
      const std::string_view value = column < record.size() ? TrimSpaces(layout.ValueOf(record[column]).value_or("")) : "";
      filled += !value.empty();
      typed += IsNumberOrDate(value);
    }
    const std::string_view label = TrimSpaces(layout.ValueOf(records[0][column]).value_or(""));
    if (filled > 0 && typed == filled && !label.empty() && !IsNumberOrDate(label)) words.push_back(label);
  }
  return words;
}

size_t CountLabeledColumns(std::span<const CsvRecord> records, const CsvLayout& layout) {
  const std::vector<std::string_view> words = WordsAboveValues(records, layout);
  return words.size() - static_cast<size_t>(std::ranges::count_if(words, IsPlaceholder));
}

struct NamedHeader {
  size_t index = 0, matches = 0;
};

// Finds the record that names the most declared columns. Records above it must be too narrow to be data.
NamedHeader FindHeaderByNames(const HeadRecords& head, const CsvLayout& layout, std::span<const DeclaredColumn> declared,
                              size_t max_titles) {
  NamedHeader best;
  size_t widest_title = 0;
  for (size_t i = 0; i < std::min(head.records.size(), max_titles + 1); ++i) {
    const CsvRecord& record = head.records[i];
    const auto matches = static_cast<size_t>(std::ranges::count_if(record, [&](const CsvField& field) {
      return FindDeclaredColumn(declared, TrimSpaces(field.Unescaped(layout.dialect))).has_value();
    }));
    const size_t filled = CountFilledFields(record);
    // A row of data can contain the name of a column by chance.
    const bool may_follow_title = filled > 1 && std::min(filled, declared.size()) <= 2;
    const bool is_plausible = matches > 1 || (matches == 1 && !HasValues(record) && (i == 0 || may_follow_title));
    if (is_plausible && matches > best.matches && widest_title < std::max<size_t>(filled, 2)) best = {i, matches};
    widest_title = std::max(widest_title, filled);
  }
  return best;
}

// A title has text in its first field only, and stands above a record of several words or periods.
size_t CountTitles(const HeadRecords& head, size_t max_titles) {
  size_t titles = 0;
  while (titles < std::min(head.records.size(), max_titles) && CountFilledFields(head.records[titles]) == 1 &&
         !TrimSpaces(head.records[titles][0].text).empty())
    ++titles;
  const auto below = std::span(head.records).subspan(titles);
  const bool has_header =
      !below.empty() && CountFilledFields(below[0]) > 1 && (!HasValues(below[0]) || MayHaveHeaderOfPeriods(below));
  return has_header ? titles : 0;
}

void SetDelimiter(std::string_view delimiter, const CsvOptions& options, CsvLayout* layout) {
  CsvDialect& dialect = layout->dialect;
  dialect.delimiter = delimiter.empty() ? kNoDelimiter : delimiter[0];
  dialect.delimiter_tail = delimiter.substr(std::min<size_t>(delimiter.size(), 1));
  const bool is_hive = dialect.delimiter == kHiveDelimiter;
  dialect.quote = options.quote.value_or(is_hive ? '\0' : '"');
  dialect.escape = options.escape == dialect.quote ? '\0' : options.escape.value_or('\0');
  layout->null = options.null.value_or(std::string(is_hive ? kHiveNull : ""));
}

// Returns an empty text if the file has one column.
std::string DetectDelimiter(std::string_view sample, const CsvOptions& options, std::span<const DeclaredColumn> declared,
                            size_t max_titles, CsvLayout layout) {
  std::string named, widest, fitting;
  size_t best_matches = 0, most_fields = 1;
  for (const char delimiter : kCsvDelimiters) {
    SetDelimiter({&delimiter, 1}, options, &layout);
    CsvRecord first;
    layout.Parse(sample.substr(layout.data_offset), &first);
    if (first.size() > most_fields) most_fields = first.size(), widest = delimiter;
    if (declared.empty()) continue;
    const HeadRecords head = ParseHead(sample, layout);
    const auto has_all_columns = [declared](const CsvRecord& record) { return record.size() == declared.size(); };
    if (!head.records.empty() && std::ranges::all_of(head.records, has_all_columns)) fitting += delimiter;
    if (options.header == false) continue;
    const NamedHeader header = FindHeaderByNames(head, layout, declared, max_titles);
    if (header.matches <= best_matches) continue;
    best_matches = header.matches;
    named = head.records[header.index].size() > 1 ? std::string(1, delimiter) : "";
  }
  if (best_matches > 0) return named;
  if (declared.size() == 1) return declared[0].kind == ValueKind::kNumber ? "" : ",";
  if (fitting.size() == 1) return fitting;
  SetDelimiter(",", options, &layout);
  // The sample may end inside a quoted field, and a malformed record is reported when it is read.
  const auto sniffed = SniffCsv(sample.substr(layout.data_offset), /*is_truncated=*/true, layout.dialect);
  if (!sniffed) return widest;
  // A name above numbers such as 1,5 is the header of a single column.
  layout.dialect = sniffed->dialect;
  const HeadRecords head = ParseHead(sample, layout);
  if (widest.empty() && layout.dialect.delimiter == ',' && head.records.size() > 1) {
    const std::string_view second = sample.substr(head.ends[0], head.ends[1] - head.ends[0]);
    if (IsNumberOrDate(Trim(second))) return "";
  }
  return std::string(1, sniffed->dialect.delimiter);
}

// Returns the index of the header among the records.
std::optional<size_t> FindHeader(const HeadRecords& head, const CsvOptions& options, const CsvLayout& layout,
                                 std::span<const DeclaredColumn> declared, size_t max_titles) {
  if (head.records.empty() || options.header == false) return std::nullopt;
  if (const NamedHeader named = FindHeaderByNames(head, layout, declared, max_titles); named.matches > 0) return named.index;
  const size_t titles = CountTitles(head, max_titles);
  if (options.header) return titles;
  if (layout.dialect.delimiter == kHiveDelimiter) return std::nullopt;
  const auto records = std::span(head.records).subspan(titles);
  if (declared.empty()) return HasValues(records[0]) ? std::nullopt : std::optional(titles);
  // If the names are not the declared ones, only words above declared numbers or dates show that the record is no data.
  bool has_typed_column = false;
  for (size_t i = 0; i < std::min(declared.size(), records[0].size()); ++i)
    has_typed_column = has_typed_column || declared[i].kind == ValueKind::kNumber || declared[i].kind == ValueKind::kDate;
  return has_typed_column && !HasValues(records[0]) && CountLabeledColumns(records, layout) > 0 ? std::optional(titles)
                                                                                                : std::nullopt;
}

// Fails if a record that would be skipped, as a title or as a header that names no declared column, may as well be data.
Status CheckGuessedHeader(std::string_view sample, const HeadRecords& head, size_t header, const CsvOptions& options,
                          const CsvLayout& layout) {
  const auto records = std::span(head.records).subspan(header);
  const std::vector<std::string_view> words = WordsAboveValues(records, layout);
  std::set<std::string_view> labels(words.begin(), words.end());
  std::erase_if(labels, IsPlaceholder);
  const std::string first = QuoteValue(Trim(sample.substr(layout.data_offset, head.ends[0] - layout.data_offset)));
  if (header == 0) {
    if (options.header || !labels.empty() || words.empty()) return OkStatus();
    return InvalidArgument("its first row, " + first + ", may be a header or data; set header = true or header = false");
  }
  CsvRecord below_titles;
  layout.Parse(sample.substr(head.ends[header - 1]), &below_titles);
  const auto is_narrow = [records](const CsvRecord& title) { return title.size() < records[0].size(); };
  const bool is_set_apart =
      CountFilledFields(below_titles) == 0 || std::ranges::all_of(std::span(head.records).first(header), is_narrow);
  // A spreadsheet pads its title to the width of a row. Then a single word above numbers may be a bad value in a row of data.
  if (labels.size() >= (is_set_apart ? 1U : 2U)) return OkStatus();
  return InvalidArgument("its first row, " + first +
                         ", may be a title, a header or data; set skip to the number of lines above the header, which may be 0, "
                         "or set header = false");
}

// Fails if a first row that has numbers or dates may be a header all the same, as that of a report with a column for each month.
Status CheckFirstRowIsData(const HeadRecords& head, const CsvLayout& layout, std::span<const DeclaredColumn> declared,
                           size_t max_titles) {
  const size_t titles = CountTitles(head, max_titles);
  const auto records = std::span(head.records).subspan(titles);
  std::string found;
  if (MayHaveHeaderOfPeriods(records)) {
    found = "years or dates above other values";
  } else if (declared.empty() && records.size() > 2 && CountLabeledColumns(records, layout) > 0) {
    found = "both values and words above numbers or dates";
  } else {
    return OkStatus();
  }
  if (titles > 0) {
    return InvalidArgument(
        "the row below its title has " + found +
        ", and may be a header or data; set skip to the number of lines above that row, and header = true or false");
  }
  return InvalidArgument("its first row has " + found + ", and may be a header or data; set header = true or header = false");
}

// Bars and semicolons also separate the items of a list within a field. A comma in a number or before a space is no rival.
bool FitsCommasToo(std::string_view sample, const HeadRecords& head, CsvLayout layout) {
  if (layout.dialect.delimiter != '|' && layout.dialect.delimiter != ';') return false;
  const auto has_bare_comma = [](const CsvField& field) {
    return !field.quoted && field.text.find(',') != field.text.npos && field.text.find(", ") == field.text.npos &&
           std::ranges::any_of(field.text, [](char c) { return ToLower(c) != ToUpper(c); }) &&
           !IsNumberOrDate(TrimSpaces(field.text));
  };
  if (head.records.size() < 2 || std::ranges::none_of(head.records[0], has_bare_comma)) return false;
  layout.dialect.delimiter = ',';
  return MostCommonWidth(ParseHead(sample, layout).records).records == head.records.size();
}

// `records` begins with the header.
void ReadHeader(std::span<const CsvRecord> records, CsvLayout* layout) {
  for (const CsvField& field : records[0]) layout->names.emplace_back(TrimSpaces(field.Unescaped(layout->dialect)));
  const auto is_unused = [records](size_t column) {
    return std::ranges::all_of(records,
                               [column](const CsvRecord& r) { return column >= r.size() || TrimSpaces(r[column].text).empty(); });
  };
  while (layout->names.size() > 1 && is_unused(layout->names.size() - 1)) layout->names.pop_back();
  layout->width = layout->names.size();
  layout->trims_spaces = HasSpaceAfterDelimiters(records[0]);
}

}  // namespace

std::string_view SampleOf(std::string_view text, size_t max_bytes) {
  if (text.size() <= max_bytes) return text;
  const size_t end = text.find_last_of("\r\n", max_bytes - 1);
  return text.substr(0, end == text.npos ? max_bytes : end + (text.substr(end, 2) == "\r\n" ? 2 : 1));
}

std::optional<size_t> FindDeclaredColumn(std::span<const DeclaredColumn> columns, std::string_view name) {
  auto found = std::ranges::find(columns, name, &DeclaredColumn::name);
  if (found == columns.end())
    found = std::ranges::find_if(columns, [name](const DeclaredColumn& column) { return EqualsIgnoreCase(column.name, name); });
  return found == columns.end() ? std::nullopt : std::optional(static_cast<size_t>(found - columns.begin()));
}

std::string_view CsvLayout::Trimmed(std::string_view text) { return TrimSpaces(text); }

CsvParse CsvLayout::Parse(std::string_view text, CsvRecord* record) const {
  if (comment != 0 && text.starts_with(comment)) return {CsvEnd::kLf, LineBytes(text)};
  return ParseCsvRecord(text, dialect, record);
}

bool CsvLayout::IsSkipped(const CsvRecord& record) const {
  if (record.empty()) return true;
  if (!TrimSpaces(record[0].text).empty()) return false;
  // In a file with one column, an empty line is how NULL is written.
  if (record.size() == 1) return !record[0].quoted && (width > 1 || skips_empty_rows);
  // Programs that quote everything also do so in an empty row.
  return skips_empty_rows && CountFilledFields(record) == 0;
}

Result<CsvLayout> DetectCsvLayout(std::string_view sample, const CsvOptions& options, std::span<const DeclaredColumn> declared) {
  CsvLayout layout;
  layout.comment = options.comment;
  layout.is_workbook = options.is_workbook;
  for (size_t left = options.skip.value_or(0); left > 0 && layout.data_offset < sample.size(); --left)
    layout.data_offset += LineBytes(sample.substr(layout.data_offset));
  const auto sep_line = options.skip || options.is_workbook ? std::nullopt : ParseSepLine(sample);
  if (sep_line) layout.data_offset = sep_line->sep_line_bytes;
  const size_t max_titles = options.skip ? 0 : kMaxTitleRecords;
  SetDelimiter(options.delimiter     ? *options.delimiter
               : options.is_workbook ? std::string(",")
               : sep_line            ? std::string(1, sep_line->dialect.delimiter)
                                     : DetectDelimiter(sample, options, declared, max_titles, layout),
               options, &layout);

  // Spark writes a quote inside a field as \".
  const std::string_view body = sample.substr(layout.data_offset);
  if (!options.escape && layout.dialect.quote == '"' && body.find("\\\"") != body.npos &&
      HasTextAfterQuote(body, layout.dialect)) {
    layout.dialect.escape = '\\';
    if (HasTextAfterQuote(body, layout.dialect)) layout.dialect.escape = '\0';
  }

  const HeadRecords head = ParseHead(sample, layout);
  if (head.records.empty() && head.failure && options.header != false)
    return InvalidArgument(std::string("in its first row, ") + head.failure->error());
  if (!options.delimiter && !sep_line && declared.empty() && FitsCommasToo(sample, head, layout))
    return InvalidArgument(std::string("its rows fit both ',' and '") + layout.dialect.delimiter +
                           "' as the delimiter; set delimiter to one of them");
  const std::optional<size_t> header = FindHeader(head, options, layout, declared, max_titles);
  if (!header && !options.header && layout.dialect.delimiter != kHiveDelimiter)
    TUSK_TRY(CheckFirstRowIsData(head, layout, declared, max_titles));
  if (header) {
    // A reader with declared columns decides for itself about a header that it did not expect and that names none of them.
    if (declared.empty() || (options.header && FindHeaderByNames(head, layout, declared, max_titles).matches == 0))
      TUSK_TRY(CheckGuessedHeader(sample, head, *header, options, layout));
    const auto records = std::span(head.records).subspan(*header);
    ReadHeader(records, &layout);
    layout.data_offset = head.ends[*header];
    layout.has_assumed_header = declared.empty() && !options.header && WordsAboveValues(records, layout).empty();
    const auto rows = records.subspan(1);
    if (declared.empty() && !options.header && rows.size() > 2 && !HasValues(rows[0]) && CountLabeledColumns(rows, layout) > 1)
      return InvalidArgument("the row below its header has words above numbers, and may be a second header or a row of units");
  } else if (!head.records.empty()) {
    layout.width = head.records[0].size();
  }
  const bool has_crlf = body.substr(0, LineBytes(body)).ends_with("\r\n");
  const bool is_sheet = !options.delimiter &&
                        (options.is_workbook || sep_line || header > size_t{0} || has_crlf || layout.dialect.delimiter == ';');
  layout.skips_empty_rows = options.skip_empty_rows.value_or(is_sheet);
  const bool is_detected = !options.header && !options.delimiter && layout.dialect.delimiter != kHiveDelimiter;
  layout.doubts_empty_rows = is_detected && !is_sheet && !options.skip_empty_rows && layout.width > 1;
  layout.doubts_totals = is_detected && header && !options.has_known_footer;
  return layout;
}

bool HasSpaceAfterDelimiters(const CsvRecord& record) {
  const auto is_bare = [](const CsvField& field) { return !field.quoted && !field.text.empty(); };
  const auto fields = std::span(record).subspan(1);
  return std::ranges::any_of(fields, is_bare) &&
         std::ranges::all_of(fields, [&](const CsvField& field) { return !is_bare(field) || field.text.starts_with(' '); });
}

Status CheckCsvWidth(const CsvRecord& record, size_t width) {
  size_t fields = record.size();
  while (fields > width && TrimSpaces(record[fields - 1].text).empty()) --fields;
  if (fields == width) return OkStatus();
  return InvalidArgument("the row has " + std::to_string(fields) + " fields for " + std::to_string(width) + " columns");
}

}  // namespace tusk::text
