// Lists and describes relations for the metastore's clients.
#include <algorithm>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/execution/warehouse/files/foreign_tables.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/language/metastore/partition_filter.h"
#include "sqlgateway/server/worker/metastore/operations.h"
#include "sqlgateway/storage/files/hive_table.h"

namespace tusk::sql::worker::served {
namespace {

using DefinitionKind = catalog::Definition::Kind;

std::string TypeOfRelation(const catalog::Relation& relation) {
  return relation.Is(DefinitionKind::kView) ? metastore::kVirtualView : metastore::TableTypeOf(ServedProperties(relation));
}

Status OnlyTuskReads(const catalog::Relation& relation, const std::string& kind, const std::string& hint) {
  return Refuse(sqlstate::kNotSupported,
                HiveDatabaseOf(relation.schema) + "." + relation.name + " is " + kind + ", which only Tusk can read", hint);
}

// Reading the table also flushes the rows that have been ingested, which other engines would not see.
Status OpenDeltaTable(Work& work, HiveTable* table) {
  const catalog::Relation& relation = table->relation;
  Result<tables::SnapshotPtr> snapshot = work.names.ConsistentSnapshot(relation);
  if (!snapshot.ok()) {
    // Another engine may be able to read its own table, and must be able to drop one whose files are gone.
    const std::string code = FromStatus(snapshot.status()).code;
    const bool is_left_to_client = relation.definition && (code == sqlstate::kUndefinedTable || code == sqlstate::kNotSupported);
    if (is_left_to_client) (void)work.names.TakeReadFailure().ok();
    return is_left_to_client ? OkStatus() : snapshot.status();
  }
  table->snapshot = std::move(*snapshot);
  const tables::Metadata& metadata = table->snapshot->metadata;
  if (warehouse::HasAttachedPartitions(metadata))
    return OnlyTuskReads(relation, "a table with attached partitions", "Read its partitions.");
  if (!relation.definition && !metadata.description.empty()) table->properties["comment"] = metadata.description;
  return warehouse::CheckHasOwnRows(metadata, relation.name);
}

Result<HiveTable> OpenRelation(Work& work, const catalog::Relation& relation) {
  HiveTable table{.relation = relation, .properties = ServedProperties(relation)};
  if (relation.is_table()) {
    TUSK_TRY(OpenDeltaTable(work, &table));
    return table;
  }
  if (table.is_view()) {
    if (!table.properties.contains(hive::kViewTextProperty))
      return OnlyTuskReads(relation, "a view in Tusk's dialect", "Use a materialized view, or create the view with this engine.");
    for (const catalog::DefinedColumn& column : relation.definition->columns)
      table.columns.push_back({column.name, hive::FromEngineName(column.type), column.comment});
    return table;
  }
  if (warehouse::IsForeignTable(relation)) return OnlyTuskReads(relation, "a foreign table", "Copy it with CREATE TABLE AS.");
  if (!files::IsHiveTable(relation.definition->options))
    return OnlyTuskReads(relation, "an external table with Tusk's own options",
                         "Define it with CREATE EXTERNAL TABLE in tusk hive.");
  return OpenHiveTable(work, {relation.schema, relation.name});
}

// Hive's names have no upper case, so a relation that has could be confused with another.
Result<std::vector<catalog::Relation>> VisibleRelations(Work& work, const std::string& database, const std::string& pattern,
                                                        const std::vector<std::string>& types) {
  constexpr uint16_t kReadByOthers = 04;
  std::vector<catalog::Relation> visible;
  if (!catalog::CheckName(database).ok()) return visible;
  TUSK_ASSIGN(std::vector<catalog::Relation> relations, work.names.Stored(metastore::SchemaOf(database)));
  for (catalog::Relation& relation : relations) {
    if (relation.Is(DefinitionKind::kSequence) || relation.name != text::ToLower(relation.name) ||
        !metastore::MatchesNamePattern(relation.name, pattern))
      continue;
    if (!types.empty() && std::ranges::count(types, TypeOfRelation(relation)) == 0) continue;
    warehouse::AccessControl& access = work.names.access();
    const bool is_readable = relation.definition || (relation.permission & kReadByOthers) != 0;
    TUSK_ASSIGN(const bool is_visible,
                is_readable ? true : access.Holds(access.Of(relation), work.user, catalog::privilege::kSelect));
    if (is_visible) visible.push_back(std::move(relation));
  }
  return visible;
}

// Trino finds its views and the tables of a connector by one parameter.
Status KeepTablesWithParameter(const std::string& text, std::vector<catalog::Relation>* relations) {
  constexpr std::string_view kPrefix = "hive_filter_field_params__";
  TUSK_ASSIGN(const metastore::Filter filter, metastore::ParseFilter(text));
  if (!filter.key.starts_with(kPrefix) || (filter.operation != "=" && filter.operation != "like"))
    return Refuse(sqlstate::kNotSupported, "a filter of tables can only compare one parameter, with = or LIKE");
  std::erase_if(*relations, [&](const catalog::Relation& relation) {
    const hive::Properties properties = ServedProperties(relation);
    const auto found = properties.find(filter.key.substr(kPrefix.size()));
    return found == properties.end() ||
           (filter.operation == "=" ? found->second != filter.value : !metastore::MatchesLike(found->second, filter.value));
  });
  return OkStatus();
}

}  // namespace

hive::Properties ServedProperties(const catalog::Relation& relation) {
  hive::Properties properties =
      relation.definition ? HivePropertiesOf(*relation.definition) : hive::Properties{{hive::kPurgeProperty, "true"}};
  if (relation.is_table()) properties.emplace(hive::kProviderProperty, "delta");
  return properties;
}

Result<catalog::Relation> FindRelation(Work& work, const std::string& database, const std::string& name) {
  std::optional<catalog::Relation> found;
  if (catalog::CheckName(database).ok() && catalog::CheckName(name).ok()) {
    TUSK_ASSIGN(found, work.names.Find({metastore::SchemaOf(database), name}));
  }
  if (!found || found->Is(DefinitionKind::kSequence))
    return Refuse(sqlstate::kUndefinedTable, database + "." + name + " table not found");
  return std::move(*found);
}

Result<ServedTable> OpenTable(Work& work, const std::string& database, const std::string& name) {
  TUSK_ASSIGN(const catalog::Relation relation, FindRelation(work, database, name));
  TUSK_TRY(work.names.access().Require(work.names.access().Of(relation), work.user, catalog::privilege::kSelect));
  ServedTable served;
  TUSK_ASSIGN(served.table, OpenRelation(work, relation));
  const HiveTable& table = served.table;
  served.shown = metastore::TableOf({.columns = table.columns,
                                     .partition_count = table.partition_count,
                                     .location = table.is_view() ? "" : UriOfPath(work, table.location()),
                                     .properties = table.properties});
  served.shown.database = database;
  served.shown.name = name;
  served.shown.owner = relation.owner;
  return served;
}

Result<ThriftValue> ListTables(Work& work, const Request& request) {
  TUSK_ASSIGN(std::vector<catalog::Relation> relations, VisibleRelations(work, request.database, request.table, request.names));
  if (!request.text.empty()) TUSK_TRY(KeepTablesWithParameter(request.text, &relations));
  relations.resize(std::min(relations.size(), request.limit));
  ThriftValue names = ThriftValue::List(ThriftType::kBinary);
  for (const catalog::Relation& relation : relations) names.parts.push_back(metastore::ToThrift(relation.name));
  return names;
}

Result<ThriftValue> ListTableMeta(Work& work, const Request& request) {
  using metastore::ToThrift;
  TUSK_ASSIGN(const std::vector<std::string> databases, ListDatabases(work, request.database));
  ThriftValue list = ThriftValue::List(ThriftType::kStruct);
  for (const std::string& database : databases) {
    TUSK_ASSIGN(const std::vector<catalog::Relation> relations, VisibleRelations(work, database, request.table, request.names));
    for (const catalog::Relation& relation : relations) {
      const bool has_comment = relation.definition && !relation.definition->comment.empty();
      list.parts.push_back(metastore::StructOf({ToThrift(database), ToThrift(relation.name), ToThrift(TypeOfRelation(relation)),
                                                has_comment ? ToThrift(relation.definition->comment) : ThriftValue()}));
    }
  }
  return list;
}

Result<ThriftValue> GetTables(Work& work, const Request& request) {
  TUSK_ASSIGN(const ThriftValue names, request.has_names ? metastore::ToThrift(request.names) : ListTables(work, request));
  ThriftValue list = ThriftValue::List(ThriftType::kStruct);
  for (const ThriftValue& written : names.parts) {
    const std::string name = text::ToLower(written.bytes);
    if (!metastore::MatchesNamePattern(name, request.table)) continue;
    // The tables need not be as of one moment, which would cost a check of all earlier ones for each.
    work.names.ForgetMarks();
    const Result<ServedTable> served = OpenTable(work, request.database, name);
    // One relation that only Tusk can read must not fail the others. A query asks for it alone, and is refused.
    const std::string code = served.ok() ? "" : FromStatus(served.status()).code;
    if (code == sqlstate::kUndefinedTable || code == sqlstate::kNotSupported) continue;
    TUSK_TRY(served.status());
    list.parts.push_back(thrift::Preencoded(metastore::ToThrift(served->shown)));
  }
  return list;
}

}  // namespace tusk::sql::worker::served
