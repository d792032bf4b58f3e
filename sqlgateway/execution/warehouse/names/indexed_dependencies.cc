#include "sqlgateway/execution/warehouse/names/indexed_dependencies.h"

#include <utility>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/names/dependencies.h"

namespace tusk::sql::warehouse {

std::vector<catalog::Relation> ObjectsMentioning(NameResolver& names, const std::string& name) {
  const SearchRights rights(names);
  names.NoteIfReadFailure(names.mentions().Refresh(names.engine(), names.catalog(), names.statement_number()));
  std::set<dialect::Name> candidates = names.mentions().ObjectsMentioning(name);
  candidates.merge(RedefinedObjects(names.transaction()));
  std::vector<catalog::Relation> objects;
  for (const dialect::Name& candidate : candidates) {
    auto found = names.FindEvenUnreadable(candidate);
    if (found.ok() && *found) objects.push_back(std::move(**found));
  }
  return objects;
}

std::set<dialect::Name> RedefinedObjects(const Transaction& transaction) {
  std::set<dialect::Name> objects;
  for (const NameChange& change : transaction.names()) {
    if (change.kind == NameChange::Kind::kDefine) objects.insert({change.schema, change.name});
    if (change.kind == NameChange::Kind::kRename) objects.insert({change.new_schema, change.new_name});
  }
  for (const TableChange& change : transaction.tables()) {
    if (change.metadata && RefersToOthers(*change.metadata)) objects.insert({change.schema, change.name});
  }
  return objects;
}

Status MarkIfDependent(Context& context, const dialect::Name& table, const tables::Metadata& metadata) {
  if (!RefersToOthers(metadata)) return OkStatus();
  const std::string name = std::string(catalog::kDependentFile) + table.name;
  if (!catalog::IsFileOf(catalog::kDependentFile, name))
    return Refuse("42622", "the name \"" + table.name + "\" is too long for a table that refers to other objects");
  TUSK_ASSIGN(const auto marker, context.names.Find({table.schema, name}));
  if (marker) return OkStatus();
  context.transaction.Add(
      {NameChange::Kind::kDefine, table.schema, name, "", "", catalog::ToJson({.kind = catalog::Definition::Kind::kMarker})});
  // The owner must be able to rename the marker, also if a superuser has altered the table.
  TUSK_ASSIGN(const auto relation, context.names.Find(table));
  if (!relation || relation->owner == context.user) return OkStatus();
  context.transaction.Add(
      {PrivilegeChange::Kind::kOwner, table.schema, name, "", relation->owner, 0, catalog::ObjectType::kDefinition});
  return OkStatus();
}

}  // namespace tusk::sql::warehouse
