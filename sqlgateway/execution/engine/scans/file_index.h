// What planning asks about all files of a table, laid out for DuckDB: how many rows they have, and the values of their partition columns. It is made once
// for a snapshot, so that a question of one partition among many costs a look along a few vectors.
//
// Thread: any.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include <duckdb/common/types/vector.hpp>
#include "sqlgateway/execution/engine/column_statistics.h"
#include "sqlgateway/storage/tables/file_bounds.h"
#include "sqlgateway/storage/tables/schema_text.h"
#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::engine {

using SnapshotPtr = std::shared_ptr<const tables::Snapshot>;
// Indexes in the files of a snapshot, in ascending order.
using FilePlaces = std::vector<uint32_t>;

bool IsPartitionColumn(const tables::Metadata& metadata, const std::string& name);
duckdb::Value PartitionValue(const tables::DataFile& file, const tables::Field& field, const duckdb::LogicalType& type);

class FileIndex {
 public:
  explicit FileIndex(const tables::Snapshot& snapshot);
  uint64_t rows() const { return rows_; }
  // The column's value for each file, in vectors of STANDARD_VECTOR_SIZE. They are not to be written to.
  using Values = std::vector<std::unique_ptr<duckdb::Vector>>;
  const Values& ValuesOf(const tables::Snapshot& snapshot, const tables::Field& field, const duckdb::LogicalType& type) const;
  // Returns the column's bounds by file. They are parsed on demand, so only the entries of `places` may be read.
  using Bounds = std::vector<std::unique_ptr<const tables::ColumnBounds>>;
  const Bounds& BoundsOf(const tables::Snapshot& snapshot, const tables::Field& field, const FilePlaces& places) const;
  // Returns null if nothing is known about the field with this index.
  duckdb::unique_ptr<duckdb::BaseStatistics> StatisticsOf(const tables::Snapshot& snapshot, size_t field) const;

 private:
  uint64_t rows_ = 0;
  mutable std::mutex mutex_;
  mutable std::map<std::string, Values> values_;  // by the column's name
  mutable std::map<std::string, Bounds> bounds_;
  mutable ColumnStatistics statistics_;
};

// Those of the snapshots that are in use.
class FileIndexes {
 public:
  std::shared_ptr<const FileIndex> Of(const SnapshotPtr& snapshot);

 private:
  struct Entry {
    std::weak_ptr<const tables::Snapshot> snapshot;
    std::shared_ptr<const FileIndex> index;
  };
  std::mutex mutex_;
  std::vector<Entry> entries_;
};

}  // namespace tusk::sql::engine
