#include <algorithm>
#include <cstdlib>
#include <set>

#include "common/base/nearest.h"
#include "common/base/try.h"
#include "common/base/units.h"
#include "common/text/ascii.h"
#include "common/text/sql_template.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/execution/warehouse/files/chosen_columns.h"
#include "sqlgateway/execution/warehouse/files/file_tables.h"
#include "sqlgateway/execution/warehouse/files/kafka_tables.h"
#include "sqlgateway/execution/warehouse/names/analysis.h"
#include "sqlgateway/execution/warehouse/names/indexed_dependencies.h"
#include "sqlgateway/execution/warehouse/privileges/initial_privileges.h"
#include "sqlgateway/execution/warehouse/properties/delta_properties.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/numeric_scales.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/transactions/commit.h"
#include "sqlgateway/execution/warehouse/transactions/commit_origin.h"
#include "sqlgateway/execution/warehouse/transactions/read_versions.h"
#include "sqlgateway/language/dialect/model_syntax.h"
#include "sqlgateway/server/worker/operations/convert_files.h"
#include "sqlgateway/server/worker/operations/create_model.h"
#include "sqlgateway/server/worker/operations/dependents.h"
#include "sqlgateway/server/worker/operations/foreign_keys.h"
#include "sqlgateway/server/worker/operations/indexes.h"
#include "sqlgateway/server/worker/operations/like.h"
#include "sqlgateway/server/worker/operations/materialized_views.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/operations/partitions.h"
#include "sqlgateway/server/worker/operations/sequences.h"
#include "sqlgateway/server/worker/operations/user_objects.h"
#include "sqlgateway/server/worker/row_changes.h"
#include "sqlgateway/server/worker/run_query.h"
#include "sqlgateway/server/worker/system/dumped_definition.h"
#include "sqlgateway/server/worker/table_parts.h"
#include "sqlgateway/storage/catalog/passwords.h"
#include "sqlgateway/storage/files/strict_options.h"
#include "sqlgateway/storage/rowlog/dead_letters.h"
#include "sqlgateway/storage/tables/keys.h"
#include "sqlgateway/storage/tables/protocol_rules.h"
#include "sqlgateway/views/view_options.h"

