#include "sqlgateway/server/worker/system/lineage_tables.h"

#include <algorithm>
#include <memory>
#include <set>
#include <unordered_map>
#include <utility>

#include "sqlgateway/execution/warehouse/engine_calls.h"
#include "sqlgateway/execution/warehouse/files/foreign_tables.h"
#include "sqlgateway/execution/warehouse/names/user_objects.h"
#include "sqlgateway/execution/warehouse/transactions/read_versions.h"
#include "sqlgateway/language/dialect/references.h"
#include "sqlgateway/language/dialect/system_names.h"
#include "sqlgateway/storage/tables/log_names.h"
#include "sqlgateway/storage/tables/log_reader.h"

namespace tusk::sql::worker {
namespace {

constexpr int64_t kMaxCommitsWithoutChange = 100;

// The relations that each query names. Parsing would take most of the time of a scan, so they are kept until the next one.
using NamesByQuery = std::unordered_map<std::string, std::set<dialect::Name>>;

std::set<dialect::Name> RelationsInQuery(const std::string& query) {
  std::set<dialect::Name> names;
  for (const dialect::Reference& reference : dialect::ReferencesIn(query)) {
    const dialect::Name& name = reference.name;
    if (reference.kind == dialect::Reference::Kind::kRelation && dialect::SystemRelation(name.schema, name.name).empty())
      names.insert(name);
  }
  return names;
}

class SourceRows {
 public:
  SourceRows(warehouse::NameResolver& names, NamesByQuery& parsed)
      : names_(names), earlier_(std::exchange(parsed, {})), parsed_(parsed) {}
  CatalogRows Take() { return std::move(rows_); }

  void AddRelation(const catalog::Relation& reader, const dialect::Name& source) {
    rows_.push_back(MakeRow(reader.schema, reader.name, reader.is_table(), source.schema, source.name, engine::Cell()));
  }
  void AddLocation(const catalog::Relation& reader, const std::string& location) {
    rows_.push_back(MakeRow(reader.schema, reader.name, reader.is_table(), engine::Cell(), engine::Cell(), location));
  }
  void AddQuery(const catalog::Relation& view, const std::string& query, const std::string& search_path) {
    std::set<dialect::Name> sources;
    parsed_.insert(earlier_.extract(query));
    if (!parsed_.contains(query)) parsed_.emplace(query, RelationsInQuery(query));
    for (dialect::Name name : parsed_.at(query)) {
      if (name.name.starts_with("dfs://")) {
        AddLocation(view, name.name);
        continue;
      }
      if (name.schema.empty()) name.schema = SchemaOf(name, warehouse::PathOfStoredQuery(view, search_path));
      if (!name.schema.empty()) sources.insert(std::move(name));
    }
    for (const dialect::Name& source : sources) AddRelation(view, source);
  }

 private:
  std::string SchemaOf(const dialect::Name& name, const std::vector<std::string>& path) {
    const auto found = warehouse::FindInPath(names_, name, path);
    return found ? found->schema : "";
  }

