#include "common/base/try.h"
#include "sqlgateway/warehouse/field_properties.h"
#include "sqlgateway/worker/authorize.h"
#include "sqlgateway/worker/operations/operations.h"
#include "sqlgateway/worker/row_changes.h"

namespace tusk::sql::worker {

Result<Outcome> Run(Work& work, const dialect::Delete& erase) {
  TUSK_ASSIGN(const warehouse::Target target, OpenForChange(work, erase));
  const std::string name = erase.alias.empty() ? erase.table.name : erase.alias, alias = engine::QuoteName(name);
  std::string list = PlaceOf(alias) + ", 'd' AS " + std::string(kKind);
  if (!erase.using_tables.empty()) list = "DISTINCT ON (" + alias + ".tusk_file, " + alias + ".file_row_number) " + list;
  // Only RETURNING needs the values of the rows.
  for (const tables::Field& field : target.snapshot->metadata.fields)
    list += ", " + (erase.returning.empty() ? AsColumn(field, "NULL") : alias + "." + engine::QuoteName(field.name));
  std::string select = erase.with + " SELECT " + list + " FROM " + warehouse::RowSource(work, target) + " AS " + alias;
  if (!erase.using_tables.empty()) select += ", " + erase.using_tables;
  if (!erase.where.empty()) select += " WHERE " + erase.where;
  TUSK_ASSIGN(const uint64_t count,
              ChangeRows(work, target, select, {.operation = "DELETE", .needs_this_worker = !erase.returning.empty()}));
  return Returning(work, erase.returning, name, "DELETE", count);
}

Result<Outcome> Run(Work& work, const dialect::Truncate& truncate) {
  for (const dialect::Name& name : truncate.tables) {
    TUSK_TRY(work.names.Get(name).status());
    TUSK_ASSIGN(const warehouse::Target target, warehouse::OpenForWrite(work, name, catalog::privilege::kTruncate));
    std::vector<std::string> removed;
    for (const tables::DataFile& file : target.snapshot->files) removed.push_back(file.path);
    warehouse::AddChange(work, target, {}, std::move(removed), "TRUNCATE");
    for (const tables::Field& field : target.snapshot->metadata.fields) {
      const std::string numbers = warehouse::FieldProperty(field, warehouse::field_property::kSequence);
      if (!truncate.restart || numbers.empty()) continue;
      TUSK_TRY(Run(work, dialect::AlterSequence{{target.relation.schema, numbers}, false, {{"restart", "true"}}}).status());
    }
  }
  return Outcome{"TRUNCATE TABLE"};
}

}  // namespace tusk::sql::worker
