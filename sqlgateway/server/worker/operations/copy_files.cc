// COPY from files of the DFS. COPY to files is in export_files.cc.
#include "sqlgateway/server/worker/operations/copy_files.h"

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/execution/warehouse/files/file_tables.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/server/worker/run_query.h"

namespace tusk::sql::worker {
namespace {

Result<files::FileFormat> LoadedFormatOf(const std::string& name) {
  // A workbook is recognized by its first bytes, and its header is detected.
  if (name == "xlsx") return files::FileFormat::kUnknown;
  const files::FileFormat format = files::FormatNamed(name == "sequencefile" ? "sequence" : name);
  if (format != files::FileFormat::kUnknown && format != files::FileFormat::kLines) return format;
  if (name != "text" && name != "binary")
    return Refuse(sqlstate::kInvalidParameter, "COPY format \"" + name + "\" not recognized");
  return Refuse(sqlstate::kNotSupported, "COPY from a file of the DFS does not have the format " + name, "Use COPY FROM STDIN.");
}

// Sets the format and the options of the query.
Status ReadCopyOptions(const dialect::Options& options, warehouse::FileQuery* query) {
  std::optional<std::string> header;
  for (const auto& [name, value] : options) {
    if (name == "format") {
      TUSK_ASSIGN(query->format, LoadedFormatOf(text::ToLower(value)));
      if (text::EqualsIgnoreCase(value, "xlsx")) query->options.emplace_back("workbook", "true");
    } else if (name == "header") {
      header = value;
    } else if (name == "force_null" || name == "force_not_null") {
      return Refuse(
          sqlstate::kNotSupported, "COPY from a file of the DFS does not have the option " + name,
          "Use allow_quoted_nulls for all columns, or INSERT ... SELECT from an external table with nullif() or coalesce().");
    } else if (name != "freeze" && name != "force_quote") {
      query->options.emplace_back(name, value);
    }
  }
  // As in PostgreSQL, FORMAT csv alone means that there is no header. The other formats always have the names of the columns.
  const bool is_csv = query->format == files::FileFormat::kCsv;
  if (!is_csv && (query->format != files::FileFormat::kUnknown || !header)) return OkStatus();
  // A later option of the same name wins.
  if (is_csv) query->options.emplace(query->options.begin(), "strict_quotes", "true");
  const bool must_match = text::EqualsIgnoreCase(header.value_or(""), "match");
  query->options.emplace_back("header", must_match ? "true" : header.value_or("false"));
  if (must_match) query->options.emplace_back("match_columns", "name");
  return OkStatus();
}

}  // namespace

Result<Outcome> CopyFromFiles(Work& work, const dialect::Copy& copy) {
  TUSK_ASSIGN(const std::string path, warehouse::PathOfLocation(work.catalog.files(), copy.location));
  warehouse::FileQuery query{.path = path, .is_load = true};
  TUSK_TRY(ReadCopyOptions(copy.options, &query));
  TUSK_TRY(work.names.Get(*copy.table).status());
  TUSK_ASSIGN(const warehouse::Target target, warehouse::OpenForWrite(work, *copy.table, catalog::privilege::kInsert));
  TUSK_ASSIGN(const std::vector<size_t> listed, warehouse::PlacesOf(target, copy.columns));
  for (const size_t column : listed) {
    const tables::Field& field = target.snapshot->metadata.fields[column];
    const bool has_default = warehouse::DefaultOf(field) != "NULL" || warehouse::IsSerial(field);
    query.columns.push_back({field.name, warehouse::ColumnType(field), has_default});
  }
  const warehouse::MarkTable mark = [&work](engine::TableData data) { return work.names.Mark(std::move(data)); };
  TUSK_ASSIGN(const warehouse::PlannedFileQuery rows, warehouse::PlanFileQuery(work.engine, work.catalog.files(), query, mark));
  std::vector<size_t> columns;
  for (const size_t index : rows.columns) columns.push_back(listed[index]);
  const warehouse::LoadQuery load = warehouse::PlanLoad(work, target, columns, "(" + rows.sql + ")", copy.where);
  // This tells the runner how large the files are.
  TUSK_TRY(work.engine.Describe(rows.sql).status());
  TUSK_ASSIGN(warehouse::Written written,
              warehouse::WriteRows(work, target, load.select, warehouse::kLoadOptions, ClusterRunner(work)));
  const uint64_t count = written.rows;
  warehouse::AddChange(work, target, std::move(written), {}, "COPY INTO", load.depends_on_all_rows);
  return Outcome{"COPY", nullptr, true, count};
}

}  // namespace tusk::sql::worker
