#include "sqlgateway/language/metastore/table_mapping.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "sqlgateway/language/hive/parse.h"
#include "sqlgateway/language/hive/storage.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::metastore {
namespace {

using hive::PropertyOr;

// Tusk keeps the parameters of a table and of its SerDe together. This lists the latter, unless they are well known.
constexpr char kSerdeNamesProperty[] = "serde.property.names";
constexpr char kOriginalTextProperty[] = "view.original.text";
constexpr char kLazySerde[] = "org.apache.hadoop.hive.serde2.lazy.LazySimpleSerDe";
constexpr char kTextInput[] = "org.apache.hadoop.mapred.TextInputFormat",
               kTextOutput[] = "org.apache.hadoop.hive.ql.io.HiveIgnoreKeyTextOutputFormat";

struct FormatClasses {
  std::string_view name, input, output, serde;
};
constexpr FormatClasses kFormatClasses[] = {
    {"text", kTextInput, kTextOutput, kLazySerde},
    {"json", kTextInput, kTextOutput, "org.apache.hive.hcatalog.data.JsonSerDe"},
    {"sequence", "org.apache.hadoop.mapred.SequenceFileInputFormat", "org.apache.hadoop.hive.ql.io.HiveSequenceFileOutputFormat",
     kLazySerde},
    {"parquet", "org.apache.hadoop.hive.ql.io.parquet.MapredParquetInputFormat",
     "org.apache.hadoop.hive.ql.io.parquet.MapredParquetOutputFormat",
     "org.apache.hadoop.hive.ql.io.parquet.serde.ParquetHiveSerDe"},
    {"orc", "org.apache.hadoop.hive.ql.io.orc.OrcInputFormat", "org.apache.hadoop.hive.ql.io.orc.OrcOutputFormat",
     "org.apache.hadoop.hive.ql.io.orc.OrcSerde"},
    {"avro", "org.apache.hadoop.hive.ql.io.avro.AvroContainerInputFormat",
     "org.apache.hadoop.hive.ql.io.avro.AvroContainerOutputFormat", "org.apache.hadoop.hive.serde2.avro.AvroSerDe"}};

bool IsTrueParameter(const Parameters& parameters, const std::string& name) {
  return text::EqualsIgnoreCase(PropertyOr(parameters, name, ""), "true");
}

bool IsKnownSerdeParameter(std::string_view name) {
  return name.ends_with(".delim") || name.starts_with("serialization.") || name.starts_with("input.regex") ||
         name == "separatorChar" || name == "quoteChar" || name == "escapeChar";
}

std::string TakeProperty(const std::string& name, Parameters* properties) {
  auto entry = properties->extract(name);
  return entry ? std::move(entry.mapped()) : "";
}

Status NotCarried(const std::string& what, std::string hint = "Copy its rows into a table of Parquet files.") {
  return Refuse(sqlstate::kNotSupported, what + " is not supported", std::move(hint));
}

// The files of these tables are not simply their rows.
Status CheckKindOfTable(const Table& table) {
  constexpr std::string_view kProviders[] = {"", "delta", "parquet", "orc", "avro", "csv", "json", "text", "xml"};
  constexpr std::string_view kTypes[] = {"", kManagedTable, kExternalTable, kVirtualView};
  if (std::ranges::count(kTypes, table.type) == 0) return NotCarried("a table of the type " + table.type);
  const std::string provider = hive::ProviderOf(table.parameters);
  if (std::ranges::count(kProviders, provider) == 0) return NotCarried("the data source " + provider);
  if (IsTrueParameter(table.parameters, "transactional")) return NotCarried("a transactional (ACID) table");
  for (const char* const name : {"table_type", "storage_handler"}) {
    if (table.parameters.contains(name) && provider != "delta")
      return NotCarried("a table with " + std::string(name) + "=" + table.parameters.at(name));
  }
  if (text::ToLower(table.storage.input_format).find("hoodie") != std::string::npos) return NotCarried("a Hudi table");
  if (table.type == kVirtualView && !table.partition_keys.empty()) return NotCarried("a partitioned view", "");
  return table.storage.has_skewed_directories ? NotCarried("STORED AS DIRECTORIES") : OkStatus();
}

// If its columns are refused, Spark tries again with this one in their place.
bool HasOnlyPlaceholder(const Table& table) {
  const std::vector<Column>& columns = table.storage.columns;
  return columns.size() == 1 && columns[0].name == "col" && columns[0].type == "array<string>" &&
         table.parameters.contains("spark.sql.create.version") &&
         PropertyOr(table.parameters, "spark.sql.sources.schema", "").find(R"("name":"col")") == std::string::npos;
}

// As in Hive, a parameter of the table overrides that of its SerDe.
void AddStorageProperties(const Storage& storage, hive::Properties* properties) {
  std::vector<std::string> names;
  for (const auto& [name, value] : storage.serde_parameters) {
    if (name == "path") continue;
    properties->emplace(name, value);
    if (!IsKnownSerdeParameter(name)) names.push_back(name);
  }
  if (!names.empty()) (*properties)[kSerdeNamesProperty] = text::Join(names, "\n");
  (*properties)[hive::kFormatProperty] = storage.input_format.empty() ? kTextInput : storage.input_format;
  if (!storage.serde.empty()) (*properties)[hive::kSerdeProperty] = storage.serde;
}

Status AddColumns(const std::vector<Column>& columns, hive::CreateTable* object) {
  for (const Column& column : columns) {
    Result<hive::Type> type = hive::ParseTypeName(column.type);
    if (!type.ok()) return NotCarried("the type " + column.type + " of column " + column.name, "");
    object->columns.push_back({text::ToLower(column.name), std::move(*type), column.comment});
  }
  return OkStatus();
}

// Moves the properties that describe files into the storage.
void DescribeStorage(Parameters* properties, Storage* storage) {
  const std::string provider = hive::ProviderOf(*properties), stored = TakeProperty(hive::kFormatProperty, properties);
  // An engine that took a Delta table for Parquet files would also read the rows that have been deleted.
  const std::string format = provider == "delta" ? "sequence" : stored.empty() ? "text" : stored;
  const auto* const classes = std::ranges::find_if(kFormatClasses, [&format](const FormatClasses& one) {
    return format == one.input || format == one.name || format == std::string(one.name) + "file";
  });
  const bool is_known = classes != std::end(kFormatClasses);
  storage->input_format = is_known ? classes->input : format;
  storage->output_format = is_known ? classes->output : kTextOutput;
  storage->serde = TakeProperty(hive::kSerdeProperty, properties);
  if (is_known && (storage->serde.empty() || provider == "delta")) storage->serde = classes->serde;
  const std::string listed = TakeProperty(kSerdeNamesProperty, properties);
  const std::vector<std::string_view> names = text::SplitNonEmpty(listed, "\n");
  Parameters& serde = storage->serde_parameters;
  for (const auto& [name, value] : *properties) {
    if (IsKnownSerdeParameter(name) || std::ranges::count(names, name) > 0) serde[name] = value;
  }
  for (const auto& [name, value] : serde) properties->erase(name);
  serde.emplace("serialization.format", PropertyOr(serde, "field.delim", "1"));
  // Hive 2 knows only the misspelt name, and Hive 3 only the other.
  if (const std::string delimiter = PropertyOr(serde, "collection.delim", PropertyOr(serde, "colelction.delim", ""));
      !delimiter.empty()) {
    serde["collection.delim"] = delimiter;
    serde["colelction.delim"] = delimiter;
  }
  if (!provider.empty()) serde["path"] = storage->location;
}

Result<hive::FileFormat> FormatOfStorage(const Table& table, const Storage& storage) {
  hive::Properties properties = table.parameters;
  AddStorageProperties(storage, &properties);
  return hive::FileFormatOf(properties);
}

}  // namespace

