#include "sqlgateway/execution/engine/column_statistics.h"

#include <algorithm>
#include <optional>
#include <string_view>

#include <duckdb/storage/statistics/numeric_stats.hpp>
#include "sqlgateway/execution/engine/scans/file_index.h"
#include "sqlgateway/execution/engine/types.h"
#include "sqlgateway/storage/tables/data_file_names.h"
#include "sqlgateway/storage/tables/file_stats.h"

namespace tusk::sql::engine {
namespace {

// The statistics are parsed again for each version of a table, and one of many files may be asked for a single partition.
constexpr size_t kMaxFilesWithStatistics = 128;

std::optional<duckdb::Value> BoundOfType(const std::optional<std::string>& text, const duckdb::LogicalType& type) {
  if (!text) return std::nullopt;
  auto value = duckdb::Value(*text).DefaultTryCastAs(type, nullptr, true);
  return value && !value->IsNull() ? std::optional(*value) : std::nullopt;
}

void AddBoundsOfFiles(const std::vector<tables::FileStats>& files, size_t column, duckdb::BaseStatistics& statistics) {
  std::optional<duckdb::Value> lowest, highest;
  for (const tables::FileStats& file : files) {
    const tables::ColumnStats& known = file.columns[column];
    const auto low = BoundOfType(known.low, statistics.GetType()), high = BoundOfType(known.high, statistics.GetType());
    if (!low || !high) return;
    if (!lowest || *low < *lowest) lowest = low;
    if (!highest || *high > *highest) highest = high;
  }
  if (!lowest || !highest) return;
  duckdb::NumericStats::SetMin(statistics, *lowest);
  duckdb::NumericStats::SetMax(statistics, *highest);
}

}  // namespace

ColumnStatistics StatisticsOfColumns(const tables::Snapshot& snapshot) {
  const std::vector<tables::Field>& fields = snapshot.metadata.fields;
  ColumnStatistics all(fields.size());
  if (snapshot.files.empty() || snapshot.files.size() > kMaxFilesWithStatistics ||
      !std::ranges::all_of(snapshot.files, tables::IsNamedByTusk, &tables::DataFile::path))
    return all;
  std::vector<tables::FileStats> files;
  for (const tables::DataFile& file : snapshot.files) files.push_back(tables::ReadStats(file, fields));
  for (size_t i = 0; i < fields.size(); ++i) {
    const duckdb::LogicalType type = FromDelta(fields[i].type);
    if (type.id() == duckdb::LogicalTypeId::INVALID || type.IsNested() || IsPartitionColumn(snapshot.metadata, fields[i].name))
      continue;
    all[i] = duckdb::BaseStatistics::CreateUnknown(type).ToUnique();
    if (std::ranges::all_of(files, [i](const tables::FileStats& file) { return file.columns[i].nulls == 0u; }))
      all[i]->Set(duckdb::StatsInfo::CANNOT_HAVE_NULL_VALUES);
    if (type.IsIntegral() || type.id() == duckdb::LogicalTypeId::DATE) AddBoundsOfFiles(files, i, *all[i]);
  }
  return all;
}

}  // namespace tusk::sql::engine
