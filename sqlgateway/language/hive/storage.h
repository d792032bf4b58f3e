// Maps ROW FORMAT, STORED AS and TBLPROPERTIES onto the options of Tusk's external tables, and names partition directories.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/language/hive/statement.h"

namespace tusk::sql::hive {

// The parser keeps STORED AS and ROW FORMAT SERDE as these properties.
inline constexpr char kFormatProperty[] = "file.format", kSerdeProperty[] = "serialization.lib";
// The columns of CLUSTERED BY, with commas between them.
inline constexpr char kBucketColumnsProperty[] = "bucket_field_name";
// DROP TABLE deletes the files of an external table that has this property.
inline constexpr char kPurgeProperty[] = "external.table.purge";
inline constexpr std::string_view kDefaultPartition = "__HIVE_DEFAULT_PARTITION__";
// Spark and Trino name the data source of a table in this property.
inline constexpr char kProviderProperty[] = "spark.sql.sources.provider";
// The query of a registered view, with qualified names.
inline constexpr char kViewTextProperty[] = "view.expanded.text";

std::string PropertyOr(const Properties& properties, const std::string& name, std::string fallback);
// Returns the data source in lower case, or an empty text for a table in one of Hive's formats.
std::string ProviderOf(const Properties& properties);
// Whether the table's real columns and options are in properties that only Spark understands, as with USING csv.
bool IsOnlyForSpark(const Properties& properties);
// Returns Spark or Trino if a view is in the dialect of that engine, and otherwise an empty text.
std::string EngineOfView(const Properties& properties);

struct FileFormat {
  // This is csv, json, parquet, orc or avro.
  std::string name{};
  std::vector<std::pair<std::string, std::string>> options{};

  bool operator==(const FileFormat&) const = default;
  std::optional<std::string> Option(std::string_view option) const;
};
// Errors: 0A000 for a property that changes what Hive reads or writes, and that Tusk would not obey in any format.
Status CheckProperties(const Properties& properties);
// Errors: 0A000, which names the format, the SerDe or the property that Tusk would not obey.
Result<FileFormat> FileFormatOf(const Properties& properties);

// Errors: 0A000 if Tusk would not read a column of this type as Hive does.
Status CheckColumnType(const FileFormat& format, const Type& type);

// Returns the expression for one line of a text or JSON file. Errors: 0A000 if Tusk cannot write the format.
struct Value;
Result<std::string> LineExpression(const FileFormat& format, const std::vector<Value>& values,
                                   const std::vector<std::string>& names);

// Returns the name of a partition's directory, such as day=2026-05-01. NULL and the empty string are the default partition.
std::string PartitionDirectory(std::string_view column, const std::optional<std::string>& value);
// Returns the value in such a name.
std::optional<std::string> PartitionValueOf(std::string_view directory);

// Whether a name matches a pattern of SHOW, in which * and % stand for any text and | separates alternatives.
bool MatchesShowPattern(std::string_view name, std::string_view pattern);

}  // namespace tusk::sql::hive
