// What the system catalog shows of one relation.
//
// Thread: values and pure functions.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/storage/catalog/catalog.h"
#include "sqlgateway/storage/tables/keys.h"

namespace tusk::sql::worker {

// A type as pg_attribute refers to it.
struct TypeUse {
  uint32_t oid = 25;
  int32_t modifier = -1;
};

struct ColumnDescription {
  std::string name{};
  TypeUse type{};
  // The built-in type that holds the values of an enum type or a domain, and otherwise the same as `type.oid`.
  uint32_t stored_type = 25;
  int dimensions = 0;
  bool not_null = false;
  // As it is stored. DefaultText (definition_texts.h) returns what users see.
  std::string default_text{};
  std::string comment{};
  // As in pg_attribute, or 0.
  char identity = '\0';
  // These are in the relation's schema.
  std::vector<std::string> owned_sequences{};
};

struct RelationDescription {
  // Returns the number of a column, from 1, or 0 if there is none.
  int ColumnNumber(const std::string& column) const;
  // Returns null unless `table` is attached to this table.
  const warehouse::AttachedPartition* FindPartition(const RelationDescription& table) const;
  // Returns the oid of an index, a constraint, a default or a rule. `catalog_table` is a class_oid (built_in_objects.h).
  uint32_t PartOid(uint32_t catalog_table, const std::string& part) const;

  // Its oid is unique even if the open transaction has created the relation.
  catalog::Relation source{};
  // As in pg_class.
  char kind = 'r';
  std::string comment{};
  std::vector<ColumnDescription> columns{};
  std::vector<tables::Index> indexes{};
  std::vector<tables::ForeignKey> foreign_keys{};
  std::vector<warehouse::Check> checks{};
  // Of a view or a materialized view.
  std::string query{}, search_path{};
  bool is_populated = true;
  // Whether a foreign key may refer to the table.
  bool is_referenced = false;
  // Such as "LIST (day)".
  std::string partition_key{};
  std::vector<int> partition_columns{};
  std::vector<warehouse::AttachedPartition> partitions{};
  // It counts only if that table lists this one. See SystemCatalog::ParentOf.
  std::optional<dialect::Name> parent_hint{};
  // Null unless the relation is a table that can be read.
  tables::SnapshotPtr snapshot{};
};
using RelationPtr = std::shared_ptr<const RelationDescription>;

std::string QuoteQualified(const dialect::Name& name);

inline constexpr const char* kViewRule = "_RETURN";

// In a dump, a table with a directory for each partition is an ordinary table, since pg_dump leaves out the rows of a partitioned
// table and expects to find them in its partitions.
RelationDescription DescribeRelation(catalog::Relation relation, tables::SnapshotPtr snapshot, bool for_dump);

struct RelationSize {
  // The number of rows is -1 if it is not known.
  int64_t rows = -1;
  uint64_t bytes = 0;
};
RelationSize SizeOf(const RelationDescription& relation);

}  // namespace tusk::sql::worker
