#include <algorithm>
#include <set>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/names/analysis.h"
#include "sqlgateway/execution/warehouse/names/indexed_dependencies.h"
#include "sqlgateway/execution/warehouse/privileges/column_grants.h"
#include "sqlgateway/execution/warehouse/properties/delta_properties.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/model_property.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/transactions/commit_origin.h"
#include "sqlgateway/execution/warehouse/transactions/table_locks.h"
#include "sqlgateway/language/dialect/writer.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/operations/constraints.h"
#include "sqlgateway/server/worker/operations/drop.h"
#include "sqlgateway/server/worker/operations/foreign_keys.h"
#include "sqlgateway/server/worker/operations/indexes.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/operations/partitions.h"
#include "sqlgateway/server/worker/operations/rename.h"
#include "sqlgateway/server/worker/operations/sequences.h"
#include "sqlgateway/server/worker/row_changes.h"
#include "sqlgateway/server/worker/run_query.h"
#include "sqlgateway/server/worker/table_parts.h"
#include "sqlgateway/storage/tables/keys.h"
#include "sqlgateway/storage/tables/protocol_rules.h"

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

std::vector<std::string> NamesOfFields(const tables::Metadata& metadata) {
  std::vector<std::string> names;
  for (const tables::Field& field : metadata.fields) names.push_back(field.name);
  return names;
}

// Drops what depends on the column outside its table, and the sequences that it owns.
Status ReleaseColumn(Work& work, const catalog::Relation& table, const tables::Field& field, bool cascade) {
  Dropper dropper(work, cascade);
  dropper.Expect({table.schema, table.name});
  TUSK_TRY(
      dropper.DropDependents(DependentsOfColumn(work, table, field.name), "column " + field.name + " of table " + table.name));
  for (const std::string& sequence : warehouse::OwnedSequencesOf(field))
    TUSK_TRY(dropper.DropOwnedSequence({table.schema, sequence}));
  return OkStatus();
}

Status ChangeColumnType(Work& work, const catalog::Relation& table, dialect::ColumnDefinition column, tables::Field* field) {
  for (const warehouse::Dependent& dependent : DependentsOfColumn(work, table, field->name)) {
    if (dependent.text.role == warehouse::StoredText::Role::kForeignKey) continue;
    return ToStatus({std::string(sqlstate::kNotSupported), "cannot alter type of a column used by a view or rule",
                     DescribeDependent(work, dependent) + " depends on column \"" + field->name + "\""});
  }
  column.name = field->name;
  column.not_null = !field->nullable;
  TUSK_ASSIGN(tables::Field changed, FieldOf(work, column));
  // The default of a domain goes with the domain.
  if (warehouse::UserTypeOf(*field) && warehouse::DefaultTextOf(*field).empty()) warehouse::SetDefault("", "", field);
  warehouse::SetUserType(std::nullopt, field);
  for (const auto& [key, value] : field->metadata) {
    if (key != warehouse::field_property::kType && key != warehouse::field_property::kTypeName &&
        key != warehouse::field_property::kKeepsScale && !key.starts_with("delta."))
      changed.metadata.emplace(key, value);
  }
  *field = std::move(changed);
  return OkStatus();
}

Result<std::string> ConvertedValue(Work& work, const warehouse::Target& table, const dialect::AlterAction& action,
                                   const types::Type& type) {
  TUSK_ASSIGN(const std::vector<types::Field> columns, warehouse::ColumnsOf(work, table.snapshot->metadata));
  const bool has_using = !action.using_sql.empty();
  const auto value =
      warehouse::AnalyzeExpression(work, has_using ? action.using_sql : dialect::Identifier(action.column), columns, type);
  if (value.ok()) return "(" + value->sql + ")";
  if (has_using || FromStatus(value.status()).code != sqlstate::kDatatypeMismatch) return value.status();
  return Refuse(sqlstate::kDatatypeMismatch,
                "column \"" + action.column + "\" cannot be cast automatically to type " + types::DisplayName(type),
                "You might need to specify \"USING " + dialect::Identifier(action.column) + "::" + action.added.declared + "\".");
}

Status CheckIsNoIdentity(const tables::Field& field, const std::string& table) {
  if (warehouse::IdentityOf(field) == '\0') return OkStatus();
  return Refuse(sqlstate::kSyntaxError, "column \"" + field.name + "\" of relation \"" + table + "\" is an identity column",
                "Use ALTER TABLE ... ALTER COLUMN ... DROP IDENTITY first.");
}

