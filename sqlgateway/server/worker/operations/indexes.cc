#include "sqlgateway/server/worker/operations/indexes.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/rows/unique_keys.h"
#include "sqlgateway/language/dialect/references.h"
#include "sqlgateway/language/dialect/writer.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/operations/constraints.h"
#include "sqlgateway/server/worker/operations/dependents.h"
#include "sqlgateway/server/worker/settings.h"
#include "sqlgateway/storage/rowlog/dead_letters.h"
#include "sqlgateway/storage/tables/keys.h"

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

// A key of a table with attached partitions is enforced by the copies that they get when they are attached.
Status CheckCanEnforce(const tables::Index& key, const tables::Metadata& metadata) {
  if (!key.IsOnColumns())
    return Refuse(sqlstate::kNotSupported, "a unique index with an expression or WHERE cannot be enforced; list only columns");
  if (warehouse::AttachedPartitionsOf(metadata).empty()) return OkStatus();
  return Refuse(sqlstate::kNotSupported, "enforcing a new key of a table with attached partitions is not supported",
                "Add the key to each partition.");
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

Status NoIndex(Work& work, const dialect::Name& name, bool if_exists) {
  const std::string missing = "index \"" + name.name + "\" does not exist";
  return if_exists ? (work.Notice(missing + ", skipping"), OkStatus()) : Refuse(sqlstate::kUndefinedObject, missing);
}

// ADD CONSTRAINT ... USING INDEX
Status AdoptIndex(const dialect::KeyConstraint& key, const std::string& table, tables::Metadata* metadata) {
  std::optional<tables::Index> index = IndexNamed(*metadata, key.index);
  if (!index) return Refuse(sqlstate::kUndefinedObject, "index \"" + key.index + "\" does not exist");
  if (index->kind != IndexKind::kUniqueIndex || !index->IsOnColumns())
    return Refuse(sqlstate::kWrongObjectType,
                  "\"" + key.index + "\" is not a unique index on columns that belongs to no constraint");
  tables::EraseIndex(key.index, metadata);
  TUSK_ASSIGN(index->name, NameForConstraint(*metadata, table, key.name.empty() ? key.index : key.name, ""));
  if (IndexNamed(*metadata, index->name)) return IndexExists(index->name);
  index->kind = key.primary ? IndexKind::kPrimaryKey : IndexKind::kUniqueConstraint;
  tables::PutIndex(*index, metadata);
  return OkStatus();
}

void RenameInExpression(const std::string& column, const std::string& new_name, std::string* text) {
  *text = dialect::ReplaceReferences(*text, dialect::ReferencesInExpression(*text),
                                     [&](const dialect::Reference& reference) -> std::optional<std::string> {
                                       if (reference.kind != dialect::Reference::Kind::kColumn || reference.name.name != column)
                                         return std::nullopt;
                                       return dialect::Identifier(new_name);
                                     });
}

}  // namespace

std::string FreeIndexName(const tables::Metadata& metadata, const std::string& table, const tables::Index& index) {
  std::string stem = table;
  for (const tables::IndexElement& element : index.elements) stem += "_" + (element.column.empty() ? "expr" : element.column);
  stem = index.kind == IndexKind::kPrimaryKey ? table + "_pkey" : stem + (index.IsConstraint() ? "_key" : "_idx");
  std::string name = stem;
  for (int number = 1; IndexNamed(metadata, name) || HasConstraint(metadata, name); ++number)
    name = stem + std::to_string(number);
  return name;
}

Status AddIndex(Work& work, tables::Index index, const std::string& table, tables::Metadata* metadata) {
  for (const tables::IndexElement& element : index.elements) {
    if (!element.column.empty()) TUSK_TRY(warehouse::ColumnNumber(*metadata, table, element.column).status());
  }
  for (const std::string& column : index.included) TUSK_TRY(warehouse::ColumnNumber(*metadata, table, column).status());
  if (IndexNamed(*metadata, index.name)) return IndexExists(index.name);
  if (index.IsConstraint() && !index.name.empty()) TUSK_TRY(NameForConstraint(*metadata, table, index.name, "").status());
  if (index.name.empty()) index.name = FreeIndexName(*metadata, table, index);
  const auto option = metadata->configuration.find(tables::kEnforceKeysOption);
  const bool has_option = option != metadata->configuration.end();
  const std::string enforces = has_option ? option->second : SettingOf(work.state, "tusk.enforce_keys").value_or("off");
  index.enforced = index.IsUnique() && rowlog::ParseSwitch(enforces).value_or(false);
  if (index.enforced) TUSK_TRY(CheckCanEnforce(index, *metadata));
  const std::string notice = "keys of \"" + table + "\" are noted for tools, and not enforced";
  if (index.IsUnique() && !index.enforced && !has_option && std::ranges::count(work.notices, notice, &SqlError::message) == 0)
    work.Notice(notice);
  tables::PutIndex(index, metadata);
  return OkStatus();
}

