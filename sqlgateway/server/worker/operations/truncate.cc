#include <algorithm>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/names/user_objects.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/execution/warehouse/transactions/table_locks.h"
#include "sqlgateway/server/worker/operations/operations.h"

namespace tusk::sql::worker {
namespace {

// Opens the table and its partitions, unless they are in the list.
Status AddTruncated(Work& work, const dialect::Name& name, std::vector<warehouse::Target>* targets) {
  TUSK_TRY(work.names.Get(name).status());
  TUSK_ASSIGN(const warehouse::Target target, warehouse::OpenForWrite(work, name, catalog::privilege::kTruncate));
  if (std::ranges::any_of(*targets, [&](const auto& other) { return other.relation.folder == target.relation.folder; }))
    return OkStatus();
  targets->push_back(target);
  for (const auto& partition : warehouse::AttachedPartitionsOf(target.snapshot->metadata))
    TUSK_TRY(AddTruncated(work, partition.table, targets));
  return OkStatus();
}

}  // namespace

Result<Outcome> Run(Work& work, const dialect::Truncate& truncate) {
  std::vector<warehouse::Target> targets;
  for (const dialect::Name& name : truncate.tables) TUSK_TRY(AddTruncated(work, name, &targets));
  for (size_t i = 0; i < targets.size(); ++i) {
    const warehouse::Target target = targets[i];
    for (const warehouse::DependentTable& other :
         warehouse::TablesReferringTo(work.names, target.relation, target.snapshot->metadata)) {
      if (std::ranges::any_of(targets, [&other](const auto& listed) { return listed.relation.folder == other.relation.folder; }))
        continue;
      if (!truncate.cascade) {
        return ToStatus({std::string(sqlstate::kNotSupported), "cannot truncate a table referenced in a foreign key constraint",
                         "Table \"" + other.relation.name + "\" references \"" + target.relation.name + "\".",
                         "Truncate table \"" + other.relation.name + "\" at the same time, or use TRUNCATE ... CASCADE."});
      }
      work.Notice("truncate cascades to table \"" + other.relation.name + "\"");
      TUSK_TRY(AddTruncated(work, {other.relation.schema, other.relation.name}, &targets));
    }
  }
  for (const warehouse::Target& target : targets) {
    std::vector<std::string> removed;
    for (const tables::DataFile& file : target.snapshot->files) removed.push_back(file.path);
    warehouse::AddChange(work, target, {}, std::move(removed), "TRUNCATE", /*depends=*/!work.is_alone);
    // An empty table needs a commit, too. Otherwise two transactions that reload it would both keep their rows.
    if (!work.is_alone && target.snapshot->files.empty()) {
      warehouse::TableChange& change =
          work.transaction.Change(target.relation.schema, target.relation.name, target.relation.folder, target.snapshot);
      change.operation = "TRUNCATE";
      change.depends_on_all_rows = true;
    }
    if (warehouse::TableChange* const change = work.transaction.Find(target.relation.folder)) change->replaces_rows = true;
    warehouse::NoteTruncation(work, target.relation.folder);
    if (!truncate.restart) continue;
    for (const tables::Field& field : target.snapshot->metadata.fields) {
      for (const std::string& sequence : warehouse::OwnedSequencesOf(field))
        TUSK_TRY(Run(work, dialect::AlterSequence{{target.relation.schema, sequence}, false, {{"restart", "true"}}}).status());
    }
  }
  return Outcome{"TRUNCATE TABLE"};
}

}  // namespace tusk::sql::worker
