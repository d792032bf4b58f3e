#include "sqlgateway/execution/engine/parquet_calendar.h"

#include <algorithm>

#include <duckdb/main/connection.hpp>
#include <duckdb/storage/statistics/base_statistics.hpp>
#include "common/text/ascii.h"
#include "common/text/calendar.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/engine/errors.h"
#include "sqlgateway/storage/files/julian_calendar.h"

namespace tusk::sql::engine {
namespace {

bool MayHaveEarlyDates(duckdb::ClientContext& client, duckdb::BaseFileReader& file,
                       const duckdb::MultiFileColumnDefinition& column) {
  using Id = duckdb::LogicalTypeId;
  const Id type = column.type.id();
  if (type != Id::DATE && type != Id::TIMESTAMP && type != Id::TIMESTAMP_TZ) return false;
  const auto statistics = file.GetStatistics(client, column.name);
  if (statistics != nullptr && !statistics->CanHaveNoNull()) return false;
  if (statistics == nullptr || !duckdb::NumericStats::HasMin(*statistics)) return true;
  const duckdb::Value first = duckdb::NumericStats::Min(*statistics);
  return (type == Id::DATE ? first.GetValueUnsafe<int32_t>() : text::DayOf(first.GetValueUnsafe<int64_t>())) <
         files::kFirstGregorianDay;
}

bool FindsAnyRow(duckdb::Connection& connection, const std::string& query) {
  const auto rows = connection.Query(query + " LIMIT 1");
  rows->ThrowIfError();
  const auto chunk = rows->Fetch();
  return chunk != nullptr && chunk->size() > 0;
}

}  // namespace

void RefuseJulianDates(duckdb::ClientContext& client, duckdb::BaseFileReader& file, const std::string& column) {
  const auto stored = std::ranges::find_if(
      file.columns, [&](const auto& one) { return text::EqualsIgnoreCase(one.name.GetIdentifierName(), column); });
  if (stored == file.columns.end() || !MayHaveEarlyDates(client, file, *stored)) return;
  const SqlArgument url = SqlString(file.GetFileName());
  duckdb::Connection connection(*client.db);
  // Spark has recorded its version since 2.4.5, and a separate mode for INT96 since 3.1.
  const std::string is_legacy = FormatSql(
      "SELECT 1 FROM (SELECT TRY(decode(key)) AS k, TRY(decode(value)) AS v FROM parquet_kv_metadata({})) "
      "WHERE starts_with(k, 'org.apache.spark.') "
      "HAVING bool_or(k = 'org.apache.spark.legacyDateTime' OR (k = 'org.apache.spark.legacyINT96' AND {})) "
      "OR NOT bool_or(k = 'org.apache.spark.version' AND NOT starts_with(v, '2.'))",
      url, RawSql(stored->type.id() == duckdb::LogicalTypeId::TIMESTAMP ? "true" : "false"));
  const std::string early_rows = FormatSql("SELECT 1 FROM read_parquet({}, hive_partitioning = false) WHERE {} < '1582-10-15'",
                                           url, SqlName(stored->name.GetIdentifierName()));
  if (!FindsAnyRow(connection, is_legacy) || !FindsAnyRow(connection, early_rows)) return;
  Raise(
      Refuse(sqlstate::kNotSupported,
             "cannot read " + file.GetFileName() + ": \"" + column + "\" has a date before 1582-10-15 in Spark's legacy calendar",
             "Let Spark write the table again with the rebase modes CORRECTED."));
}

}  // namespace tusk::sql::engine