Status Apply(Work& work, const dialect::AlterAction& action, const warehouse::Target& target, NewShape* shape) {
  const std::string& table = target.relation.name;
  const dialect::Name table_name{target.relation.schema, table};
  tables::Metadata& metadata = shape->metadata;
  TUSK_TRY(CheckFitsPartitions(metadata, action));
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
      TUSK_ASSIGN(tables::Field field, DefineColumn(work, table_name, action.added));
      // Old files without the column are read as NULL; a default, or its absence, has to be written.
      shape->rewrite |= !warehouse::FieldProperty(field, warehouse::field_property::kDefault).empty() || !field.nullable ||
                        warehouse::UserTypeOf(field).has_value();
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
      if (metadata.fields.size() == 1)
        return Refuse(sqlstate::kNotSupported,
                      "cannot drop the only column of \"" + table + "\", because a table without columns is not supported");
      TUSK_TRY(ReleaseColumn(work, target.relation, metadata.fields[*found], action.cascade));
      for (const tables::ForeignKey& key : tables::ForeignKeysOf(metadata)) {
        if (dialect::Name{key.referenced_schema, key.referenced_table} != table_name ||
            std::ranges::count(key.referenced_columns, action.column) == 0)
          continue;
        if (!action.cascade)
          return Refuse(sqlstate::kDependentObjects,
                        "cannot drop column " + action.column + " because constraint " + key.name + " depends on it");
        tables::EraseForeignKey(key.name, &metadata);
      }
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
      // The new values are computed from the rows as they were before the statement.
      if (shape->values[*found] != FormatSql("r.{}", SqlName(action.column)))
        return Refuse(sqlstate::kNotSupported,
                      "cannot alter type of column \"" + action.column + "\" in the statement that adds or converts it");
      TUSK_ASSIGN(const dialect::ColumnDefinition column, ResolveColumn(work, action.added));
      TUSK_ASSIGN(shape->values[*found], ConvertedValue(work, target, action, column.resolved));
      const tables::Field before = metadata.fields[*found];
      TUSK_TRY(ChangeColumnType(work, target.relation, column, &metadata.fields[*found]));
      shape->rewrite |= !action.using_sql.empty() || metadata.fields[*found] != before;
      return TranslateExpressions(work, &metadata);
    }
    case AlterKind::kSetNotNull:
      TUSK_TRY(found.status());
      metadata.fields[*found].nullable = false;
      shape->check_rows = true;
      return OkStatus();
    case AlterKind::kDropNotNull:
      TUSK_TRY(found.status());
      TUSK_TRY(CheckIsNoIdentity(metadata.fields[*found], table));
      if (IsInPrimaryKey(metadata, action.column))
        return Refuse(sqlstate::kInvalidTableDefinition, "column \"" + action.column + "\" is in a primary key");
      return metadata.fields[*found].nullable = true, OkStatus();
    case AlterKind::kSetDefault:
    case AlterKind::kDropDefault:
      TUSK_TRY(found.status());
      TUSK_TRY(CheckIsNoIdentity(metadata.fields[*found], table));
      return SetColumnDefault(work, action.added.default_text, &metadata.fields[*found]);
    case AlterKind::kAddIdentity:
    case AlterKind::kSetIdentity:
    case AlterKind::kDropIdentity:
      TUSK_TRY(found.status());
      return AlterIdentity(work, action, table_name, &metadata.fields[*found]);
    case AlterKind::kAddCheck: shape->check_rows = true; return AddCheck(work, action.check, table, &metadata, &shape->protocol);
    case AlterKind::kAddKey: {
      const std::vector<tables::Field> before = metadata.fields;
      TUSK_TRY(AddKey(work, action.key, table, &metadata));
      shape->check_rows |= metadata.fields != before;
      return OkStatus();
    }
    case AlterKind::kAddForeignKey: return AddForeignKey(work, action.foreign_key, table_name, &metadata);
    case AlterKind::kDropConstraint: return DropConstraint(work, table, action, &metadata);
    case AlterKind::kRenameConstraint: return ChangeConstraint(table, action.column, {.name = action.new_name}, &metadata);
    case AlterKind::kValidateConstraint: return ValidateConstraint(work, target, metadata, action.column);
    case AlterKind::kSetOptions:
      for (const auto& [name, value] : action.options) {
        if (!name.starts_with(tables::kConstraintPrefix)) {
          TUSK_TRY(SetOption(name, value, &metadata));
          continue;
        }
        // The protocol allows a new constraint only if all rows satisfy it.
        const std::string check = name.substr(tables::kConstraintPrefix.size());
        warehouse::EraseCheck(check, &metadata);
        if (value.empty()) continue;
        shape->check_rows = true;
        TUSK_TRY(AddCheck(work, {check, value}, table, &metadata, &shape->protocol));
      }
      return OkStatus();
    default: return action.column.empty() ? OkStatus() : found.status();
  }
}

