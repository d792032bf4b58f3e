#include "sqlgateway/storage/files/export_options.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/compress/format.h"
#include "common/text/ascii.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::files {
namespace {

Result<FileFormat> ExportFormatOf(const OptionList& list, std::string_view path) {
  const auto given = std::ranges::find(list, "format", &OptionList::value_type::first);
  const FileFormat format = given == list.end() ? FormatOfName(path) : FormatNamed(text::ToLower(given->second));
  if (format == FileFormat::kCsv || format == FileFormat::kJson || format == FileFormat::kParquet || format == FileFormat::kAvro)
    return format;
  if (format == FileFormat::kOrc)
    return Refuse(sqlstate::kNotSupported, "ORC files can be read, but not written", "Use FORMAT parquet or avro.");
  const bool is_known = given == list.end() || format != FileFormat::kUnknown || given->second == "binary";
  return Refuse(is_known ? sqlstate::kNotSupported : sqlstate::kInvalidParameter,
                is_known ? "COPY to a file needs FORMAT csv, json, parquet or avro"
                         : "COPY format \"" + given->second + "\" not recognized",
                "For the formats text and binary, use COPY TO STDOUT.");
}

// Returns false if there is no such option.
Result<bool> SetCsvExportOption(const std::string& name, const std::string& value, ExportOptions* options) {
  text::CsvDialect& dialect = options->dialect;
  if (name == "delimiter") {
    TUSK_ASSIGN(dialect.delimiter, ParseCharacterOption(name, value));
    if (value.empty()) return Refuse(sqlstate::kInvalidParameter, "COPY delimiter must be a single one-byte character");
  } else if (name == "quote") {
    TUSK_ASSIGN(dialect.quote, ParseCharacterOption(name, value));
  } else if (name == "escape") {
    TUSK_ASSIGN(dialect.escape, ParseCharacterOption(name, value));
  } else if (name == "null") {
    options->null = value;
  } else if (name == "header") {
    TUSK_ASSIGN(options->header, ParseBooleanOption(name, value));
  } else if (name == "escape_formulas") {
    TUSK_ASSIGN(options->escape_formulas, ParseBooleanOption(name, value));
  } else if (name == "force_quote") {
    options->force_quote = ParseNameList(value);
  } else {
    return false;
  }
  return true;
}

Status CheckExportDialect(const ExportOptions& options) {
  const text::CsvDialect& dialect = options.dialect;
  if (dialect.delimiter == dialect.quote || dialect.delimiter == dialect.escape)
    return Refuse(sqlstate::kInvalidParameter, "COPY delimiter must differ from the quote and the escape character");
  if (options.null.find_first_of(std::string{dialect.delimiter, dialect.quote, '\r', '\n'}) != std::string::npos)
    return Refuse(sqlstate::kInvalidParameter,
                  "the NULL text of COPY must not contain the delimiter, the quote or a line ending");
  if (dialect.quote == 0 && !options.force_quote.empty()) return Refuse(sqlstate::kInvalidParameter, "FORCE_QUOTE needs a QUOTE");
  return OkStatus();
}

}  // namespace

Result<ExportOptions> ParseExportOptions(const OptionList& list, std::string_view path) {
  ExportOptions options;
  TUSK_ASSIGN(options.format, ExportFormatOf(list, path));
  const bool is_text = !IsEngineFormat(options.format);
  if (const compress::Format* const named = compress::FormatOfFile(path); named != nullptr && is_text)
    options.compression = named->name;
  for (const auto& [name, value] : list) {
    if (name == "compression") {
      options.compression = text::ToLower(value);
      if (is_text && options.compression == "none") options.compression.clear();
    } else if (name == "partition_by") {
      options.partition_by = ParseNameList(value);
    } else if (name == "encoding") {
      if (!text::EqualsIgnoreCase(value, "utf8") && !text::EqualsIgnoreCase(value, "utf-8"))
        return Refuse(sqlstate::kNotSupported, "COPY writes files in UTF8, not " + value);
    } else if (name != "format") {
      TUSK_ASSIGN(const bool is_known, SetCsvExportOption(name, value, &options));
      if (!is_known) return Refuse(sqlstate::kSyntaxError, "option \"" + name + "\" not recognized for COPY TO");
      // The other formats always have the names of the columns.
      if (options.format != FileFormat::kCsv && name != "header")
        return Refuse(sqlstate::kInvalidParameter, "option \"" + name + "\" applies only to the format csv");
    }
  }
  if (is_text && !options.compression.empty() && compress::FormatNamed(options.compression) == nullptr) {
    return Refuse(sqlstate::kInvalidParameter, "there is no compression \"" + options.compression + "\"",
                  "Write none, gzip, deflate, bzip2, zstd, lz4 or snappy.");
  }
  TUSK_TRY(CheckExportDialect(options));
  return options;
}

std::string ExtensionOf(const ExportOptions& options) {
  const compress::Format* const compression =
      IsEngineFormat(options.format) ? nullptr : compress::FormatNamed(options.compression);
  return std::string(NameOf(options.format)).append(compression == nullptr ? "" : compression->extension);
}

}  // namespace tusk::sql::files
