#include <algorithm>

#include "common/base/try.h"
#include "sqlgateway/rowlog/dead_letters.h"
#include "sqlgateway/tables/keys.h"
#include "sqlgateway/warehouse/column_grants.h"
#include "sqlgateway/warehouse/delta_properties.h"
#include "sqlgateway/warehouse/field_properties.h"
#include "sqlgateway/warehouse/row_log.h"
#include "sqlgateway/warehouse/sequences.h"
#include "sqlgateway/warehouse/table_properties.h"
#include "sqlgateway/worker/authorize.h"
#include "sqlgateway/worker/nested_tables.h"
#include "sqlgateway/worker/operations/indexes.h"
#include "sqlgateway/worker/operations/operations.h"
#include "sqlgateway/worker/row_changes.h"
#include "sqlgateway/worker/table_parts.h"

namespace tusk::sql::worker {
namespace {

using AlterKind = dialect::AlterAction::Kind;

// What the table will be, and how its columns follow from the old ones.
struct NewShape {
  tables::Metadata metadata;
  tables::Protocol protocol;
  std::vector<std::string> values;  // an expression for each column over the old rows
  bool rewrite = false;             // the files do not have what the table now says
  bool check_rows = false;          // the rows must be looked at
};

Status Apply(Work& work, const dialect::AlterAction& action, const std::string& schema, const std::string& table,
             NewShape* shape) {
  tables::Metadata& metadata = shape->metadata;
  const auto found = warehouse::ColumnNumber(metadata, table, action.column);
  const auto is_partition = [&](const std::string& name) {
    return std::find(metadata.partition_columns.begin(), metadata.partition_columns.end(), name) !=
           metadata.partition_columns.end();
  };
  switch (action.kind) {
    case AlterKind::kAddColumn: {
      if (warehouse::ColumnNumber(metadata, table, action.added.name).ok()) {
        if (!action.if_not_exists)
          return Refuse(sqlstate::kDuplicateColumn,
                        "column \"" + action.added.name + "\" of relation \"" + table + "\" already exists");
        work.Notice("column \"" + action.added.name + "\" of relation \"" + table + "\" already exists, skipping");
        return OkStatus();
      }
      TUSK_ASSIGN(tables::Field field, FieldOf(work, action.added));
      if (action.added.numbers) TUSK_TRY(NumberBySequence(work, schema, table, action.added, &field));
      // Old files without the column are read as NULL; a default, or its absence, has to be written.
      shape->rewrite |= !warehouse::FieldProperty(field, warehouse::field_property::kDefault).empty() || !field.nullable;
      shape->values.push_back(warehouse::DefaultOf(field));
      metadata.fields.push_back(std::move(field));
      return OkStatus();
    }
    case AlterKind::kDropColumn: {
      if (!found.ok() && action.if_exists)
        return work.Notice("column \"" + action.column + "\" of relation \"" + table + "\" does not exist, skipping"), OkStatus();
      TUSK_TRY(found.status());
      if (is_partition(action.column))
        return Refuse(sqlstate::kInvalidTableDefinition,
                      "cannot drop column \"" + action.column + "\" because the table is partitioned by it");
      if (metadata.fields.size() == 1) return Refuse(sqlstate::kInvalidTableDefinition, "cannot drop the only column of a table");
      warehouse::DropSequence(work.transaction, schema, metadata.fields[*found]);
      metadata.fields.erase(metadata.fields.begin() + static_cast<std::ptrdiff_t>(*found));
      shape->values.erase(shape->values.begin() + static_cast<std::ptrdiff_t>(*found));
      warehouse::RenameGrantedColumn(action.column, "", &metadata);
      RenameConstrainedColumn(work.engine, action.column, "", &metadata);
      // A later column of the same name must not bring the old values back.
      shape->rewrite |= !tables::HasColumnMapping(metadata);
      return OkStatus();
    }
    case AlterKind::kRenameColumn: {
      TUSK_TRY(found.status());
      if (warehouse::ColumnNumber(metadata, table, action.new_name).ok())
        return Refuse(sqlstate::kDuplicateColumn,
                      "column \"" + action.new_name + "\" of relation \"" + table + "\" already exists");
      for (std::string& column : metadata.partition_columns) {
        if (column == action.column) column = action.new_name;
      }
      metadata.fields[*found].name = action.new_name;
      warehouse::RenameGrantedColumn(action.column, action.new_name, &metadata);
      RenameConstrainedColumn(work.engine, action.column, action.new_name, &metadata);
      shape->rewrite |= !tables::HasColumnMapping(metadata);
      return OkStatus();
    }
    case AlterKind::kSetType: {
      TUSK_TRY(found.status());
      dialect::ColumnDefinition column = action.added;
      column.name = action.column;
      TUSK_ASSIGN(tables::Field field, FieldOf(work, column));
      field.nullable = metadata.fields[*found].nullable;
      warehouse::SetFieldProperty(warehouse::field_property::kDefault,
                                  warehouse::FieldProperty(metadata.fields[*found], warehouse::field_property::kDefault), &field);
      warehouse::SetFieldProperty(warehouse::field_property::kComment,
                                  warehouse::FieldProperty(metadata.fields[*found], warehouse::field_property::kComment), &field);
      warehouse::SetFieldProperty(warehouse::field_property::kSequence,
                                  warehouse::FieldProperty(metadata.fields[*found], warehouse::field_property::kSequence),
                                  &field);
      if (!action.using_sql.empty()) shape->values[*found] = "(" + action.using_sql + ")";
      metadata.fields[*found] = std::move(field);
      shape->rewrite = true;
      return OkStatus();
    }
    case AlterKind::kSetNotNull:
      TUSK_TRY(found.status());
      metadata.fields[*found].nullable = false;
      shape->check_rows = true;
      return OkStatus();
    case AlterKind::kDropNotNull: TUSK_TRY(found.status()); return metadata.fields[*found].nullable = true, OkStatus();
    case AlterKind::kSetDefault:
      TUSK_TRY(found.status());
      return warehouse::SetFieldProperty(warehouse::field_property::kDefault, action.added.default_sql, &metadata.fields[*found]),
             OkStatus();
    case AlterKind::kDropDefault:
      TUSK_TRY(found.status());
      return warehouse::SetFieldProperty(warehouse::field_property::kDefault, "", &metadata.fields[*found]), OkStatus();
    case AlterKind::kAddCheck:
      AddCheck(action.check, table, &metadata, &shape->protocol);
      shape->check_rows = true;
      return OkStatus();
    case AlterKind::kAddKey:
      for (const tables::Field& field : metadata.fields)
        shape->check_rows |= action.key.primary && field.nullable && std::ranges::count(action.key.columns, field.name) > 0;
      return AddKey(work, action.key, table, &metadata);
    case AlterKind::kAddForeignKey: return AddForeignKey(work, action.foreign_key, {schema, table}, &metadata);
    case AlterKind::kDropConstraint: {
      const size_t gone = size_t{warehouse::EraseCheck(action.column, &metadata)} +
                          metadata.configuration.erase(std::string(kKeyPrefix) + action.column);
      if (gone == 0 && !tables::EraseForeignKey(action.column, &metadata) && !action.if_exists)
        return Refuse(sqlstate::kUndefinedObject,
                      "constraint \"" + action.column + "\" of relation \"" + table + "\" does not exist");
      return OkStatus();
    }
    case AlterKind::kSetOptions:
      for (const auto& [name, value] : action.options) TUSK_TRY(SetOption(name, value, &metadata));
      return OkStatus();
    default: return OkStatus();
  }
}

// With what its owner writes when rows are added: its sequences and its dead letters.
Status GiveAway(Work& work, const catalog::Relation& relation, const std::string& owner) {
  std::vector<catalog::Relation> relations{relation};
  if (const auto letters = warehouse::DeadLettersOf(work, relation)) relations.push_back(*letters);
  if (const auto snapshot = relation.is_table() ? work.names.Snapshot(relation) : NotFound(""); snapshot.ok()) {
    for (const tables::Field& field : (*snapshot)->metadata.fields) {
      const std::string sequence = warehouse::FieldProperty(field, warehouse::field_property::kSequence);
      if (sequence.empty()) continue;
      TUSK_ASSIGN(const auto numbers, work.names.Find({relation.schema, sequence}));
      if (numbers) relations.push_back(*numbers);
    }
  }
  for (const catalog::Relation& each : relations) TUSK_TRY(ChangeOwnerLater(work, each.schema, &each, owner));
  return OkStatus();
}

}  // namespace

Result<Outcome> Run(Work& work, const dialect::AlterTable& alter) {
  const Outcome done{alter.kind == dialect::ObjectKind::kView       ? "ALTER VIEW"
                     : alter.kind == dialect::ObjectKind::kSchema   ? "ALTER SCHEMA"
                     : alter.kind == dialect::ObjectKind::kSequence ? "ALTER SEQUENCE"
                                                                    : "ALTER TABLE"};
  if (alter.kind == dialect::ObjectKind::kSchema) {
    TUSK_TRY(RequireSchemaOwner(work, alter.name.name));
    for (const auto& action : alter.actions) {
      const std::string folder = work.catalog.FolderOf(alter.name.name);
      if (action.kind == AlterKind::kOwner) TUSK_TRY(ChangeOwnerLater(work, alter.name.name, nullptr, action.new_name));
      if (action.kind != AlterKind::kRename) continue;
      TUSK_TRY(catalog::CheckName(action.new_name));
      if (!work.transaction.empty())
        return Refuse(sqlstate::kActiveTransaction,
                      "ALTER SCHEMA ... RENAME cannot run in a transaction that has changed something");
      TUSK_TRY(CheckNoTableIsStoredIn(work, {{warehouse::NameChange::Kind::kRename, alter.name.name, ""}}));
      TUSK_TRY(work.catalog.files().Rename(folder, work.catalog.FolderOf(action.new_name), dfs::Existing::kRefuse));
    }
    return Outcome{done.tag};
  }
  if (alter.if_exists) {
    TUSK_ASSIGN(const auto found, work.names.Find(alter.name));
    if (!found) return work.Notice("relation \"" + alter.name.name + "\" does not exist, skipping"), Outcome{done.tag};
  }
  TUSK_ASSIGN(const auto relation, work.names.Get(alter.name));
  TUSK_TRY(RequireOwner(work, relation));
  NewShape shape;
  std::optional<warehouse::Target> target;
  for (const dialect::AlterAction& action : alter.actions) {
    if (action.kind == AlterKind::kRename || action.kind == AlterKind::kSetSchema) {
      const std::string schema = action.kind == AlterKind::kSetSchema ? action.new_name : relation.schema,
                        name = action.kind == AlterKind::kRename ? action.new_name : relation.name;
      TUSK_TRY(catalog::CheckName(name));
      TUSK_TRY(RequireCreate(work, schema));
      TUSK_ASSIGN(const auto taken, work.names.Find({schema, name}));
      if (taken) return Refuse(sqlstate::kDuplicateTable, "relation \"" + name + "\" already exists");
      if (relation.is_table() && !relation.definition)
        TUSK_TRY(CheckNoTableIsStoredIn(work, {{warehouse::NameChange::Kind::kRename, relation.schema, relation.name}}));
      if (const auto letters = warehouse::DeadLettersOf(work, relation))
        work.transaction.Add({warehouse::NameChange::Kind::kRename, letters->schema, letters->name, schema,
                              name + std::string(rowlog::kDeadLetterSuffix)});
      work.transaction.Add({warehouse::NameChange::Kind::kRename, relation.schema, relation.name, schema, name});
      if (action.kind == AlterKind::kSetSchema && relation.is_table()) {
        TUSK_ASSIGN(const auto snapshot, work.names.Snapshot(relation));
        for (const tables::Field& field : snapshot->metadata.fields) {
          if (const std::string sequence = warehouse::FieldProperty(field, warehouse::field_property::kSequence);
              !sequence.empty())
            work.transaction.Add({warehouse::NameChange::Kind::kRename, relation.schema, sequence, schema, sequence});
        }
      }
      continue;
    }
    if (action.kind == AlterKind::kOwner) {
      TUSK_TRY(GiveAway(work, relation, action.new_name));
      continue;
    }
    if (!target) {
      TUSK_ASSIGN(warehouse::Target opened, OpenAsOwner(work, alter.name));
      target = std::move(opened);
      shape.metadata = target->snapshot->metadata;
      shape.protocol = target->snapshot->protocol;
      for (const tables::Field& field : shape.metadata.fields) shape.values.push_back("r." + engine::QuoteName(field.name));
    }
    TUSK_TRY(Apply(work, action, relation.schema, relation.name, &shape));
  }
  if (!target || (shape.metadata == target->snapshot->metadata && shape.protocol == target->snapshot->protocol))
    return Outcome{done.tag};

  TUSK_TRY(warehouse::CompleteMetadata(&target->snapshot->metadata, &shape.metadata));
  warehouse::Target altered = *target;
  auto snapshot = std::make_shared<tables::Snapshot>(*target->snapshot);
  snapshot->metadata = shape.metadata;
  altered.snapshot = std::move(snapshot);
  warehouse::Written written;
  std::vector<std::string> removed;
  const bool has_rows = !target->snapshot->files.empty();
  if (has_rows && (shape.rewrite || shape.check_rows)) {
    // Written anew, rows pass all checks. Where only a check is new, that costs more than a look would, and is as sure.
    const std::string source =
        "SELECT " + warehouse::FittedColumns(altered, shape.values) + " FROM " + warehouse::RowSource(work, *target) + " AS r";
    TUSK_ASSIGN(written, warehouse::WriteRows(work, altered, source));
    for (const tables::DataFile& file : target->snapshot->files) removed.push_back(file.path);
  }
  // Rows that have been written anew are checked when the statement ends.
  if (removed.empty()) TUSK_TRY(VerifyNewKeys(work, altered, target->snapshot->metadata, shape.metadata));
  warehouse::AddChange(work, *target, std::move(written), std::move(removed), "ALTER TABLE");
  warehouse::TableChange& change = work.transaction.Change(relation.schema, relation.name, relation.folder, target->snapshot);
  change.metadata = shape.metadata;
  change.depends_on_all_rows |= shape.rewrite;  // files that others add meanwhile would lack a new column's default
  if (shape.protocol != target->snapshot->protocol) change.protocol = shape.protocol;
  change.operation = "ALTER TABLE";
  return Outcome{done.tag};
}

Result<Outcome> Run(Work& work, const dialect::Comment& comment) {
  const std::string text = comment.text.value_or("");
  if (comment.kind == dialect::ObjectKind::kSchema) {
    TUSK_TRY(RequireSchemaOwner(work, comment.name.name));
    TUSK_TRY(work.catalog.CommentOnSchema(comment.name.name, text));
    return Outcome{"COMMENT"};
  }
  if (comment.kind != dialect::ObjectKind::kTable && comment.kind != dialect::ObjectKind::kView &&
      comment.kind != dialect::ObjectKind::kColumn) {
    work.Notice("comments are kept for schemas, tables, views and columns only");
    return Outcome{"COMMENT"};
  }
  TUSK_ASSIGN(const auto relation, work.names.Get(comment.name));
  TUSK_TRY(RequireOwner(work, relation));
  if (!relation.is_table()) {
    catalog::Definition definition = *relation.definition;
    if (comment.column.empty()) definition.comment = text;
    for (catalog::DefinedColumn& column : definition.columns) {
      if (column.name == comment.column) column.comment = text;
    }
    work.transaction.Add(
        {warehouse::NameChange::Kind::kDefine, relation.schema, relation.name, "", "", catalog::ToJson(definition), true});
    return Outcome{"COMMENT"};
  }
  TUSK_ASSIGN(const warehouse::Target target, OpenAsOwner(work, comment.name));
  tables::Metadata metadata = target.snapshot->metadata;
  if (comment.column.empty()) {
    metadata.description = text;
  } else {
    TUSK_ASSIGN(const size_t column, warehouse::ColumnNumber(metadata, metadata.name, comment.column));
    warehouse::SetFieldProperty(warehouse::field_property::kComment, text, &metadata.fields[column]);
  }
  warehouse::ChangeMetadata(work, target, std::move(metadata), "COMMENT");
  return Outcome{"COMMENT"};
}

}  // namespace tusk::sql::worker
