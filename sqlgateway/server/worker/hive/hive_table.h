// A table or a view as Hive's language sees it, and the session's part in that.
//
// A managed table is a Delta table. An external table is a definition (files/hive_table.h). Both keep Hive's properties.
// Errors, thread: as in work.h.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "sqlgateway/language/hive/translate.h"
#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

struct HiveTable {
  catalog::Relation relation{};
  // Only a Delta table has one.
  tables::SnapshotPtr snapshot{};
  // The partition columns are the last ones, wherever the table has them.
  std::vector<hive::Column> columns{};
  std::vector<std::string> engine_types{};
  size_t partition_count = 0;
  hive::Properties properties{};

  dialect::Name name() const { return {relation.schema, relation.name}; }
  bool is_external() const { return relation.Is(catalog::Definition::Kind::kFiles); }
  bool is_view() const { return relation.Is(catalog::Definition::Kind::kView); }
  const std::string& location() const { return relation.is_table() ? relation.folder : relation.definition->location; }
  std::span<const hive::Column> data_columns() const { return std::span(columns).first(columns.size() - partition_count); }
  std::span<const hive::Column> partition_columns() const { return std::span(columns).last(partition_count); }
};

Result<HiveTable> OpenHiveTable(Work& work, const hive::TableName& name);
// Also refuses what Hive's statements cannot change: views, and external tables that were created in PostgreSQL's dialect.
Result<HiveTable> OpenHiveTarget(Work& work, const hive::TableName& name);

// The names of options and Delta properties that hold Hive's properties begin with this.
inline constexpr std::string_view kHivePropertyPrefix = "hive.property.";
// A view that was created in Hive's language has its statement in this option.
inline constexpr char kHiveViewOption[] = "hive.statement";

hive::Properties HivePropertiesOf(const catalog::Definition& definition);
void SetHiveProperties(const hive::Properties& properties, catalog::Definition* definition);
void DefineHiveRelation(Work& work, const dialect::Name& name, const catalog::Definition& definition, bool replace);
// Returns the definition of an external table. It has the options about partitions that `table.relation` has, if any.
Result<catalog::Definition> HiveDefinitionOf(const HiveTable& table, const std::string& location);

// Returns the absolute path that LOCATION or INPATH names. Errors: 0A000 for another cluster or file system, such as S3.
Result<std::string> HivePathOf(Work& work, const std::string& location);
// Returns the absolute path of a LOCATION, which must not be a pattern.
Result<std::string> HiveDirectoryOf(Work& work, const std::string& location);

// Hive's settings are kept among those of the session, with this before their names.
inline constexpr std::string_view kHiveSettingPrefix = "hiveconf.";
hive::Settings HiveSettingsOf(const SessionState& state);
// Returns the name that Hive has for a schema.
inline std::string HiveDatabaseOf(const std::string& schema) { return schema == catalog::kPublic ? "default" : schema; }
Result<std::string> CurrentSchema(Work& work);

// Macros are kept among the session's settings, too. SET cannot name them, because it changes names to lower case.
inline constexpr std::string_view kHiveMacroPrefix = "HiveMacro.";
Result<hive::Environment> HiveEnvironmentOf(Work& work, bool is_for_view);
Result<hive::Translation> TranslateHiveQuery(Work& work, const hive::Query& query, const std::vector<hive::Type>& targets = {},
                                             bool is_for_view = false);

}  // namespace tusk::sql::worker
