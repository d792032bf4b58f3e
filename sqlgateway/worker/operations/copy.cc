
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/warehouse/csv_source.h"
#include "sqlgateway/warehouse/file_tables.h"
#include "sqlgateway/worker/authorize.h"
#include "sqlgateway/worker/copy_text.h"
#include "sqlgateway/worker/operations/operations.h"
#include "sqlgateway/worker/row_changes.h"

namespace tusk::sql::worker {
namespace {

bool IsTrue(const std::string& value) {
  return value.empty() || value == "true" || value == "on" || value == "1" || value == "t";
}

struct CopyOptions {
  CopyFormat form;
  std::string format = "text";
  bool header_given = false;
  bool shape_given = false;  // separator and quotes
  std::string encoding{};    // of a file
};

Result<CopyOptions> OptionsOf(const dialect::Copy& copy) {
  CopyOptions options;
  for (const auto& [name, value] : copy.options) {
    if (name == "format") options.format = value;
  }
  if (copy.location.ends_with(".parquet") && copy.options.empty()) options.format = "parquet";
  options.form.csv = options.format == "csv";
  if (options.form.csv) options.form.delimiter = ',', options.form.null = "";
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
      if ((copy.location.empty() || !copy.from) && value != "utf8" && value != "UTF8" && value != "utf-8" && value != "UTF-8")
        return Refuse(sqlstate::kNotSupported, "COPY from the client, and into files, has UTF8, not " + value);
    } else if (name != "format" && name != "freeze" && name != "force_quote") {
      return Refuse(sqlstate::kSyntaxError, "option \"" + name + "\" not recognized");
    }
  }
  if (options.format != "text" && options.format != "csv" && options.format != "parquet" && options.format != "json" &&
      options.format != "binary")
    return Refuse(sqlstate::kInvalidParameter, "COPY format \"" + options.format + "\" not recognized");
  if (options.format == "binary")
    return Refuse(sqlstate::kNotSupported, "COPY has the formats text, csv, and, for files, parquet and json, but not binary");
  return options;
}

// The rows to be copied in, as a FROM item.
std::string ReadingOf(const warehouse::Target& target, const std::vector<size_t>& places, const dialect::Copy& copy,
                      const CopyOptions& options) {
  if (options.format == "parquet") return "read_parquet(" + engine::QuoteText(copy.location) + ")";
  std::vector<size_t> text_columns;
  for (size_t i = 0; i < places.size(); ++i) {
    const std::string type = engine::EngineType(target.snapshot->metadata.fields[places[i]].type);
    if (type == "VARCHAR" || type == "BLOB") text_columns.push_back(i);
  }
  const std::string place = copy.location.empty() ? std::string(engine::kStream)
                                                  : warehouse::TextPlace(copy.location, options.encoding,
                                                                         options.form.csv && !options.shape_given, text_columns);
  if (options.format == "json") return "read_json(" + engine::QuoteText(place) + ")";
  // The text form comes here as CSV already.
  const CopyFormat& form = options.form;
  const warehouse::CsvOptions csv =
      form.csv ? warehouse::CsvOptions{form.delimiter, form.quote, form.escape, form.null, form.header} : warehouse::CsvOptions{};
  return warehouse::CsvSource(place, csv, target.snapshot->metadata, places);
}

// psql sends the line "\\." behind CSV, too. So the last message is kept until the next one has come, and with it those that are too short to have all of
// that line.
std::string WithoutEndMark(const std::function<std::string()>& next, std::string* kept, bool* ended) {
  constexpr size_t kLongest = 5;  // "\n\\.\r\n"
  while (!*ended) {
    std::string bytes = next();
    *ended = bytes.empty();
    if (*ended) {
      const size_t end = kept->find_last_not_of("\r\n");
      if (end != kept->npos && end >= 1 && kept->compare(end - 1, 2, "\\.") == 0 && (end == 1 || (*kept)[end - 2] == '\n'))
        kept->resize(end - 1);
    } else if (bytes.size() <= kLongest) {
      kept->append(bytes);
      continue;
    }
    kept->swap(bytes);
    if (!bytes.empty()) return bytes;
  }
  return {};
}