// Earlier releases accepted names that differ only in letter case. Only the first such column can be read, so the others must go.
Result<warehouse::Target> WithReadableColumns(warehouse::Target target, const NewShape& shape) {
  auto readable = std::make_shared<tables::Snapshot>(*target.snapshot);
  readable->metadata.fields.clear();
  std::set<std::string> names;
  for (const tables::Field& field : target.snapshot->metadata.fields) {
    if (names.insert(text::ToLower(field.name)).second) {
      readable->metadata.fields.push_back(field);
    } else if (warehouse::ColumnNumber(shape.metadata, target.relation.name, field.name).ok() ||
               std::ranges::count(shape.values, FormatSql("r.{}", SqlName(field.name))) > 0) {
      return Refuse(sqlstate::kNotSupported,
                    "cannot read column \"" + field.name + "\", because an earlier column has its name in another letter case",
                    "Drop the column to make the table readable.");
    }
  }
  target.snapshot = std::move(readable);
  return target;
}

Status StoreShape(Work& work, const warehouse::Target& target, NewShape shape) {
  if (!shape.rewrite && shape.metadata == target.snapshot->metadata && shape.protocol == target.snapshot->protocol)
    return OkStatus();
  TUSK_TRY(warehouse::CompleteMetadata(&target.snapshot->metadata, &shape.metadata));
  warehouse::Target altered = target;
  auto snapshot = std::make_shared<tables::Snapshot>(*target.snapshot);
  snapshot->metadata = shape.metadata;
  altered.snapshot = std::move(snapshot);
  warehouse::Written written;
  std::vector<std::string> removed;
  const bool has_rows = !target.snapshot->files.empty();
  if (has_rows && (shape.rewrite || shape.check_rows)) {
    TUSK_ASSIGN(const warehouse::Target old, WithReadableColumns(target, shape));
    // Written anew, rows pass all checks. Where only a check is new, that costs more than a look would, and is as sure.
    const std::string source =
        "SELECT " + warehouse::FittedColumns(altered, shape.values) + " FROM " + warehouse::RowSource(work, old) + " AS r";
    TUSK_ASSIGN(written, warehouse::WriteRows(work, altered, source, "", RewriteRunner(work)));
    for (const tables::DataFile& file : target.snapshot->files) removed.push_back(file.path);
  }
  // Rows that have been written anew are checked when the statement ends.
  if (removed.empty()) TUSK_TRY(VerifyNewKeys(work, altered, target.snapshot->metadata, shape.metadata));
  warehouse::AddChange(work, target, std::move(written), std::move(removed), "ALTER TABLE");
  warehouse::TableChange& change =
      work.transaction.Change(target.relation.schema, target.relation.name, target.relation.folder, target.snapshot);
  change.metadata = shape.metadata;
  change.depends_on_all_rows |= shape.rewrite;  // files that others add meanwhile would lack a new column's default
  change.replaces_rows |= shape.rewrite;
  if (shape.protocol != target.snapshot->protocol) change.protocol = shape.protocol;
  change.operation = "ALTER TABLE";
  warehouse::RecordOrigin(work, shape.metadata, &change);
  return warehouse::MarkIfDependent(work, {target.relation.schema, target.relation.name}, shape.metadata);
}

Status AlterColumnsAndConstraints(Work& work, const catalog::Relation& relation,
                                  const std::vector<dialect::AlterAction>& actions) {
  TUSK_ASSIGN(const warehouse::Target target, OpenAsOwner(work, {relation.schema, relation.name}));
  NewShape shape{target.snapshot->metadata, target.snapshot->protocol, {}};
  for (const tables::Field& field : shape.metadata.fields) shape.values.push_back(FormatSql("r.{}", SqlName(field.name)));
  std::vector<std::string> kept = NamesOfFields(shape.metadata);
  for (const dialect::AlterAction& action : actions) {
    const auto is_retention = [](const auto& option) { return text::ToLower(option.first).ends_with("retentionduration"); };
    if (warehouse::IsModel(shape.metadata) &&
        (action.kind != AlterKind::kSetOptions || !std::ranges::all_of(action.options, is_retention)))
      return Refuse(sqlstate::kWrongObjectType,
                    "only the name, the owner and the retention of model \"" + relation.name + "\" can be changed");
    if (warehouse::MaterializedViewOf(shape.metadata) && action.kind != AlterKind::kRenameColumn &&
        action.kind != AlterKind::kSetOptions && action.kind != AlterKind::kNothing)
      return Refuse(sqlstate::kWrongObjectType,
                    "the columns and constraints of materialized view \"" + relation.name + "\" cannot be changed");
    TUSK_TRY(Apply(work, action, target, &shape));
    if (action.kind == AlterKind::kDropColumn) std::erase(kept, action.column);
  }
  const std::vector<std::string> columns = NamesOfFields(shape.metadata);
  TUSK_TRY(StoreShape(work, target, std::move(shape)));
  return FollowColumns(work, relation, kept, columns);
}

