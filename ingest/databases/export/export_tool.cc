#include "ingest/databases/export/export_tool.h"

#include <algorithm>
#include <iostream>

#include "common/base/try.h"
#include "common/cli/progress.h"
#include "common/text/ascii.h"
#include "common/text/sql_template.h"
#include "ingest/databases/export/export_files.h"
#include "ingest/databases/export/text_rows.h"

namespace tusk::databases {
namespace {

// The rows come either from text files or from the gateway.
struct ExportSource {
  std::shared_ptr<dfs::FileSystem> files{};
  std::vector<std::string> text_files{};
  std::unique_ptr<PostgresConnection> gateway{};
  Selection selection{};
};

Status SelectColumns(const std::vector<std::string>& names, ExportSource& source) {
  TUSK_ASSIGN(const std::vector<Column> all, source.gateway->DescribeColumns(source.selection.from));
  if (names.empty()) source.selection.columns = all;
  for (const std::string& name : names) {
    const auto found = std::ranges::find_if(all, [&](const Column& column) { return text::EqualsIgnoreCase(column.name, name); });
    if (found == all.end())
      return NotFound("--columns names " + text::QuoteSqlName(name) + ", which " + source.selection.from + " lacks");
    source.selection.columns.push_back(*found);
  }
  return OkStatus();
}

Result<ExportSource> OpenExportSource(const ExportOptions& options, const config::Config& config) {
  ExportSource source{.selection = {.from = options.table, .columns = {}, .where = options.where}};
  if (!options.directory.empty()) {
    TUSK_ASSIGN(source.files, ConnectToFiles(config));
    TUSK_ASSIGN(const std::string path, DfsPath(*source.files, options.directory));
    TUSK_ASSIGN(ExportFiles found, FindExportFiles(*source.files, path));
    source.text_files = std::move(found.text_files);
    if (!found.is_typed) return source;
    source.selection.from = text::QuoteSqlString("dfs://" + path);
  }
  for (const auto& [name, value] : options.flags.values)
    if (name.starts_with("input-") || std::ranges::count(kDelimiterFlags, name, &Flag::name) > 0)
      std::cerr << "--" << name << " has no effect, because the source is not text\n";
  TUSK_ASSIGN(source.gateway, ConnectToGateway(config));
  TUSK_TRY(SelectColumns(options.target.columns, source));
  return source;
}

// Sqoop moves the rows through this table to get one transaction, and leaves it empty. That is the outcome here too.
Status PrepareStagingTable(const Address& address, const Flags& flags) {
  TUSK_ASSIGN(const auto connection, Connect(address));
  const Sql table = connection->TableArgument({flags.Get("schema"), flags.Get("staging-table")});
  if (flags.Has("clear-staging-table")) return connection->Execute(FormatSql("DELETE FROM {}", table));
  TUSK_ASSIGN(const std::string rows, connection->Value(FormatSql("SELECT count(*) FROM {}", table)));
  if (rows == "0") return OkStatus();
  return FailedPrecondition("the staging table " + table.sql() + " is not empty; --clear-staging-table deletes its rows");
}

// An error of the database can belong to any earlier row, so only the others are given a place.
Status WriteTextFiles(const ExportSource& source, const Delimiters& delimiters, const std::vector<TargetColumn>& columns,
                      const RowHandler& write) {
  TextRows rows(delimiters, columns);
  for (const std::string& path : source.text_files) {
    RecordParser parser(delimiters, [&](std::span<const InputField> fields) -> Status {
      TUSK_ASSIGN(const Row row, rows.Convert(fields));
      return write(row);
    });
    parser.SkipByteOrderMark();
    Status read = ReadText(*source.files, path, [&](std::string_view text) { return parser.Add(text); });
    if (read.ok()) read = parser.End();
    if (read.code() == Code::kInvalidArgument) return read.WithContext(path + ", line " + std::to_string(parser.line()));
    TUSK_TRY(read.code() == Code::kCorruption ? read.WithContext(path) : read);
  }
  return OkStatus();
}

Status WriteSelection(const ExportSource& source, const RowHandler& write) {
  return source.gateway->ReadRows(source.selection, [&](Row row) {
    Status written = write(row);
    if (written.code() != Code::kInvalidArgument) return written;
    return written.WithContext("the row with " + source.selection.columns[0].name + "=" +
                               std::string(row[0].value_or("NULL").substr(0, 60)));
  });
}

Result<WriteCounts> WriteRows(const ExportOptions& options, const Address& address, const config::Config& config,
                              std::unique_ptr<TableWriter>& writer) {
  TUSK_ASSIGN(const ExportSource source, OpenExportSource(options, config));
  WriteTarget target = options.target;
  if (target.columns.empty())
    for (const Column& column : source.selection.columns) target.columns.push_back(column.name);
  TUSK_ASSIGN(writer, OpenTableWriter(address, target));
  if (options.flags.Has("staging-table")) TUSK_TRY(PrepareStagingTable(address, options.flags));
  cli::Progress progress({.label = "export", .unit = cli::ProgressUnit::kItems, .plain_every = std::chrono::seconds(10)});
  constexpr uint64_t kRowsPerStep = 1024;
  uint64_t rows = 0;
  const RowHandler write = [&](Row row) {
    if (++rows % kRowsPerStep == 0) progress.Add(kRowsPerStep);
    return writer->Write(row);
  };
  TUSK_TRY(source.gateway ? WriteSelection(source, write) : WriteTextFiles(source, options.delimiters, writer->columns(), write));
  progress.Add(rows % kRowsPerStep);
  return writer->Finish();
}

}  // namespace

Result<cli::ExitCode> RunExport(const std::vector<std::string>& words, const config::Config& config) {
  TUSK_ASSIGN(const ExportOptions options, ParseExportOptions(words));
  TUSK_ASSIGN(const Address address, DatabaseAddress(options.flags, config));
  const std::string table = text::QuoteSqlName(options.target.table);
  std::unique_ptr<TableWriter> writer;
  const auto counts = WriteRows(options, address, config, writer);
  if (!counts.ok()) {
    // A bad row is not a wrong command line.
    const Code code = counts.status().code();
    return Status(code == Code::kInvalidArgument ? Code::kFailedPrecondition : code, counts.status().message())
        .WithContext("nothing was exported to " + table);
  }
  TUSK_TRY(writer->Commit().WithContext(
      "the commit was not confirmed; the table has all of the rows or none, so look before you repeat"));
  std::cout << "rows exported to " << table << ": " << counts->inserted + counts->updated;
  if (options.target.mode == WriteMode::kUpdate) std::cout << " (" << counts->unmatched << " more had no matching key)";
  if (options.target.mode == WriteMode::kUpsert)
    std::cout << " (" << counts->updated << " updated, " << counts->inserted << " inserted)";
  std::cout << '\n';
  return cli::kExitOk;
}

}  // namespace tusk::databases