Result<Outcome> CopyIntoTable(Work& work, const dialect::Copy& copy, const CopyOptions& options) {
  TUSK_TRY(work.names.Get(*copy.table).status());
  TUSK_ASSIGN(const warehouse::Target target, warehouse::OpenForWrite(work, *copy.table, catalog::privilege::kInsert));
  TUSK_ASSIGN(const std::vector<size_t> places, warehouse::PlacesOf(target, copy.columns));
  if (copy.location.empty() && options.format != "csv" && options.format != "text")
    return Refuse(sqlstate::kNotSupported, "COPY FROM STDIN takes the formats text and csv");
  if (!copy.location.empty() && options.format == "text")
    return Refuse(sqlstate::kNotSupported,
                  "COPY from a file takes the formats csv, parquet and json; for text use COPY FROM STDIN");
  const warehouse::LoadQuery load = warehouse::PlanLoad(work, target, places, ReadingOf(target, places, copy, options));
  if (copy.location.empty()) {
    work.copy_in.begin(places.size());
    if (options.form.csv) {
      work.engine.UseStream([kept = std::string(), next = work.copy_in.next, ended = false]() mutable {
        return WithoutEndMark(next, &kept, &ended);
      });
    } else {
      const auto reader = std::make_shared<CopyTextReader>(options.form);
      work.engine.UseStream([reader, next = work.copy_in.next, ended = false]() mutable {
        // "" would be the end.
        while (!ended) {
          const std::string bytes = next();
          ended = bytes.empty();
          std::string csv = ended ? reader->End() : reader->Feed(bytes);
          if (!csv.empty()) return csv;
        }
        return std::string();
      });
    }
  }
  std::string select = load.select;
  if (!copy.where.empty()) select += " WHERE " + copy.where;
  auto written = warehouse::WriteRows(work, target, select, warehouse::kLoadOptions);
  if (copy.location.empty()) {
    work.engine.UseStream(nullptr);
    while (written.ok() && !work.copy_in.next().empty()) continue;  // behind the end that the data had itself
  }
  TUSK_TRY(written.status());
  const uint64_t rows = written->rows;
  warehouse::AddChange(work, target, std::move(*written), {}, "COPY INTO", load.depends_on_all_rows);
  return Outcome{"COPY", nullptr, true, rows};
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

Result<Outcome> CopyToFile(Work& work, const std::string& query, const dialect::Copy& copy, const CopyOptions& options) {
  if (options.format == "text")
    return Refuse(sqlstate::kNotSupported, "COPY to a file writes csv, parquet or json; for text use COPY TO STDOUT");
  TUSK_ASSIGN(const std::string rows, options.format == "json" ? WithByteaAsText(work, query) : Result<std::string>(query));
  std::string words = "FORMAT " + options.format;
  if (options.form.csv) {
    words += ", DELIMITER " + engine::QuoteText(std::string_view(&options.form.delimiter, 1)) + ", HEADER " +
             (options.form.header ? "true" : "false") + ", NULLSTR " + engine::QuoteText(options.form.null);
  }
  TUSK_ASSIGN(const auto written,
              warehouse::ReadAllRows(work, "COPY (" + rows + ") TO " + engine::QuoteText(copy.location) + " (" + words + ")"));
  return Outcome{"COPY", nullptr, true, std::strtoull(written.at(0).at(0).value_or("0").c_str(), nullptr, 10)};
}

}  // namespace

Result<Outcome> Run(Work& work, const dialect::Copy& copy) {
  TUSK_ASSIGN(const CopyOptions options, OptionsOf(copy));
  if (!copy.location.empty() && !copy.location.starts_with("dfs://")) {
    return Refuse(sqlstate::kNoPermission, "COPY reads and writes files of the DFS (dfs:///path), not \"" + copy.location + "\"",
                  "For files on your side use COPY FROM STDIN, or \\copy of psql.");
  }
  if (copy.from) return CopyIntoTable(work, copy, options);
  std::string query = copy.query;
  if (copy.table) {
    std::string list;
    for (const std::string& column : copy.columns) list += (list.empty() ? "" : ", ") + engine::QuoteName(column);
    const std::string schema = copy.table->schema.empty() ? "" : engine::QuoteName(copy.table->schema) + ".";
    query = "SELECT " + (list.empty() ? "*" : list) + " FROM " + schema + engine::QuoteName(copy.table->name);
  }
  if (!copy.location.empty()) return CopyToFile(work, query, copy, options);
  if (options.format != "csv" && options.format != "text")
    return Refuse(sqlstate::kNotSupported, "COPY TO STDOUT writes text and csv");
  TUSK_ASSIGN(const auto rows, work.engine.Run(query, work.parameters));
  work.begin_copy_out(rows->columns().size());
  const size_t columns = rows->columns().size();
  const CopyTextWriter writer(options.form);
  std::string line;
  const auto send = [&](const std::function<bool(size_t column, std::string * out)>& append) {
    line.clear();
    writer.AppendRow(columns, append, &line);
    work.copy_out(line);
  };
  if (options.form.header) {
    send([&](size_t column, std::string* out) {
      *out += rows->columns()[column].name;
      return true;
    });
  }
  uint64_t all = 0;
  while (true) {
    TUSK_ASSIGN(const size_t count, rows->Next());
    if (count == 0) return Outcome{"COPY", nullptr, true, all};
    size_t row = 0;
    const auto value = [&](size_t column, std::string* out) { return rows->AppendText(row, column, out); };
    for (; row < count; ++row) send(value);
    all += count;
  }
}

}  // namespace tusk::sql::worker