namespace tusk::sql::worker {
namespace {

std::string OptionOf(const dialect::Options& options, std::string_view name) {
  for (const auto& [key, value] : options) {
    if (key == name) return value;
  }
  return {};
}

// Returns an empty path if the options have no location.
Result<std::string> LocationPath(Work& work, const dialect::Options& options) {
  const std::string location = OptionOf(options, "location");
  if (location.empty()) return location;
  return warehouse::PathOfLocation(work.catalog.files(), location);
}

// Options of PostgreSQL's storage mean nothing here and pass; one that is nearly ours was meant to do something.
Status CheckOptionName(const std::string& name) {
  if (name == kConvertFromOption || name == "in_place")
    return Refuse(sqlstate::kInvalidParameter, "\"" + name + "\" applies only to CREATE TABLE with a directory in convert_from");
  if (views::IsViewOption(name))
    return Refuse(sqlstate::kInvalidParameter, "\"" + name + "\" applies only to CREATE MATERIALIZED VIEW");
  const std::string ours[] = {rowlog::kDeadLettersOption, rowlog::kRateOption, tables::kEnforceKeysOption, "refresh",
                              "refresh_interval",         "watermark"};
  const auto nearest = Nearest(name, ours);
  if (!nearest || *nearest == name) return OkStatus();
  return Refuse(sqlstate::kInvalidParameter, "unrecognized parameter \"" + name + "\"",
                "Perhaps you meant \"" + *nearest + "\".");
}

bool IsOwnOption(std::string_view name) {
  return name == "autovacuum_enabled" || name == tables::kEnforceKeysOption || name == rowlog::kDeadLettersOption ||
         name == rowlog::kRateOption;
}

// A table over existing data gets no rows and no constraints from its statement. NOT NULL and keys only describe that data.
Status CheckOnlyNamesData(const dialect::CreateTable& create) {
  const char* const clause = create.source                  ? "AS"
                             : !create.like.empty()         ? "LIKE"
                             : create.partition_of          ? "PARTITION OF"
                             : !create.checks.empty()       ? "CHECK"
                             : !create.foreign_keys.empty() ? "REFERENCES"
                                                            : nullptr;
  if (clause == nullptr) return OkStatus();
  return Refuse(sqlstate::kNotSupported, std::string(clause) + " is not supported for a table over existing files",
                create.source ? "Write the files with COPY ... TO, and then create the table." : "");
}

// `given` has the statement's location and format.
Result<Outcome> RestoreDumpedFiles(Work& work, const dialect::CreateTable& create, const std::string& schema,
                                   const catalog::Definition& given) {
  constexpr size_t kDumpedOptions = 3;
  Result<catalog::Definition> dumped = catalog::ParseDefinition(OptionOf(create.options, kDumpedDefinitionOption));
  if (!dumped.ok() || dumped->kind != given.kind || dumped->format != given.format || create.options.size() != kDumpedOptions ||
      !std::ranges::equal(dumped->columns, create.columns, {}, &catalog::DefinedColumn::name, &dialect::ColumnDefinition::name)) {
    return Refuse(sqlstate::kInvalidTableDefinition,
                  std::string("the option ") + kDumpedDefinitionOption + " does not fit the rest of the statement",
                  "In a dump, change nothing but such a table's name and location.");
  }
  dumped->location = given.location;
  work.transaction.Add({warehouse::NameChange::Kind::kDefine, schema, create.name.name, "", "", catalog::ToJson(*dumped), false});
  TUSK_TRY(warehouse::SetInitialPrivileges(work, {schema, create.name.name}));
  return Outcome{"CREATE TABLE"};
}

// Files that are there already, under a name.
Result<Outcome> DefineFiles(Work& work, const dialect::CreateTable& create, const std::string& schema,
                            const std::string& format) {
  TUSK_TRY(CheckOnlyNamesData(create));
  catalog::Definition definition{
      .kind = catalog::Definition::Kind::kFiles, .location = OptionOf(create.options, "location"), .format = format};
  if (warehouse::IsKafkaTable(definition)) {
    while (definition.location.ends_with('/') && !definition.location.ends_with("://")) definition.location.pop_back();
  } else {
    TUSK_ASSIGN(definition.location, LocationPath(work, create.options));
  }
  if (definition.location.empty())
    return Refuse(sqlstate::kInvalidTableDefinition, "a table of " + format + " files needs WITH (location = 'dfs:///path')");
  if (!OptionOf(create.options, kDumpedDefinitionOption).empty()) return RestoreDumpedFiles(work, create, schema, definition);
  bool infers_others = false;
  for (const auto& [name, value] : create.options) {
    if (name == "format" && value == "xlsx") definition.options.emplace_back("workbook", "true");
    if (name == "infer_other_columns") {
      TUSK_ASSIGN(infers_others, files::ParseBooleanOption(name, value));
    } else if (name != "location" && name != "format") {
      definition.options.emplace_back(name == "delimiter" ? "delim" : name == "null" ? "nullstr" : name, value);
    }
  }
  std::vector<std::string> names;
  for (const dialect::ColumnDefinition& written : create.columns) names.push_back(written.name);
  TUSK_TRY(warehouse::CheckColumnNames(names));
  for (const dialect::ColumnDefinition& written : create.columns) {
    TUSK_ASSIGN(const dialect::ColumnDefinition column, ResolveColumn(work, written));
    warehouse::DeclareFileColumn(column.name, column.type, column.resolved, &definition);
  }
  std::vector<catalog::DefinedColumn> chosen;
  if (infers_others) chosen.swap(definition.columns);
  // What cannot be read is said now, and columns that were not given are those of the files.
  work.transaction.Add(
      {warehouse::NameChange::Kind::kDefine, schema, create.name.name, "", "", catalog::ToJson(definition), false});
  TUSK_ASSIGN(const auto found, work.engine.Describe(FormatSql("SELECT * FROM {}", SqlName(schema, create.name.name))));
  if (definition.columns.empty()) {
    for (const engine::Column& column : found.columns) definition.columns.push_back({column.name, column.engine_type});
    TUSK_ASSIGN(const std::string strict_columns, warehouse::ReplaceInferredColumns(chosen, &definition.columns));
    // The types fit only the samples, and a later 01234 must not become 1234.
    TUSK_ASSIGN(const files::FileOptions reading, files::ParseFileOptions(files::FormatNamed(format), definition.options));
    if (!files::IsEngineFormat(reading.format) && !reading.lenient && !reading.ignore_errors &&
        OptionOf(create.options, files::kStrictTypesOption).empty())
      definition.options.emplace_back(files::kStrictTypesOption, strict_columns);
    work.transaction.Add(
        {warehouse::NameChange::Kind::kDefine, schema, create.name.name, "", "", catalog::ToJson(definition), true});
  }
  TUSK_TRY(warehouse::SetInitialPrivileges(work, {schema, create.name.name}));
  return Outcome{"CREATE TABLE"};
}

// VACUUM would take Parquet files that are already there for leftovers of the new table.
Status CheckLocationIsEmpty(Work& work, const std::string& location) {
  TUSK_ASSIGN(const dfs::ListPage page, work.catalog.files().ListFrom(location, "", 1));
  if (page.entries.empty()) return OkStatus();
  return Refuse(sqlstate::kInvalidTableDefinition, "cannot create a table in " + location + ", which is not empty",
                "Choose a new or empty directory.");
}

// Marks a directory that CREATE TABLE has closed. It stays behind, empty, if the transaction is rolled back.
constexpr char kClaimedLocation[] = "user.tusk.made_for_table";

Result<bool> IsLocationInUse(Work& work, const std::string& location) {
  const Result<dfs::FileStatus> status = work.catalog.files().Stat(location);
  if (status.status().code() == Code::kNotFound) return false;
  TUSK_TRY(status.status());
  if (!status->is_directory || status->children > 0 || status->owner != work.user) return true;
  TUSK_ASSIGN(const std::vector<dfs::Xattr> attributes, work.catalog.files().GetXattrs(location, {}));
  return std::ranges::count(attributes, kClaimedLocation, &dfs::Xattr::name) == 0;
}

Result<bool> IsFreeOrOwn(Work& work, const std::string& location) {
  const Result<dfs::FileStatus> status = work.catalog.files().Stat(location);
  if (status.status().code() == Code::kNotFound) return true;
  TUSK_TRY(status.status());
  return status->owner == work.user;
}

Status ClaimLocation(Work& work, const dialect::Name& table, const std::string& location) {
  TUSK_TRY(warehouse::SetInitialPrivileges(work, {table.schema, table.name, catalog::ObjectType::kTable, location}));
  return work.catalog.files().SetXattr(location, {kClaimedLocation, "true"}, dfs::XattrWrite::kAny);
}

Status SetOptionsOfNewTable(Work& work, const dialect::Options& options, tables::Metadata* metadata) {
  for (const auto& [name, value] : options) {
    if (name.starts_with("delta.") || IsOwnOption(name)) {
      TUSK_TRY(SetOption(name, value, metadata));
    } else if (name != "format" && name != "location") {
      TUSK_TRY(CheckOptionName(name));
      work.Notice("the storage parameter \"" + name + "\" has no effect");
    }
  }
  return OkStatus();
}

Status AddColumns(Work& work, const dialect::CreateTable& create, const std::vector<dialect::LikeClause>& likes,
                  const dialect::Name& table, tables::Metadata* metadata) {
  std::vector<dialect::ColumnDefinition> columns = create.columns;
  if (create.source) {
    const std::vector<dialect::ResultColumn>& source = create.source->columns->columns;
    if (create.source_columns.size() > source.size())
      return Refuse(sqlstate::kSyntaxError, "too many column names were specified");
    for (size_t i = 0; i < source.size(); ++i) {
      TUSK_ASSIGN(columns.emplace_back(),
                  analyzer::ColumnDefinitionOf(i < create.source_columns.size() ? create.source_columns[i] : source[i].name,
                                               source[i].type));
    }
  }
  for (size_t i = 0; i <= columns.size(); ++i) {
    for (const dialect::LikeClause& like : likes) {
      if (like.position == i) TUSK_TRY(CopyColumnsLike(work, like, table, metadata));
    }
    if (i == columns.size()) break;
    TUSK_ASSIGN(tables::Field field, DefineColumn(work, table, columns[i]));
    metadata->fields.push_back(std::move(field));
  }
  if (metadata->fields.empty()) return Refuse(sqlstate::kNotSupported, "a table without columns is not supported");
  std::set<std::string> names;
  for (const tables::Field& field : metadata->fields) {
    if (!names.insert(field.name).second)
      return Refuse(sqlstate::kDuplicateColumn, "column \"" + field.name + "\" specified more than once");
  }
  return OkStatus();
}

}  // namespace

Result<dialect::ColumnDefinition> ResolveColumn(Work& work, dialect::ColumnDefinition column) {
  if (column.declared.empty()) return column;
  TUSK_ASSIGN(column.resolved, warehouse::ResolveTypeName(work, column.declared));
  TUSK_ASSIGN(dialect::ColumnDefinition stored, analyzer::ColumnDefinitionOf(column.name, column.resolved));
  column.type = std::move(stored.type);
  column.type_name = std::move(stored.type_name);
  if (column.numbers && column.identity == '\0')
    column.type_name = column.resolved.Is(types::oid::kInt8)   ? "bigserial"
                       : column.resolved.Is(types::oid::kInt2) ? "smallserial"
                                                               : "serial";
  return column;
}

Result<tables::Field> FieldOf(Work& work, const dialect::ColumnDefinition& column) {
  TUSK_ASSIGN(const auto facts, work.engine.Facts(column.type));
  if (facts.delta.empty())
    return Refuse(sqlstate::kNotSupported,
                  "column \"" + column.name + "\" has the type " + column.type + ", which tables cannot keep");
  tables::Field field{column.name, facts.delta, !column.not_null};
  if (engine::EngineType(facts.delta) != facts.name)
    warehouse::SetFieldProperty(warehouse::field_property::kType, facts.name, &field);
  warehouse::DeclareTypeName(column.type_name, &field);
  if (const auto& user = column.resolved.user)
    warehouse::SetUserType(warehouse::UserTypeUse{{user->schema, user->name}, StoredTypeName(column.resolved).ends_with(']')},
                           &field);
  return field;
}

Result<tables::Field> DefineColumn(Work& work, const dialect::Name& table, const dialect::ColumnDefinition& written) {
  TUSK_ASSIGN(const dialect::ColumnDefinition column, ResolveColumn(work, written));
  TUSK_ASSIGN(tables::Field field, FieldOf(work, column));
  warehouse::SetIdentity(column.identity, &field);
  TUSK_TRY(column.numbers ? NumberBySequence(work, table, *column.numbers, &field)
                          : SetColumnDefault(work, column.default_text, &field));
  return field;
}

Result<warehouse::Written> WriteQueryResult(Work& work, const warehouse::Target& target, const dialect::Query& query) {
  return warehouse::WriteRows(work, target, warehouse::FittedRows(target, query.sql), "", ClusterRunner(work));
}

std::map<std::string, std::vector<std::string>> NotedKeys(const tables::Metadata& metadata) {
  std::map<std::string, std::vector<std::string>> keys;
  for (const tables::Index& index : tables::IndexesOf(metadata)) {
    if (!index.IsUnique() || !index.IsOnColumns()) continue;
    for (const tables::IndexElement& element : index.elements) keys[index.name].push_back(element.column);
  }
  return keys;
}

Status CheckIsNoPassword(const std::string& name, const std::string& value) {
  if (!catalog::IsPasswordProperty(name, value)) return OkStatus();
  return Refuse(sqlstate::kInvalidParameter, "the property \"" + name + "\" is a password, which a Delta table cannot keep",
                "Everybody who may read the table can read its properties.");
}

Status SetOption(const std::string& spelled, const std::string& value, tables::Metadata* metadata) {
  const std::string name = text::ToLower(spelled);
  if (name.starts_with("delta.")) return warehouse::SetDeltaProperty(spelled, value, metadata);
  if (name == tables::kEnforceKeysOption) return SetKeyEnforcement(value, metadata);
  if (name.starts_with("tusk.")) return Refuse(sqlstate::kInvalidParameter, "unrecognized parameter \"" + name + "\"");
  TUSK_TRY(CheckOptionName(name));
  TUSK_TRY(CheckIsNoPassword(name, value));
  // Earlier releases stored all names in lower case.
  if (metadata->configuration.erase(spelled) == 0 || IsOwnOption(name)) metadata->configuration.erase(name);
  if (value.empty()) return OkStatus();
  if (name == rowlog::kDeadLettersOption && !rowlog::ParseSwitch(value))
    return Refuse(sqlstate::kInvalidParameter, "invalid value for " + name + ": " + value, "Write true or false.");
  if (name == rowlog::kRateOption && !ParseBytes(value).ok())
    return Refuse(sqlstate::kInvalidParameter, "invalid value for " + name + ": " + value,
                  "Write bytes a second, such as '10m'.");
  metadata->configuration[IsOwnOption(name) ? name : spelled] = value;
  return OkStatus();
}

void RenameConstrainedColumn(engine::Engine& engine, const std::string& column, const std::string& new_name,
                             tables::Metadata* metadata) {
  warehouse::RenameColumnInChecks(engine, column, new_name, metadata);
  RenameIndexedColumn(column, new_name, metadata);
}

Result<Outcome> Run(Work& work, const dialect::CreateTable& create) {
  if (const std::string position = OptionOf(create.options, dialect::kCreateModelOption); !position.empty())
    return CreateModel(work, create, std::strtoull(position.c_str(), nullptr, 10));
  return OptionOf(create.options, kConvertFromOption).empty() ? CreateRelation(work, create, false) : ConvertFiles(work, create);
}

Result<Outcome> CreateRelation(Work& work, const dialect::CreateTable& create, bool ignores_files) {
  TUSK_TRY(catalog::CheckName(create.name.name));
  TUSK_ASSIGN(const std::string schema, work.names.SchemaForNew(create.name, create.temporary));
  if (!create.on_commit.empty() && schema != catalog::kTemporary)
    return Refuse(sqlstate::kInvalidTableDefinition, "ON COMMIT can only be used on temporary tables");
  TUSK_ASSIGN(const auto existing, work.names.FindEvenUnreadable({schema, create.name.name}));
  const char* const tag = !create.view_text.empty() ? "CREATE MATERIALIZED VIEW"
                          : create.source           ? "CREATE TABLE AS"
                                                    : "CREATE TABLE";
  if (existing) {
    // PostgreSQL reports a missing source first.
    for (const dialect::LikeClause& like : create.like) {
      if (!create.if_not_exists) TUSK_TRY(work.names.Get(like.table).status());
    }
    if (!create.if_not_exists) return Refuse(sqlstate::kDuplicateTable, "relation \"" + create.name.name + "\" already exists");
    work.Notice("relation \"" + create.name.name + "\" already exists, skipping");
    return Outcome{tag};
  }
  TUSK_ASSIGN(const std::optional<views::ViewOptions> continuous, ContinuousOptionsOf(create, schema));
  std::string format = OptionOf(create.options, "format");
  if (format == "tsv" || format == "xlsx") format = "csv";
  if (format == "sequencefile") format = "sequence";
  if (format == "csv" || format == "json" || format == "text" || format == "sequence" || format == "avro" || format == "orc")
    return DefineFiles(work, create, schema, format);
  if (!format.empty() && format != "parquet" && format != "delta" && format != "heap") {
    return Refuse(sqlstate::kUndefinedObject, "there is no table format \"" + format + "\"",
                  "Available formats: delta, parquet, avro, orc, csv, xlsx, json, text, sequencefile.");
  }
  TUSK_ASSIGN(std::string location, LocationPath(work, create.options));
  if (!location.empty()) {
    TUSK_ASSIGN(location, dfs::NormalizePath(location));
    TUSK_ASSIGN(const bool has_log, work.catalog.files().Exists(location + "/_delta_log"));
    TUSK_ASSIGN(const bool has_files, ignores_files ? false : IsLocationInUse(work, location));
    const auto property =
        std::ranges::find_if(create.options, [](const auto& option) { return option.first.starts_with("delta."); });
    if (property != create.options.end() && (has_log || (has_files && !create.source))) {
      return Refuse(sqlstate::kInvalidParameter,
                    "\"" + property->first + "\" cannot be set while naming the existing data in " + location,
                    "Create the table without it. For a Delta table, then use ALTER TABLE ... SET.");
    }
    if (!has_log && has_files && !create.source) return DefineFiles(work, create, schema, format.empty() ? "" : "parquet");
    if (has_files && create.source) TUSK_TRY(CheckLocationIsEmpty(work, location));
    if (has_log) TUSK_TRY(CheckOnlyNamesData(create));
    work.transaction.Add({warehouse::NameChange::Kind::kDefine, schema, create.name.name, "", "",
                          catalog::ToJson({.kind = catalog::Definition::Kind::kTable, .location = location}), false});
    TUSK_ASSIGN(const bool is_own, has_log || ignores_files ? Result<bool>(false) : IsFreeOrOwn(work, location));
    TUSK_TRY(is_own ? ClaimLocation(work, {schema, create.name.name}, location)
                    : warehouse::SetInitialPrivileges(work, {schema, create.name.name}));
    if (has_log) return Outcome{tag};
  }

  tables::Metadata metadata;
  metadata.name = create.name.name;
  tables::Protocol protocol;
  const dialect::Name table{schema, create.name.name};
  std::vector<dialect::LikeClause> likes = create.like;
  if (create.partition_of) likes.push_back({.table = *create.partition_of, .checks = true, .defaults = true});
  TUSK_TRY(AddColumns(work, create, likes, table, &metadata));
  for (const std::string& column : create.partition_by) {
    const bool known =
        std::any_of(metadata.fields.begin(), metadata.fields.end(), [&](const auto& field) { return field.name == column; });
    if (!known) return Refuse(sqlstate::kUndefinedColumn, "column \"" + column + "\" named in partition key does not exist");
    metadata.partition_columns.push_back(column);
  }
  if (create.is_partitioned_by_range) metadata.configuration[kRangeProperty] = "true";
  // The files in a directory for each value would have no column.
  if (metadata.partition_columns.size() == 1 && metadata.fields.size() == 1) UseAttachedPartitions(&metadata);
  if (metadata.partition_columns.size() == metadata.fields.size())
    return Refuse(sqlstate::kNotSupported, "a table cannot be partitioned by all of its columns");
  dialect::Options options = create.options;
  if (!create.view_text.empty()) {
    TUSK_ASSIGN(const warehouse::MaterializedView view, DefineMaterializedView(work, create));
    warehouse::PutMaterializedView(view, &metadata);
    std::erase_if(options, [](const auto& option) { return views::IsViewOption(option.first); });
  }
  if (continuous) views::SetStreamingProperties("interval 1 hours", &metadata);
  TUSK_TRY(SetOptionsOfNewTable(work, options, &metadata));
  for (const auto& key : create.keys) TUSK_TRY(AddKey(work, key, create.name.name, &metadata));
  for (const auto& like : likes) TUSK_TRY(CopyConstraintsLike(work, like, table.name, &metadata, &protocol));
  for (const auto& check : create.checks) TUSK_TRY(AddCheck(work, check, table.name, &metadata, &protocol));
  for (const auto& key : create.foreign_keys) TUSK_TRY(AddForeignKey(work, key, table, &metadata));
  if (!create.on_commit.empty()) metadata.configuration[warehouse::kOnCommit] = create.on_commit;
  TUSK_TRY(warehouse::CompleteMetadata(nullptr, &metadata));

  const std::string folder = location.empty() ? work.names.PathForNew(schema) : location;
  if (location.empty())
    TUSK_TRY(warehouse::SetInitialPrivileges(work, {schema, create.name.name, catalog::ObjectType::kTable, folder}));
  std::optional<dialect::Query> source = create.source;
  if (continuous) {
    TUSK_ASSIGN(source, StartGeneration(work, folder, *continuous, &metadata));
  }
  warehouse::TableChange& change = work.transaction.Change(schema, create.name.name, folder, nullptr);
  change.metadata = metadata;
  change.protocol = protocol;
  change.operation = create.source ? "CREATE TABLE AS SELECT" : "CREATE TABLE";
  warehouse::RecordOrigin(work, metadata, &change);
  TUSK_TRY(warehouse::MarkIfDependent(work, table, metadata));
  if (create.source || create.partition_of) work.names.HideFromSearchPath(table);
  if (create.partition_of) TUSK_TRY(AttachPartition(work, *create.partition_of, table, create.bound));
  if (!create.source || !create.with_data) return Outcome{tag};
  TUSK_ASSIGN(auto made, work.transaction.See(folder, nullptr));
  const warehouse::Target target{{schema, create.name.name, 1, work.state.user, 0755, folder}, std::move(made)};
  TUSK_ASSIGN(warehouse::Written written, WriteQueryResult(work, target, *source));
  const uint64_t rows = written.rows;
  // A query without rows adds no change, but it has sources.
  if (rows == 0) warehouse::RecordOrigin(work, metadata, work.transaction.Find(folder));
  warehouse::AddChange(work, target, std::move(written), {}, "CREATE TABLE AS SELECT");
  if (!create.view_text.empty() && !continuous) {
    warehouse::RecordReadVersions(work, folder, &metadata);
    warehouse::ChangeMetadata(work, target, std::move(metadata), "CREATE TABLE AS SELECT");
  }
  return Outcome{"SELECT", nullptr, true, rows};
}

}  // namespace tusk::sql::worker
