#include "sqlgateway/worker/operations/indexes.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "common/base/try.h"
#include "sqlgateway/rowlog/dead_letters.h"
#include "sqlgateway/tables/keys.h"
#include "sqlgateway/warehouse/unique_keys.h"
#include "sqlgateway/worker/authorize.h"
#include "sqlgateway/worker/settings.h"

namespace tusk::sql::worker {
namespace {

using IndexKind = tables::Index::Kind;

std::optional<tables::Index> IndexNamed(const tables::Metadata& metadata, const std::string& name) {
  for (tables::Index& index : tables::IndexesOf(metadata)) {
    if (index.name == name) return std::move(index);
  }
  return std::nullopt;
}

Status IndexExists(const std::string& name) {
  return Refuse(sqlstate::kDuplicateTable, "relation \"" + name + "\" already exists");
}

Status AddIndex(Work& work, tables::Index index, const std::string& table, tables::Metadata* metadata) {
  std::string stem = table;
  for (const tables::IndexElement& element : index.elements) {
    if (!element.column.empty()) TUSK_TRY(warehouse::ColumnNumber(*metadata, table, element.column).status());
    stem += "_" + (element.column.empty() ? "expr" : element.column);
  }
  for (const std::string& column : index.included) TUSK_TRY(warehouse::ColumnNumber(*metadata, table, column).status());
  if (IndexNamed(*metadata, index.name)) return IndexExists(index.name);
  stem = index.kind == IndexKind::kPrimaryKey ? table + "_pkey" : stem + (index.IsConstraint() ? "_key" : "_idx");
  for (int number = 0; index.name.empty() || IndexNamed(*metadata, index.name); ++number)
    index.name = stem + (number == 0 ? "" : std::to_string(number));
  const auto option = metadata->configuration.find(tables::kEnforceKeysOption);
  const bool has_option = option != metadata->configuration.end();
  const std::string enforces = has_option ? option->second : SettingOf(work.state, "tusk.enforce_keys").value_or("off");
  index.enforced = index.IsUnique() && rowlog::ParseSwitch(enforces).value_or(false);
  const std::string notice = "keys of \"" + table + "\" are noted for tools, and not enforced";
  if (index.IsUnique() && !index.enforced && !has_option && std::ranges::count(work.notices, notice, &SqlError::message) == 0)
    work.Notice(notice);
  tables::PutIndex(index, metadata);
  return OkStatus();
}

struct FoundIndex {
  dialect::Name table;
  tables::Index index;
};

// Indexes are stored in their tables, so this reads all tables of a schema.
std::optional<FoundIndex> FindIndex(Work& work, const dialect::Name& name) {
  const std::vector<catalog::Relation> relations = work.names.All();
  for (const std::string& schema : name.schema.empty() ? work.names.Path() : std::vector{name.schema}) {
    for (const catalog::Relation& relation : relations) {
      if (relation.schema != schema || !relation.is_table()) continue;
      const auto snapshot = work.names.Snapshot(relation);
      if (!snapshot.ok()) continue;
      if (auto index = IndexNamed((*snapshot)->metadata, name.name))
        return FoundIndex{{schema, relation.name}, std::move(*index)};
    }
  }
  return std::nullopt;
}

Result<bool> IsIndexNameTaken(Work& work, const dialect::Name& name) {
  TUSK_ASSIGN(const auto relation, work.names.Find(name));
  return relation.has_value() || FindIndex(work, name).has_value();
}

Status CreateIndex(Work& work, const dialect::CreateIndex& create) {
  TUSK_ASSIGN(const warehouse::Target target, OpenAsOwner(work, create.table));
  if (!create.name.empty()) {
    TUSK_ASSIGN(const bool is_taken, IsIndexNameTaken(work, {target.relation.schema, create.name}));
    if (is_taken && !create.if_not_exists) return IndexExists(create.name);
    if (is_taken) return work.Notice("relation \"" + create.name + "\" already exists, skipping"), OkStatus();
  }
  tables::Index index{.name = create.name,
                      .kind = create.unique ? IndexKind::kUniqueIndex : IndexKind::kPlainIndex,
                      .included = create.included,
                      .method = create.method,
                      .predicate_text = create.predicate_text,
                      .nulls_not_distinct = create.nulls_not_distinct};
  for (const dialect::IndexElement& element : create.elements)
    index.elements.push_back({element.column, element.text, "", element.ordering});
  tables::Metadata metadata = target.snapshot->metadata;
  TUSK_TRY(AddIndex(work, std::move(index), target.relation.name, &metadata));
  TUSK_TRY(VerifyNewKeys(work, target, target.snapshot->metadata, metadata));
  warehouse::ChangeMetadata(work, target, std::move(metadata), "CREATE INDEX");
  return OkStatus();
}

// An empty `new_name` drops the index.
Status RenameOrDropIndex(Work& work, const dialect::Name& name, const std::string& new_name, bool if_exists) {
  std::optional<FoundIndex> found = FindIndex(work, name);
  const std::string shown = "index \"" + name.name + "\" does not exist";
  if (!found && if_exists) return work.Notice(shown + ", skipping"), OkStatus();
  if (!found) return Refuse(sqlstate::kUndefinedObject, shown);
  TUSK_ASSIGN(const warehouse::Target target, OpenAsOwner(work, found->table));
  if (new_name.empty() && found->index.IsConstraint()) {
    return Refuse(
        sqlstate::kDependentObjects,
        "cannot drop index " + name.name + " because constraint " + name.name + " on table " + found->table.name + " requires it",
        "Drop the constraint instead.");
  }
  tables::Metadata metadata = target.snapshot->metadata;
  tables::EraseIndex(name.name, &metadata);
  if (!new_name.empty()) {
    TUSK_ASSIGN(const bool is_taken, IsIndexNameTaken(work, {found->table.schema, new_name}));
    if (is_taken) return IndexExists(new_name);
    found->index.name = new_name;
    tables::PutIndex(found->index, &metadata);
  }
  warehouse::ChangeMetadata(work, target, std::move(metadata), new_name.empty() ? "DROP INDEX" : "ALTER INDEX");
  return OkStatus();
}

}  // namespace

Result<Outcome> RunObjectStatement(Work& work, const dialect::ObjectStatement& statement, const std::string& tag) {
  if (const auto* create = std::get_if<dialect::CreateIndex>(&statement.body)) {
    TUSK_TRY(CreateIndex(work, *create));
  } else if (const auto* drop = std::get_if<dialect::DropObjects>(&statement.body)) {
    for (const dialect::ObjectName& index : drop->objects) TUSK_TRY(RenameOrDropIndex(work, index.name, "", drop->if_exists));
  } else if (const auto* alter = std::get_if<dialect::AlterObject>(&statement.body)) {
    TUSK_TRY(RenameOrDropIndex(work, alter->object.name, alter->value, alter->if_exists));
  } else if (const auto* lock = std::get_if<dialect::LockTables>(&statement.body)) {
    if (work.state.transaction == 'I')
      return Refuse(sqlstate::kNoTransaction, "LOCK TABLE can only be used in transaction blocks");
    for (const dialect::Name& table : lock->tables) TUSK_TRY(work.names.Get(table).status());
  }
  return Outcome{tag};
}

Status AddKey(Work& work, const dialect::KeyConstraint& key, const std::string& table, tables::Metadata* metadata) {
  if (key.primary && std::ranges::count(tables::IndexesOf(*metadata), IndexKind::kPrimaryKey, &tables::Index::kind) > 0)
    return Refuse(sqlstate::kInvalidTableDefinition, "multiple primary keys for table \"" + table + "\" are not allowed");
  tables::Index index{.name = key.name,
                      .kind = key.primary ? IndexKind::kPrimaryKey : IndexKind::kUniqueConstraint,
                      .included = key.included,
                      .nulls_not_distinct = key.nulls_not_distinct};
  for (const std::string& column : key.columns) index.elements.push_back({.column = column});
  for (tables::Field& field : metadata->fields) {
    if (key.primary && std::ranges::count(key.columns, field.name) > 0) field.nullable = false;
  }
  return AddIndex(work, std::move(index), table, metadata);
}

Status AddForeignKey(Work& work, const dialect::ForeignKeyConstraint& key, const dialect::Name& table,
                     tables::Metadata* metadata) {
  dialect::Name referenced = table;
  tables::Metadata other = *metadata;
  if (key.table.name != table.name || (!key.table.schema.empty() && key.table.schema != table.schema)) {
    TUSK_ASSIGN(const catalog::Relation relation, work.names.GetTable(key.table));
    TUSK_ASSIGN(const auto snapshot, work.names.Snapshot(relation));
    referenced = {relation.schema, relation.name};
    other = snapshot->metadata;
  }
  tables::ForeignKey stored{key.name,      key.columns,   referenced.schema, referenced.name, key.referenced_columns,
                            key.on_update, key.on_delete, key.match_full,    key.deferrable,  key.initially_deferred};
  for (const tables::Index& index : tables::IndexesOf(other)) {
    if (index.kind != IndexKind::kPrimaryKey || !key.referenced_columns.empty()) continue;
    for (const tables::IndexElement& element : index.elements) stored.referenced_columns.push_back(element.column);
  }
  if (stored.referenced_columns.empty())
    return Refuse(sqlstate::kUndefinedObject, "there is no primary key for referenced table \"" + referenced.name + "\"");
  if (stored.columns.size() != stored.referenced_columns.size())
    return Refuse("42830", "number of referencing and referenced columns for foreign key disagree");
  std::string stem = table.name;
  for (size_t i = 0; i < stored.columns.size(); ++i) {
    TUSK_TRY(warehouse::ColumnNumber(*metadata, table.name, stored.columns[i]).status());
    TUSK_TRY(warehouse::ColumnNumber(other, referenced.name, stored.referenced_columns[i]).status());
    stem += "_" + stored.columns[i];
  }
  const std::vector<tables::ForeignKey> others = tables::ForeignKeysOf(*metadata);
  const auto is_taken = [&] { return std::ranges::count(others, stored.name, &tables::ForeignKey::name) > 0; };
  if (is_taken())
    return Refuse(sqlstate::kDuplicateObject,
                  "constraint \"" + key.name + "\" for relation \"" + table.name + "\" already exists");
  for (int number = 0; stored.name.empty() || is_taken(); ++number)
    stored.name = stem + "_fkey" + (number == 0 ? "" : std::to_string(number));
  tables::PutForeignKey(stored, metadata);
  work.notices.push_back({"01000", "foreign key \"" + stored.name + "\" is recorded, but rows are not checked against it"});
  return OkStatus();
}

Status SetKeyEnforcement(const std::string& value, tables::Metadata* metadata) {
  const auto enforces = rowlog::ParseSwitch(value.empty() ? "false" : value);
  if (!enforces) return Refuse(sqlstate::kInvalidParameter, "invalid value for enforce_keys: " + value, "Write true or false.");
  metadata->configuration[tables::kEnforceKeysOption] = *enforces ? "true" : "false";
  for (tables::Index& index : tables::IndexesOf(*metadata)) {
    index.enforced = *enforces && index.IsUnique();
    tables::PutIndex(index, metadata);
  }
  return OkStatus();
}

Status VerifyNewKeys(Work& work, const warehouse::Target& table, const tables::Metadata& before, const tables::Metadata& after) {
  const std::vector<tables::Index> known = tables::EnforcedKeysOf(before);
  for (const tables::Index& key : tables::EnforcedKeysOf(after)) {
    if (std::ranges::count(known, key) == 0) TUSK_TRY(warehouse::VerifyNewKey(work, table, key));
  }
  return OkStatus();
}

void RenameIndexedColumn(const std::string& column, const std::string& new_name, tables::Metadata* metadata) {
  for (const tables::Index& index : tables::IndexesOf(*metadata)) {
    tables::Index renamed = index;
    for (tables::IndexElement& element : renamed.elements) {
      if (element.column == column) element.column = new_name;
    }
    std::ranges::replace(renamed.included, column, new_name);
    if (renamed == index) continue;
    tables::EraseIndex(index.name, metadata);
    if (!new_name.empty()) tables::PutIndex(renamed, metadata);
  }
  for (tables::ForeignKey& key : tables::ForeignKeysOf(*metadata)) {
    if (std::ranges::count(key.columns, column) == 0) continue;
    std::ranges::replace(key.columns, column, new_name);
    tables::EraseForeignKey(key.name, metadata);
    if (!new_name.empty()) tables::PutForeignKey(key, metadata);
  }
}

}  // namespace tusk::sql::worker