  warehouse::NameResolver& names_;
  NamesByQuery earlier_;
  NamesByQuery& parsed_;
  CatalogRows rows_;
};

// Unlike pg_depend, this reads only the logs of tables that refer to other objects.
CatalogRows RelationSourceRows(SystemCatalog& catalog, NamesByQuery& parsed) {
  SourceRows rows(catalog.names(), parsed);
  for (const catalog::Relation& relation : catalog.names().All()) {
    if (relation.Is(catalog::Definition::Kind::kView))
      rows.AddQuery(relation, relation.definition->text, relation.definition->search_path);
    if (relation.Is(catalog::Definition::Kind::kFiles) && !warehouse::IsForeignTable(relation))
      rows.AddLocation(relation, relation.definition->location);
  }
  for (const RelationPtr& table : catalog.DependentTables()) {
    if (!table->query.empty()) rows.AddQuery(table->source, table->query, table->search_path);
    for (const warehouse::AttachedPartition& partition : table->partitions) rows.AddRelation(table->source, partition.table);
  }
  return rows.Take();
}

struct LastChange {
  tables::CommitInfo info{};
  std::optional<int64_t> version{};
};

LastChange LastChangeOfView(catalog::Catalog& catalog, const catalog::Relation& view) {
  auto file = catalog.files().Stat(catalog.FolderOf(view.schema, view.name));
  if (file.status().code() == Code::kNotFound) return {};
  return {{.time_ms = warehouse::OrThrow(std::move(file)).modified_ms, .operation = "CREATE VIEW"}};
}

// Compaction, VACUUM and ALTER TABLE make a table no fresher. But the metadata of a partitioned one lists its partitions.
LastChange LastChangeOfRows(catalog::Catalog& catalog, const catalog::Relation& table, bool is_partitioned) {
  Result<tables::SnapshotPtr> latest = catalog.Snapshot(table.folder);
  if (latest.status().code() == Code::kPermissionDenied || latest.status().code() == Code::kNotFound) return {};
  const int64_t newest = warehouse::OrThrow(std::move(latest))->version;
  for (int64_t version = newest; version >= std::max<int64_t>(newest - kMaxCommitsWithoutChange, 0); --version) {
    auto read = tables::ReadCommitFile(catalog.files(), table.folder, tables::CommitName(version));
    // Older entries have passed the log's retention.
    if (read.status().code() == Code::kNotFound) break;
    const tables::CommitEntry commit = warehouse::OrThrow(std::move(read));
    if (version == 0 || commit.info.operation == "REFRESH" || (is_partitioned && commit.metadata) ||
        std::ranges::any_of(commit.added, &tables::Addition::data_change) ||
        std::ranges::any_of(commit.removed, &tables::Removal::data_change))
      return {commit.info, version};
  }
  return {};
}

std::vector<RelationPtr> RelationsNamedByScan(SystemCatalog& catalog, const engine::VirtualScan& scan) {
  const engine::VirtualScan::Values* const schemas = scan.ValuesOf("schema_name");
  const engine::VirtualScan::Values* const names = scan.ValuesOf("name");
  if (schemas == nullptr || names == nullptr) return catalog.Relations();
  std::vector<RelationPtr> relations;
  for (const std::string& schema : *schemas) {
    for (const std::string& name : *names) {
      if (RelationPtr found = schema.empty() ? nullptr : catalog.Find({schema, name})) relations.push_back(std::move(found));
    }
  }
  return relations;
}

CatalogRows RelationChangeRows(SystemCatalog& catalog, const engine::VirtualScan& scan) {
  CatalogRows rows;
  for (const RelationPtr& described : RelationsNamedByScan(catalog, scan)) {
    const catalog::Relation& relation = described->source;
    const auto [info, version] = relation.is_table()      ? LastChangeOfRows(catalog.catalog(), relation, described->kind == 'p')
                                 : described->kind == 'v' ? LastChangeOfView(catalog.catalog(), relation)
                                                          : LastChange();
    tables::Metadata metadata = described->snapshot ? described->snapshot->metadata : tables::Metadata();
    const int64_t time_ms = info.in_commit_ms.value_or(info.time_ms);
    rows.push_back(MakeRow(relation.schema, relation.name, described->kind, time_ms == 0 ? std::nullopt : std::optional(time_ms),
                           UnlessEmpty(info.operation), UnlessEmpty(info.user), version, UnlessEmpty(metadata.id),
                           described->is_populated, UnlessEmpty(metadata.configuration[warehouse::kReadVersionsProperty])));
  }
  return rows;
}

}  // namespace

void AddLineageTables(CatalogRegistry& registry) {
  registry.AddTable("tusk_relation_sources",
                    "schema_name VARCHAR, name VARCHAR, is_table BOOLEAN, source_schema VARCHAR, source_name VARCHAR, "
                    "source_location VARCHAR",
                    {}, [parsed = std::make_shared<NamesByQuery>()](SystemCatalog& catalog, const engine::VirtualScan&) {
                      return RelationSourceRows(catalog, *parsed);
                    });
  registry.AddTable("tusk_relation_changes",
                    "schema_name VARCHAR, name VARCHAR, kind VARCHAR, time_ms BIGINT, operation VARCHAR, user_name VARCHAR, "
                    "version BIGINT, table_id VARCHAR, populated BOOLEAN, read_versions VARCHAR",
                    {"schema_name", "name"}, RelationChangeRows);
}

}  // namespace tusk::sql::worker
