// The files that one scan of a table reads, and how conditions name its columns.
//
// Thread: values.
#pragma once

#include <memory>
#include <optional>

#include <duckdb/planner/operator/logical_get.hpp>
#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/execution/engine/scans/file_index.h"

namespace tusk::sql::engine {

struct ScanFiles {
  TableData table;
  std::shared_ptr<const FileIndex> index;
  FilePlaces places;

  uint64_t CountBytes() const;
};
// Returns nothing if the operator is not the scan of a TableData. This is defined in table_files.cc.
std::optional<ScanFiles> FilesOfScan(const duckdb::LogicalOperator& op);

struct ScanColumns {
  // The conditions of a plan name a column by this table and a position. A table filter has only the position.
  std::optional<duckdb::TableIndex> table;
  // For each position, the index of the table's field, or a larger number for a column that the scan adds.
  duckdb::vector<duckdb::column_t> fields;

  static ScanColumns Of(const duckdb::LogicalGet& get);
  // Returns null unless the expression is a bare column of the table.
  const tables::Field* FieldOf(const duckdb::Expression& expression, const tables::Metadata& metadata) const;
};

}  // namespace tusk::sql::engine
