#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/field_properties.h"
#include "sqlgateway/execution/warehouse/table_properties.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/operations/partitions.h"
#include "sqlgateway/server/worker/row_changes.h"

namespace tusk::sql::worker {

Result<Outcome> Run(Work& work, const dialect::Delete& erase) {
  TUSK_ASSIGN(const warehouse::Target target, OpenForChange(work, erase));
  if (warehouse::HasAttachedPartitions(target.snapshot->metadata)) return RunOnPartitions(work, target, erase);
  const std::string name = erase.alias.empty() ? erase.table.name : erase.alias;
  const SqlArgument alias = SqlName(name);
  std::string list = PlaceOf(alias.sql()) + ", 'd' AS " + std::string(kKind);
  if (!erase.using_tables.empty())
    list = FormatSql("DISTINCT ON ({}.tusk_file, {}.file_row_number) {}", alias, alias, RawSql(list));
  // Only RETURNING needs the values of the rows.
  for (const tables::Field& field : target.snapshot->metadata.fields)
    list += ", " + (erase.returning.empty() ? AsColumn(field, "NULL") : FormatSql("{}.{}", alias, SqlName(field.name)));
  std::string select = FormatSql("{} SELECT {} FROM {} AS {}", RawSql(erase.with), RawSql(list),
                                 RawSql(warehouse::RowSource(work, target)), alias);
  if (!erase.using_tables.empty()) select += ", " + erase.using_tables;
  if (!erase.where.empty()) select += " WHERE " + erase.where;
  TUSK_ASSIGN(const uint64_t count,
              ChangeRows(work, target, select, {.operation = "DELETE", .needs_this_worker = !erase.returning.empty()}));
  return Returning(work, erase.returning, name, "DELETE", count);
}

}  // namespace tusk::sql::worker
