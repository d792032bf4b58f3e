#include "sqlgateway/execution/warehouse/files/adopted_files.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/files/file_tables.h"
#include "sqlgateway/execution/warehouse/files/parquet_footers.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/storage/tables/column_mapping.h"
#include "sqlgateway/storage/tables/file_stats.h"
#include "sqlgateway/storage/tables/protocol_rules.h"
#include "sqlgateway/storage/tables/schema_text.h"

namespace tusk::sql::warehouse {
namespace {

using LoggedPartition = decltype(tables::DataFile::partition);

bool IsPartitionField(const tables::Metadata& metadata, const tables::Field& field) {
  return std::ranges::count(metadata.partition_columns, field.name) > 0;
}

Status CheckAdoptedColumn(Context& context, const tables::Metadata& metadata, const ParquetSchema& schema,
                          const engine::Column& column) {
  const std::string has_column = PathOfDfsUrl(schema.url) + " has the column \"" + column.name + "\"";
  const auto field = std::ranges::find(metadata.fields, column.name, &tables::Field::name);
  if (field == metadata.fields.end())
    return RefuseInPlace(has_column + ", and the table has none that is spelled so", "Declare the column with that name");
  if (IsPartitionField(metadata, *field)) return RefuseInPlace(has_column + ", which is also a partition column");
  if (schema.wide_decimal_columns.contains(column.name))
    return Refuse(sqlstate::kNotSupported, has_column + " with decimals of more than 38 digits, which Delta Lake does not have");
  const bool is_int96 = schema.int96_columns.contains(column.name);
  if (is_int96 && column.engine_type != "TIMESTAMP") return RefuseInPlace(has_column + " with a nested INT96 timestamp");
  TUSK_ASSIGN(const engine::TypeFacts facts, context.engine.Facts(is_int96 ? "TIMESTAMPTZ" : column.engine_type));
  if (facts.delta.empty() || engine::EngineType(facts.delta) != facts.name)
    return RefuseInPlace(has_column + " of the type " + facts.name + ", which Delta Lake does not have");
  // No value has been checked against a modifier or a type that only Tusk knows.
  if (facts.delta == field->type && ShownType(*field).empty() && FieldProperty(*field, field_property::kTypeName).empty())
    return OkStatus();
  return RefuseInPlace(has_column + " of the type " + types::DisplayName(types::FromEngineType(facts.name), true) +
                           ", but the table's has the type " + types::DisplayName(ColumnType(*field), true),
                       "Give the column the type that it has in all files");
}

Status CheckAdoptedSchemas(Context& context, const tables::Metadata& metadata, const std::vector<std::string>& urls) {
  TUSK_ASSIGN(const std::vector<ParquetSchema> schemas, ReadParquetSchemas(context.engine, urls));
  std::set<std::string> stored;
  for (const ParquetSchema& schema : schemas) {
    for (const engine::Column& column : schema.columns) {
      TUSK_TRY(CheckAdoptedColumn(context, metadata, schema, column));
      stored.insert(column.name);
    }
  }
  for (const tables::Field& field : metadata.fields) {
    if (!stored.contains(field.name) && !IsPartitionField(metadata, field))
      return RefuseInPlace("no file has the column \"" + field.name + "\"", "Add it afterwards with ALTER TABLE");
  }
  return OkStatus();
}

// The values pass through the conversions of a load, so that the log has the same text as for a file that Tusk writes.
Result<LoggedPartition> LogPartition(Context& context, const Target& target, const files::PartitionValues& values) {
  const tables::Metadata& metadata = target.snapshot->metadata;
  if (metadata.partition_columns.empty()) return LoggedPartition();
  TUSK_ASSIGN(const std::vector<size_t> columns, PlacesOf(target, metadata.partition_columns));
  std::string inputs, outputs;
  for (const size_t column : columns) {
    const tables::Field& field = metadata.fields[column];
    const auto given =
        std::ranges::find_if(values, [&field](const auto& value) { return text::EqualsIgnoreCase(value.first, field.name); });
    const std::string value = given != values.end() && given->second ? text::QuoteSqlString(*given->second) : "NULL";
    inputs += (inputs.empty() ? "SELECT " : ", ") +
              FormatSql("tusk_input(CAST({} AS VARCHAR), {})", RawSql(value), SqlString(types::TypeText(ColumnType(field))));
    outputs += (outputs.empty() ? "SELECT " : ", ") + (FormatSql("CAST({} AS VARCHAR)", SqlName(field.name)));
  }
  TUSK_ASSIGN(const auto rows,
              ReadAllRows(context, outputs + " FROM (" + PlanLoad(context, target, columns, "(" + inputs + ")").select + ")"));
  LoggedPartition logged;
  for (size_t i = 0; i < columns.size(); ++i) logged[metadata.partition_columns[i]] = rows.at(0)[i];
  return logged;
}

}  // namespace

Status RefuseInPlace(const std::string& reason, const std::string& alternative) {
  return Refuse(sqlstate::kNotSupported, "cannot convert in place: " + reason,
                (alternative.empty() ? "Set" : alternative + ", or set") + " in_place = false to copy the rows.");
}

Result<Written> AdoptParquetFiles(Context& context, const Target& target, const std::vector<files::ListedFile>& listed) {
  const tables::Metadata& metadata = target.snapshot->metadata;
  if (tables::HasColumnMapping(metadata))
    return RefuseInPlace("column mapping gives the columns other names than the files have",
                         "Enable it afterwards with ALTER TABLE");
  std::vector<std::string> urls;
  for (const files::ListedFile& file : listed) urls.push_back("dfs://" + file.status.path);
  TUSK_TRY(CheckAdoptedSchemas(context, metadata, urls));
  TUSK_ASSIGN(const auto counts, CountParquetRows(context.engine, urls));

  Written adopted;
  std::map<files::PartitionValues, LoggedPartition> partitions;
  for (size_t i = 0; i < listed.size(); ++i) {
    const auto& [status, values] = listed[i];
    const auto count = counts.find(urls[i]);
    if (count == counts.end()) return RefuseInPlace("the engine takes the path " + status.path + " for a pattern");
    if (!partitions.contains(values)) {
      TUSK_ASSIGN(LoggedPartition logged, LogPartition(context, target, values));
      partitions.emplace(values, std::move(logged));
    }
    const tables::FileStats stats{.rows = count->second, .columns = std::vector<tables::ColumnStats>(metadata.fields.size())};
    adopted.files.push_back({status.path.substr(target.relation.folder.size() + 1), partitions.at(values), status.length,
                             status.modified_ms, tables::StatsText(stats, metadata.fields)});
    adopted.rows += count->second;
  }
  return adopted;
}

}  // namespace tusk::sql::warehouse
