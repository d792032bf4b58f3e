#include <algorithm>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/operations/partitions.h"
#include "sqlgateway/server/worker/row_changes.h"

namespace tusk::sql::worker {

Result<Outcome> Run(Work& work, const dialect::Update& update) {
  TUSK_ASSIGN(const warehouse::Target target, OpenForChange(work, update));
  if (warehouse::HasAttachedPartitions(target.snapshot->metadata)) return RunOnPartitions(work, target, update);
  const auto& fields = target.snapshot->metadata.fields;
  const std::string name = update.alias.empty() ? update.table.name : update.alias;
  const Sql alias = SqlName(name);
  std::vector<std::string> values;
  for (const tables::Field& field : fields) values.push_back(FormatSql("{}.{}", alias, SqlName(field.name)));
  std::vector<std::string> columns;
  for (const dialect::Assignment& assignment : update.assignments) columns.push_back(assignment.column);
  for (auto column = columns.begin(); column != columns.end(); ++column) {
    if (std::find(columns.begin(), column, *column) != column)
      return Refuse(sqlstate::kSyntaxError, "multiple assignments to same column \"" + *column + "\"");
  }
  TUSK_ASSIGN(const std::vector<size_t> places, warehouse::PlacesOf(target, columns));
  for (size_t i = 0; i < update.assignments.size(); ++i) values[places[i]] = update.assignments[i].sql;
  std::string list = PlaceOf(target, alias.sql()) + ", 'u' AS " + warehouse::ChangeColumnsOf(target).kind;
  for (size_t i = 0; i < fields.size(); ++i) list += ", " + AsColumn(fields[i], values[i]);
  std::string select = FormatSql("{} SELECT {} FROM {} AS {}", RawSql(update.with), RawSql(list),
                                 RawSql(warehouse::RowSource(work, target)), alias);
  if (!update.from.empty()) select += ", " + update.from;
  if (!update.where.empty()) select += " WHERE " + update.where;
  // Where several rows of the others match, one of them counts.
  if (!update.from.empty())
    select += FormatSql(" QUALIFY row_number() OVER (PARTITION BY {}) = 1", RawSql(RowIdentityOf(target, alias.sql())));
  TUSK_ASSIGN(const uint64_t count,
              ChangeRows(work, target, select, {.operation = "UPDATE", .needs_this_worker = !update.returning.empty()}));
  return Returning(work, target, update.returning, name, "UPDATE", count);
}

}  // namespace tusk::sql::worker
