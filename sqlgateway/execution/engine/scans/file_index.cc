#include "sqlgateway/execution/engine/scans/file_index.h"

#include <algorithm>

#include <duckdb/common/vector/flat_vector.hpp>
#include <duckdb/common/vector/string_vector.hpp>
#include <duckdb/common/vector_operations/vector_operations.hpp>
#include "sqlgateway/storage/tables/row_count.h"

namespace tusk::sql::engine {
namespace {

const std::optional<std::string>* PartitionText(const tables::DataFile& file, const std::string& physical_name) {
  const auto found = file.partition.find(physical_name);
  return found == file.partition.end() || !found->second ? nullptr : &found->second;
}

}  // namespace

bool IsPartitionColumn(const tables::Metadata& metadata, const std::string& name) {
  return std::find(metadata.partition_columns.begin(), metadata.partition_columns.end(), name) !=
         metadata.partition_columns.end();
}

duckdb::Value PartitionValue(const tables::DataFile& file, const tables::Field& field, const duckdb::LogicalType& type) {
  const auto* text = PartitionText(file, PhysicalName(field));
  return text == nullptr ? duckdb::Value(type) : duckdb::Value(**text).DefaultCastAs(type);
}

FileIndex::FileIndex(const tables::Snapshot& snapshot) {
  for (const tables::DataFile& file : snapshot.files) rows_ += tables::RowsOf(file);
}

const FileIndex::Values& FileIndex::ValuesOf(const tables::Snapshot& snapshot, const tables::Field& field,
                                             const duckdb::LogicalType& type) const {
  const std::lock_guard lock(mutex_);
  Values& values = values_[field.name];
  const std::string physical = PhysicalName(field);
  for (size_t begin = values.size() * STANDARD_VECTOR_SIZE; begin < snapshot.files.size(); begin += STANDARD_VECTOR_SIZE) {
    const size_t count = std::min<size_t>(STANDARD_VECTOR_SIZE, snapshot.files.size() - begin);
    duckdb::Vector texts(duckdb::LogicalType::VARCHAR, count);
    duckdb::FlatVector::SetSize(texts, count);
    auto* const strings = duckdb::FlatVector::GetDataMutable<duckdb::string_t>(texts);
    for (size_t i = 0; i < count; ++i) {
      const auto* text = PartitionText(snapshot.files[begin + i], physical);
      if (text == nullptr) {
        duckdb::FlatVector::SetNull(texts, i, true);
      } else {
        strings[i] = duckdb::StringVector::AddString(texts, **text);
      }
    }
    auto converted = std::make_unique<duckdb::Vector>(type, count);
    duckdb::VectorOperations::DefaultCast(texts, *converted, count);
    values.push_back(std::move(converted));
  }
  return values;
}

const FileIndex::Bounds& FileIndex::BoundsOf(const tables::Snapshot& snapshot, const tables::Field& field,
                                             const FilePlaces& places) const {
  const std::lock_guard lock(mutex_);
  Bounds& bounds = bounds_.try_emplace(field.name, snapshot.files.size()).first->second;
  for (const uint32_t place : places) {
    if (!bounds[place])
      bounds[place] = std::make_unique<const tables::ColumnBounds>(tables::ReadBounds(snapshot.files[place], field));
  }
  return bounds;
}

duckdb::unique_ptr<duckdb::BaseStatistics> FileIndex::StatisticsOf(const tables::Snapshot& snapshot, size_t field) const {
  const std::lock_guard lock(mutex_);
  if (statistics_.empty()) statistics_ = StatisticsOfColumns(snapshot);
  return field < statistics_.size() && statistics_[field] ? statistics_[field]->ToUnique() : nullptr;
}

std::shared_ptr<const FileIndex> FileIndexes::Of(const SnapshotPtr& snapshot) {
  const std::lock_guard lock(mutex_);
  std::erase_if(entries_, [](const Entry& entry) { return entry.snapshot.expired(); });
  for (const Entry& entry : entries_) {
    if (entry.snapshot.lock() == snapshot) return entry.index;
  }
  entries_.push_back({snapshot, std::make_shared<const FileIndex>(*snapshot)});
  return entries_.back().index;
}

}  // namespace tusk::sql::engine
