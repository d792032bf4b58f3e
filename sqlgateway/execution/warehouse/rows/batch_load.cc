#include "sqlgateway/execution/warehouse/rows/batch_load.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/engine/scans/copy_source.h"
#include "sqlgateway/execution/warehouse/files/compaction.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/rows/copy_rows.h"
#include "sqlgateway/execution/warehouse/rows/upsert.h"
#include "sqlgateway/execution/warehouse/transactions/commit.h"
#include "sqlgateway/execution/warehouse/transactions/commit_rights.h"
#include "sqlgateway/storage/tables/protocol_rules.h"

namespace tusk::sql::warehouse {
namespace {

constexpr uint64_t kBatchLoadVersion = 1;
constexpr size_t kMaxLoadedNames = 10'000, kMaxLoadedBatches = 1'000'000, kMaxWriterBytes = 1000;

// Puts its number before each line, so that the order does not depend on how the engine reads them.
std::string NumberedLines(std::string_view csv) {
  std::string numbered;
  size_t number = 0;
  for (const std::string_view row : SplitCsvRows(csv)) numbered.append(std::to_string(number++)).append(",").append(row);
  return numbered;
}

Status UpsertCsv(Context& context, const Target& target, const LoadedTable& table, std::string_view csv) {
  const Target shape = ShapeOfUpserts(target);
  const std::vector<tables::Field>& fields = shape.snapshot->metadata.fields;
  const std::string &position = fields[fields.size() - 2].name, &kind = fields.back().name;
  std::vector<std::string> columns{position};
  for (const std::string& column : table.columns) columns.push_back(column == kChangeTypeColumn ? kind : column);
  TUSK_ASSIGN(const std::vector<size_t> places, PlacesOf(shape, columns));
  auto source = std::make_shared<engine::CopySource>();
  source->table = target.relation.name;
  TUSK_ASSIGN(source->format, CopyFormatFor(shape, places, {{"format", "csv"}}));
  source->next = [lines = NumberedLines(csv)]() mutable { return std::exchange(lines, {}); };
  for (const size_t place : places) source->types.push_back(ColumnType(fields[place]));

  const SqlError unknown{std::string(sqlstate::kInvalidParameter),
                         "_change_type must be insert, upsert, update_postimage, update_preimage, delete or NULL"};
  const std::string select = FormatSql(
      "SELECT * REPLACE (CASE WHEN lower({}) IN ('delete', 'update_preimage') THEN 'd' WHEN {} IS NULL OR lower({}) IN "
      "('insert', 'upsert', 'update_postimage') THEN 'u' ELSE error({}) END AS {}) FROM ({})",
      RawSql(kind), RawSql(kind), RawSql(kind), SqlString(EncodeSqlError(unknown)), RawSql(kind),
      RawSql(PlanLoad(context, shape, places, kCopyRows).select));
  context.engine.UseCopySource(std::move(source));
  Status stored = UpsertRows(context, target, select, table.upsert_key);
  context.engine.UseCopySource(nullptr);
  return stored;
}

Status AppendCsv(Context& context, const Target& target, const LoadedTable& table, std::string csv) {
  TUSK_ASSIGN(const std::vector<size_t> places, PlacesOf(target, table.columns));
  TUSK_ASSIGN(CopyFormat format, CopyFormatFor(target, places, {{"format", "csv"}}));
  const LoadQuery load = PlanLoad(context, target, places, kCopyRows);
  const auto next = [&csv] { return std::exchange(csv, {}); };
  TUSK_ASSIGN(Written written, WriteCopyRows(context, target, places, std::move(format), next, load));
  AddChange(context, target, std::move(written), {}, "STREAMING UPDATE", load.depends_on_all_rows);
  return OkStatus();
}

Status LoadNewBatches(Context& context, const BatchLoad& load) {
  const LoadedTable& table = load.table;
  TUSK_ASSIGN(const Target target, OpenLoadedTable(context, table));
  // A grantee must not set the mark of another writer, which would then skip its own rows.
  const std::string of_grantee = "tusk.grantee." + context.user + ":" + load.writer;
  const bool is_grantee = context.transaction.lenders().contains(target.relation.folder);
  std::string csv;
  for (const auto& batch : load.batches) {
    const auto is_committed = [&](const std::string& writer) {
      const auto mark = target.snapshot->transactions.find(writer);
      return mark != target.snapshot->transactions.end() && batch.first <= mark->second;
    };
    if (!is_committed(load.writer) && !is_committed(of_grantee)) csv += batch.second;
  }
  if (csv.empty()) return OkStatus();
  TUSK_TRY(table.upsert_key.empty() ? AppendCsv(context, target, table, std::move(csv)) : UpsertCsv(context, target, table, csv));
  TUSK_ASSIGN(auto changes,
              ChangesWithMark(context, target, {is_grantee ? of_grantee : load.writer, load.batches.rbegin()->first}));
  if (load.mode == LoadMode::kCheckOnly) return OkStatus();
  if (context.committing) context.committing();
  const tables::PlanStep only_entries = []() -> Result<dfs::AtomicChange> { return dfs::AtomicChange(); };
  const Status status = CommitWithRights(context, changes, only_entries, true).status();
  if (status.code() == Code::kAborted) return Refuse(sqlstate::kSerialization, status.message());
  TUSK_TRY(status);
  for (const TableChange& change : context.transaction.tables()) {
    if (context.needs_compaction && MayNeedCompaction(change)) context.needs_compaction(change);
  }
  return OkStatus();
}

}  // namespace

std::string EncodeBatchLoad(const BatchLoad& load) {
  ByteWriter out;
  out.Number(kBatchLoadVersion);
  out.Text(load.writer);
  out.Number(load.mode == LoadMode::kCheckOnly ? 1 : 0);
  for (const std::vector<std::string>* names : {&load.table.columns, &load.table.upsert_key}) {
    out.Number(names->size());
    for (const std::string& name : *names) out.Text(name);
  }
  out.Number(load.batches.size());
  for (const auto& [number, lines] : load.batches) {
    out.Number(static_cast<uint64_t>(number));
    out.Text(lines);
  }
  return out.Take();
}

Result<BatchLoad> DecodeBatchLoad(std::string_view bytes) {
  const Status damaged = Refuse(sqlstate::kInvalidParameter, "the data is not in the format " + std::string(kBatchLoadFormat),
                                "Only streams send it. If one of a later release has, upgrade the gateway.");
  ByteReader in(bytes);
  if (in.Number() != kBatchLoadVersion) return damaged;
  BatchLoad load{.writer = std::string(in.Text())};
  load.mode = in.Number() == 0 ? LoadMode::kCommit : LoadMode::kCheckOnly;
  for (std::vector<std::string>* names : {&load.table.columns, &load.table.upsert_key}) {
    const uint64_t count = in.Number();
    if (count > kMaxLoadedNames) return damaged;
    for (uint64_t i = 0; i < count && in.ok(); ++i) names->emplace_back(in.Text());
  }
  const uint64_t count = in.Number();
  if (count > kMaxLoadedBatches || load.writer.size() > kMaxWriterBytes) return damaged;
  for (uint64_t i = 0; i < count && in.ok(); ++i) {
    const auto number = static_cast<int64_t>(in.Number());
    if (number < 0 || !load.batches.emplace(number, std::string(in.Text())).second) return damaged;
  }
  if (!in.ok() || !in.AtEnd()) return damaged;
  return load;
}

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

Result<Target> OpenLoadedTable(Context& context, const LoadedTable& table) {
  namespace privilege = catalog::privilege;
  const bool upserts = !table.upsert_key.empty();
  const auto needed =
      static_cast<catalog::Privileges>(privilege::kInsert | (upserts ? privilege::kUpdate | privilege::kDelete : 0));
  TUSK_ASSIGN(Target target, OpenForWrite(context, table.name, needed));
  const tables::Snapshot& snapshot = *target.snapshot;
  if (const std::string why = WhyOnlySqlWrites(snapshot.metadata); !why.empty())
    return Refuse(sqlstate::kWrongObjectType, "the table " + why + ", so only SQL statements can add rows to it");
  const Status writable = tables::CheckWritable(snapshot.protocol, snapshot.metadata, {.adds = true, .removes = upserts});
  if (!writable.ok()) return Refuse(sqlstate::kNotSupported, writable.message());
  std::vector<std::string> columns = table.columns;
  if (upserts) std::erase(columns, kChangeTypeColumn);
  if (columns.empty()) return Refuse(sqlstate::kUndefinedColumn, "the rows have no columns");
  TUSK_TRY(PlacesOf(target, columns).status());
  for (const std::string& column : table.upsert_key) {
    if (std::ranges::count(columns, column) == 0)
      return Refuse(sqlstate::kUndefinedColumn, "the upsert key \"" + column + "\" is not a field of the rows");
  }
  return target;
}

Status LoadBatches(Context& context, const BatchLoad& load) {
  Status loaded = LoadNewBatches(context, load);
  context.transaction.Clear();
  context.names.ForgetMarks();
  return loaded;
}

}  // namespace tusk::sql::warehouse
