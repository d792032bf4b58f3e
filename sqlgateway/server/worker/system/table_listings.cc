#include "sqlgateway/server/worker/system/table_listings.h"

#include <algorithm>

#include "sqlgateway/execution/warehouse/engine_calls.h"
#include "sqlgateway/server/worker/system/table_sources.h"
#include "sqlgateway/storage/tables/log_names.h"
#include "sqlgateway/storage/tables/log_reader.h"

namespace tusk::sql::worker {
namespace {

constexpr int64_t kMaxListedVersions = 100;

// Unlike pg_class, this reads no table's log.
CatalogRows RelationNameRows(SystemCatalog& catalog, const engine::VirtualScan&) {
  CatalogRows rows;
  for (const catalog::Relation& relation : catalog.names().All()) rows.push_back(MakeRow(relation.schema, relation.name));
  return rows;
}

CatalogRows TableVersionRows(SystemCatalog& catalog, const engine::VirtualScan& scan) {
  CatalogRows rows;
  for (const RelationPtr& relation : RelationsOfScan(catalog, scan, {"relation_oid"})) {
    const catalog::Relation& table = relation->source;
    if (!table.is_table()) continue;
    // The user may see a table without being allowed to read its log, and a table of this transaction has no log yet.
    Result<tables::SnapshotPtr> latest = catalog.catalog().Snapshot(table.folder);
    if (latest.status().code() == Code::kPermissionDenied || latest.status().code() == Code::kNotFound) continue;
    const int64_t newest = warehouse::OrThrow(std::move(latest))->version;
    const bool shows_statements = MaySelectAll(catalog, table);
    for (int64_t version = newest; version > std::max<int64_t>(newest - kMaxListedVersions, -1); --version) {
      auto commit = tables::ReadCommitFile(catalog.catalog().files(), table.folder, tables::CommitName(version));
      // Older entries have passed the log's retention. A transaction that changes the table has its snapshot without that right.
      if (commit.status().code() == Code::kNotFound || commit.status().code() == Code::kPermissionDenied) break;
      const tables::CommitInfo info = warehouse::OrThrow(std::move(commit)).info;
      const int64_t time_ms = info.in_commit_ms.value_or(info.time_ms);
      rows.push_back(MakeRow(table.oid, version, time_ms == 0 ? std::nullopt : std::optional(time_ms),
                             UnlessEmpty(info.operation), UnlessEmpty(info.user),
                             UnlessEmpty(shows_statements ? info.statement : "")));
    }
  }
  return rows;
}

}  // namespace

void AddTableListings(CatalogRegistry& registry) {
  registry.AddTable("tusk_relation_names", "schema_name VARCHAR, name VARCHAR", {}, RelationNameRows);
  registry.AddTable(
      "tusk_table_versions",
      "relation_oid UINTEGER, version BIGINT, time_ms BIGINT, operation VARCHAR, user_name VARCHAR, statement VARCHAR",
      {"relation_oid"}, TableVersionRows);
}

}  // namespace tusk::sql::worker
