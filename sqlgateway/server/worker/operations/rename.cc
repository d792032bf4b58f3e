#include "sqlgateway/server/worker/operations/rename.h"

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/names/indexed_dependencies.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/rows/row_log.h"
#include "sqlgateway/execution/warehouse/sequences.h"
#include "sqlgateway/execution/warehouse/transactions/commit.h"
#include "sqlgateway/execution/warehouse/transactions/table_locks.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/nested_tables.h"
#include "sqlgateway/server/worker/operations/dependents.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/operations/sequences.h"
#include "sqlgateway/storage/rowlog/dead_letters.h"

namespace tusk::sql::worker {
namespace {

constexpr auto kRenameChange = warehouse::NameChange::Kind::kRename;

Result<std::vector<catalog::Relation>> SequencesOfTable(Work& work, const catalog::Relation& relation) {
  std::vector<catalog::Relation> sequences;
  const auto snapshot = relation.is_table() ? work.names.Snapshot(relation) : NotFound("");
  if (!snapshot.ok()) return sequences;
  for (const tables::Field& field : (*snapshot)->metadata.fields) {
    for (const std::string& name : warehouse::OwnedSequencesOf(field)) {
      TUSK_ASSIGN(const auto sequence, work.names.Find({relation.schema, name}));
      if (sequence && sequence->Is(catalog::Definition::Kind::kSequence)) sequences.push_back(*sequence);
    }
  }
  return sequences;
}

Status MoveWithDependents(Work& work, const catalog::Relation& relation, const dialect::Name& name) {
  TUSK_TRY(catalog::CheckName(name.name));
  TUSK_ASSIGN(const auto taken, work.names.Find(name));
  if (taken) return Refuse(sqlstate::kDuplicateTable, "relation \"" + name.name + "\" already exists");
  const warehouse::ObjectId object{warehouse::ObjectId::Kind::kRelation, {relation.schema, relation.name}};
  const Dependents dependents = warehouse::DependentsOf(work.names, object);
  TUSK_TRY(RequireMayRewrite(work, dependents, "rename " + relation.name));
  if (const auto marker = MarkerOf(work, relation))
    work.transaction.Add({warehouse::NameChange::Kind::kDrop, marker->schema, marker->name});
  TUSK_TRY(warehouse::LockTable(work, relation, warehouse::LockPurpose::kRetire));
  work.transaction.Add({.kind = kRenameChange,
                        .schema = relation.schema,
                        .name = relation.name,
                        .new_schema = name.schema,
                        .new_name = name.name,
                        .replaced_oid = relation.definition ? 0 : relation.oid});
  if (relation.is_table()) {
    TUSK_ASSIGN(const catalog::Relation moved, work.names.Get(name));
    if (const auto snapshot = work.names.Snapshot(moved); snapshot.ok())
      TUSK_TRY(warehouse::MarkIfDependent(work, name, (*snapshot)->metadata));
  }
  return FollowRename(work, dependents, object, name);
}

Status RenameSequence(Work& work, const catalog::Relation& sequence, const dialect::Name& name) {
  const std::optional<SequenceOwner> owner = FindSequenceOwner(work, sequence);
  if (owner && name.schema != sequence.schema) {
    return ToStatus({std::string(sqlstate::kNotSupported), "cannot move an owned sequence into another schema",
                     "Sequence \"" + sequence.name + "\" is linked to table \"" + owner->table.name + "\"."});
  }
  TUSK_TRY(MoveWithDependents(work, sequence, name));
  if (!owner) return OkStatus();
  return EditColumn(work, owner->table, owner->field.name, [&](tables::Field* field) {
    namespace property = warehouse::field_property;
    if (warehouse::FieldProperty(*field, property::kSequence) == sequence.name) {
      warehouse::SetFieldProperty(property::kSequence, name.name, field);
      warehouse::SetDefault(warehouse::NextValueExpression(name.schema, name.name), "", field);
    } else {
      warehouse::SetOwnedBy(sequence.name, false, field);
      warehouse::SetOwnedBy(name.name, true, field);
    }
    return OkStatus();
  });
}

}  // namespace

Status RenameRelation(Work& work, const catalog::Relation& relation, const dialect::Name& name) {
  const bool changes_schema = name.schema != relation.schema;
  if (changes_schema && (name.schema == catalog::kTemporary || relation.schema == catalog::kTemporary))
    return Refuse(sqlstate::kNotSupported, "cannot move objects into or out of temporary schemas");
  if (changes_schema) TUSK_TRY(work.names.SchemaForNew(name).status());
  TUSK_TRY(RequireCreate(work, name.schema));
  if (relation.Is(catalog::Definition::Kind::kSequence)) return RenameSequence(work, relation, name);
  if (relation.is_table() && !relation.definition)
    TUSK_TRY(CheckNoTableIsStoredIn(work, {{kRenameChange, relation.schema, relation.name}}));
  TUSK_ASSIGN(const std::vector<catalog::Relation> sequences, SequencesOfTable(work, relation));
  if (const auto letters = warehouse::DeadLettersOf(work, relation))
    TUSK_TRY(MoveWithDependents(work, *letters, {name.schema, name.name + std::string(rowlog::kDeadLetterSuffix)}));
  TUSK_TRY(MoveWithDependents(work, relation, name));
  if (!changes_schema) return OkStatus();
  for (const catalog::Relation& sequence : sequences) TUSK_TRY(MoveWithDependents(work, sequence, {name.schema, sequence.name}));
  return OkStatus();
}

Status RenameSchema(Work& work, const std::string& schema, const std::string& new_name) {
  TUSK_TRY(catalog::CheckName(new_name));
  if (!work.transaction.empty())
    return Refuse(sqlstate::kActiveTransaction, "ALTER SCHEMA ... RENAME cannot run in a transaction that has changed something");
  TUSK_ASSIGN(const bool is_taken, work.names.SchemaExists(new_name));
  if (is_taken) return Refuse(sqlstate::kDuplicateSchema, "schema \"" + new_name + "\" already exists");
  TUSK_TRY(CheckNoTableIsStoredIn(work, {{kRenameChange, schema, ""}}));
  const warehouse::ObjectId object{warehouse::ObjectId::Kind::kSchema, {schema, ""}};
  const Dependents dependents = warehouse::DependentsOf(work.names, object);
  TUSK_TRY(RequireMayRewrite(work, dependents, "rename schema " + schema));
  const std::string from = work.catalog.FolderOf(schema), to = work.catalog.FolderOf(new_name);
  TUSK_TRY(work.names.TakeReadFailure());
  if (work.committing) work.committing();
  TUSK_TRY(work.catalog.files().Rename(from, to, dfs::Existing::kRefuse));
  work.transaction.reads().bindings.clear();
  // The transaction has nothing else, and a ROLLBACK would not bring the old name back. So the dependents follow at once, too.
  Status followed = FollowRename(work, dependents, object, {new_name, ""});
  if (followed.ok()) followed = work.names.TakeReadFailure();
  if (followed.ok()) followed = warehouse::Commit(work);
  if (!followed.ok()) TUSK_TRY(work.catalog.files().Rename(to, from, dfs::Existing::kRefuse));
  return followed;
}

// The owner writes the table's sequences and dead letters when rows are added, and renames its marker.
Status ChangeRelationOwner(Work& work, const catalog::Relation& relation, const std::string& owner) {
  TUSK_ASSIGN(std::vector<catalog::Relation> relations, SequencesOfTable(work, relation));
  relations.insert(relations.begin(), relation);
  if (const auto letters = warehouse::DeadLettersOf(work, relation)) relations.push_back(*letters);
  if (const auto marker = MarkerOf(work, relation)) relations.push_back(*marker);
  for (const catalog::Relation& each : relations) TUSK_TRY(ChangeOwnerLater(work, each.schema, &each, owner));
  return OkStatus();
}

}  // namespace tusk::sql::worker
