// The rows behind pg_inherits, pg_partition_ancestors and pg_partition_tree.
#include <algorithm>

#include "sqlgateway/server/worker/system/built_in_objects.h"
#include "sqlgateway/server/worker/system/catalog_registry.h"
#include "sqlgateway/server/worker/system/definition_texts.h"

namespace tusk::sql::worker {
namespace {

CatalogRows PartitionRows(SystemCatalog& catalog, const engine::VirtualScan& scan) {
  CatalogRows rows;
  // A dump attaches the indexes of partitions to those of their table. Finding them reads every partition.
  for (const RelationPtr& parent : catalog.IsDumping() ? catalog.DependentTables() : std::vector<RelationPtr>()) {
    for (const tables::Index& index : parent->indexes) {
      for (const uint32_t oid : IndexesOfPartitions(catalog, *parent, index))
        rows.push_back(MakeRow(oid, parent->PartOid(class_oid::kRelation, index.name)));
    }
  }
  if (scan.ValuesOf("relation_oid") != nullptr) {
    for (const RelationPtr& table : RelationsOfScan(catalog, scan, {"relation_oid"})) {
      if (const RelationPtr parent = catalog.ParentOf(*table)) rows.push_back(MakeRow(table->source.oid, parent->source.oid));
    }
    return rows;
  }
  for (const RelationPtr& parent :
       scan.ValuesOf("parent_oid") != nullptr ? RelationsOfScan(catalog, scan, {"parent_oid"}) : catalog.DependentTables()) {
    for (const warehouse::AttachedPartition& partition : parent->partitions) {
      if (const auto table = catalog.Locate(partition.table)) rows.push_back(MakeRow(table->oid, parent->source.oid));
    }
  }
  return rows;
}

// Returns null unless the oid is that of a partitioned table or of a partition.
RelationPtr FindInPartitionTree(SystemCatalog& catalog, const std::string& oid) {
  RelationPtr table = catalog.Find(ParseOid(oid));
  return table && table->source.oid == ParseOid(oid) && (table->kind == 'p' || catalog.ParentOf(*table)) ? table : nullptr;
}

engine::Cell PartitionAncestors(SystemCatalog& catalog, const std::vector<std::string>& arguments) {
  std::vector<uint32_t> oids;
  // No statement makes a table its own ancestor, but anybody can write a table's log.
  for (RelationPtr table = FindInPartitionTree(catalog, arguments[0]); table && std::ranges::count(oids, table->source.oid) == 0;
       table = catalog.ParentOf(*table))
    oids.push_back(table->source.oid);
  return ToCell(oids);
}

engine::Cell PartitionTree(SystemCatalog& catalog, const std::vector<std::string>& arguments) {
  std::vector<std::pair<RelationPtr, int>> tree;
  if (RelationPtr root = FindInPartitionTree(catalog, arguments[0])) tree.emplace_back(std::move(root), 0);
  std::string rows;
  for (size_t i = 0; i < tree.size(); ++i) {
    const auto [table, level] = tree[i];
    const RelationPtr parent = catalog.ParentOf(*table);
    rows += std::string(i == 0 ? "" : ", ") + "{relid: " + std::to_string(table->source.oid) +
            ", parentrelid: " + (parent ? std::to_string(parent->source.oid) : "NULL") +
            ", isleaf: " + *ToCell(table->kind != 'p') + ", level: " + std::to_string(level) + "}";
    for (const warehouse::AttachedPartition& partition : table->partitions) {
      RelationPtr child = catalog.Find(partition.table);
      if (child && child != tree.front().first && catalog.ParentOf(*child) == table)
        tree.emplace_back(std::move(child), level + 1);
    }
  }
  return "[" + rows + "]";
}

}  // namespace

void AddPartitionTables(CatalogRegistry& registry) {
  registry.AddTable("tusk_partitions", "relation_oid UINTEGER, parent_oid UINTEGER", {"relation_oid", "parent_oid"},
                    PartitionRows);
  registry.AddFunction("tusk_partition_ancestors", {"UINTEGER"}, "UINTEGER[]", PartitionAncestors);
  registry.AddFunction("tusk_partition_tree", {"UINTEGER"},
                       "STRUCT(relid UINTEGER, parentrelid UINTEGER, isleaf BOOLEAN, level INTEGER)[]", PartitionTree);
}

}  // namespace tusk::sql::worker
