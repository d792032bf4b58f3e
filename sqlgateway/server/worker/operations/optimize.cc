#include "sqlgateway/server/worker/operations/optimize.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/engine/functions/zorder.h"
#include "sqlgateway/execution/warehouse/files/compaction.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/execution/warehouse/files/deletion_vectors.h"
#include "sqlgateway/execution/warehouse/names/analysis.h"
#include "sqlgateway/execution/warehouse/properties/numeric_scales.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/run_query.h"
#include "sqlgateway/storage/tables/compact.h"
#include "sqlgateway/storage/tables/file_bounds.h"
#include "sqlgateway/storage/tables/schema_text.h"

namespace tusk::sql::worker {
namespace {

using DataFiles = std::vector<tables::DataFile>;

constexpr uint64_t kOptimizedFileBytes = 128ull << 20;

std::string QueryOfStoredRows(Work& work, const warehouse::Target& target, const DataFiles& files) {
  return FormatSql("SELECT {} FROM {}", RawSql(warehouse::ColumnList(target.snapshot->metadata)),
                   RawSql(warehouse::StoredRows(work, target, files)));
}

// Runs a query with a small result, as a job if it reads much, and returns the values of each column.
Result<std::vector<std::vector<std::string>>> ReadResultColumns(Work& work, const std::string& query) {
  TUSK_TRY(work.engine.Describe(query).status());
  TUSK_ASSIGN(const Running running, RunQuery(work, query));
  std::vector<std::vector<std::string>> columns(running.rows->columns().size());
  for (size_t count = 1; count > 0;) {
    TUSK_ASSIGN(count, running.rows->Next());
    for (size_t i = 0; i < columns.size(); ++i) {
      for (size_t row = 0; row < count; ++row) columns[i].push_back(running.rows->Text(row, i).value_or(""));
    }
  }
  return columns;
}

// The old files may go only if the new ones have all their rows.
Status CheckRewrittenRows(const warehouse::Target& target, const DataFiles& files, uint64_t written) {
  uint64_t expected = 0;
  for (const tables::DataFile& file : files) {
    const std::optional<uint64_t> rows = tables::CountLiveRows(file);
    if (!rows) return OkStatus();
    expected += *rows;
  }
  if (written == expected) return OkStatus();
  return Refuse("XX001",
                "the files of \"" + target.relation.name + "\" gave " + std::to_string(written) + " rows, but its log counts " +
                    std::to_string(expected) + ", so they are not replaced",
                "Check the files and the log with the program that has written them.");
}

Status RewriteInOneQuery(Work& work, const warehouse::Target& target, const DataFiles& files, const std::string& order_by) {
  TUSK_ASSIGN(warehouse::Written written, warehouse::WriteSizedFiles(work, target, QueryOfStoredRows(work, target, files),
                                                                     kOptimizedFileBytes, order_by, RewriteRunner(work)));
  TUSK_TRY(CheckRewrittenRows(target, files, written.rows));
  std::vector<std::string> replaced;
  for (const tables::DataFile& file : files) replaced.push_back(file.path);
  warehouse::AddChange(work, target, std::move(written), std::move(replaced), "OPTIMIZE");
  return OkStatus();
}

// Returns the files that have a row for which the condition is true.
Result<DataFiles> FilesWithMatchingRows(Work& work, const warehouse::Target& target, const std::string& where) {
  // The condition has the meaning that it would have in a DELETE, which is only translated.
  const catalog::Relation& table = target.relation;
  const std::string text = FormatSql("DELETE FROM {} WHERE ({}\n)", SqlName(table.schema, table.name), RawSql(where));
  TUSK_ASSIGN(const analyzer::Analyzed analyzed, warehouse::AnalyzeText(work, text));
  const auto* const erase = std::get_if<dialect::Delete>(&analyzed.statement.body);
  if (erase == nullptr || !erase->returning.empty())
    return Refuse(sqlstate::kSyntaxError, "the WHERE of OPTIMIZE takes one condition");
  const Sql alias = SqlName(erase->alias.empty() ? erase->table.name : erase->alias);
  const std::string query = FormatSql("SELECT DISTINCT {}.tusk_file FROM {} AS {} WHERE {}", alias,
                                      RawSql(warehouse::RowSource(work, target)), alias, RawSql(erase->where));
  TUSK_ASSIGN(const auto result, ReadResultColumns(work, query));
  const std::set<std::string> urls(result[0].begin(), result[0].end());
  DataFiles files = target.snapshot->files;
  std::erase_if(files, [&](const tables::DataFile& file) { return !urls.contains(warehouse::UrlOfFile(target, file)); });
  return files;
}

Result<std::vector<size_t>> PlacesOfZOrderColumns(const warehouse::Target& target, const std::vector<std::string>& names) {
  const tables::Metadata& metadata = target.snapshot->metadata;
  if (names.size() > engine::kMaxZOrderColumns) {
    return Refuse(sqlstate::kTooManyColumns, "ZORDER BY takes at most " + std::to_string(engine::kMaxZOrderColumns) + " columns",
                  "Each column weakens the order of the others, so name those that queries filter on most.");
  }
  for (const std::string& name : names) {
    if (std::ranges::count(metadata.partition_columns, name) > 0)
      return Refuse(sqlstate::kInvalidParameter, "cannot ZORDER BY the partition column \"" + name + "\"", "Leave it out.");
  }
  return warehouse::PlacesOf(target, names);
}

Status RewriteInZOrder(Work& work, const warehouse::Target& target, const DataFiles& files, const std::vector<size_t>& places) {
  std::vector<engine::ZOrderColumn> columns;
  std::vector<std::string> sampled;
  for (const size_t place : places) {
    const tables::Field& field = target.snapshot->metadata.fields[place];
    columns.push_back({.name = tables::PhysicalName(field)});
    sampled.push_back(engine::ZOrderSampleSql(field.name));
  }
  if (columns.size() > 1) {
    // The rows are sorted by the decimals in the files.
    const warehouse::Target decimals{target.relation, warehouse::WithoutScales(target.snapshot)};
    // A query with random() would not run as a job.
    const std::string sample =
        FormatSql("SELECT {} FROM {} ORDER BY hash(tusk_file, file_row_number) LIMIT {}", RawSql(text::Join(sampled)),
                  RawSql(warehouse::StoredRows(work, decimals, files)), engine::kZOrderSampleRows);
    TUSK_ASSIGN(auto values, ReadResultColumns(work, sample));
    for (size_t i = 0; i < columns.size(); ++i) columns[i].sample = std::move(values[i]);
  }
  return RewriteInOneQuery(work, target, files, engine::ZOrderSql(std::move(columns)));
}

Status CheckMayOptimize(const warehouse::Target& target, const dialect::Optimize& optimize) {
  const std::string table = "\"" + target.relation.name + "\"";
  if (warehouse::HasAttachedPartitions(target.snapshot->metadata))
    return Refuse(sqlstate::kWrongObjectType, "the rows of " + table + " are in its attached partitions",
                  "Optimize each of them.");
  const tables::Field* field = warehouse::ColumnHidingRowPlaces(target.snapshot->metadata);
  if (field == nullptr || (optimize.where.empty() && optimize.zorder_columns.empty())) return OkStatus();
  return Refuse(sqlstate::kNotSupported,
                "OPTIMIZE takes no WHERE or ZORDER BY while " + table + " has a column named " + field->name,
                "Rename the column.");
}

}  // namespace

Status CompactSmallFiles(Work& work, const warehouse::Target& target, const DataFiles& files) {
  std::vector<DataFiles> groups;
  DataFiles small;
  for (const std::vector<std::string>& paths : tables::ChooseCompaction(files, kOptimizedFileBytes)) {
    DataFiles& group = groups.emplace_back();
    for (const std::string& path : paths) group.push_back(*std::ranges::lower_bound(files, path, {}, &tables::DataFile::path));
    small.insert(small.end(), group.begin(), group.end());
  }
  if (small.empty()) return OkStatus();
  std::ranges::sort(small, {}, &tables::DataFile::path);
  const std::string query = QueryOfStoredRows(work, target, small);
  TUSK_TRY(work.engine.Describe(query).status());
  if (ChooseExecutionMode(work, query) == ExecutionMode::kStages) return RewriteInOneQuery(work, target, small, "");
  for (const DataFiles& group : groups) TUSK_TRY(warehouse::CompactFiles(work, target, group, "OPTIMIZE"));
  return OkStatus();
}

Result<Outcome> RunOptimize(Work& work, const dialect::Optimize& optimize) {
  TUSK_ASSIGN(const warehouse::Target target, OpenAsOwner(work, optimize.table));
  TUSK_TRY(CheckMayOptimize(target, optimize));
  std::vector<size_t> places;
  if (!optimize.zorder_columns.empty()) {
    TUSK_ASSIGN(places, PlacesOfZOrderColumns(target, optimize.zorder_columns));
  }
  DataFiles files = target.snapshot->files;
  if (!optimize.where.empty()) {
    TUSK_ASSIGN(files, FilesWithMatchingRows(work, target, optimize.where));
  }
  if (!files.empty())
    TUSK_TRY(places.empty() ? CompactSmallFiles(work, target, files) : RewriteInZOrder(work, target, files, places));
  return Outcome{"OPTIMIZE"};
}

}  // namespace tusk::sql::worker
