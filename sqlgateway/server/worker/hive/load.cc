// LOAD DATA. An external table gets the files themselves, and a Delta table gets their rows.
#include <algorithm>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/execution/warehouse/files/file_tables.h"
#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/language/hive/upload.h"
#include "sqlgateway/server/worker/hive/statements.h"

namespace tusk::sql::worker {
namespace {

using ListedFiles = std::vector<files::ListedFile>;

// Stores the files that the client sends, see hive/upload.h.
Status ReceiveClientFiles(Work& work, const std::string& directory) {
  std::unique_ptr<dfs::OutputStream> out;
  size_t count = 0;
  work.copy_in.begin(1, true);
  for (std::string message = work.copy_in.next(); !message.empty(); message = work.copy_in.next()) {
    const std::string_view body = std::string_view(message).substr(1);
    if (message[0] == hive::kUploadBytes && out) {
      TUSK_TRY(out->Write(body));
      continue;
    }
    if (message[0] != hive::kUploadName || body.empty() || body.find('/') != body.npos || body[0] == '.' || body[0] == '_')
      return Refuse(sqlstate::kProtocol, "LOAD DATA LOCAL needs a client that sends files",
                    "Run it with tusk hive, hive or beeline.");
    if (out) TUSK_TRY(out->Close());
    // Files of different directories may have the same name.
    TUSK_ASSIGN(out, work.catalog.files().Create(directory + "/" + std::to_string(++count) + "/" + std::string(body)));
  }
  return out ? out->Close() : OkStatus();
}

Result<ListedFiles> FindSourceFiles(Work& work, const HiveTable& table, const std::string& written) {
  dfs::FileSystem& fs = work.catalog.files();
  TUSK_ASSIGN(const std::string path, HivePathOf(work, written));
  const auto status = fs.Stat(path);
  if (IsReadFailure(status.status())) return status.status();
  TUSK_ASSIGN(ListedFiles found, files::ListDataFiles(fs, status.ok() && status->is_directory ? path + "/**" : path));
  std::string checked;
  for (const files::ListedFile& file : found) {
    const std::string parent(dfs::PathParent(file.status.path));
    if (dfs::PathComponents(parent).size() > dfs::PathComponents(path).size())
      return Refuse(sqlstate::kInvalidParameter, "cannot load " + path + ", which has the subdirectory " + parent,
                    "Load each directory by itself.");
    if ((parent + "/").starts_with(table.location() + "/"))
      return Refuse(sqlstate::kInvalidParameter,
                    "cannot load " + file.status.path + ", which is already in the table's location");
    if (std::exchange(checked, parent) != parent) TUSK_TRY(CheckOutsideOfTables(work, parent));
  }
  return found;
}

// Returns the rows of the files, which have the table's format and these of its columns.
Result<hive::Translation> RowsOfFiles(Work& work, const HiveTable& table, const std::vector<size_t>& columns,
                                      const ListedFiles& found) {
  HiveTable layout{.properties = table.properties};
  hive::Translation rows;
  for (const size_t column : columns) {
    hive::Type type = table.columns[column].type;
    if (type.IsText()) type = {hive::kString};
    layout.columns.push_back({table.columns[column].name, type});
    rows.values.push_back({FormatSql("loaded.{}", SqlName(table.columns[column].name)), type});
  }
  TUSK_ASSIGN(const catalog::Definition definition, HiveDefinitionOf(layout, found[0].status.path));
  warehouse::FileQuery query = warehouse::FileQueryOf(definition, "dfs://" + definition.location);
  query.listed = found;
  TUSK_ASSIGN(const warehouse::PlannedFileQuery planned,
              warehouse::PlanFileQuery(work.engine, work.catalog.files(), query,
                                       [&work](engine::TableData data) { return work.names.Mark(std::move(data)); }));
  rows.from = " FROM (" + planned.sql + ") AS loaded";
  return rows;
}

}  // namespace

Result<Outcome> RunHive(Work& work, FileChanges& files, const hive::Load& load) {
  TUSK_ASSIGN(const HiveTable table, OpenHiveTarget(work, load.table));
  TUSK_ASSIGN(const PartitionFilter filter, PartitionFilter::Of(table, load.partition));
  TUSK_TRY(hive::FileFormatOf(table.properties).status());
  TUSK_TRY(table.is_external() ? CheckOutsideOfTables(work, table.location())
                               : warehouse::OpenForWrite(work, table.name(), catalog::privilege::kInsert).status());
  TUSK_TRY(warehouse::RequireWriteAccess(work.catalog.files(), table.location(),
                                         "Use COPY or INSERT, or let its owner give you that access with tusk dfs -setfacl."));
  ListedFiles found;
  if (load.local) {
    TUSK_ASSIGN(const std::string staging, files.NewDirectoryIn(table.location()));
    TUSK_TRY(ReceiveClientFiles(work, staging));
    TUSK_ASSIGN(found, files::ListDataFiles(work.catalog.files(), staging + "/**"));
  } else {
    TUSK_ASSIGN(found, FindSourceFiles(work, table, load.path));
  }
  if (found.empty()) return Refuse(sqlstate::kUndefinedFile, "no files match the path " + load.path);
  std::vector<NewFile> moved;
  for (const files::ListedFile& file : found)
    moved.push_back({file.status.path, std::string(dfs::PathName(file.status.path)), load.local});

  TUSK_ASSIGN(const std::vector<size_t> columns, InsertedColumns(table, filter, {}));
  TUSK_ASSIGN(const hive::Translation rows, RowsOfFiles(work, table, columns, found));
  if (const auto key = filter.Key(); key && table.is_external()) {
    // A file of another format would make the table unreadable.
    TUSK_TRY(warehouse::ReadAllRows(work, "SELECT " + rows.values[0].sql + rows.from + " LIMIT 1").status());
    TUSK_ASSIGN(ExternalPartitions partitions, ExternalPartitions::List(work, table, filter));
    TUSK_TRY(partitions.Fill(*key, moved, load.overwrite, &files));
    TUSK_TRY(partitions.Save(&files));
    return Outcome{"LOAD DATA"};
  }
  TUSK_TRY(InsertRows(work, files, table, filter, columns, rows, load.overwrite).status());
  // The files must leave their directory, or a script would load them again. They are kept, since values that could not be read
  // have become NULL.
  if (!load.local) TUSK_TRY(files.Append(table.location(), table.location() + "/_loaded/" + work.id, moved));
  return Outcome{"LOAD DATA"};
}

}  // namespace tusk::sql::worker
