#include "sqlgateway/worker/operations/copy_files.h"

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/warehouse/csv_source.h"
#include "sqlgateway/warehouse/file_tables.h"
#include "sqlgateway/warehouse/write_rows.h"

namespace tusk::sql::worker {
namespace {

bool IsTrue(const std::string& value) {
  return value.empty() || value == "true" || value == "on" || value == "1" || value == "t";
}

struct FileCopyOptions {
  warehouse::CsvOptions form;
  std::string format = "text";
  bool header_given = false;
  bool shape_given = false;  // separator and quotes
  std::string encoding{};    // of a file
};

Result<FileCopyOptions> OptionsOf(const dialect::Copy& copy) {
  FileCopyOptions options;
  for (const auto& [name, value] : copy.options) {
    if (name == "format") options.format = value;
  }
  if (copy.location.ends_with(".parquet") && copy.options.empty()) options.format = "parquet";
  for (const auto& [name, value] : copy.options) {
    if (name == "delimiter" || name == "quote" || name == "escape") {
      if (value.size() != 1) return Refuse(sqlstate::kInvalidParameter, "COPY " + name + " must be a single one-byte character");
      (name == "delimiter" ? options.form.delimiter : name == "quote" ? options.form.quote : options.form.escape) = value[0];
      if (name == "quote") options.form.escape = value[0];
      options.shape_given = true;
    } else if (name == "null") {
      options.form.null = value;
    } else if (name == "force_null" || name == "force_not_null") {
      return Refuse(sqlstate::kNotSupported, "the COPY option " + name + " is not supported",
                    "Copy into a temporary table, and insert from it with nullif() or coalesce().");
    } else if (name == "header") {
      if (text::EqualsIgnoreCase(value, "match"))
        return Refuse(sqlstate::kNotSupported, "COPY with HEADER MATCH is not supported", "Use HEADER, and list the columns.");
      options.form.header = IsTrue(value);
      options.header_given = true;
    } else if (name == "encoding") {
      options.encoding = value;
      if (!copy.from && value != "utf8" && value != "UTF8" && value != "utf-8" && value != "UTF-8")
        return Refuse(sqlstate::kNotSupported, "COPY into files has UTF8, not " + value);
    } else if (name != "format" && name != "freeze" && name != "force_quote") {
      return Refuse(sqlstate::kSyntaxError, "option \"" + name + "\" not recognized");
    }
  }
  if (options.format != "text" && options.format != "csv" && options.format != "parquet" && options.format != "json" &&
      options.format != "binary")
    return Refuse(sqlstate::kInvalidParameter, "COPY format \"" + options.format + "\" not recognized");
  if (options.format == "binary")
    return Refuse(sqlstate::kNotSupported, "COPY with a file has the formats csv, parquet and json, but not binary");
  return options;
}

// The rows to be copied in, as a FROM item.
std::string ReadingOf(const warehouse::Target& target, const std::vector<size_t>& places, const dialect::Copy& copy,
                      const FileCopyOptions& options) {
  if (options.format == "parquet") return "read_parquet(" + engine::QuoteText(copy.location) + ")";
  std::vector<size_t> text_columns;
  for (size_t i = 0; i < places.size(); ++i) {
    const std::string type = engine::EngineType(target.snapshot->metadata.fields[places[i]].type);
    if (type == "VARCHAR" || type == "BLOB") text_columns.push_back(i);
  }
  const std::string place =
      warehouse::TextPlace(copy.location, options.encoding, options.format == "csv" && !options.shape_given, text_columns);
  if (options.format == "json") return "read_json(" + engine::QuoteText(place) + ")";
  return warehouse::CsvSource(place, options.form, target.snapshot->metadata, places);
}

// DuckDB's JSON writer has a text form of bytes of its own, which would not be read back as the same bytea.
Result<std::string> WithByteaAsText(Work& work, const std::string& query) {
  constexpr std::string_view kBlob = "BLOB";
  TUSK_ASSIGN(const auto described, work.engine.Describe(query));
  std::string casts;
  for (const engine::Column& column : described.columns) {
    if (!column.engine_type.starts_with(kBlob)) continue;
    const std::string name = engine::QuoteName(column.name), dimensions = column.engine_type.substr(kBlob.size());
    casts += (casts.empty() ? "CAST(" : ", CAST(") + name + " AS VARCHAR" + dimensions + ") AS " + name;
  }
  return casts.empty() ? query : "SELECT * REPLACE (" + casts + ") FROM (" + query + ")";
}

}  // namespace

Result<Outcome> CopyFromFiles(Work& work, const dialect::Copy& copy) {
  TUSK_ASSIGN(const FileCopyOptions options, OptionsOf(copy));
  TUSK_TRY(work.names.Get(*copy.table).status());
  TUSK_ASSIGN(const warehouse::Target target, warehouse::OpenForWrite(work, *copy.table, catalog::privilege::kInsert));
  TUSK_ASSIGN(const std::vector<size_t> places, warehouse::PlacesOf(target, copy.columns));
  if (options.format == "text")
    return Refuse(sqlstate::kNotSupported,
                  "COPY from a file takes the formats csv, parquet and json; for text use COPY FROM STDIN");
  const warehouse::LoadQuery load =
      warehouse::PlanLoad(work, target, places, ReadingOf(target, places, copy, options), copy.where);
  TUSK_ASSIGN(warehouse::Written written, warehouse::WriteRows(work, target, load.select, warehouse::kLoadOptions));
  const uint64_t rows = written.rows;
  warehouse::AddChange(work, target, std::move(written), {}, "COPY INTO", load.depends_on_all_rows);
  return Outcome{"COPY", nullptr, true, rows};
}

Result<Outcome> CopyToFiles(Work& work, const std::string& query, const dialect::Copy& copy) {
  TUSK_ASSIGN(const FileCopyOptions options, OptionsOf(copy));
  if (options.format == "text")
    return Refuse(sqlstate::kNotSupported, "COPY to a file writes csv, parquet or json; for text use COPY TO STDOUT");
  TUSK_ASSIGN(const std::string rows, options.format == "json" ? WithByteaAsText(work, query) : Result<std::string>(query));
  std::string words = "FORMAT " + options.format;
  if (options.format == "csv") {
    words += ", DELIMITER " + engine::QuoteText(std::string_view(&options.form.delimiter, 1)) + ", HEADER " +
             (options.form.header ? "true" : "false") + ", NULLSTR " + engine::QuoteText(options.form.null);
  }
  TUSK_ASSIGN(const auto written,
              warehouse::ReadAllRows(work, "COPY (" + rows + ") TO " + engine::QuoteText(copy.location) + " (" + words + ")"));
  return Outcome{"COPY", nullptr, true, std::strtoull(written.at(0).at(0).value_or("0").c_str(), nullptr, 10)};
}

}  // namespace tusk::sql::worker
