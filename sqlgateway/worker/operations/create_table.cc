#include <algorithm>

#include "common/base/nearest.h"
#include "common/base/try.h"
#include "common/base/units.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/rowlog/dead_letters.h"
#include "sqlgateway/tables/keys.h"
#include "sqlgateway/warehouse/analysis.h"
#include "sqlgateway/warehouse/commit.h"
#include "sqlgateway/warehouse/delta_properties.h"
#include "sqlgateway/warehouse/field_properties.h"
#include "sqlgateway/warehouse/sequences.h"
#include "sqlgateway/warehouse/table_properties.h"
#include "sqlgateway/worker/operations/indexes.h"
#include "sqlgateway/worker/operations/operations.h"
#include "sqlgateway/worker/row_changes.h"
#include "sqlgateway/worker/run_query.h"
#include "sqlgateway/worker/table_parts.h"

namespace tusk::sql::worker {
namespace {

std::string OptionOf(const dialect::Options& options, std::string_view name) {
  for (const auto& [key, value] : options) {
    if (key == name) return value;
  }
  return {};
}

std::string LocationPath(std::string location) {
  if (location.starts_with("dfs://")) location = location.substr(std::min(location.find('/', 6), location.size()));
  while (location.size() > 1 && location.ends_with('/')) location.pop_back();
  return location;
}

// Options of PostgreSQL's storage mean nothing here and pass; one that is nearly ours was meant to do something.
Status CheckOptionName(const std::string& name) {
  const std::string ours[] = {rowlog::kDeadLettersOption, rowlog::kRateOption};
  const auto nearest = Nearest(name, ours);
  if (!nearest || *nearest == name) return OkStatus();
  return Refuse(sqlstate::kInvalidParameter, "unrecognized parameter \"" + name + "\"",
                "Perhaps you meant \"" + *nearest + "\".");
}

bool IsDeltaProperty(std::string_view name) { return name.starts_with("delta.") && !name.starts_with(kCheckPrefix); }

// Files that are there already, under a name.
Result<Outcome> DefineFiles(Work& work, const dialect::CreateTable& create, const std::string& schema,
                            const std::string& format) {
  catalog::Definition definition{.kind = catalog::Definition::Kind::kFiles,
                                 .location = LocationPath(OptionOf(create.options, "location")),
                                 .format = format};
  if (definition.location.empty())
    return Refuse(sqlstate::kInvalidTableDefinition, "a table of " + format + " files needs WITH (location = 'dfs:///path')");
  for (const auto& [name, value] : create.options) {
    if (name != "location" && name != "format")
      definition.options.emplace_back(name == "delimiter" ? "delim" : name == "null" ? "nullstr" : name, value);
  }
  for (const dialect::ColumnDefinition& column : create.columns) definition.columns.push_back({column.name, column.type});
  // What cannot be read is said now, and columns that were not given are those of the files.
  work.transaction.Add(
      {warehouse::NameChange::Kind::kDefine, schema, create.name.name, "", "", catalog::ToJson(definition), false});
  TUSK_ASSIGN(const auto found,
              work.engine.Describe("SELECT * FROM " + engine::QuoteName(schema) + "." + engine::QuoteName(create.name.name)));
  if (definition.columns.empty()) {
    for (const engine::Column& column : found.columns) definition.columns.push_back({column.name, column.engine_type});
    work.transaction.Add(
        {warehouse::NameChange::Kind::kDefine, schema, create.name.name, "", "", catalog::ToJson(definition), true});
  }
  TUSK_TRY(RestrictNewRelation(work, schema, create.name.name, catalog::ObjectType::kDefinition));
  return Outcome{"CREATE TABLE"};
}

// VACUUM would take Parquet files that are already there for leftovers of the new table.
Status CheckLocationIsEmpty(Work& work, const std::string& location) {
  TUSK_ASSIGN(const dfs::ListPage page, work.catalog.files().ListFrom(location, "", 1));
  if (page.entries.empty()) return OkStatus();
  return Refuse(sqlstate::kInvalidTableDefinition, "cannot create a table in " + location + ", which is not empty",
                "Choose a new or empty directory.");
}

// Defaults and checks that cannot be evaluated would be found by the first row only.
Status Understand(Work& work, const std::vector<dialect::ColumnDefinition>& columns,
                  const std::vector<dialect::CheckConstraint>& checks) {
  std::string list, defaults;
  for (const dialect::ColumnDefinition& column : columns) {
    list += (list.empty() ? "" : ", ") + ("CAST(NULL AS " + column.type + ") AS ") + engine::QuoteName(column.name);
    // A number of a sequence is taken by rows only.
    if (!column.default_sql.empty() && column.default_sql.find("nextval") == std::string::npos)
      defaults += ", CAST((" + column.default_sql + ") AS " + column.type + ")";
  }
  for (const dialect::CheckConstraint& check : checks)
    TUSK_TRY(work.engine.Describe("SELECT CAST((" + check.sql + ") AS BOOLEAN) FROM (SELECT " + list + ") AS t").status());
  return defaults.empty() ? OkStatus() : warehouse::ReadAllRows(work, "SELECT 1" + defaults).status();
}

}  // namespace

Result<tables::Field> FieldOf(Work& work, const dialect::ColumnDefinition& column) {
  TUSK_ASSIGN(const auto facts, work.engine.Facts(column.type));
  if (facts.delta.empty())
    return Refuse(sqlstate::kNotSupported,
                  "column \"" + column.name + "\" has the type " + column.type + ", which tables cannot keep");
  tables::Field field{column.name, facts.delta, !column.not_null};
  if (engine::EngineType(facts.delta) != facts.name)
    warehouse::SetFieldProperty(warehouse::field_property::kType, facts.name, &field);
  warehouse::SetFieldProperty(warehouse::field_property::kTypeName, column.type_name, &field);
  warehouse::SetFieldProperty(warehouse::field_property::kDefault, column.default_sql, &field);
  return field;
}

Status NumberBySequence(Work& work, const std::string& schema, const std::string& table, const dialect::ColumnDefinition& column,
                        tables::Field* field) {
  TUSK_ASSIGN(const std::string sequence, FreeSequenceName(work, schema, table, column.name));
  dialect::Options options = *column.numbers;
  const std::string type = column.type == "SMALLINT" ? "smallint" : column.type == "BIGINT" ? "bigint" : "integer";
  options.insert(options.begin(), {"as", type});
  TUSK_TRY(DefineSequence(work, schema, sequence, options));
  warehouse::SetFieldProperty(warehouse::field_property::kSequence, sequence, field);
  warehouse::SetFieldProperty(warehouse::field_property::kDefault, warehouse::NextValueExpression(schema, sequence), field);
  return OkStatus();
}

std::map<std::string, std::vector<std::string>> NotedKeys(const tables::Metadata& metadata) {
  std::map<std::string, std::vector<std::string>> keys;
  for (const tables::Index& index : tables::IndexesOf(metadata)) {
    if (!index.IsUnique()) continue;
    for (const tables::IndexElement& element : index.elements) keys[index.name].push_back(element.column);
  }
  return keys;
}

void AddCheck(const dialect::CheckConstraint& check, const std::string& table, tables::Metadata* metadata,
              tables::Protocol* protocol) {
  std::string name = check.name;
  for (int number = 0; name.empty() || (check.name.empty() && metadata->configuration.contains(std::string(kCheckPrefix) + name));
       ++number) {
    name = table + "_check" + (number == 0 ? "" : std::to_string(number));
  }
  warehouse::PutCheck({name, check.sql, check.text}, metadata);
  protocol->writer = std::max(protocol->writer, 3);  // the first that knows constraints
}

Status SetOption(const std::string& name, const std::string& value, tables::Metadata* metadata) {
  if (IsDeltaProperty(name)) return warehouse::SetDeltaProperty(name, value, metadata);
  if (name == tables::kEnforceKeysOption) return SetKeyEnforcement(value, metadata);
  if (name.starts_with("tusk.")) return Refuse(sqlstate::kInvalidParameter, "unrecognized parameter \"" + name + "\"");
  TUSK_TRY(CheckOptionName(name));
  if (value.empty()) return metadata->configuration.erase(name), OkStatus();
  if (name == rowlog::kDeadLettersOption && !rowlog::ParseSwitch(value))
    return Refuse(sqlstate::kInvalidParameter, "invalid value for " + name + ": " + value, "Write true or false.");
  if (name == rowlog::kRateOption && !ParseBytes(value).ok())
    return Refuse(sqlstate::kInvalidParameter, "invalid value for " + name + ": " + value,
                  "Write bytes a second, such as '10m'.");
  metadata->configuration[name] = value;
  return OkStatus();
}

void RenameConstrainedColumn(engine::Engine& engine, const std::string& column, const std::string& new_name,
                             tables::Metadata* metadata) {
  warehouse::RenameColumnInChecks(engine, column, new_name, metadata);
  RenameIndexedColumn(column, new_name, metadata);
}

Result<Outcome> Run(Work& work, const dialect::CreateTable& create) {
  TUSK_TRY(catalog::CheckName(create.name.name));
  TUSK_ASSIGN(const std::string schema, work.names.SchemaForNew(create.name, create.temporary));
  if (!create.on_commit.empty() && schema != catalog::kTemporary)
    return Refuse(sqlstate::kInvalidTableDefinition, "ON COMMIT can only be used on temporary tables");
  TUSK_ASSIGN(const auto existing, work.names.Find({schema, create.name.name}));
  const char* const tag = create.source ? "CREATE TABLE AS" : "CREATE TABLE";
  if (existing) {
    if (!create.if_not_exists) return Refuse(sqlstate::kDuplicateTable, "relation \"" + create.name.name + "\" already exists");
    work.Notice("relation \"" + create.name.name + "\" already exists, skipping");
    return Outcome{tag};
  }
  std::string format = OptionOf(create.options, "format");
  if (format == "tsv") format = "csv";
  if (format == "sequencefile") format = "sequence";
  if (format == "csv" || format == "json" || format == "text" || format == "sequence")
    return DefineFiles(work, create, schema, format);
  if (!format.empty() && format != "parquet" && format != "delta" && format != "heap") {
    return Refuse(sqlstate::kUndefinedObject, "there is no table format \"" + format + "\"",
                  "Available formats: delta, parquet, csv, json, text, sequencefile.");
  }
  std::string location = LocationPath(OptionOf(create.options, "location"));
  if (!location.empty()) {
    TUSK_ASSIGN(location, dfs::NormalizePath(location));
    TUSK_ASSIGN(const bool has_log, work.catalog.files().Exists(location + "/_delta_log"));
    TUSK_ASSIGN(const bool has_files, work.catalog.files().Exists(location));
    const auto property = std::ranges::find_if(create.options, [](const auto& option) { return IsDeltaProperty(option.first); });
    if (property != create.options.end() && (has_log || (has_files && !create.source))) {
      return Refuse(sqlstate::kInvalidParameter,
                    "\"" + property->first + "\" cannot be set while naming the existing data in " + location,
                    "Create the table without it. For a Delta table, then use ALTER TABLE ... SET.");
    }
    if (!has_log && has_files && !create.source) return DefineFiles(work, create, schema, format.empty() ? "" : "parquet");
    if (!has_log && has_files) TUSK_TRY(CheckLocationIsEmpty(work, location));
    work.transaction.Add({warehouse::NameChange::Kind::kDefine, schema, create.name.name, "", "",
                          catalog::ToJson({.kind = catalog::Definition::Kind::kTable, .location = location}), false});
    TUSK_TRY(RestrictNewRelation(work, schema, create.name.name, catalog::ObjectType::kDefinition));
    if (has_log) return Outcome{tag};
  }

  tables::Metadata metadata;
  metadata.name = create.name.name;
  tables::Protocol protocol;
  for (const dialect::LikeClause& like : create.like) {
    TUSK_ASSIGN(const warehouse::Target other, warehouse::OpenTarget(work, like.table));
    TUSK_TRY(work.names.access().Require(work.names.access().Of(other.relation), work.state.user, catalog::privilege::kSelect));
    for (tables::Field field : other.snapshot->metadata.fields) {
      if (!warehouse::FieldProperty(field, warehouse::field_property::kSequence)
               .empty()) {  // which numbers the other table's rows
        for (const std::string_view key :
             {warehouse::field_property::kSequence, warehouse::field_property::kDefault, warehouse::field_property::kTypeName})
          warehouse::SetFieldProperty(key, "", &field);
      }
      metadata.fields.push_back(std::move(field));
    }
  }
  std::vector<dialect::ColumnDefinition> columns = create.columns;
  if (create.source) {
    const std::vector<dialect::ResultColumn>& source = create.source->columns->columns;
    if (create.source_columns.size() > source.size())
      return Refuse(sqlstate::kSyntaxError, "too many column names were specified");
    for (size_t i = 0; i < source.size(); ++i) {
      TUSK_ASSIGN(dialect::ColumnDefinition column,
                  analyzer::ColumnDefinitionOf(i < create.source_columns.size() ? create.source_columns[i] : source[i].name,
                                               source[i].type));
      columns.push_back(std::move(column));
    }
  }
  for (const dialect::ColumnDefinition& column : columns) {
    for (const tables::Field& other : metadata.fields) {
      if (other.name == column.name)
        return Refuse(sqlstate::kDuplicateColumn, "column \"" + column.name + "\" specified more than once");
    }
    TUSK_ASSIGN(tables::Field field, FieldOf(work, column));
    if (column.numbers) TUSK_TRY(NumberBySequence(work, schema, create.name.name, column, &field));
    metadata.fields.push_back(std::move(field));
  }
  if (metadata.fields.empty()) return Refuse(sqlstate::kInvalidTableDefinition, "a table needs a column");
  for (const std::string& column : create.partition_by) {
    const bool known =
        std::any_of(metadata.fields.begin(), metadata.fields.end(), [&](const auto& field) { return field.name == column; });
    if (!known) return Refuse(sqlstate::kUndefinedColumn, "column \"" + column + "\" named in partition key does not exist");
    metadata.partition_columns.push_back(column);
  }
  if (metadata.partition_columns.size() == metadata.fields.size())
    return Refuse(sqlstate::kInvalidTableDefinition, "a table cannot be partitioned by all of its columns");
  TUSK_TRY(Understand(work, columns, create.checks));
  for (const auto& [name, value] : create.options)
    TUSK_TRY(IsDeltaProperty(name) ? warehouse::SetDeltaProperty(name, value, &metadata) : CheckOptionName(name));
  for (const char* const name :
       {"autovacuum_enabled", tables::kEnforceKeysOption, rowlog::kDeadLettersOption, rowlog::kRateOption}) {
    if (const std::string value = OptionOf(create.options, name); !value.empty()) TUSK_TRY(SetOption(name, value, &metadata));
  }
  for (const auto& key : create.keys) TUSK_TRY(AddKey(work, key, create.name.name, &metadata));
  for (const auto& key : create.foreign_keys) TUSK_TRY(AddForeignKey(work, key, {schema, create.name.name}, &metadata));
  for (const auto& check : create.checks) AddCheck(check, create.name.name, &metadata, &protocol);
  if (!create.on_commit.empty()) metadata.configuration[warehouse::kOnCommit] = create.on_commit;
  TUSK_TRY(warehouse::CompleteMetadata(nullptr, &metadata));

  const std::string folder = location.empty() ? work.names.PathForNew(schema) : location;
  warehouse::TableChange& change = work.transaction.Change(schema, create.name.name, folder, nullptr);
  change.metadata = metadata;
  change.protocol = protocol;
  change.operation = create.source ? "CREATE TABLE AS SELECT" : "CREATE TABLE";
  if (location.empty()) TUSK_TRY(RestrictNewRelation(work, schema, create.name.name, catalog::ObjectType::kTable, folder));
  if (!create.source || !create.with_data) return Outcome{tag};
  TUSK_ASSIGN(auto made, work.transaction.See(folder, nullptr));
  const warehouse::Target target{{schema, create.name.name, 1, work.state.user, 0755, folder}, std::move(made)};
  std::vector<std::string> values;
  std::string names;
  for (size_t i = 0; i < metadata.fields.size(); ++i) {
    values.push_back("s.c" + std::to_string(i));
    names += (i == 0 ? "c" : ", c") + std::to_string(i);
  }
  TUSK_ASSIGN(warehouse::Written written, warehouse::WriteRows(work, target,
                                                               "SELECT " + warehouse::FittedColumns(target, values) + " FROM (" +
                                                                   create.source->sql + ") AS s(" + names + ")",
                                                               "", ClusterRunner(work)));
  const uint64_t rows = written.rows;
  warehouse::AddChange(work, target, std::move(written), {}, "CREATE TABLE AS SELECT");
  return Outcome{"SELECT", nullptr, true, rows};
}

}  // namespace tusk::sql::worker
