#include "sqlgateway/api/table_loader.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/engine/scans/copy_source.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/rows/copy_rows.h"
#include "sqlgateway/execution/warehouse/rows/upsert.h"
#include "sqlgateway/execution/warehouse/transactions/commit.h"
#include "sqlgateway/storage/tables/protocol_rules.h"

namespace tusk::sql {
namespace {

// Puts its number before each line, so that the order does not depend on how the engine reads them.
std::string NumberedLines(std::string_view csv) {
  std::string numbered;
  size_t number = 0;
  for (const std::string_view row : SplitCsvRows(csv)) numbered.append(std::to_string(number++)).append(",").append(row);
  return numbered;
}

Status UpsertCsv(warehouse::Context& context, const warehouse::Target& target, const LoadedTable& table, std::string_view csv) {
  const warehouse::Target shape = warehouse::ShapeOfUpserts(target);
  const std::vector<tables::Field>& fields = shape.snapshot->metadata.fields;
  const std::string &position = fields[fields.size() - 2].name, &kind = fields.back().name;
  std::vector<std::string> columns{position};
  for (const std::string& column : table.columns) columns.push_back(column == warehouse::kChangeTypeColumn ? kind : column);
  TUSK_ASSIGN(const std::vector<size_t> places, warehouse::PlacesOf(shape, columns));
  auto source = std::make_shared<engine::CopySource>();
  source->table = target.relation.name;
  TUSK_ASSIGN(source->format, warehouse::CopyFormatFor(shape, places, {{"format", "csv"}}));
  source->next = [lines = NumberedLines(csv)]() mutable { return std::exchange(lines, {}); };
  for (const size_t place : places) source->types.push_back(warehouse::ColumnType(fields[place]));

  const SqlError unknown{std::string(sqlstate::kInvalidParameter),
                         "_change_type must be insert, upsert, update_postimage, update_preimage, delete or NULL"};
  const std::string select = FormatSql(
      "SELECT * REPLACE (CASE WHEN lower({}) IN ('delete', 'update_preimage') THEN 'd' WHEN {} IS NULL OR lower({}) IN "
      "('insert', 'upsert', 'update_postimage') THEN 'u' ELSE error({}) END AS {}) FROM ({})",
      RawSql(kind), RawSql(kind), RawSql(kind), SqlString(EncodeSqlError(unknown)), RawSql(kind),
      RawSql(warehouse::PlanLoad(context, shape, places, warehouse::kCopyRows).select));
  context.engine.UseCopySource(std::move(source));
  Status stored = warehouse::UpsertRows(context, target, select, table.upsert_key);
  context.engine.UseCopySource(nullptr);
  return stored;
}

Status AppendCsv(warehouse::Context& context, const warehouse::Target& target, const LoadedTable& table, std::string csv) {
  TUSK_ASSIGN(const std::vector<size_t> places, warehouse::PlacesOf(target, table.columns));
  TUSK_ASSIGN(CopyFormat format, warehouse::CopyFormatFor(target, places, {{"format", "csv"}}));
  const warehouse::LoadQuery load = warehouse::PlanLoad(context, target, places, warehouse::kCopyRows);
  const auto next = [&csv] { return std::exchange(csv, {}); };
  TUSK_ASSIGN(warehouse::Written written, warehouse::WriteCopyRows(context, target, places, std::move(format), next, load));
  warehouse::AddChange(context, target, std::move(written), {}, "STREAMING UPDATE", load.depends_on_all_rows);
  return OkStatus();
}

Status LoadNewBatches(warehouse::Context& context, const LoadedTable& table, const std::string& writer,
                      const std::map<int64_t, std::string>& batches, LoadMode mode) {
  TUSK_ASSIGN(const warehouse::Target target, OpenLoadedTable(context, table));
  const auto committed = target.snapshot->transactions.find(writer);
  std::string csv;
  for (const auto& [number, lines] : batches) {
    if (committed == target.snapshot->transactions.end() || number > committed->second) csv += lines;
  }
  if (csv.empty()) return OkStatus();
  TUSK_TRY(table.upsert_key.empty() ? AppendCsv(context, target, table, std::move(csv)) : UpsertCsv(context, target, table, csv));
  TUSK_ASSIGN(const auto changes, warehouse::ChangesWithMark(context, target, {writer, batches.rbegin()->first}));
  if (mode == LoadMode::kCheckOnly) return OkStatus();
  const Status status =
      tables::Commit(context.catalog.files(), changes, context.id, context.user, context.catalog.format()).status();
  return status.code() == Code::kAborted ? Refuse(sqlstate::kSerialization, status.message()) : status;
}

}  // namespace

std::vector<std::string_view> SplitCsvRows(std::string_view csv) {
  std::vector<std::string_view> rows;
  bool is_quoted = false;
  for (size_t begin = 0, at = 0; at < csv.size(); ++at) {
    is_quoted ^= csv[at] == '"';
    if (csv[at] != '\n' || is_quoted) continue;
    rows.push_back(csv.substr(begin, at + 1 - begin));
    begin = at + 1;
  }
  return rows;
}

Result<warehouse::Target> OpenLoadedTable(warehouse::Context& context, const LoadedTable& table) {
  namespace privilege = catalog::privilege;
  const bool upserts = !table.upsert_key.empty();
  const auto needed =
      static_cast<catalog::Privileges>(privilege::kInsert | (upserts ? privilege::kUpdate | privilege::kDelete : 0));
  TUSK_ASSIGN(warehouse::Target target, warehouse::OpenForWrite(context, table.name, needed));
  const tables::Snapshot& snapshot = *target.snapshot;
  if (const std::string why = warehouse::WhyOnlySqlWrites(snapshot.metadata); !why.empty())
    return Refuse(sqlstate::kWrongObjectType, "the table " + why + ", so only SQL statements can add rows to it");
  const Status writable = tables::CheckWritable(snapshot.protocol, snapshot.metadata, {.adds = true, .removes = upserts});
  if (!writable.ok()) return Refuse(sqlstate::kNotSupported, writable.message());
  std::vector<std::string> columns = table.columns;
  if (upserts) std::erase(columns, warehouse::kChangeTypeColumn);
  if (columns.empty()) return Refuse(sqlstate::kUndefinedColumn, "the rows have no columns");
  TUSK_TRY(warehouse::PlacesOf(target, columns).status());
  for (const std::string& column : table.upsert_key) {
    if (std::ranges::count(columns, column) == 0)
      return Refuse(sqlstate::kUndefinedColumn, "the upsert key \"" + column + "\" is not a field of the rows");
  }
  return target;
}

Status LoadBatches(warehouse::Warehouse& warehouse, const LoadedTable& table, const std::string& writer,
                   const std::map<int64_t, std::string>& batches, LoadMode mode) {
  warehouse::Context context = warehouse.NewContext(std::to_string(SecureRandom64()));
  Status loaded = LoadNewBatches(context, table, writer, batches, mode);
  context.transaction.Clear();
  context.names.ForgetMarks();
  return loaded;
}

}  // namespace tusk::sql
