#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/engine/pruning/planned_reads.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/numeric_scales.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/operations/foreign_keys.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/operations/partitions.h"
#include "sqlgateway/server/worker/row_changes.h"
#include "sqlgateway/storage/tables/protocol_rules.h"

namespace tusk::sql::worker {
namespace {

// A scan with the scales of numeric columns has a copy of the snapshot.
bool HasSameFiles(const tables::Snapshot& scanned, const tables::Snapshot& table) {
  return &scanned == &table ||
         (warehouse::KeepsScales(table.metadata) && scanned.metadata.id == table.metadata.id && scanned.files == table.files);
}

// Returns the files if the statement deletes all of their rows and no others, and nothing needs the values of these rows.
std::optional<engine::CountedFiles> FindWhollyDeletedFiles(Work& work, const warehouse::Target& target,
                                                           const dialect::Delete& erase, const Sql& alias) {
  const tables::Snapshot& table = *target.snapshot;
  if (!erase.where.empty() && table.metadata.partition_columns.empty()) return std::nullopt;
  if (!erase.with.empty() || !erase.using_tables.empty() || !erase.returning.empty() || work.gathered != nullptr)
    return std::nullopt;
  if (tables::HasChangeDataFeed(table.protocol, table.metadata)) return std::nullopt;
  const std::string count = FormatSql("SELECT count(*) FROM {} AS {} WHERE {}", RawSql(warehouse::RowSource(work, target)), alias,
                                      RawSql(erase.where.empty() ? std::string("true") : erase.where));
  const auto reads = engine::PlanReads(work.engine, count, work.parameters);
  if (!reads || !reads->counted || !HasSameFiles(*reads->counted->snapshot, table) || HasReferentialActions(work, target))
    return std::nullopt;
  return reads->counted;
}

Status RemoveWholeFiles(Work& work, const warehouse::Target& target, const engine::CountedFiles& files) {
  if (files.rows == 0) return OkStatus();
  const tables::Snapshot& table = *target.snapshot;
  TUSK_TRY(tables::CheckWritable(table.protocol, table.metadata, {.removes = true}));
  std::vector<std::string> paths;
  for (const uint32_t place : files.places) paths.push_back(table.files[place].path);
  warehouse::AddChange(work, target, {}, std::move(paths), "DELETE");
  return OkStatus();
}

}  // namespace

Result<Outcome> Run(Work& work, const dialect::Delete& erase) {
  TUSK_ASSIGN(const warehouse::Target target, OpenForChange(work, erase));
  if (warehouse::HasAttachedPartitions(target.snapshot->metadata)) return RunOnPartitions(work, target, erase);
  const std::string name = erase.alias.empty() ? erase.table.name : erase.alias;
  const Sql alias = SqlName(name);
  if (const auto whole = FindWhollyDeletedFiles(work, target, erase, alias)) {
    TUSK_TRY(RemoveWholeFiles(work, target, *whole));
    return Returning(work, target, "", name, "DELETE", whole->rows);
  }
  std::string list = PlaceOf(target, alias.sql()) + ", 'd' AS " + warehouse::ChangeColumnsOf(target).kind;
  if (!erase.using_tables.empty())
    list = FormatSql("DISTINCT ON ({}) {}", RawSql(RowIdentityOf(target, alias.sql())), RawSql(list));
  // Only RETURNING needs the values of the rows.
  for (const tables::Field& field : target.snapshot->metadata.fields)
    list += ", " + (erase.returning.empty() ? AsColumn(field, "NULL") : FormatSql("{}.{}", alias, SqlName(field.name)));
  std::string select = FormatSql("{} SELECT {} FROM {} AS {}", RawSql(erase.with), RawSql(list),
                                 RawSql(warehouse::RowSource(work, target)), alias);
  if (!erase.using_tables.empty()) select += ", " + erase.using_tables;
  if (!erase.where.empty()) select += " WHERE " + erase.where;
  TUSK_ASSIGN(const uint64_t count,
              ChangeRows(work, target, select, {.operation = "DELETE", .needs_this_worker = !erase.returning.empty()}));
  return Returning(work, target, erase.returning, name, "DELETE", count);
}

}  // namespace tusk::sql::worker