Status RunCreateIndex(Work& work, const dialect::CreateIndex& create) {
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
                      .nulls_not_distinct = create.nulls_not_distinct};
  const auto qualified = [&work](const std::string& text) {
    return text.empty() ? text : warehouse::QualifyNames(work.names, {warehouse::StoredText::Role::kIndex, "", text}, true);
  };
  index.predicate_text = qualified(create.predicate_text);
  for (const dialect::IndexElement& element : create.elements)
    index.elements.push_back({element.column, qualified(element.text), element.ordering});
  return EditTable(work, create.table, "CREATE INDEX", [&](tables::Metadata* metadata) -> Status {
    TUSK_TRY(AddIndex(work, std::move(index), target.relation.name, metadata));
    return VerifyNewKeys(work, target, target.snapshot->metadata, *metadata);
  });
}

Status DropIndexes(Work& work, const dialect::DropObjects& drop) {
  for (const dialect::ObjectName& object : drop.objects) {
    const std::string& name = object.name.name;
    const std::optional<FoundIndex> found = FindIndex(work, object.name);
    if (!found) {
      TUSK_TRY(NoIndex(work, object.name, drop.if_exists));
      continue;
    }
    TUSK_TRY(EditTable(work, found->table, "DROP INDEX", [&](tables::Metadata* metadata) {
      if (!found->index.IsConstraint()) return tables::EraseIndex(name, metadata), OkStatus();
      return Refuse(
          sqlstate::kDependentObjects,
          "cannot drop index " + name + " because constraint " + name + " on table " + found->table.name + " requires it",
          "Drop the constraint instead.");
    }));
  }
  return OkStatus();
}

Status AlterIndex(Work& work, const dialect::AlterObject& alter) {
  using Change = dialect::AlterObject::Change;
  std::optional<FoundIndex> found = FindIndex(work, alter.object.name);
  if (!found && !alter.if_exists)
    return Refuse(sqlstate::kUndefinedTable, "relation \"" + alter.object.name.name + "\" does not exist");
  if (!found) return NoIndex(work, alter.object.name, true);
  if (alter.change == Change::kRename) {
    TUSK_ASSIGN(const bool is_taken, IsIndexNameTaken(work, {found->table.schema, alter.value}));
    if (is_taken) return IndexExists(alter.value);
    found->index.name = alter.value;
  }
  if (alter.change == Change::kComment) found->index.comment = alter.value;
  return EditTable(work, found->table, "ALTER INDEX", [&](tables::Metadata* metadata) {
    tables::EraseIndex(alter.object.name.name, metadata);
    tables::PutIndex(found->index, metadata);
    return OkStatus();
  });
}

Status AddKey(Work& work, const dialect::KeyConstraint& key, const std::string& table, tables::Metadata* metadata) {
  if (key.primary && std::ranges::count(tables::IndexesOf(*metadata), IndexKind::kPrimaryKey, &tables::Index::kind) > 0)
    return Refuse(sqlstate::kInvalidTableDefinition, "multiple primary keys for table \"" + table + "\" are not allowed");
  tables::Index index{.name = key.name,
                      .kind = key.primary ? IndexKind::kPrimaryKey : IndexKind::kUniqueConstraint,
                      .included = key.included,
                      .nulls_not_distinct = key.nulls_not_distinct};
  for (const std::string& column : key.columns) {
    if (std::ranges::count(key.columns, column) > 1)
      return Refuse(sqlstate::kDuplicateColumn,
                    "column \"" + column + "\" appears twice in " + (key.primary ? "primary key" : "unique") + " constraint");
    index.elements.push_back({.column = column});
  }
  TUSK_TRY(key.index.empty() ? AddIndex(work, std::move(index), table, metadata) : AdoptIndex(key, table, metadata));
  for (tables::Field& field : metadata->fields) field.nullable = field.nullable && !IsInPrimaryKey(*metadata, field.name);
  return OkStatus();
}

bool IsInPrimaryKey(const tables::Metadata& metadata, const std::string& column) {
  return std::ranges::any_of(tables::IndexesOf(metadata), [&column](const tables::Index& key) {
    return key.kind == IndexKind::kPrimaryKey && std::ranges::count(key.elements, column, &tables::IndexElement::column) > 0;
  });
}

Status SetKeyEnforcement(const std::string& value, tables::Metadata* metadata) {
  const auto enforces = rowlog::ParseSwitch(value.empty() ? "false" : value);
  if (!enforces) return Refuse(sqlstate::kInvalidParameter, "invalid value for enforce_keys: " + value, "Write true or false.");
  metadata->configuration[tables::kEnforceKeysOption] = *enforces ? "true" : "false";
  for (tables::Index& index : tables::IndexesOf(*metadata)) {
    if (*enforces && index.IsUnique() && !index.enforced) TUSK_TRY(CheckCanEnforce(index, *metadata));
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
      if (!element.text.empty()) RenameInExpression(column, new_name, &element.text);
    }
    if (!renamed.predicate_text.empty()) RenameInExpression(column, new_name, &renamed.predicate_text);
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