std::string SchemaOf(const std::string& database) {
  return text::EqualsIgnoreCase(database, "default") ? "public" : text::ToLower(database);
}

std::string LocationOf(const Table& table) {
  const Storage& storage = table.storage;
  return hive::ProviderOf(table.parameters).empty() ? storage.location
                                                    : PropertyOr(storage.serde_parameters, "path", storage.location);
}

bool IsBookkeeping(const std::string& parameter) {
  constexpr std::string_view kPrefixes[] = {"numFiles",
                                            "numRows",
                                            "numPartitions",
                                            "rawDataSize",
                                            "totalSize",
                                            "COLUMN_STATS_ACCURATE",
                                            "DO_NOT_UPDATE_STATS",
                                            "STATS_GENERATED",
                                            "transient_lastDdlTime",
                                            "last_modified_",
                                            "spark.sql.statistics.",
                                            "impala_intermediate_stats",
                                            "impala.lastComputeStatsTime"};
  return std::ranges::any_of(kPrefixes, [&parameter](std::string_view prefix) { return parameter.starts_with(prefix); });
}

hive::Register RegistrationOf(const Database& database) {
  hive::Register registration{
      hive::Drop::Kind::kDatabase,
      ShortUserName(database.owner),
      {.name = {SchemaOf(database.name), ""}, .location = database.location, .properties = database.parameters}};
  if (!database.description.empty()) registration.object.properties["comment"] = database.description;
  return registration;
}

