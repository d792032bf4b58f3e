#include "sqlgateway/execution/warehouse/transactions/row_locks.h"

#include <set>
#include <string>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/storage/tables/action.h"

namespace tusk::sql::warehouse {
namespace {

void LockFiles(Context& context, const Target& table) {
  if (table.snapshot->files.empty()) return;
  TableChange& change =
      context.transaction.Change(table.relation.schema, table.relation.name, table.relation.folder, table.snapshot);
  // Nobody else sees the files that the transaction has added, and those that it has changed are among its removals.
  std::set<std::string> own(change.removed.begin(), change.removed.end());
  for (const tables::DataFile& file : change.added) own.insert(file.path);
  for (const tables::DataFile& file : table.snapshot->files) {
    if (!own.contains(file.path)) change.locked.emplace(file.path, tables::DeletionVectorId(file.deletion_vector));
  }
}

}  // namespace

Status LockRows(Context& context, const dialect::Name& name) {
  TUSK_ASSIGN(const auto relation, context.names.Find(name));
  if (relation && relation->Is(catalog::Definition::Kind::kView))
    return Refuse(sqlstate::kNotSupported, "FOR UPDATE and FOR SHARE are not supported for the view \"" + name.name + "\"",
                  "Select from its tables.");
  if (!relation || !relation->is_table()) return OkStatus();
  TUSK_ASSIGN(const Target table, OpenForWrite(context, name, catalog::privilege::kUpdate));
  LockFiles(context, table);
  for (const AttachedPartition& attached : AttachedPartitionsOf(table.snapshot->metadata)) {
    TUSK_ASSIGN(const Target partition, OpenForWrite(context, attached.table, catalog::privilege::kUpdate));
    LockFiles(context, partition);
  }
  return OkStatus();
}

}  // namespace tusk::sql::warehouse
