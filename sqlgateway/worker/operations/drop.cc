#include <algorithm>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/warehouse/row_log.h"
#include "sqlgateway/warehouse/sequences.h"
#include "sqlgateway/worker/authorize.h"
#include "sqlgateway/worker/nested_tables.h"
#include "sqlgateway/worker/operations/operations.h"
#include "sqlgateway/worker/table_parts.h"

namespace tusk::sql::worker {
namespace {

using dialect::ObjectKind;

const char* WordOf(ObjectKind kind) {
  return kind == ObjectKind::kView ? "view" : kind == ObjectKind::kSequence ? "sequence" : "table";
}

ObjectKind KindOf(const catalog::Relation& relation) {
  return relation.Is(catalog::Definition::Kind::kView)       ? ObjectKind::kView
         : relation.Is(catalog::Definition::Kind::kSequence) ? ObjectKind::kSequence
                                                             : ObjectKind::kTable;
}

// Views that read from it, and those that read from them. `named`: what the statement drops anyway.
Status DropViewsOn(Work& work, const catalog::Relation& relation, bool cascade, const std::vector<dialect::Name>& named) {
  for (const catalog::Relation& view : work.names.ViewsOn(relation)) {
    const bool is_named = std::any_of(named.begin(), named.end(), [&](const dialect::Name& name) {
      return name.name == view.name && (name.schema.empty() || name.schema == view.schema);
    });
    if (is_named) continue;
    if (!cascade) {
      const std::string what = WordOf(KindOf(relation));
      return ToStatus({std::string(sqlstate::kDependentObjects),
                       "cannot drop " + what + " " + relation.name + " because other objects depend on it",
                       "view " + view.name + " depends on " + what + " " + relation.name,
                       "Use DROP ... CASCADE to drop the dependent objects too."});
    }
    work.Notice("drop cascades to view " + view.name);
    TUSK_TRY(DropViewsOn(work, view, cascade, named));
    work.transaction.Add({warehouse::NameChange::Kind::kDrop, view.schema, view.name});
  }
  return OkStatus();
}

Status DropRelation(Work& work, const dialect::Drop& drop, const dialect::Name& name) {
  const std::string what = WordOf(drop.kind);
  TUSK_ASSIGN(const auto found, work.names.FindEvenUnreadable(name));
  if (!found) {
    if (!drop.if_exists && !name.schema.empty()) TUSK_TRY(work.names.Get(name).status());
    if (!drop.if_exists) return Refuse(sqlstate::kUndefinedTable, what + " \"" + name.name + "\" does not exist");
    work.Notice(what + " \"" + name.name + "\" does not exist, skipping");
    return OkStatus();
  }
  if (const ObjectKind kind = KindOf(*found); kind != drop.kind) {
    const std::string statement = text::ToUpper(WordOf(kind));
    return Refuse(sqlstate::kWrongObjectType, "\"" + name.name + "\" is not a " + what,
                  "Use DROP " + statement + " to remove a " + WordOf(kind) + ".");
  }
  TUSK_TRY(RequireMayDrop(work, *found));
  TUSK_TRY(DropViewsOn(work, *found, drop.cascade, drop.names));
  if (found->is_table()) {
    const auto snapshot = work.names.SnapshotEvenUnreadable(*found);
    if (snapshot.ok()) {
      for (const tables::Field& field : (*snapshot)->metadata.fields)
        warehouse::DropSequence(work.transaction, found->schema, field);
    }
  }
  if (const auto letters = warehouse::DeadLettersOf(work, *found);
      letters && std::ranges::count(drop.names, letters->name, &dialect::Name::name) == 0) {
    work.Notice("drop cascades to table " + letters->name);
    TUSK_TRY(DropRelation(work, drop, {letters->schema, letters->name}));
  }
  const warehouse::TableChange* made = work.transaction.Find(found->folder);
  const bool made_here = made != nullptr && made->base < 0;
  work.transaction.Forget(found->folder);
  if (!made_here) work.transaction.Add({warehouse::NameChange::Kind::kDrop, found->schema, found->name});
  return OkStatus();
}

Status CheckEmpty(Work& work, const std::string& name) {
  // Listings leave out a schema or a definition that cannot be read, and that is no reason to take the schema for empty.
  TUSK_ASSIGN(auto relations, work.names.Stored(name, catalog::Unreadable::kNamed));
  if (relations.empty()) relations = work.names.All();
  for (const catalog::Relation& relation : relations) {
    if (relation.schema != name) continue;
    const char* const what = relation.is_table() || relation.definition ? WordOf(KindOf(relation)) : "relation";
    return ToStatus({std::string(sqlstate::kDependentObjects),
                     "cannot drop schema " + name + " because other objects depend on it",
                     what + (" " + name) + "." + relation.name + " depends on schema " + name,
                     "Use DROP ... CASCADE to drop the dependent objects too."});
  }
  return OkStatus();
}

}  // namespace

Result<Outcome> Run(Work& work, const dialect::Drop& drop) {
  const char* const tag = drop.kind == ObjectKind::kSchema     ? "DROP SCHEMA"
                          : drop.kind == ObjectKind::kView     ? "DROP VIEW"
                          : drop.kind == ObjectKind::kSequence ? "DROP SEQUENCE"
                                                               : "DROP TABLE";
  for (const dialect::Name& name : drop.names) {
    if (drop.kind == ObjectKind::kSchema) {
      TUSK_ASSIGN(const bool exists, work.names.SchemaExists(name.name));
      if (exists) {
        TUSK_TRY(RequireSchemaOwner(work, name.name));
        if (!drop.cascade) TUSK_TRY(CheckEmpty(work, name.name));
        work.transaction.Add({warehouse::NameChange::Kind::kDropSchema, name.name, ""});
      } else if (drop.if_exists) {
        work.Notice("schema \"" + name.name + "\" does not exist, skipping");
      } else {
        return Refuse(sqlstate::kUndefinedSchema, "schema \"" + name.name + "\" does not exist");
      }
      continue;
    }
    if (drop.kind != ObjectKind::kTable && drop.kind != ObjectKind::kView && drop.kind != ObjectKind::kSequence)
      return Refuse(sqlstate::kNotSupported, "only tables, views, sequences and schemas can be dropped");
    TUSK_TRY(DropRelation(work, drop, name));
  }
  if (drop.kind == ObjectKind::kTable || drop.kind == ObjectKind::kSchema)
    TUSK_TRY(CheckNoTableIsStoredIn(work, work.transaction.names()));
  return Outcome{tag};
}

}  // namespace tusk::sql::worker
