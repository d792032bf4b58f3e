#include "sqlgateway/server/worker/operations/constraints.h"

#include <algorithm>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/storage/tables/keys.h"

namespace tusk::sql::worker {

bool HasConstraint(const tables::Metadata& metadata, const std::string& name) {
  const auto is_key = [&name](const tables::Index& index) { return index.name == name && index.IsConstraint(); };
  return std::ranges::count(warehouse::ChecksOf(metadata), name, &warehouse::Check::name) > 0 ||
         std::ranges::any_of(tables::IndexesOf(metadata), is_key) ||
         std::ranges::count(tables::ForeignKeysOf(metadata), name, &tables::ForeignKey::name) > 0;
}

Result<std::string> NameForConstraint(const tables::Metadata& metadata, const std::string& table, const std::string& name,
                                      const std::string& stem) {
  if (!name.empty() && HasConstraint(metadata, name))
    return Refuse(sqlstate::kDuplicateObject, "constraint \"" + name + "\" for relation \"" + table + "\" already exists");
  std::string chosen = name.empty() ? stem : name;
  for (int number = 1; HasConstraint(metadata, chosen); ++number) chosen = stem + std::to_string(number);
  return chosen;
}

Status NoConstraint(const std::string& table, const std::string& name) {
  return Refuse(sqlstate::kUndefinedObject, "constraint \"" + name + "\" of relation \"" + table + "\" does not exist");
}

Status ChangeConstraint(const std::string& table, const std::string& name, const ConstraintChange& change,
                        tables::Metadata* metadata) {
  if (!HasConstraint(*metadata, name)) return NoConstraint(table, name);
  if (change.name) TUSK_TRY(NameForConstraint(*metadata, table, *change.name, "").status());
  const auto changed = [&change](auto constraint) {
    constraint.name = change.name.value_or(constraint.name);
    constraint.comment = change.comment.value_or(constraint.comment);
    return constraint;
  };
  for (const warehouse::Check& check : warehouse::ChecksOf(*metadata)) {
    if (check.name == name && warehouse::EraseCheck(name, metadata)) warehouse::PutCheck(changed(check), metadata);
  }
  for (const tables::Index& key : tables::IndexesOf(*metadata)) {
    if (key.name == change.name) return Refuse(sqlstate::kDuplicateTable, "relation \"" + key.name + "\" already exists");
    if (key.name == name && key.IsConstraint() && tables::EraseIndex(name, metadata)) tables::PutIndex(changed(key), metadata);
  }
  for (const tables::ForeignKey& key : tables::ForeignKeysOf(*metadata)) {
    if (key.name == name && tables::EraseForeignKey(name, metadata)) tables::PutForeignKey(changed(key), metadata);
  }
  return OkStatus();
}

Status DropConstraint(Work& work, const std::string& table, const dialect::AlterAction& action, tables::Metadata* metadata) {
  const std::string& name = action.column;
  if (!HasConstraint(*metadata, name)) {
    if (!action.if_exists) return NoConstraint(table, name);
    work.Notice(FromStatus(NoConstraint(table, name)).message + ", skipping");
  } else if (!warehouse::EraseCheck(name, metadata) && !tables::EraseForeignKey(name, metadata)) {
    tables::EraseIndex(name, metadata);
  }
  return OkStatus();
}

}  // namespace tusk::sql::worker
