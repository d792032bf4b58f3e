#include "sqlgateway/server/worker/system/table_sources.h"

#include <algorithm>
#include <map>
#include <memory>
#include <utility>

#include "sqlgateway/execution/warehouse/engine_calls.h"
#include "sqlgateway/execution/warehouse/transactions/commit_origin.h"
#include "sqlgateway/storage/tables/log_names.h"
#include "sqlgateway/storage/tables/log_reader.h"

namespace tusk::sql::worker {
namespace {

// So many of a table's newest commits count, and its first one until all rows are replaced.
constexpr int64_t kCommitsWithSources = 20;

// The commits of one table that count and have sources, by version.
struct SourceCommits {
  int64_t newest_read = -1;
  std::map<int64_t, warehouse::TableSources> sources{};
};
// By folder and id. Commits never change, so a later scan reads only the new ones.
using SourceCache = std::map<std::pair<std::string, std::string>, SourceCommits>;

void ReadSourcesOfVersion(dfs::FileSystem& files, const std::string& folder, int64_t version, SourceCommits* commits) {
  auto read = tables::ReadCommitFile(files, folder, tables::CommitName(version));
  // The entry has passed the log's retention, or the open transaction creates the table.
  if (read.status().code() == Code::kNotFound) return;
  const tables::CommitEntry commit = warehouse::OrThrow(std::move(read));
  // TRUNCATE ends the earlier sources. ALTER TABLE has the same mark, but keeps the rows.
  if (!commit.metadata &&
      std::ranges::count(commit.transactions, warehouse::kReplacedRowsMark, &tables::Transaction::application) > 0)
    commits->sources.clear();
  warehouse::TableSources sources = warehouse::DecodeSources(commit.info.sources);
  if (!sources.empty()) commits->sources[version] = std::move(sources);
}

void ReadNewSources(dfs::FileSystem& files, const std::string& folder, const tables::Snapshot& table, SourceCommits* commits) {
  // A table that is restored from a backup can have fewer versions.
  if (table.version < commits->newest_read) *commits = {};
  const int64_t oldest = std::max<int64_t>(table.version - kCommitsWithSources + 1, 0);
  const bool has_first_rows = !table.transactions.contains(warehouse::kReplacedRowsMark);
  std::erase_if(commits->sources,
                [&](const auto& commit) { return commit.first < oldest && (commit.first > 0 || !has_first_rows); });
  if (commits->newest_read < 0 && oldest > 0 && has_first_rows) ReadSourcesOfVersion(files, folder, 0, commits);
  for (int64_t version = std::max(oldest, commits->newest_read + 1); version <= table.version; ++version)
    ReadSourcesOfVersion(files, folder, version, commits);
  commits->newest_read = table.version;
}

// Finds a source by its id, which follows renames. If that table is gone, the relation that has its name counts, because tools such
// as dbt replace a table with a new one each time they build it.
class SourceFinder {
 public:
  SourceFinder(SystemCatalog& catalog, const std::vector<RelationPtr>& relations) : catalog_(catalog) {
    for (const RelationPtr& relation : relations) {
      by_name_[{relation->source.schema, relation->source.name}] = relation.get();
      if (relation->snapshot && !relation->snapshot->metadata.id.empty())
        by_id_[relation->snapshot->metadata.id] = relation.get();
    }
  }

  // Returns null unless the user may read it.
  const RelationDescription* Find(const dialect::Name& name, const std::string& id) {
    const RelationDescription* const named = by_name_.contains(name) ? by_name_.at(name) : nullptr;
    // A copy of a table's files has the same id.
    const bool is_unmoved = named != nullptr && named->snapshot && named->snapshot->metadata.id == id;
    const RelationDescription* const found = !is_unmoved && by_id_.contains(id) ? by_id_.at(id) : named;
    return found != nullptr && IsReadable(*found) ? found : nullptr;
  }

  bool IsReadable(const RelationDescription& relation) {
    if (!readable_.contains(&relation)) readable_.emplace(&relation, MaySelectAll(catalog_, relation.source));
    return readable_.at(&relation);
  }

 private:
  SystemCatalog& catalog_;
  std::map<dialect::Name, const RelationDescription*> by_name_;
  std::map<std::string, const RelationDescription*> by_id_;
  std::map<const RelationDescription*, bool> readable_;
};

void AddRowsOfSources(const RelationDescription& table, const SourceCommits& commits, SourceFinder& finder, CatalogRows* rows) {
  std::map<dialect::Name, int64_t> newest;
  for (const auto& [version, sources] : commits.sources) {
    for (const auto& [name, id] : sources) {
      const RelationDescription* const source = finder.Find(name, id);
      if (source != nullptr && source != &table) newest[{source->source.schema, source->source.name}] = version;
    }
  }
  for (const auto& [source, version] : newest)
    rows->push_back(MakeRow(table.source.schema, table.source.name, source.schema, source.name, version));
}

// The sources of a materialized view are in its definition.
CatalogRows TableSourceRows(SystemCatalog& catalog, SourceCache& cache) {
  const std::vector<RelationPtr> relations = catalog.Relations();
  SourceFinder finder(catalog, relations);
  SourceCache earlier = std::exchange(cache, {});
  CatalogRows rows;
  for (const RelationPtr& table : relations) {
    if (!table->snapshot || !table->query.empty() || table->source.schema == catalog::kTemporary) continue;
    if (!finder.IsReadable(*table)) continue;
    const std::pair key(table->source.folder, table->snapshot->metadata.id);
    cache.insert(earlier.extract(key));
    ReadNewSources(catalog.catalog().files(), table->source.folder, *table->snapshot, &cache[key]);
    AddRowsOfSources(*table, cache[key], finder, &rows);
  }
  return rows;
}

}  // namespace

bool MaySelectAll(SystemCatalog& catalog, const catalog::Relation& relation) {
  warehouse::AccessControl& access = catalog.names().access();
  Result<bool> holds = access.Holds(access.Of(relation), catalog.state().user, catalog::privilege::kSelect);
  if (holds.status().code() == Code::kPermissionDenied || holds.status().code() == Code::kNotFound) return false;
  return warehouse::OrThrow(std::move(holds));
}

void AddTableSources(CatalogRegistry& registry) {
  registry.AddTable("tusk_table_sources",
                    "schema_name VARCHAR, name VARCHAR, source_schema VARCHAR, source_name VARCHAR, version BIGINT", {},
                    [cache = std::make_shared<SourceCache>()](SystemCatalog& catalog, const engine::VirtualScan&) {
                      return TableSourceRows(catalog, *cache);
                    });
}

}  // namespace tusk::sql::worker
