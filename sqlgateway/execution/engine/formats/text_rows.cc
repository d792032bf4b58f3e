#include "sqlgateway/execution/engine/formats/text_rows.h"

#include <algorithm>
#include <utility>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/csv_report.h"
#include "common/text/csv_spelling.h"
#include "common/text/encoding.h"
#include "sqlgateway/execution/engine/formats/matched_lines.h"
#include "sqlgateway/storage/files/column_match.h"
#include "sqlgateway/storage/files/strict_options.h"

namespace tusk::sql::engine {
namespace {

Status FieldWithoutColumn(std::string_view name, ColumnOrigin origin) {
  if (origin == ColumnOrigin::kInferred) {
    return Refuse(sqlstate::kBadCopyFormat,
                  text::QuoteValue(name) + " is not among the columns that were inferred from other rows",
                  "Declare the columns in an external table.");
  }
  return Refuse(sqlstate::kBadCopyFormat, "there is no column for " + text::QuoteValue(name),
                "Add the column, or select the fields that you need from an external table.");
}

Status MissingRequiredColumn(const std::string& name) {
  return Refuse(sqlstate::kBadCopyFormat,
                "there is no value for the column " + text::QuoteValue(name) + ", which other rows have",
                "COPY cannot use a default for some rows only. Use tusk ingest load, or INSERT ... SELECT with coalesce.");
}

bool IsPartitionField(const TextTable& table, std::string_view name) {
  return std::ranges::any_of(table.partition_columns,
                             [name](const std::string& key) { return text::EqualsIgnoreCase(key, name); });
}

// Applies the test that the beginning of a file must pass to be read as Windows-1252.
bool LooksWestern(std::string_view bytes) {
  auto decoder = text::TextDecoder::Make("");
  std::string decoded;
  return decoder.ok() && decoder->Decode(bytes, /*last=*/true, &decoded).ok();
}

// At such a quote, Hive's OpenCSVSerde either fails or joins this field with the next ones.
Status CheckQuotesArePaired(const text::CsvRecord& record, const text::CsvDialect& dialect) {
  for (const text::CsvField& field : record) {
    if (field.quoted || field.text.find(dialect.quote) == std::string_view::npos) continue;
    size_t quotes = 0;
    for (size_t i = 0; i < field.text.size(); i += field.text[i] == dialect.escape ? 2 : 1)
      quotes += field.text[i] == dialect.quote;
    if (quotes % 2 == 0) continue;
    return Refuse(sqlstate::kBadCopyFormat, "the field " + text::QuoteValue(field.text) + " has an unpaired quote",
                  "Quote the field, or give the table another quote character.");
  }
  return OkStatus();
}

// PostgreSQL keeps the spaces beside quotes, and takes a quote in the middle of a field for the beginning of a quoted part.
Status CheckQuotesEncloseFields(std::string_view line, const text::CsvRecord& record, const text::CsvDialect& dialect) {
  if (dialect.quote == 0 || line.find(dialect.quote) == std::string_view::npos) return OkStatus();
  const bool may_have_padding = dialect.delimiter != ' ' && !dialect.delimiter_tail.ends_with(' ');
  const auto has_spaces_beside_quotes = [&](const text::CsvField& field) {
    const auto begin = static_cast<size_t>(field.text.data() - line.data());
    return may_have_padding &&
           (line.substr(0, begin - 1).ends_with(' ') || line.substr(begin + field.text.size() + 1).starts_with(' '));
  };
  for (const text::CsvField& field : record) {
    if (field.quoted ? !has_spaces_beside_quotes(field) : field.text.find(dialect.quote) == std::string_view::npos) continue;
    return Refuse(
        sqlstate::kBadCopyFormat,
        "the field " + text::QuoteValue(field.text) +
            (field.quoted ? " has spaces beside its quotes" : " has a quote, but does not begin with one"),
        "With strict_quotes false, such spaces are dropped and such quotes are data. To read the file as PostgreSQL does, "
        "use COPY FROM STDIN.");
  }
  return OkStatus();
}

bool ReadsAsInferred(const TextScanSchema& schema, size_t column) {
  if (schema.table.origin == ColumnOrigin::kInferred) return true;
  // The reader of an inferred struct also refuses new keys, which an external table ignores.
  if (schema.table.origin == ColumnOrigin::kExternalTable && schema.types[column].IsNested()) return false;
  return files::HasStrictType(schema.table.options, column);
}

Status MatchCsvFile(const TextScanSchema& schema, ScannedFile* file) {
  const TextTable& table = schema.table;
  const bool is_inferred = table.origin == ColumnOrigin::kInferred && table.format == files::FileFormat::kCsv;
  text::CsvLayout& layout = file->layout = file->text->layout();
  TUSK_ASSIGN(files::FieldColumns columns,
              files::MatchFields(layout, schema.declared, is_inferred ? files::ColumnMatch::kByName : schema.options.match));
  if (table.format == files::FileFormat::kSequence) columns.resize(2);
  const std::vector<std::string> names = files::FieldNames(layout);
  file->fields.resize(table.columns.size());
  std::vector<std::optional<text::ValueKind>> kinds(columns.size());
  for (size_t i = 0; i < columns.size(); ++i) {
    const std::optional<size_t> column = columns[i];
    if (column) file->fields[*column] = i;
    if (!is_inferred) kinds[i] = column ? schema.declared[*column].kind : text::ValueKind::kText;
    if (!column && i < names.size() && table.origin != ColumnOrigin::kExternalTable && !IsPartitionField(table, names[i]))
      return FieldWithoutColumn(names[i], table.origin);
  }
  layout.width = columns.size();
  // Hive has only one spelling.
  const bool is_verbatim = schema.options.lenient || table.format == files::FileFormat::kSequence;
  text::Spelling stated = schema.options.spelling;
  if (is_verbatim && stated.decimal_mark == text::DecimalMark::kUnknown) stated.decimal_mark = text::DecimalMark::kPoint;
  const auto spellings =
      is_verbatim ? std::vector(kinds.size(), stated) : text::DetectSpellings(file->text->sample(), layout, kinds, stated);
  for (size_t column = 0; column < table.columns.size(); ++column) {
    const std::optional<size_t> field = file->fields[column];
    if (!field && table.columns[column].is_required && layout.width > 0) return MissingRequiredColumn(table.columns[column].name);
    file->spellings.push_back(field ? spellings[*field] : stated);
  }
  // Hive takes any number of fields, and reads an empty line as a row.
  if (schema.options.lenient) layout.width = 1;
  return OkStatus();
}

}  // namespace

Result<ScannedFile> ScannedFile::Open(std::unique_ptr<dfs::InputStream> in, const std::string& path,
                                      const TextScanSchema& schema) {
  // The layout must be the one from which the columns were inferred.
  const auto declared =
      std::span(schema.declared).first(schema.table.origin == ColumnOrigin::kInferred ? 0 : schema.declared.size());
  ScannedFile file{};
  TUSK_ASSIGN(file.text, files::TextFile::Open(std::move(in), path, schema.options, declared,
                                               MatchLines(schema.options.line_pattern, declared.size())));
  if (schema.table.format != files::FileFormat::kJson) TUSK_TRY(files::WithFileName(path, MatchCsvFile(schema, &file)));
  return file;
}

TextRowReader::TextRowReader(duckdb::ClientContext& client, const TextScanSchema& schema, std::vector<size_t> columns)
    : schema_(schema), context_(&client), columns_(std::move(columns)), values_(schema.table.columns.size()) {
  duckdb::vector<duckdb::LogicalType> types;
  for (const size_t column : columns_) {
    types.push_back(schema.types[column]);
    readers_.emplace_back(schema.table.columns[column].type, schema.types[column], schema.options, context_,
                          ReadsAsInferred(schema, column));
  }
  if (!types.empty()) rows_.Initialize(client, types);
}

void TextRowReader::Begin(const ScannedFile& file) {
  file_ = &file;
  at_ = 0;
  CheckBlockEncoding();
}

void TextRowReader::CheckBlockEncoding() {
  const auto is_utf8 = [this] { return CheckUtf8(block_.text).ok(); };
  is_valid_utf8_ = is_utf8();
  has_assumed_latin_ = file_->text->has_assumed_latin();
  if (is_valid_utf8_ || !(schema_.options.lenient || (file_->text->may_be_latin() && LooksWestern(block_.text)))) return;
  block_.text = text::RepairUtf8(block_.text);
  has_assumed_latin_ = true;
  is_valid_utf8_ = is_utf8();
}

void TextRowReader::ResetRows() {
  rows_.Reset();
  cells_.clear();
  for (duckdb::Vector& vector : rows_.data) cells_.emplace_back(vector);
}

Result<size_t> TextRowReader::Next() {
  if (at_ >= block_.text.size() || file_ == nullptr) return 0;
  ResetRows();
  const bool is_json = schema_.table.format == files::FileFormat::kJson;
  // A skipped row keeps its place in the vectors, since it may have been written in part.
  duckdb::SelectionVector kept(STANDARD_VECTOR_SIZE);
  size_t written = 0, count = 0;
  while (at_ < block_.text.size() && written < STANDARD_VECTOR_SIZE) {
    record_at_ = at_;
    const Result<bool> is_row = is_json ? ReadJsonRow(written) : ReadCsvRow(written);
    if (is_row.ok()) {
      if (*is_row) kept.set_index(count++, written++);
      continue;
    }
    if (is_fatal_ || !schema_.options.ignore_errors)
      return file_->text->ErrorAt(block_.offset, text::CountLineEndings(std::string_view(block_.text).substr(0, record_at_)),
                                  is_row.status());
    for (duckdb::Vector& vector : rows_.data) duckdb::FlatVector::SetNull(vector, written, true);
    ++written;
    if (count == 0 && written == STANDARD_VECTOR_SIZE) {
      ResetRows();
      written = 0;
    }
  }
  rows_.SetChildCardinality(written);
  if (count < written) rows_.Slice(kept, count);
  return count;
}

Status TextRowReader::CheckEncoding(std::string_view record) const {
  const Status valid = CheckUtf8(record);
  if (valid.ok()) return valid;
  SqlError error = FromStatus(valid);
  error.hint = "Name the file's encoding (encoding = 'latin-1' or 'utf-16'), or leave out such lines (ignore_errors = true).";
  return ToStatus(error);
}

Status TextRowReader::WithColumnName(size_t column, const Status& error) const {
  SqlError named = FromStatus(error);
  named.message = "column " + text::QuoteValue(schema_.table.columns[column].name) + ": " + named.message;
  return ToStatus(named);
}

Result<bool> TextRowReader::ReadCsvRow(size_t row) {
  const text::CsvLayout& layout = file_->layout;
  const std::string_view rest = std::string_view(block_.text).substr(at_);
  record_.clear();
  const text::CsvParse parse = layout.Parse(rest, &record_);
  if (!parse.ok()) {
    // The rows that follow a malformed one are still there, even if an unclosed quote has swallowed them.
    const size_t line_end = rest.find('\n', parse.end == text::CsvEnd::kUnclosedQuote ? 0 : parse.bytes - 1);
    at_ += std::min(line_end, rest.size() - 1) + 1;
    is_fatal_ = parse.end == text::CsvEnd::kUnclosedQuote && block_.ends_range;
    return Refuse(sqlstate::kBadCopyFormat, parse.error(),
                  is_fatal_
                      ? "If the field continues, read the file in one piece, with SET tusk.mode = interactive."
                      : "If quotes are ordinary characters, set quote = ''. If a backslash escapes them, set escape = '\\'.");
  }
  at_ += parse.bytes;
  if (layout.IsSkipped(record_)) return false;
  if (layout.IsDoubtfulEmptyRow(record_)) {
    return Refuse(sqlstate::kBadCopyFormat, "all fields of the row are empty, so it may be a gap or a row of NULLs",
                  "Set skip_empty_rows = true or false in an external table or COPY.");
  }
  if (block_.ends_file && layout.doubts_totals && rest.size() - parse.bytes <= text::kMaxNoteBytes &&
      text::IsLabeledAsTotal(record_) && text::HasOnlyNotes(rest.substr(parse.bytes), layout)) {
    return Refuse(sqlstate::kBadCopyFormat, "the last row looks like the totals of the others",
                  "Set skip_footer = " + std::to_string(text::CountFooterLines(rest)) +
                      " in an external table or COPY, or skip_footer = 0 if the row is data.");
  }
  if (!is_valid_utf8_) TUSK_TRY(CheckEncoding(rest.substr(0, parse.bytes)));
  const files::FileOptions& options = schema_.options;
  if (options.strict_quotes && !layout.is_workbook)
    TUSK_TRY(CheckQuotesEncloseFields(rest.substr(0, parse.bytes), record_, layout.dialect));
  if (options.lenient && layout.dialect.quote != 0 && layout.dialect.escape != 0)
    TUSK_TRY(CheckQuotesArePaired(record_, layout.dialect));
  if (record_.size() != layout.width && !options.lenient && !(options.null_padding && record_.size() < layout.width)) {
    if (const Status fits = text::CheckCsvWidth(record_, layout.width); !fits.ok()) {
      return Refuse(sqlstate::kBadCopyFormat, fits.message(),
                    "Check the options delimiter, quote, header and skip. With null_padding = true, missing fields are NULL.");
    }
  }
  for (size_t i = 0; i < columns_.size(); ++i) {
    const size_t column = columns_[i], field = file_->fields[column].value_or(SIZE_MAX);
    if (field >= record_.size()) {
      duckdb::FlatVector::SetNull(rows_.data[i], row, true);
    } else if (const Status read = readers_[i].ReadField(record_[field], layout, file_->spellings[column], Cell(i, row));
               !read.ok()) {
      return WithColumnName(column, read);
    }
  }
  return true;
}

Status TextRowReader::MatchJsonMembers() {
  const TextTable& table = schema_.table;
  std::ranges::fill(values_, text::JsonText{});
  size_t guess = 0;
  for (const text::JsonMember& member : members_) {
    TUSK_ASSIGN(const std::string_view key, text::JsonContent(member.key, &key_));
    const bool is_guessed = guess < table.columns.size() && table.columns[guess].name == key;
    const auto column = is_guessed ? std::optional(guess) : text::FindDeclaredColumn(schema_.declared, key);
    if (!column) {
      if (table.origin == ColumnOrigin::kExternalTable || IsPartitionField(table, key)) continue;
      return FieldWithoutColumn(key, table.origin);
    }
    if (!values_[*column].text.empty() && !schema_.options.lenient)
      return Refuse(sqlstate::kBadCopyFormat, "the object has the key " + text::QuoteValue(key) + " twice");
    values_[*column] = member.value;
    guess = *column + 1;
  }
  for (size_t column = 0; column < values_.size(); ++column) {
    if (values_[column].text.empty() && table.columns[column].is_required)
      return MissingRequiredColumn(table.columns[column].name);
  }
  return OkStatus();
}

Result<bool> TextRowReader::ReadJsonRow(size_t row) {
  record_at_ = at_ = std::min(block_.text.find_first_not_of(" \t\r\n", at_), block_.text.size());
  std::string_view rest = std::string_view(block_.text).substr(at_);
  if (rest.empty()) return false;
  if (file_->text->has_json_lines()) rest = rest.substr(0, rest.find('\n'));
  members_.clear();
  const auto object = text::ParseJsonValue(rest, &members_);
  at_ += object.ok() ? object->text.size() : rest.size();
  if (!object.ok()) return Refuse(sqlstate::kBadCopyFormat, object.status().message());
  if (object->kind != text::JsonKind::kObject)
    return Refuse(sqlstate::kBadCopyFormat, "the row " + text::QuoteValue(object->text) + " is not a JSON object");
  if (!is_valid_utf8_) TUSK_TRY(CheckEncoding(object->text));
  TUSK_TRY(MatchJsonMembers());
  for (size_t i = 0; i < columns_.size(); ++i) {
    if (const Status read = readers_[i].ReadJson(values_[columns_[i]], Cell(i, row)); !read.ok())
      return WithColumnName(columns_[i], read);
  }
  return true;
}

}  // namespace tusk::sql::engine