Result<hive::Register> RegistrationOf(const Table& table) {
  TUSK_TRY(CheckKindOfTable(table));
  hive::Register registration{table.type == kVirtualView ? hive::Drop::Kind::kView : hive::Drop::Kind::kTable,
                              ShortUserName(table.owner),
                              {.name = {SchemaOf(table.database), text::ToLower(table.name)}, .properties = table.parameters}};
  hive::CreateTable& object = registration.object;
  hive::Properties& properties = object.properties;
  std::erase_if(properties,
                [](const auto& entry) { return IsBookkeeping(entry.first) || entry.first == hive::kViewTextProperty; });
  const std::string provider = hive::ProviderOf(properties);
  if (provider == "delta") {
    // The real columns are in the log.
    TUSK_TRY(AddColumns({{"col", "array<string>"}}, &object));
  } else {
    if (table.storage.columns.empty()) return NotCarried("a table or view that does not declare its columns", "");
    TUSK_TRY(AddColumns(table.storage.columns, &object));
    TUSK_TRY(AddColumns(table.partition_keys, &object));
    object.partition_count = table.partition_keys.size();
  }
  if (table.type == kVirtualView) {
    properties[hive::kViewTextProperty] = table.expanded_text;
    if (table.original_text != table.expanded_text) properties[kOriginalTextProperty] = table.original_text;
    return registration;
  }
  object.location = LocationOf(table);
  AddStorageProperties(table.storage, &properties);
  const bool is_external =
      properties.contains("EXTERNAL") ? IsTrueParameter(properties, "EXTERNAL") : table.type == kExternalTable;
  properties.erase("EXTERNAL");
  if (is_external) properties["EXTERNAL"] = "TRUE";
  if (!is_external) properties[hive::kPurgeProperty] = "true";
  if (provider != "delta" && !hive::IsOnlyForSpark(properties)) {
    if (HasOnlyPlaceholder(table)) return NotCarried("a column of a type that only Spark has", "Use a Delta table.");
    TUSK_ASSIGN(const hive::FileFormat format, hive::FileFormatOf(properties));
    for (const hive::Column& column : object.columns) TUSK_TRY(hive::CheckColumnType(format, column.type));
  }
  return registration;
}

std::vector<Column> ColumnsOf(std::span<const hive::Column> columns) {
  std::vector<Column> described;
  described.reserve(columns.size());
  for (const hive::Column& column : columns) described.push_back({column.name, hive::HiveName(column.type), column.comment});
  return described;
}

const char* TableTypeOf(const hive::Properties& properties) {
  if (properties.contains(hive::kViewTextProperty)) return kVirtualView;
  return IsTrueParameter(properties, hive::kPurgeProperty) && !IsTrueParameter(properties, "EXTERNAL") ? kManagedTable
                                                                                                       : kExternalTable;
}

Table TableOf(const hive::CreateTable& object) {
  const std::span columns(object.columns);
  Table table{.storage = {ColumnsOf(columns.first(columns.size() - object.partition_count)), object.location},
              .partition_keys = ColumnsOf(columns.last(object.partition_count)),
              .parameters = object.properties,
              .type = TableTypeOf(object.properties)};
  Parameters& parameters = table.parameters;
  std::erase_if(parameters,
                [](const auto& entry) { return IsBookkeeping(entry.first) || entry.first.starts_with("transactional"); });
  if (table.type == kVirtualView) {
    table.expanded_text = TakeProperty(hive::kViewTextProperty, &parameters);
    table.original_text =
        parameters.contains(kOriginalTextProperty) ? TakeProperty(kOriginalTextProperty, &parameters) : table.expanded_text;
    return table;
  }
  if (table.type == kManagedTable) parameters.erase(hive::kPurgeProperty);
  if (table.type == kExternalTable) parameters["EXTERNAL"] = "TRUE";
  DescribeStorage(&parameters, &table.storage);
  if (hive::ProviderOf(parameters) != "delta") return table;
  table.storage.columns = {{"col", "array<string>"}};
  table.partition_keys.clear();
  std::erase_if(parameters, [](const auto& entry) { return entry.first.starts_with("spark.sql.sources.schema"); });
  parameters["spark.sql.sources.schema"] = R"({"type":"struct","fields":[]})";
  return table;
}

std::string PartitionNameOf(const Table& table, const std::vector<std::string>& values) {
  std::string name;
  for (size_t i = 0; i < values.size(); ++i)
    name.append(i == 0 ? "" : "/").append(hive::PartitionDirectory(table.partition_keys.at(i).name, values[i]));
  return name;
}

Status CheckPartitionFits(const Table& table, const Partition& partition) {
  if (partition.values.size() != table.partition_keys.size() || partition.values.empty())
    return Refuse(sqlstate::kInvalidParameter, "a partition needs a value for each of the " +
                                                   std::to_string(table.partition_keys.size()) + " partition columns of " +
                                                   table.name);
  // Spark reads all partitions of its data sources in one way.
  const Storage& own = partition.storage;
  if (!hive::ProviderOf(table.parameters).empty() || own.input_format.empty()) return OkStatus();
  const auto refusal = [&](const char* what) {
    return NotCarried("the partition " + PartitionNameOf(table, partition.values) + ", which has " + what + " of its own,",
                      "Rewrite it as its table is declared.");
  };
  const auto is_same_column = [](const Column& a, const Column& b) { return text::EqualsIgnoreCase(a.name, b.name); };
  const auto [in_partition, in_table] = std::ranges::mismatch(own.columns, table.storage.columns, is_same_column);
  if (in_partition != own.columns.end() && in_table != table.storage.columns.end()) return refusal("columns");
  TUSK_ASSIGN(const hive::FileFormat expected, FormatOfStorage(table, table.storage));
  const Result<hive::FileFormat> found = FormatOfStorage(table, own);
  return found.ok() && *found == expected && !own.has_skewed_directories ? OkStatus() : refusal("a format");
}

}  // namespace tusk::sql::metastore
