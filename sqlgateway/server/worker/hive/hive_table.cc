#include "sqlgateway/server/worker/hive/hive_table.h"

#include <algorithm>
#include <map>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "dfs/client/uri.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/language/hive/parse.h"
#include "sqlgateway/language/hive/storage.h"
#include "sqlgateway/server/worker/settings.h"
#include "sqlgateway/server/worker/shown_passwords.h"
#include "sqlgateway/storage/files/file_options.h"
#include "sqlgateway/storage/files/hive_table.h"

namespace tusk::sql::worker {
namespace {

template <class Pairs>
std::map<std::string, std::string> EntriesWithPrefix(const Pairs& pairs, std::string_view prefix) {
  std::map<std::string, std::string> entries;
  for (const auto& [name, value] : pairs) {
    if (name.starts_with(prefix)) entries[name.substr(prefix.size())] = value;
  }
  return entries;
}

void MovePartitionColumnsLast(const std::vector<std::string>& names, HiveTable* table) {
  for (const std::string& name : names) {
    const auto found = std::ranges::find(table->columns, name, &hive::Column::name);
    if (found == table->columns.end()) continue;
    const auto type = table->engine_types.begin() + (found - table->columns.begin());
    std::rotate(type, type + 1, table->engine_types.end());
    std::rotate(found, found + 1, table->columns.end());
    ++table->partition_count;
  }
}

void DescribeDeltaTable(HiveTable* table) {
  const tables::Metadata& metadata = table->snapshot->metadata;
  for (const tables::Field& field : metadata.fields) {
    const std::string shown = warehouse::ShownType(field);
    table->engine_types.push_back(shown.empty() ? engine::EngineType(field.type) : shown);
    hive::Type type = hive::FromEngineName(table->engine_types.back());
    const types::Type declared = warehouse::ColumnType(field);
    if ((declared.Is(types::oid::kVarchar) || declared.Is(types::oid::kBpchar)) && declared.modifier > types::LengthModifier(0))
      type = {declared.Is(types::oid::kVarchar) ? hive::kVarchar : hive::kChar, declared.modifier - types::LengthModifier(0)};
    table->columns.push_back(
        {field.name, std::move(type), warehouse::FieldProperty(field, warehouse::field_property::kComment), !field.nullable});
  }
  MovePartitionColumnsLast(metadata.partition_columns, table);
  table->properties = EntriesWithPrefix(metadata.configuration, kHivePropertyPrefix);
  if (!metadata.description.empty()) table->properties["comment"] = metadata.description;
}

Status DescribeHiveDefinition(Work& work, HiveTable* table) {
  const catalog::Definition& definition = *table->relation.definition;
  const auto declared = EntriesWithPrefix(definition.options, files::kHiveTypePrefix);
  std::vector<catalog::DefinedColumn> columns = definition.columns;
  // The types of other relations are whatever their query or their files give today.
  if (!files::IsHiveTable(definition.options)) {
    TUSK_ASSIGN(const engine::Description described,
                work.engine.Describe(FormatSql("SELECT * FROM {}", SqlName(table->relation.schema, table->relation.name))));
    columns.resize(described.columns.size());
    for (size_t i = 0; i < columns.size(); ++i)
      columns[i] = {described.columns[i].name, described.columns[i].engine_type, columns[i].comment};
  }
  for (const catalog::DefinedColumn& column : columns) {
    TUSK_ASSIGN(const engine::TypeFacts facts, work.engine.Facts(column.type));
    hive::Type type = hive::FromEngineName(facts.name);
    if (const auto text = declared.find(column.name); text != declared.end()) {
      TUSK_ASSIGN(type, hive::ParseTypeName(text->second));
    }
    table->columns.push_back({column.name, std::move(type), column.comment});
    table->engine_types.push_back(facts.name);
  }
  for (const auto& [name, value] : definition.options) {
    if (name == "partition_columns") MovePartitionColumnsLast(files::ParseNameList(value), table);
  }
  table->properties = HivePropertiesOf(definition);
  return OkStatus();
}

}  // namespace

hive::Properties HivePropertiesOf(const catalog::Definition& definition) {
  hive::Properties properties = EntriesWithPrefix(definition.options, kHivePropertyPrefix);
  if (!definition.comment.empty()) properties["comment"] = definition.comment;
  return properties;
}

void SetHiveProperties(const hive::Properties& properties, catalog::Definition* definition) {
  std::erase_if(definition->options, [](const auto& option) { return option.first.starts_with(kHivePropertyPrefix); });
  definition->comment = hive::PropertyOr(properties, "comment", "");
  for (const auto& [name, value] : properties) {
    if (name != "comment") definition->options.emplace_back(std::string(kHivePropertyPrefix) + name, value);
  }
}

void DefineHiveRelation(Work& work, const dialect::Name& name, const catalog::Definition& definition, bool replace) {
  work.transaction.Add(
      {warehouse::NameChange::Kind::kDefine, name.schema, name.name, "", "", catalog::ToJson(definition), replace});
}

Result<HiveTable> OpenHiveTable(Work& work, const hive::TableName& name) {
  HiveTable table;
  TUSK_ASSIGN(table.relation, work.names.Get({name.schema, name.name}));
  if (table.relation.definition) {
    TUSK_ASSIGN(catalog::Definition shown, DefinitionShownTo(work.user, work.catalog, table.relation));
    table.relation.definition = std::make_shared<const catalog::Definition>(std::move(shown));
  }
  if (table.relation.is_table()) {
    const Result<tables::SnapshotPtr> described = work.names.Described(table.relation);
    if (described.status().code() == Code::kPermissionDenied) return warehouse::PermissionDenied({.name = name.name});
    TUSK_ASSIGN(table.snapshot, described);
    DescribeDeltaTable(&table);
  } else {
    TUSK_TRY(DescribeHiveDefinition(work, &table));
  }
  return table;
}

Result<HiveTable> OpenHiveTarget(Work& work, const hive::TableName& name) {
  TUSK_ASSIGN(HiveTable table, OpenHiveTable(work, name));
  if (table.is_external() && !files::IsHiveTable(table.relation.definition->options)) {
    return Refuse(sqlstate::kWrongObjectType, "the external table \"" + name.name + "\" can only be read",
                  "To change its files, create it with CREATE EXTERNAL TABLE in tusk hive.");
  }
  if (!table.is_external() && (!table.snapshot || warehouse::MaterializedViewOf(table.snapshot->metadata)))
    return Refuse(sqlstate::kWrongObjectType, "\"" + name.name + "\" is not a table");
  if (table.snapshot && !warehouse::AttachedPartitionsOf(table.snapshot->metadata).empty())
    return Refuse(sqlstate::kNotSupported,
                  "this statement is not supported for \"" + name.name + "\", which has attached partitions");
  return table;
}

Result<catalog::Definition> HiveDefinitionOf(const HiveTable& table, const std::string& location) {
  Result<hive::FileFormat> readable = hive::FileFormatOf(table.properties);
  if (hive::IsOnlyForSpark(table.properties))
    readable = hive::FileFormat{"csv", {{files::kUnreadableOption, ToPlainStatus(readable.status()).message()}}};
  TUSK_ASSIGN(hive::FileFormat format, std::move(readable));
  for (const hive::Column& column : table.columns) TUSK_TRY(hive::CheckColumnType(format, column.type));
  catalog::Definition definition{.kind = catalog::Definition::Kind::kFiles,
                                 .location = location,
                                 .format = format.name,
                                 .options = std::move(format.options)};
  std::vector<std::string> partition_names;
  for (const hive::Column& column : table.partition_columns()) {
    if (column.name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_") != std::string::npos ||
        column.name.starts_with('_')) {
      return Refuse(sqlstate::kNotSupported, "the name \"" + column.name + "\" is not supported for a partition column",
                    "Use letters, digits and underscores, and do not begin with an underscore.");
    }
    partition_names.push_back(column.name);
  }
  definition.options.emplace_back("partition_columns", text::Join(partition_names, ","));
  definition.options.emplace_back(files::kHiveTableOption, "true");
  for (const hive::Column& column : table.columns) {
    if (column.not_null) return Refuse(sqlstate::kNotSupported, "NOT NULL is not supported in an external table");
    if (std::ranges::count(table.columns, column.name, &hive::Column::name) > 1)
      return Refuse(sqlstate::kDuplicateColumn, "column \"" + column.name + "\" specified more than once");
    definition.columns.push_back({column.name, hive::EngineName(column.type), column.comment});
    // Comparisons must ignore the padding. The type has no length, because Hive also reads values that are too long.
    if (column.type.Is(hive::kChar))
      definition.options.emplace_back(std::string(files::kColumnTypePrefix) + column.name,
                                      types::TypeText({types::oid::kBpchar}));
    if (std::string name = hive::HiveName(column.type); name.find("char(") != std::string::npos && hive::ParseTypeName(name).ok())
      definition.options.emplace_back(std::string(files::kHiveTypePrefix) + column.name, std::move(name));
  }
  SetHiveProperties(table.properties, &definition);
  if (table.relation.definition) {
    std::ranges::copy_if(table.relation.definition->options, std::back_inserter(definition.options),
                         [](const auto& option) { return option.first.starts_with(files::kHivePartitionPrefix); });
  }
  return definition;
}

Result<std::string> HivePathOf(Work& work, const std::string& location) {
  if (location.find("${") != location.npos) {
    return Refuse(sqlstate::kInvalidParameter, "the path " + location + " has an undefined variable",
                  "Give it with --hivevar or --hiveconf.");
  }
  const auto path = dfs::AbsolutePath(work.catalog.files(), location);
  if (!path.ok())
    return Refuse(location.empty() ? sqlstate::kInvalidParameter : sqlstate::kNotSupported, path.status().message());
  return dfs::NormalizePath(*path);
}

Result<std::string> HiveDirectoryOf(Work& work, const std::string& location) {
  TUSK_ASSIGN(std::string path, HivePathOf(work, location));
  if (path == "/" || files::IsGlobPattern(path))
    return Refuse(sqlstate::kInvalidParameter, "cannot use " + path + " as a location",
                  "Name one directory other than the root.");
  return path;
}

hive::Settings HiveSettingsOf(const SessionState& state) { return EntriesWithPrefix(state.settings, kHiveSettingPrefix); }

Result<std::string> CurrentSchema(Work& work) {
  for (const std::string& schema : SearchPath(work.state)) {
    TUSK_ASSIGN(const bool exists, work.names.SchemaExists(schema));
    if (exists) return schema;
  }
  const std::vector<std::string> path = SearchPath(work.state);
  return path.empty() ? std::string(catalog::kPublic) : path.back();
}

Result<hive::Environment> HiveEnvironmentOf(Work& work, bool is_for_view) {
  const auto find_table = [&work](const hive::TableName& name) -> Result<hive::SourceTable> {
    TUSK_ASSIGN(HiveTable table, OpenHiveTable(work, name));
    return hive::SourceTable{{table.relation.schema, table.relation.name},
                             std::move(table.columns),
                             std::move(table.engine_types),
                             table.is_external(),
                             files::ParseNameList(table.properties[hive::kBucketColumnsProperty])};
  };
  TUSK_ASSIGN(const std::string schema, CurrentSchema(work));
  return hive::Environment{
      find_table,  hive::QueryOptionsOf(HiveSettingsOf(work.state)),        HiveDatabaseOf(schema), work.user,
      is_for_view, EntriesWithPrefix(work.state.settings, kHiveMacroPrefix)};
}

Result<hive::Translation> TranslateHiveQuery(Work& work, const hive::Query& query, const std::vector<hive::Type>& targets,
                                             bool is_for_view) {
  TUSK_ASSIGN(const hive::Environment environment, HiveEnvironmentOf(work, is_for_view));
  return hive::Translate(query, environment, targets);
}

}  // namespace tusk::sql::worker
