#include "sqlgateway/execution/engine/formats/parquet_calendar.h"

#include <glog/logging.h>

#include <algorithm>

#include <duckdb/common/multi_file/multi_file_states.hpp>
#include <duckdb/common/type_visitor.hpp>
#include <duckdb/function/partition_stats.hpp>
#include <duckdb/main/client_context.hpp>
#include <duckdb/main/client_context_state.hpp>
#include <duckdb/main/connection.hpp>
#include <duckdb/storage/statistics/base_statistics.hpp>
#include "common/text/ascii.h"
#include "common/text/calendar.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/engine/errors.h"
#include "sqlgateway/storage/files/julian_calendar.h"

namespace tusk::sql::engine {
namespace {

using TypeId = duckdb::LogicalTypeId;

// The connection that looks for early dates has this state, so that it is not checked itself.
constexpr char kCalendarCheck[] = "tusk_calendar_check";

bool IsCalendarType(const duckdb::LogicalType& type) {
  return type.id() == TypeId::DATE || type.id() == TypeId::TIMESTAMP || type.id() == TypeId::TIMESTAMP_TZ;
}

bool MayHaveEarlyDates(const duckdb::LogicalType& type, const duckdb::BaseStatistics* statistics) {
  if (!IsCalendarType(type)) return duckdb::TypeVisitor::Contains(type, IsCalendarType);
  if (statistics != nullptr && !statistics->CanHaveNoNull()) return false;
  if (statistics == nullptr || !duckdb::NumericStats::HasMin(*statistics)) return true;
  const duckdb::Value first = duckdb::NumericStats::Min(*statistics);
  return (type.id() == TypeId::DATE ? first.GetValueUnsafe<int32_t>() : text::DayOf(first.GetValueUnsafe<int64_t>())) <
         files::kFirstGregorianDay;
}

// Returns the condition that `value` is or contains an early date.
std::string HasEarlyDate(const std::string& value, const duckdb::LogicalType& type) {
  if (IsCalendarType(type)) return FormatSql("{} < '1582-10-15'", RawSql(value));
  if (type.id() == TypeId::LIST || type.id() == TypeId::MAP) {
    const std::string list = type.id() == TypeId::MAP ? FormatSql("map_entries({})", RawSql(value)) : value;
    return FormatSql("len(list_filter({}, lambda part: {})) > 0", RawSql(list),
                     RawSql(HasEarlyDate("part", duckdb::ListType::GetChildType(type))));
  }
  std::string any = "false";
  if (type.id() != TypeId::STRUCT) return any;
  for (const auto& [name, field] : duckdb::StructType::GetChildTypes(type))
    any += " OR " + HasEarlyDate(FormatSql("struct_extract({}, {})", RawSql(value), SqlString(name.GetIdentifierName())), field);
  return any;
}

bool FindsAnyRow(duckdb::Connection& connection, const std::string& query) {
  const auto rows = connection.Query(query + " LIMIT 1");
  rows->ThrowIfError();
  const auto chunk = rows->Fetch();
  return chunk != nullptr && chunk->size() > 0;
}

}  // namespace

void RefuseJulianDates(duckdb::ClientContext& client, duckdb::BaseFileReader& file, const std::string& column) {
  if (client.registered_state->Get<duckdb::ClientContextState>(kCalendarCheck) != nullptr) return;
  const auto stored = std::ranges::find_if(
      file.columns, [&](const auto& one) { return text::EqualsIgnoreCase(one.name.GetIdentifierName(), column); });
  if (stored == file.columns.end()) return;
  const auto statistics = IsCalendarType(stored->type) ? file.GetStatistics(client, stored->name) : nullptr;
  if (!MayHaveEarlyDates(stored->type, statistics.get())) return;
  const Sql url = SqlString(file.GetFileName());
  duckdb::Connection connection(*client.db);
  connection.context->registered_state->GetOrCreate<duckdb::ClientContextState>(kCalendarCheck);
  // Spark has recorded its version since 2.4.5, and a separate mode for INT96 since 3.1.
  const std::string is_legacy = FormatSql(
      "SELECT 1 FROM (SELECT TRY(decode(key)) AS k, TRY(decode(value)) AS v FROM parquet_kv_metadata({})) "
      "WHERE starts_with(k, 'org.apache.spark.') "
      "HAVING bool_or(k = 'org.apache.spark.legacyDateTime' OR (k = 'org.apache.spark.legacyINT96' AND {})) "
      "OR NOT bool_or(k = 'org.apache.spark.version' AND NOT starts_with(v, '2.'))",
      url, RawSql(duckdb::TypeVisitor::Contains(stored->type, TypeId::TIMESTAMP) ? "true" : "false"));
  const std::string early_rows =
      FormatSql("SELECT 1 FROM tusk_read_parquet({}, hive_partitioning = false) WHERE {}", url,
                RawSql(HasEarlyDate(FormatSql("{}", SqlName(stored->name.GetIdentifierName())), stored->type)));
  if (!FindsAnyRow(connection, is_legacy) || !FindsAnyRow(connection, early_rows)) return;
  Raise(
      Refuse(sqlstate::kNotSupported,
             "cannot read " + file.GetFileName() + ": \"" + column + "\" has a date before 1582-10-15 in Spark's legacy calendar",
             "Let Spark write the table again with the rebase modes CORRECTED."));
}

void HideBoundsOfEarlyDates(duckdb::TableFunctionSet& scan) {
  scan.ApplyToFunctions([](duckdb::TableFunction& function) {
    // The engine has one implementation of each for all forms of the scan.
    static const auto kColumnStatistics = function.statistics_extended;
    static const auto kGroupStatistics = function.get_partition_stats;
    CHECK(kColumnStatistics != nullptr && kGroupStatistics != nullptr);
    // The planner must not answer from the bounds of such a column, because no file would be checked then.
    function.statistics = nullptr;
    function.statistics_extended = [](duckdb::ClientContext& client, duckdb::TableFunctionGetStatisticsInput& input) {
      auto statistics = kColumnStatistics(client, input);
      if (statistics != nullptr && MayHaveEarlyDates(statistics->GetType(), statistics.get())) statistics.reset();
      return statistics;
    };
    function.get_partition_stats = [](duckdb::ClientContext& client, duckdb::GetPartitionStatsInput& input) {
      auto groups = kGroupStatistics(client, input);
      const auto has_dates = [](const auto& column) { return duckdb::TypeVisitor::Contains(column.type, IsCalendarType); };
      if (std::ranges::any_of(input.bind_data->Cast<duckdb::MultiFileBindData>().columns, has_dates)) groups.clear();
      return groups;
    };
  });
}

}  // namespace tusk::sql::engine
