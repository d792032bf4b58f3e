// CREATE and DROP of tables, views and databases.
#include <algorithm>
#include <tuple>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_template.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/execution/warehouse/privileges/initial_privileges.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/hive/database_attributes.h"
#include "sqlgateway/server/worker/hive/statements.h"
#include "sqlgateway/server/worker/nested_tables.h"
#include "sqlgateway/server/worker/operations/grant.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/session_umask.h"
#include "sqlgateway/storage/files/file_listing.h"
#include "sqlgateway/storage/files/hive_table.h"

namespace tusk::sql::worker {
namespace {

Status CheckIsReadable(Work& work, const dialect::Name& name) {
  return work.engine.Describe(FormatSql("SELECT * FROM {}", SqlName(name.schema, name.name))).status();
}

// Moves the partition columns of CREATE TABLE AS to the end.
Status TakeColumnsOfQuery(const hive::CreateTable& create, hive::Translation* rows, HiveTable* table) {
  for (const std::string& name : create.partition_names) {
    const auto found = std::ranges::find(rows->names, name);
    if (found == rows->names.end())
      return Refuse(sqlstate::kUndefinedColumn, "the query has no column \"" + name + "\" to partition by");
    const auto value = rows->values.begin() + (found - rows->names.begin());
    std::rotate(value, value + 1, rows->values.end());
    std::rotate(found, found + 1, rows->names.end());
  }
  for (size_t i = 0; i < rows->names.size(); ++i) {
    const hive::Type& type = rows->values[i].type;
    if (type.Is(hive::kNull) || type.IsInterval()) {
      return Refuse(sqlstate::kInvalidTableDefinition, "column \"" + rows->names[i] + "\" has the type " + hive::HiveName(type),
                    "Give it another one with CAST.");
    }
    table->columns.push_back({rows->names[i], type});
  }
  table->partition_count = create.partition_names.size();
  return OkStatus();
}

Status TakeColumnsOfTable(Work& work, const hive::TableName& name, HiveTable* table) {
  TUSK_ASSIGN(HiveTable other, OpenHiveTable(work, name));
  table->columns = std::move(other.columns);
  table->partition_count = other.partition_count;
  for (const char* const own : {"comment", "EXTERNAL", hive::kPurgeProperty}) other.properties.erase(own);
  if (!table->properties.contains(hive::kFormatProperty)) table->properties.merge(other.properties);
  return OkStatus();
}

Status CreateExternalTable(Work& work, const hive::CreateTable& create, const HiveTable& table) {
  const dialect::Name name = table.name();
  std::string written = create.location;
  if (written.empty()) {
    TUSK_ASSIGN(const std::string database, PrepareDatabaseLocation(work, name.schema));
    written = database + "/" + name.name;
  }
  TUSK_ASSIGN(const std::string location, HiveDirectoryOf(work, written));
  TUSK_ASSIGN(const catalog::Definition definition, HiveDefinitionOf(table, location));
  dfs::FileSystem& files = work.catalog.files();
  const auto status = files.Stat(location);
  if (status.ok() && !status->is_directory)
    return Refuse(sqlstate::kInvalidTableDefinition, "the location " + location + " is a file",
                  "Name the directory that has the table's files.");
  Status made = status.ok() ? OkStatus() : MakeDirectoryOfUser(work, std::string(dfs::PathParent(location)));
  if (made.ok() && !status.ok()) made = files.Mkdirs(location, false, warehouse::kOwnersDirectory);
  if (!made.ok())
    return Refuse(FromStatus(made).code, "cannot create the table's directory: " + made.message(),
                  "Give it a LOCATION that you may write to.");
  if (create.query) {
    TUSK_ASSIGN(const auto existing, files::ListDataFiles(files, location + "/**"));
    if (!existing.empty())
      return Refuse(sqlstate::kInvalidTableDefinition, "cannot create a table in " + location + ", which is not empty",
                    "Choose a new or empty directory.");
  }
  DefineHiveRelation(work, name, definition, false);
  const Status readable = hive::IsOnlyForSpark(table.properties) ? OkStatus() : CheckIsReadable(work, name);
  // The next attempt would take the directory for one with permissions of its own.
  if (!readable.ok() && !status.ok()) std::ignore = files.Delete(location, false, dfs::Trash::kSkip);
  TUSK_TRY(readable);
  // A directory that holds nothing but what this table writes has the table's privileges.
  const bool is_its_own = !status.ok() || (create.query && status->owner == work.user);
  return warehouse::SetInitialPrivileges(work,
                                         {name.schema, name.name, catalog::ObjectType::kDefinition, is_its_own ? location : ""});
}

Status CreateDeltaTable(Work& work, const HiveTable& table) {
  TUSK_TRY(hive::CheckProperties(table.properties));
  dialect::CreateTable create{.name = table.name()};
  for (const hive::Column& column : table.columns) create.columns.push_back(DeltaColumnOf(column));
  for (const hive::Column& column : table.partition_columns()) create.partition_by.push_back(column.name);
  TUSK_TRY(Run(work, create).status());
  return AnnotateDeltaTable(work, create.name, table.columns, table.properties);
}

// The view that is being replaced is hidden meanwhile, so that the new one cannot read itself, not even through other views.
Result<hive::Translation> TranslateViewQuery(Work& work, const dialect::Name& name, const hive::Query& query) {
  const warehouse::Transaction before = work.transaction;
  work.transaction.Add({warehouse::NameChange::Kind::kDrop, name.schema, name.name});
  Result<hive::Translation> rows = TranslateHiveQuery(work, query, {}, /*is_for_view=*/true);
  work.transaction = before;
  if (rows.ok() || !TranslateHiveQuery(work, query, {}, /*is_for_view=*/true).ok()) return rows;
  return Refuse("42P17", "the view \"" + name.name + "\" would read itself");
}

Status PurgeExternalTable(Work& work, FileChanges& files, const HiveTable& table) {
  TUSK_ASSIGN(const bool exists,
              work.catalog.files().Exists(table.location() + (table.relation.is_table() ? "/_delta_log" : "")));
  if (!exists) return OkStatus();
  const auto other = OtherUserOfLocation(work, table);
  const Status allowed = CheckMayEmpty(work, table.location(), table.relation.is_table());
  if (IsReadFailure(allowed)) return allowed;
  if (allowed.ok() && !other) return files.Remove(std::string(dfs::PathParent(table.location())), table.location());
  work.Notice("the files in " + table.location() + " stay: " +
              (other ? "the table " + other->schema + "." + other->name + " uses them too" : FromStatus(allowed).message));
  return OkStatus();
}

}  // namespace

std::optional<catalog::Relation> OtherUserOfLocation(Work& work, const HiveTable& table) {
  const std::string own = ResolveSymlinks(work, table.location()) + "/";
  const auto path_overlaps = [&](const std::string& location) {
    const std::string other = ResolveSymlinks(work, location.substr(0, location.find_first_of("*?["))) + "/";
    return !location.empty() && (other.starts_with(own) || own.starts_with(other));
  };
  const auto overlaps = [&](const std::string& location) {
    const auto alternatives = files::ExpandLocation(work.catalog.files(), location);
    return !alternatives.ok() || std::ranges::any_of(*alternatives, path_overlaps);
  };
  const auto is_there = [&](const auto& option) {
    return option.first.starts_with(files::kHivePartitionPrefix) && overlaps(option.second);
  };
  for (catalog::Relation& other : work.names.All()) {
    if (!other.definition || (other.schema == table.relation.schema && other.name == table.relation.name)) continue;
    if (overlaps(other.definition->location) || std::ranges::any_of(other.definition->options, is_there)) return std::move(other);
  }
  return std::nullopt;
}

std::optional<bool> HiveFlagOf(const hive::Properties& properties, const std::string& name) {
  const auto found = properties.find(name);
  return found == properties.end() ? std::nullopt : std::optional(text::EqualsIgnoreCase(found->second, "true"));
}

dialect::ColumnDefinition DeltaColumnOf(const hive::Column& column) {
  dialect::ColumnDefinition definition{column.name, hive::EngineName(column.type), column.not_null};
  definition.declared = hive::PostgresName(column.type);
  definition.resolved = types::FromEngineType(definition.type);
  if (column.type.Is(hive::kVarchar) || column.type.Is(hive::kChar)) {
    definition.type_name = definition.declared;
    definition.resolved = {column.type.Is(hive::kChar) ? types::oid::kBpchar : types::oid::kVarchar,
                           types::LengthModifier(column.type.precision)};
  }
  return definition;
}

Status AnnotateDeltaTable(Work& work, const dialect::Name& name, const std::vector<hive::Column>& columns,
                          const hive::Properties& properties) {
  TUSK_ASSIGN(const catalog::Relation relation, work.names.GetTable(name));
  TUSK_TRY(RequireOwner(work, relation));
  TUSK_ASSIGN(const tables::SnapshotPtr snapshot, work.names.Snapshot(relation));
  tables::Metadata metadata = snapshot->metadata;
  for (const hive::Column& column : columns) {
    const auto field = std::ranges::find(metadata.fields, column.name, &tables::Field::name);
    if (field != metadata.fields.end() && !column.comment.empty())
      warehouse::SetFieldProperty(warehouse::field_property::kComment, column.comment, &*field);
  }
  for (const auto& [key, value] : properties) TUSK_TRY(CheckIsNoPassword(key, value));
  for (const auto& [key, value] : properties)
    (key == "comment" ? metadata.description : metadata.configuration[std::string(kHivePropertyPrefix) + key]) = value;
  if (metadata == snapshot->metadata) return OkStatus();
  warehouse::TableChange& change = work.transaction.Change(relation.schema, relation.name, relation.folder, snapshot);
  change.metadata = std::move(metadata);
  if (change.operation.empty()) change.operation = "SET TBLPROPERTIES";
  return OkStatus();
}

Result<Outcome> RunHive(Work& work, FileChanges& files, const hive::CreateTable& create) {
  TUSK_TRY(catalog::CheckName(create.name.name));
  HiveTable table{.columns = create.columns, .partition_count = create.partition_count, .properties = create.properties};
  TUSK_ASSIGN(table.relation.schema, work.names.SchemaForNew({create.name.schema, create.name.name}, create.temporary));
  table.relation.name = create.name.name;
  TUSK_ASSIGN(const auto existing, work.names.FindEvenUnreadable(table.name()));
  if (existing && !create.if_not_exists)
    return Refuse(sqlstate::kDuplicateTable, "relation \"" + create.name.name + "\" already exists");
  if (existing) return Outcome{"CREATE TABLE"};

  hive::Translation rows;
  if (create.like) TUSK_TRY(TakeColumnsOfTable(work, *create.like, &table));
  if (create.query) {
    TUSK_ASSIGN(rows, TranslateHiveQuery(work, *create.query));
    TUSK_TRY(TakeColumnsOfQuery(create, &rows, &table));
  }
  if (table.partition_count >= table.columns.size())
    return Refuse(sqlstate::kInvalidTableDefinition, "a table cannot be partitioned by all of its columns");
  for (const hive::Column& column : table.partition_columns()) {
    if (column.type.IsComplex() || column.type.Is(hive::kBinary))
      return Refuse(sqlstate::kInvalidTableDefinition,
                    "a table cannot be partitioned by a column of type " + hive::HiveName(column.type));
  }
  const bool is_external = create.external || HiveFlagOf(table.properties, "EXTERNAL") == true;
  // A managed table with a location of its own owns the files there.
  if (!is_external && !create.location.empty()) table.properties.emplace(hive::kPurgeProperty, "true");
  TUSK_TRY(is_external || !create.location.empty() ? CreateExternalTable(work, create, table) : CreateDeltaTable(work, table));
  if (!is_external && !create.location.empty()) TUSK_TRY(CloseDirectoryOfNewHiveTable(work, table.name()));
  if (!create.query) return Outcome{"CREATE TABLE"};

  TUSK_ASSIGN(const HiveTable made, OpenHiveTarget(work, {table.relation.schema, table.relation.name}));
  TUSK_ASSIGN(const PartitionFilter filter, PartitionFilter::Of(made, {}));
  TUSK_ASSIGN(const std::vector<size_t> columns, InsertedColumns(made, filter, {}));
  TUSK_ASSIGN(const uint64_t count, InsertRows(work, files, made, filter, columns, rows, false));
  return Outcome{"SELECT", nullptr, true, count};
}

Result<Outcome> RunHive(Work& work, FileChanges& /*files*/, const hive::CreateView& create) {
  TUSK_TRY(catalog::CheckName(create.name.name));
  TUSK_ASSIGN(const std::string schema, work.names.SchemaForNew({create.name.schema, create.name.name}));
  const dialect::Name name{schema, create.name.name};
  TUSK_ASSIGN(const auto existing, work.names.FindEvenUnreadable(name));
  if (existing && create.if_not_exists) return Outcome{"CREATE VIEW"};
  if (existing && !(create.replace && existing->Is(catalog::Definition::Kind::kView)))
    return Refuse(sqlstate::kDuplicateTable, "relation \"" + name.name + "\" already exists");
  if (existing) TUSK_TRY(RequireOwner(work, *existing));
  TUSK_ASSIGN(const hive::Translation rows, TranslateViewQuery(work, name, create.query));
  const std::vector<std::string>& names = create.columns.empty() ? rows.names : create.columns;
  if (names.size() != rows.values.size())
    return Refuse(sqlstate::kSyntaxError, "the view must name as many columns as its query has");
  catalog::Definition definition{.options = {{kHiveViewOption, work.text}}, .comment = create.comment};
  std::vector<std::string> expressions;
  for (size_t i = 0; i < names.size(); ++i) {
    if (std::ranges::count(names, names[i]) > 1)
      return Refuse(sqlstate::kDuplicateColumn, "column \"" + names[i] + "\" specified more than once");
    definition.columns.push_back({names[i], hive::EngineName(rows.values[i].type)});
    expressions.push_back("CAST(" + rows.values[i].sql + " AS " + definition.columns.back().type + ")");
  }
  // PostgreSQL's parser refuses a query that begins with FROM, so the text reaches the engine as it is.
  definition.text = "FROM (" + hive::SelectText(expressions, names, rows.from) + ") AS hive_view";
  DefineHiveRelation(work, name, definition, existing.has_value());
  TUSK_TRY(CheckIsReadable(work, name));
  if (!existing) TUSK_TRY(warehouse::SetInitialPrivileges(work, {schema, name.name}));
  return Outcome{"CREATE VIEW"};
}

Result<Outcome> RunHive(Work& work, FileChanges& files, const hive::CreateDatabase& create) {
  TUSK_ASSIGN(const bool exists, work.names.SchemaExists(create.name));
  if (exists && create.if_not_exists) return Outcome{"CREATE SCHEMA"};
  TUSK_ASSIGN(Outcome outcome, Run(work, dialect::CreateSchema{create.name}));
  if (create.comment.empty()) return outcome;
  // A comment is stored in the schema's directory, which the commit creates.
  TUSK_TRY(files.Commit());
  TUSK_TRY(work.catalog.CommentOnSchema(create.name, create.comment));
  return outcome;
}

// As in Hive, a name that does not exist is no error.
Result<Outcome> RunHive(Work& work, FileChanges& files, const hive::Drop& drop) {
  using Kind = dialect::ObjectKind;
  if (drop.kind == hive::Drop::Kind::kDatabase) {
    if (drop.name.schema == catalog::kPublic) return Refuse(sqlstate::kDependentObjects, "cannot drop the default database");
    return Run(work, dialect::Drop{Kind::kSchema, {{"", drop.name.schema}}, true, drop.cascade});
  }
  const dialect::Name name{drop.name.schema, drop.name.name};
  TUSK_ASSIGN(const auto found, work.names.FindEvenUnreadable(name));
  const bool is_view = drop.kind == hive::Drop::Kind::kView;
  if (!found && drop.if_exists) return Outcome{is_view ? "DROP VIEW" : "DROP TABLE"};
  std::optional<HiveTable> table;
  if (found && found->definition && files::IsHiveTable(found->definition->options)) {
    TUSK_ASSIGN(table, OpenHiveTable(work, drop.name));
  } else if (found && found->Is(catalog::Definition::Kind::kTable)) {
    table = HiveTable{.relation = *found, .properties = HivePropertiesOf(*found->definition)};
  }
  TUSK_ASSIGN(Outcome outcome, Run(work, dialect::Drop{is_view ? Kind::kView : Kind::kTable, {name}, true}));
  if (table && HiveFlagOf(table->properties, hive::kPurgeProperty) == true) TUSK_TRY(PurgeExternalTable(work, files, *table));
  return outcome;
}

}  // namespace tusk::sql::worker
