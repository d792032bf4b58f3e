#include "sqlgateway/server/worker/operations/drop.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/execution/warehouse/names/user_objects.h"
#include "sqlgateway/execution/warehouse/privileges/views_of_others.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/model_property.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/rows/row_log.h"
#include "sqlgateway/execution/warehouse/transactions/catalog_conflicts.h"
#include "sqlgateway/execution/warehouse/transactions/table_locks.h"
#include "sqlgateway/language/dialect/model_syntax.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/nested_tables.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/operations/sequences.h"
#include "sqlgateway/server/worker/operations/user_objects.h"
#include "sqlgateway/server/worker/table_parts.h"
#include "sqlgateway/storage/tables/keys.h"

namespace tusk::sql::worker {
namespace {

using dialect::ObjectKind;
using DroppedRole = warehouse::StoredText::Role;

Status HasDependents(const std::string& what, const std::string& dependent) {
  return ToStatus({std::string(sqlstate::kDependentObjects), "cannot drop " + what + " because other objects depend on it",
                   dependent + " depends on " + what, "Use DROP ... CASCADE to drop the dependent objects too."});
}

bool IsPartOfFunction(DroppedRole role) {
  return role == DroppedRole::kSignature || role == DroppedRole::kParameterDefault || role == DroppedRole::kFunctionBody;
}

// The parser presents DROP MODEL as DROP TABLE.
std::string NounOfDropped(const Work& work, const dialect::Drop& drop) {
  return dialect::IsDropModel(work.text) ? "model" : NounOf(drop.kind);
}

std::string NounOfRelation(Work& work, const catalog::Relation& relation) {
  const auto snapshot = relation.is_table() ? work.names.SnapshotEvenUnreadable(relation) : NotFound("");
  return snapshot.ok() && warehouse::IsModel((*snapshot)->metadata) ? "model" : NounOf(KindOfRelation(work, relation));
}

Status CheckEmpty(Work& work, const std::string& name) {
  // Listings leave out a schema or a definition that cannot be read, and that is no reason to take the schema for empty.
  TUSK_ASSIGN(auto relations, work.names.Stored(name, catalog::Unreadable::kNamed));
  if (relations.empty()) relations = work.names.All();
  for (const catalog::Relation& relation : relations) {
    if (relation.schema != name) continue;
    const std::string what = relation.is_table() || relation.definition ? NounOfRelation(work, relation) : "relation";
    return HasDependents("schema " + name, what + " " + name + "." + relation.name);
  }
  for (const std::string_view prefix : {catalog::kTypeFile, catalog::kFunctionFile}) {
    for (const catalog::Relation& file : warehouse::AllUserObjects(work.names, prefix)) {
      if (file.schema == name)
        return HasDependents("schema " + name, (prefix == catalog::kTypeFile ? "type " : "function ") + file.name);
    }
  }
  return OkStatus();
}

Status DropSchemas(Work& work, const dialect::Drop& drop) {
  for (const dialect::Name& name : drop.names) {
    TUSK_ASSIGN(const bool exists, work.names.SchemaExists(name.name));
    if (!exists && !drop.if_exists) return Refuse(sqlstate::kUndefinedSchema, "schema \"" + name.name + "\" does not exist");
    if (!exists) {
      work.Notice("schema \"" + name.name + "\" does not exist, skipping");
      continue;
    }
    TUSK_TRY(RequireSchemaOwner(work, name.name));
    TUSK_TRY(warehouse::NoteSchemaContents(work, name.name));
    if (drop.cascade) {
      Dependents outside = warehouse::DependentsOf(work.names, {warehouse::ObjectId::Kind::kSchema, {name.name, ""}});
      std::erase_if(outside, [&drop](const warehouse::Dependent& dependent) {
        return std::ranges::count(drop.names, dependent.holder.schema, &dialect::Name::name) > 0;
      });
      TUSK_TRY(Dropper(work, true).DropDependents(outside, "schema " + name.name));
    } else {
      TUSK_TRY(CheckEmpty(work, name.name));
    }
    TUSK_TRY(warehouse::RetireTablesOfSchema(work, name.name));
    work.transaction.Add({warehouse::NameChange::Kind::kDropSchema, name.name, ""});
  }
  return OkStatus();
}

Status DropRelations(Work& work, const dialect::Drop& drop) {
  const std::string what = NounOfDropped(work, drop);
  Dropper dropper(work, drop.cascade);
  std::vector<dialect::Name> found_names;
  for (const dialect::Name& name : drop.names) {
    TUSK_ASSIGN(const auto found, work.names.FindEvenUnreadable(name));
    if (!found) {
      if (!drop.if_exists && !name.schema.empty()) TUSK_TRY(work.names.Get(name).status());
      if (!drop.if_exists) return Refuse(sqlstate::kUndefinedTable, what + " \"" + name.name + "\" does not exist");
      work.Notice(what + " \"" + name.name + "\" does not exist, skipping");
      continue;
    }
    if (const std::string noun = NounOfRelation(work, *found); noun != what) {
      return Refuse(sqlstate::kWrongObjectType, "\"" + name.name + "\" is not a " + what,
                    "Use DROP " + text::ToUpper(noun) + " to remove a " + noun + ".");
    }
    TUSK_TRY(RequireMayDrop(work, *found));
    dropper.Expect(found_names.emplace_back(dialect::Name{found->schema, found->name}));
  }
  for (const dialect::Name& name : found_names) TUSK_TRY(dropper.DropRelation(name));
  return OkStatus();
}

}  // namespace

std::string NounOf(ObjectKind kind) {
  switch (kind) {
    case ObjectKind::kView: return "view";
    case ObjectKind::kSequence: return "sequence";
    case ObjectKind::kSchema: return "schema";
    case ObjectKind::kMaterializedView: return "materialized view";
    default: return "table";
  }
}

ObjectKind KindOfRelation(Work& work, const catalog::Relation& relation) {
  if (relation.Is(catalog::Definition::Kind::kView)) return ObjectKind::kView;
  if (relation.Is(catalog::Definition::Kind::kSequence)) return ObjectKind::kSequence;
  if (!relation.is_table()) return ObjectKind::kTable;
  const auto snapshot = work.names.SnapshotEvenUnreadable(relation);
  return snapshot.ok() && warehouse::MaterializedViewOf((*snapshot)->metadata) ? ObjectKind::kMaterializedView
                                                                               : ObjectKind::kTable;
}

Status RequireKind(Work& work, const catalog::Relation& relation, ObjectKind kind) {
  if (KindOfRelation(work, relation) == kind) return OkStatus();
  return Refuse(sqlstate::kWrongObjectType, "\"" + relation.name + "\" is not a " + NounOf(kind));
}

Status Dropper::DropRelation(const dialect::Name& name) {
  TUSK_ASSIGN(const auto found, work_.names.FindEvenUnreadable(name));
  if (!found || !begun_.insert(name).second) return OkStatus();
  Expect(name);
  TUSK_TRY(warehouse::LockTable(work_, *found, warehouse::LockPurpose::kRetire));
  const ObjectKind kind = KindOfRelation(work_, *found);
  if (kind == ObjectKind::kSequence) TUSK_TRY(ReleaseSequence(*found));
  TUSK_TRY(DropDependents(warehouse::DependentsOf(work_.names, {warehouse::ObjectId::Kind::kRelation, name}),
                          NounOfRelation(work_, *found) + " " + name.name));
  if (const auto snapshot = found->is_table() ? work_.names.SnapshotEvenUnreadable(*found) : NotFound(""); snapshot.ok()) {
    for (const tables::Field& field : (*snapshot)->metadata.fields) {
      for (const std::string& sequence : warehouse::OwnedSequencesOf(field)) TUSK_TRY(DropOwnedSequence({name.schema, sequence}));
    }
  }
  if (const auto letters = warehouse::DeadLettersOf(work_, *found);
      letters && !expected_.contains({{letters->schema, letters->name}, ""})) {
    work_.Notice("drop cascades to table " + letters->name);
    TUSK_TRY(RequireMayDrop(work_, *letters));
    TUSK_TRY(DropRelation({letters->schema, letters->name}));
  }
  // Gateways find a continuous view by its marker, also when its directory is moved back from the trash.
  const bool is_continuous = kind == ObjectKind::kMaterializedView &&
                             work_.catalog.files().Stat(found->folder + "/" + std::string(catalog::kViewStateDirectory)).ok();
  if (const auto marker = MarkerOf(work_, *found); marker && !is_continuous)
    work_.transaction.Add({warehouse::NameChange::Kind::kDrop, marker->schema, marker->name});
  const warehouse::TableChange* const made = work_.transaction.Find(found->folder);
  const bool has_no_name_yet = made != nullptr && made->base < 0 && warehouse::IsHiddenPath(found->folder);
  // A table with a location may be a second name for a directory that the transaction has changed under its first one.
  const bool is_second_name =
      found->definition && made != nullptr && work_.catalog.FolderOf(made->schema, made->name) == found->folder;
  if (!is_second_name) work_.transaction.Forget(found->folder);
  if (has_no_name_yet) return OkStatus();
  work_.transaction.Add({.kind = warehouse::NameChange::Kind::kDrop,
                         .schema = name.schema,
                         .name = name.name,
                         .replaced_oid = found->definition ? 0 : found->oid});
  return OkStatus();
}

Status Dropper::DropOwnedSequence(const dialect::Name& name) {
  TUSK_ASSIGN(const auto found, work_.names.FindEvenUnreadable(name));
  if (!found || !found->Is(catalog::Definition::Kind::kSequence) || !begun_.insert(name).second) return OkStatus();
  TUSK_TRY(DropDependents(warehouse::DependentsOf(work_.names, {warehouse::ObjectId::Kind::kRelation, name}),
                          "sequence " + name.name));
  work_.transaction.Add({warehouse::NameChange::Kind::kDrop, name.schema, name.name});
  return OkStatus();
}

// Takes the sequence away from the column that owns it.
Status Dropper::ReleaseSequence(const catalog::Relation& sequence) {
  const std::optional<SequenceOwner> owner = FindSequenceOwner(work_, sequence);
  if (!owner || expected_.contains({owner->table, ""})) return OkStatus();
  const std::string column = "column " + owner->field.name + " of table " + owner->table.name;
  const bool numbers_rows = warehouse::FieldProperty(owner->field, warehouse::field_property::kSequence) == sequence.name;
  if (numbers_rows && warehouse::IdentityOf(owner->field) != '\0') {
    return Refuse(sqlstate::kDependentObjects, "cannot drop sequence " + sequence.name + " because " + column + " requires it",
                  "Use ALTER TABLE ... DROP IDENTITY.");
  }
  if (numbers_rows && !cascade_) return HasDependents("sequence " + sequence.name, "default value for " + column);
  return EditColumn(work_, owner->table, owner->field.name, [&](tables::Field* field) {
    if (numbers_rows) TUSK_TRY(SetColumnDefault(work_, "", field));
    warehouse::SetOwnedBy(sequence.name, false, field);
    return OkStatus();
  });
}

Status Dropper::DropType(const dialect::Name& name) {
  const dialect::Name file{name.schema, std::string(catalog::kTypeFile) + name.name};
  TUSK_ASSIGN(const auto found, work_.names.Find(file));
  if (!found || !begun_.insert(file).second) return OkStatus();
  Expect(file);
  TUSK_TRY(DropDependents(warehouse::DependentsOf(work_.names, {warehouse::ObjectId::Kind::kType, name}), "type " + name.name));
  work_.transaction.Add({warehouse::NameChange::Kind::kDrop, file.schema, file.name});
  return OkStatus();
}

Status Dropper::DropFunction(const dialect::Name& name, const std::string& signature) {
  const dialect::Name file{name.schema, std::string(catalog::kFunctionFile) + name.name};
  if (!begun_.insert({file.schema, file.name + "/" + signature}).second) return OkStatus();
  Expect(file, signature);
  TUSK_ASSIGN(const Dependents dependents, DependentsOfOverload(work_, name, signature, "drop"));
  TUSK_TRY(DropDependents(dependents, "function " + name.name + "(" + signature + ")"));
  return RemoveOverload(work_, name, signature);
}

Status Dropper::DropDependents(const Dependents& dependents, const std::string& what) {
  for (const warehouse::Dependent& dependent : dependents) {
    const DroppedRole role = dependent.text.role;
    if (expected_.contains({{dependent.holder.schema, dependent.holder.name}, IsPartOfFunction(role) ? dependent.text.part : ""}))
      continue;
    // A partition goes with its table, and leaves it when it is dropped.
    if (role != DroppedRole::kPartition && role != DroppedRole::kPartitionParent) {
      if (!cascade_) return HasDependents(what, DescribeDependent(work_, dependent));
      work_.Notice("drop cascades to " + DescribeDependent(work_, dependent));
    }
    TUSK_TRY(DropDependent(dependent));
  }
  return OkStatus();
}

Status Dropper::DropDependent(const warehouse::Dependent& dependent) {
  const dialect::Name holder{dependent.holder.schema, dependent.holder.name};
  const dialect::Name object{holder.schema, holder.name.substr(holder.name.find('-') + 1)};
  if (IsPartOfFunction(dependent.text.role)) return DropFunction(object, dependent.text.part);
  switch (dependent.text.role) {
    case DroppedRole::kPartitionParent: TUSK_TRY(RequireMayDrop(work_, dependent.holder)); return DropRelation(holder);
    case DroppedRole::kQuery: return DropDependentView(dependent.holder);
    case DroppedRole::kDomainBase:
    case DroppedRole::kDomainDefault: return DropType(object);
    case DroppedRole::kDomainCheck:
      return RunAlterType(
          work_,
          {.kind = dialect::AlterType::Kind::kDropCheck, .name = object, .subject = dependent.text.part, .may_skip = true});
    case DroppedRole::kColumnType: {
      const dialect::AlterAction drop{
          .kind = dialect::AlterAction::Kind::kDropColumn, .column = dependent.text.part, .if_exists = true, .cascade = true};
      if (KindOfRelation(work_, dependent.holder) == ObjectKind::kMaterializedView) return DropDependentView(dependent.holder);
      return Run(work_, dialect::AlterTable{ObjectKind::kTable, holder, false, {drop}}).status();
    }
    default: return DropPartOfTable(dependent);
  }
}

Status Dropper::DropDependentView(const catalog::Relation& view) {
  const dialect::Name name{view.schema, view.name};
  TUSK_ASSIGN(const bool needs_gateway, warehouse::NeedsGateway(work_.names, view));
  if (!needs_gateway) {
    const Status allowed = view.is_table() && view.owner != work_.state.user ? RequireMayDrop(work_, view) : OkStatus();
    if (allowed.ok()) return DropRelation(name);
    SqlError error = FromStatus(allowed);
    if (error.code != sqlstate::kNoPermission) return allowed;
    error.hint = "Let " + view.owner + " drop it first, or run the statement as a superuser.";
    return ToStatus(error);
  }
  if (!begun_.insert(name).second) return OkStatus();
  Expect(name);
  TUSK_TRY(DropDependents(warehouse::DependentsOf(work_.names, {warehouse::ObjectId::Kind::kRelation, name}),
                          (view.is_table() ? "materialized view " : "view ") + name.name));
  // It may have followed a rename in this transaction. Its marker stays, and does no harm.
  if (view.is_table()) work_.transaction.Forget(view.folder);
  work_.transaction.Add(
      {.kind = warehouse::NameChange::Kind::kDrop, .schema = name.schema, .name = name.name, .replaced_oid = view.oid});
  return OkStatus();
}

Status Dropper::DropPartOfTable(const warehouse::Dependent& dependent) {
  const std::string& part = dependent.text.part;
  return EditTable(work_, {dependent.holder.schema, dependent.holder.name}, "ALTER TABLE", [&](tables::Metadata* metadata) {
    const DroppedRole role = dependent.text.role;
    if (role == DroppedRole::kForeignKey) tables::EraseForeignKey(part, metadata);
    if (role == DroppedRole::kCheck) warehouse::EraseCheck(part, metadata);
    if (role == DroppedRole::kIndex) tables::EraseIndex(part, metadata);
    if (role == DroppedRole::kPartition) {
      auto partitions = warehouse::AttachedPartitionsOf(*metadata);
      std::erase_if(partitions, [&](const auto& partition) { return partition.table == dependent.references.front().name; });
      warehouse::SetAttachedPartitions(partitions, metadata);
    }
    const auto field = std::ranges::find(metadata->fields, part, &tables::Field::name);
    return role == DroppedRole::kDefault && field != metadata->fields.end() ? SetColumnDefault(work_, "", &*field) : OkStatus();
  });
}

Result<Outcome> Run(Work& work, const dialect::Drop& drop) {
  const auto earlier = std::ssize(work.transaction.names());
  TUSK_TRY(drop.kind == ObjectKind::kSchema ? DropSchemas(work, drop) : DropRelations(work, drop));
  const std::vector<warehouse::NameChange>& changes = work.transaction.names();
  if (drop.kind != ObjectKind::kSequence) TUSK_TRY(CheckNoTableIsStoredIn(work, {changes.begin() + earlier, changes.end()}));
  return Outcome{"DROP " + text::ToUpper(NounOfDropped(work, drop))};
}

}  // namespace tusk::sql::worker