Status RenameViewColumn(Work& work, const catalog::Relation& view, const dialect::AlterAction& action) {
  catalog::Definition definition = *view.definition;
  std::vector<std::string> before, after;
  for (catalog::DefinedColumn& column : definition.columns) {
    before.push_back(column.name);
    if (column.name == action.column) column.name = action.new_name;
    after.push_back(column.name);
  }
  if (std::ranges::count(before, action.column) == 0)
    return Refuse(sqlstate::kUndefinedColumn, "column \"" + action.column + "\" does not exist");
  if (std::ranges::count(before, action.new_name) > 0)
    return Refuse(sqlstate::kDuplicateColumn,
                  "column \"" + action.new_name + "\" of relation \"" + view.name + "\" already exists");
  TUSK_TRY(RequireMayRewrite(work, {{view}}, "rename the column"));
  ReplaceDefinition(work, view, definition);
  return FollowColumns(work, view, before, after);
}

Status AlterRelation(Work& work, const dialect::AlterTable& alter) {
  if (alter.if_exists) {
    TUSK_ASSIGN(const auto found, work.names.Find(alter.name));
    if (!found) return work.Notice("relation \"" + alter.name.name + "\" does not exist, skipping"), OkStatus();
  }
  TUSK_ASSIGN(const auto relation, work.names.Get(alter.name));
  TUSK_TRY(RequireOwner(work, relation));
  // ALTER TABLE may name any relation.
  if (alter.kind != dialect::ObjectKind::kTable) TUSK_TRY(RequireKind(work, relation, alter.kind));
  const dialect::Name name{relation.schema, relation.name};
  TUSK_TRY(warehouse::LockTable(work, relation, warehouse::LockPurpose::kAlter));
  // The grammar lets these stand only alone.
  const dialect::AlterAction& first = alter.actions.at(0);
  switch (first.kind) {
    case AlterKind::kRename: return RenameRelation(work, relation, {name.schema, first.new_name});
    case AlterKind::kSetSchema:
      return first.new_name == name.schema ? OkStatus() : RenameRelation(work, relation, {first.new_name, name.name});
    case AlterKind::kAttachPartition: return AttachPartition(work, name, first.partition, first.bound);
    case AlterKind::kDetachPartition: return DetachPartition(work, name, first.partition);
    default: break;
  }
  if (first.kind == AlterKind::kRenameColumn && relation.Is(catalog::Definition::Kind::kView))
    return RenameViewColumn(work, relation, first);
  std::vector<dialect::AlterAction> actions = alter.actions;
  std::erase_if(actions, [](const auto& action) {
    return action.kind == AlterKind::kOwner || (action.kind == AlterKind::kNothing && action.column.empty());
  });
  if (!actions.empty()) TUSK_TRY(AlterColumnsAndConstraints(work, relation, actions));
  for (const dialect::AlterAction& action : alter.actions) {
    if (action.kind == AlterKind::kOwner) TUSK_TRY(ChangeRelationOwner(work, relation, action.new_name));
  }
  return OkStatus();
}

}  // namespace

Result<Outcome> Run(Work& work, const dialect::AlterTable& alter) {
  if (alter.kind == dialect::ObjectKind::kSchema) {
    const dialect::AlterAction& action = alter.actions.at(0);
    TUSK_TRY(RequireSchemaOwner(work, alter.name.name));
    TUSK_TRY(action.kind == AlterKind::kOwner ? ChangeOwnerLater(work, alter.name.name, nullptr, action.new_name)
                                              : RenameSchema(work, alter.name.name, action.new_name));
  } else {
    TUSK_TRY(AlterRelation(work, alter));
  }
  return Outcome{"ALTER " + text::ToUpper(NounOf(alter.kind))};
}

}  // namespace tusk::sql::worker
