#include "sqlgateway/execution/warehouse/files/file_tables.h"

#include <algorithm>
#include <map>
#include <memory>
#include <utility>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "common/text/sql_template.h"
#include "dfs/client/uri.h"
#include "sqlgateway/execution/engine/formats/file_values.h"
#include "sqlgateway/execution/engine/formats/typed_columns.h"
#include "sqlgateway/execution/warehouse/files/parquet_footers.h"
#include "sqlgateway/execution/warehouse/files/parquet_values.h"
#include "sqlgateway/storage/files/file_columns.h"
#include "sqlgateway/storage/files/hive_table.h"
#include "sqlgateway/storage/files/record_text.h"
#include "sqlgateway/storage/files/strict_options.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::warehouse {
namespace {

using engine::TextColumn;
using files::FileFormat;

constexpr std::string_view kDfsUrl = "dfs://";
constexpr const char* kFileNameColumn = "filename";
// Columns are inferred from the samples of the first files, up to this many bytes.
constexpr uint64_t kInferenceBytes = 128 << 20;

const std::optional<std::string>* FindPartitionValue(const files::ListedFile& file, std::string_view key) {
  for (const auto& [name, value] : file.partition) {
    if (text::EqualsIgnoreCase(name, key)) return &value;
  }
  return nullptr;
}

template <class Columns>
bool HasColumnNamed(const Columns& columns, std::string_view name) {
  return std::ranges::any_of(columns, [name](const auto& column) { return text::EqualsIgnoreCase(column.name, name); });
}

// Only a query that uses the column fails, so the other columns stay readable, and the files can be converted in place.
std::string UnreadableColumn(const types::Type& type, std::string_view code, const std::string& message,
                             const std::string& hint) {
  return FormatSql("CAST(tusk_unreadable({}, {}, {}) AS {})", SqlString(std::string(code)), SqlString(message), SqlString(hint),
                   RawSql(types::EngineTypeOf(type)));
}

// Returns the length of a Hive table's char or varchar column, or 0.
int HiveLengthOf(const files::OptionList& options, const std::string& column) {
  const auto option =
      std::ranges::find(options, std::string(files::kHiveTypePrefix) + column, &files::OptionList::value_type::first);
  if (option == options.end() || !(option->second.starts_with("char(") || option->second.starts_with("varchar("))) return 0;
  return std::atoi(option->second.c_str() + option->second.find('(') + 1);
}

// In a text file, Hive cuts a field to its column's length, and reads a number beyond a tinyint as NULL.
std::string WithinHiveType(const std::string& value, const TextColumn& column, const files::OptionList& options) {
  const Sql raw = RawSql(value);
  if (types::EngineTypeOf(column.type) == "TINYINT") return FormatSql("CASE WHEN {} BETWEEN -128 AND 127 THEN {} END", raw, raw);
  const int length = HiveLengthOf(options, column.name);
  return length > 0 ? FormatSql("left({}, {})", raw, RawSql(std::to_string(length))) : value;
}

class FileQueryPlanner {
 public:
  FileQueryPlanner(engine::Engine& engine, dfs::FileSystem& fs, const FileQuery& query, const MarkTable& mark)
      : engine_(engine), fs_(fs), query_(query), mark_(mark) {}

  Result<PlannedFileQuery> Plan() {
    TUSK_ASSIGN(options_, files::ParseFileOptions(query_.format, query_.options));
    TUSK_TRY(List());
    TUSK_TRY(FindPathColumns());
    for (const TextColumn& column : query_.columns) {
      if (!HasColumnNamed(path_columns_, column.name)) stored_.push_back(column);
    }
    TUSK_TRY(Describe());
    TUSK_TRY(PreferStoredColumns());
    TUSK_ASSIGN(const std::string rows, found_.format == FileFormat::kParquet ? ParquetRows() : TextRows());

    PlannedFileQuery planned{};
    std::vector<TextColumn> shown = query_.columns;
    if (!is_declared()) {
      shown = stored_;
      shown.insert(shown.end(), path_columns_.begin(), path_columns_.end());
    }
    TUSK_TRY(files::CheckStrictColumns(query_.options, shown.size()));
    for (size_t i = 0; i < shown.size(); ++i) {
      const auto& [name, type, is_required] = shown[i];
      const bool is_in_path = HasColumnNamed(path_columns_, name);
      if (!is_in_path && !HasColumnNamed(stored_, name)) continue;
      std::string value = text::QuoteSqlName(name);
      if (is_in_path && !type.Is(types::oid::kText)) {
        value = FormatSql("tusk_input({}, {})", RawSql(value), SqlString(types::TypeText(type)));
      } else if (!is_in_path && found_.format == FileFormat::kParquet) {
        value = ParquetValue(shown[i]);
      }
      if (!is_in_path && options_.is_hive_table && !files::IsEngineFormat(found_.format))
        value = WithinHiveType(value, shown[i], query_.options);
      planned.sql += (planned.sql.empty() ? "SELECT " : ", ") + FormatSql("{} AS {}", RawSql(value), SqlName(name));
      if (is_declared()) planned.columns.push_back(i);
    }
    planned.sql += " FROM " + rows;
    planned.shown = std::move(shown);
    for (const TextColumn& column : path_columns_) planned.path_columns.push_back(column.name);
    planned.format = found_.format;
    planned.files = std::move(files_);
    return planned;
  }

 private:
  bool is_declared() const { return !query_.columns.empty(); }

  types::Type ParquetTypeOf(const TextColumn& column) const {
    const auto found =
        std::ranges::find_if(parquet_columns_, [&](const TextColumn& c) { return text::EqualsIgnoreCase(c.name, column.name); });
    return found == parquet_columns_.end() ? column.type : found->type;
  }

  // Old versions of Hive and Impala do not annotate their strings. The engine's option for them applies to all columns.
  bool ReadsBinaryAsString() const {
    const auto takes_bytes = [](const TextColumn& column) {
      return ContainsType(column.type, types::oid::kBytea) || ContainsType(column.type, types::oid::kUuid);
    };
    return options_.binary_as_string || (is_declared() && std::ranges::none_of(query_.columns, takes_bytes));
  }

  // Returns a schema whose column has decimals of more than 38 digits, or null.
  const ParquetSchema* FindWideDecimals(const std::string& name) const {
    const auto is_column = [&name](const std::string& other) { return text::EqualsIgnoreCase(other, name); };
    const auto found = std::ranges::find_if(parquet_schemas_, [&](const ParquetSchema& schema) {
      return std::ranges::any_of(schema.wide_decimal_columns, is_column);
    });
    return found == parquet_schemas_.end() ? nullptr : &*found;
  }

  std::string ParquetValue(const TextColumn& column) const {
    const auto renamed = names_in_files_.find(column.name);
    const std::string& name = renamed == names_in_files_.end() ? column.name : renamed->second;
    const types::Type from = ParquetTypeOf(column);
    if (const ParquetSchema* const wide = FindWideDecimals(name); wide != nullptr && column.type.oid != types::oid::kFloat8) {
      return UnreadableColumn(column.type, sqlstate::kNotSupported,
                              PathOfDfsUrl(wide->url) + " has decimals of more than 38 digits in the column \"" + name + "\"",
                              "Write them as strings, or declare the column as double precision to read them approximately.");
    }
    if (const auto conflict = FindTypeConflict(parquet_schemas_, name, from, column.type, is_scanned_as_table_)) {
      return UnreadableColumn(column.type, sqlstate::kDatatypeMismatch, *conflict,
                              "Read the two kinds of files separately, for example with a COPY for each.");
    }
    if (!is_declared()) return text::QuoteSqlName(column.name);
    const ParquetConversion rules{.is_int96 = HasInt96Column(parquet_schemas_, name), .may_drop_fields = !query_.is_load};
    if (auto converted = ConvertParquetValue(text::QuoteSqlName(column.name), from, column.type, rules))
      return std::move(*converted);
    return UnreadableColumn(column.type, sqlstate::kDatatypeMismatch,
                            query_.path + ": the column \"" + name + "\" of the type " + types::DisplayName(from, true) +
                                " cannot be read as " + types::DisplayName(column.type, true),
                            "Declare the column with the file's type, and convert it in the query.");
  }

  Status List() {
    // With the rights of a view's owner, a link could lead anywhere.
    const bool follow_symlinks = query_.source == kDfsUrl;
    if (!query_.listed.empty()) {
      files_ = query_.listed;
    } else if (files::IsHiveTable(query_.options)) {
      const auto columns = options_.partition_columns.value_or(std::vector<std::string>());
      TUSK_ASSIGN(files_, files::ListHiveTable(fs_, query_.path, query_.options, columns, follow_symlinks));
    } else {
      TUSK_ASSIGN(files_, files::ListDataFiles(fs_, query_.path, follow_symlinks));
    }
    if (query_.is_followed) {
      const auto is_unfinished = [](const auto& file) { return file.status.under_construction; };
      std::ranges::copy_if(files_, std::back_inserter(unfinished_), is_unfinished);
      std::erase_if(files_, is_unfinished);
    }
    if (!files_.empty() || query_.is_followed) return OkStatus();
    const auto status = fs_.Stat(query_.path);
    if (IsReadFailure(status.status())) return status.status();
    const bool may_be_empty = is_declared() && !query_.is_load && query_.format != FileFormat::kUnknown &&
                              (options_.lenient || options_.partition_columns || status.ok());
    if (may_be_empty) return OkStatus();
    return Refuse(sqlstate::kUndefinedFile,
                  status.ok() ? "the directory " + query_.path + " has no files" : "there is no file " + query_.path,
                  status.ok() ? "To read its subdirectories, add /** to the path." : "");
  }

  // Finds the columns whose values the paths have.
  Status FindPathColumns() {
    std::vector<std::string> keys = options_.partition_columns.value_or(std::vector<std::string>());
    if (!options_.partition_columns && !files_.empty()) {
      for (const auto& [key, value] : files_[0].partition) keys.push_back(key);
    }
    for (const std::string& key : keys) {
      const auto lacking =
          std::ranges::find_if(files_, [&key](const auto& file) { return FindPartitionValue(file, key) == nullptr; });
      const auto declared =
          std::ranges::find_if(query_.columns, [&key](const TextColumn& c) { return text::EqualsIgnoreCase(c.name, key); });
      if (options_.partition_columns && lacking != files_.end())
        return Refuse(sqlstate::kBadCopyFormat,
                      lacking->status.path + " is not in a directory of the partition column \"" + key + "\"");
      if (options_.partition_columns && is_declared() && declared == query_.columns.end())
        return Refuse(sqlstate::kUndefinedColumn, "the partition column \"" + key + "\" is not declared");
      if (lacking != files_.end() || (is_declared() && declared == query_.columns.end())) continue;
      path_columns_.push_back(is_declared() ? *declared : TextColumn{key, InferPartitionType(key)});
    }
    if (options_.filename && (!is_declared() || HasColumnNamed(query_.columns, kFileNameColumn)))
      path_columns_.push_back({kFileNameColumn, types::Type{types::oid::kText}});
    return OkStatus();
  }

  // A partition value gets a type only if that type writes it in the same way, so 01 and 1.50 stay text.
  types::Type InferPartitionType(const std::string& key) const {
    files::Shape shape{.kind = files::Shape::Kind::kScalar};
    for (const files::ListedFile& file : files_) {
      const std::string value = FindPartitionValue(file, key)->value_or("");
      const text::ValueType type = text::TypeOfValue(value, {}).type;
      const bool is_integer = type == text::ValueType::kInteger && std::to_string(std::atoll(value.c_str())) == value;
      const bool is_date = type == text::ValueType::kDate && value.size() == 10 && value[4] == '-' && value[7] == '-';
      if (FindPartitionValue(file, key)->has_value())
        shape.scalar.Add({is_integer || is_date ? type : text::ValueType::kText, true});
    }
    return types::FromEngineType(options_.all_text ? "VARCHAR" : shape.EngineType());
  }

  Status Describe() {
    const bool needs_all_names = !is_declared() || query_.is_load;
    TUSK_ASSIGN(found_, files::DescribeFiles(fs_, files_, query_.format, query_.options, engine::DeclaredColumnsOf(stored_),
                                             needs_all_names ? kInferenceBytes : 0));
    for (const SqlError& notice : found_.notices) engine_.AddNotice(notice);
    if (found_.format == FileFormat::kUnknown) found_.format = FileFormat::kCsv;
    TUSK_TRY(files::ParseFileOptions(found_.format, query_.options).status());
    std::erase_if(files_, [this](const auto& file) { return found_.format == FileFormat::kParquet && file.status.length == 0; });
    // If the partition columns are declared, a query opens only the files of the partitions that it needs.
    if (files::IsTypedFormat(found_.format)) return DescribeTypedFiles(needs_all_names || !options_.partition_columns);
    if (found_.format != FileFormat::kParquet || files_.empty() || (options_.partition_columns && !needs_all_names))
      return OkStatus();
    TUSK_ASSIGN(const auto rows, engine_.RunOnOwnConnection("SELECT * FROM " + ReadParquet(false) + " LIMIT 0", {}));
    found_.has_names = true;
    for (const engine::Column& column : rows->columns()) {
      found_.row.parts.push_back({.name = column.name});
      parquet_columns_.push_back({column.name, types::FromEngineType(column.engine_type)});
    }
    std::vector<std::string> urls;
    for (const files::ListedFile& file : files_) urls.push_back(query_.source + file.status.path);
    TUSK_ASSIGN(parquet_schemas_, ReadParquetSchemas(engine_, urls, ReadsBinaryAsString()));
    return OkStatus();
  }

  Status DescribeTypedFiles(bool needs_names) {
    options_.format = found_.format;
    TUSK_TRY(engine::CompleteAvroOptions(fs_, files_, &options_));
    if (!needs_names) return OkStatus();
    TUSK_ASSIGN(typed_, engine::DescribeTypedColumns(fs_, files_, options_, /*needs_types=*/!is_declared()));
    found_.has_names = typed_.has_names;
    for (const TextColumn& column : typed_.columns) found_.row.parts.push_back({.name = column.name});
    return OkStatus();
  }

  Status ChooseTypedColumns(engine::TextTable* table) {
    if (!options_.avro_schema.empty()) table->options.emplace_back("avro_schema", options_.avro_schema);
    if (!options_.avro_defaults.empty()) table->options.emplace_back("avro_defaults", options_.avro_defaults);
    if (!is_declared()) {
      table->origin = engine::ColumnOrigin::kInferred;
      std::ranges::copy_if(typed_.columns, std::back_inserter(stored_),
                           [this](const TextColumn& column) { return !HasColumnNamed(path_columns_, column.name); });
    } else if (query_.is_load) {
      LeaveOutAbsentColumns();
    }
    if (query_.is_load || !found_.has_names || options_.lenient || options_.match == files::ColumnMatch::kByPosition)
      return OkStatus();
    // A misspelled column must not silently be NULL.
    for (const TextColumn& column : stored_) {
      if (!HasColumnNamed(typed_.columns, column.name))
        return Refuse(sqlstate::kUndefinedColumn, "the files in " + query_.path + " have no column \"" + column.name + "\"");
    }
    return OkStatus();
  }

  // A directory such as id=5 does not replace the values of a column that the files have themselves.
  Status PreferStoredColumns() {
    if (options_.partition_columns || path_columns_.empty()) return OkStatus();
    const bool has_all_fields = is_declared() && found_.format == FileFormat::kCsv &&
                                found_.row.parts.size() == query_.columns.size() && !found_.has_names;
    std::erase_if(path_columns_,
                  [&](const TextColumn& column) { return has_all_fields || HasColumnNamed(found_.row.parts, column.name); });
    stored_ = query_.columns;
    std::erase_if(stored_, [this](const TextColumn& column) { return HasColumnNamed(path_columns_, column.name); });
    return OkStatus();
  }

  std::string MarkFiles(tables::Metadata metadata, bool has_ranges) const {
    auto snapshot = std::make_shared<tables::Snapshot>();
    snapshot->metadata = std::move(metadata);
    for (const files::ListedFile& listed : files_) {
      tables::DataFile& file = snapshot->files.emplace_back();
      file.path = listed.status.path;
      file.size = listed.status.length;
      file.modified_ms = listed.status.modified_ms;
      if (has_ranges) engine::SetRange({.inode = listed.status.inode.value()}, &file);
      for (const TextColumn& column : path_columns_) {
        const auto* const value = FindPartitionValue(listed, column.name);
        file.partition[column.name] = value != nullptr ? *value : std::string(kDfsUrl) + file.path;
      }
    }
    // A stream must know of these files, but none of their bytes can be read yet.
    for (const files::ListedFile& listed : unfinished_) {
      tables::DataFile& file = snapshot->files.emplace_back();
      file.path = listed.status.path;
      engine::SetRange({.inode = listed.status.inode.value(), .end = 0}, &file);
    }
    return mark_({std::move(snapshot), query_.path, false, query_.source});
  }

  Status InferSequenceColumns() {
    if (stored_.size() > 2) return Refuse(sqlstate::kInvalidTableDefinition, "a SequenceFile has two columns, key and value");
    if (is_declared()) return OkStatus();
    auto first = std::ranges::find_if(files_, [](const auto& file) { return file.status.length > 0; });
    // A listing does not count the last block of an open file.
    if (first == files_.end())
      first = std::ranges::find_if(files_, [](const auto& file) { return file.status.under_construction; });
    if (first == files_.end()) return OkStatus();
    TUSK_ASSIGN(const files::RecordTypes record, files::TypesOfRecords(fs_, first->status.path));
    stored_ = {{"key", types::FromEngineType(record.key)}, {"value", types::FromEngineType(record.value)}};
    return OkStatus();
  }

  Result<std::string> TextRows() {
    engine::TextTable table{found_.format, query_.options,
                            query_.is_load || files::HasStrictFields(query_.options) ? engine::ColumnOrigin::kLoadedTable
                                                                                     : engine::ColumnOrigin::kExternalTable};
    if (found_.format == FileFormat::kSequence) {
      TUSK_TRY(InferSequenceColumns());
    } else if (files::IsTypedFormat(found_.format)) {
      TUSK_TRY(ChooseTypedColumns(&table));
    } else if (found_.format == FileFormat::kLines && stored_.size() > 1) {
      return Refuse(sqlstate::kInvalidTableDefinition, "the format text has one column, which holds the line",
                    "For delimited fields, use format = csv.");
    } else if (!is_declared()) {
      table.origin = engine::ColumnOrigin::kInferred;
      for (const files::Shape& column : found_.row.parts) {
        if (column.name.empty())
          return Refuse(sqlstate::kBadCopyFormat, query_.path + " has an empty key", "Declare the columns in an external table.");
        if (!HasColumnNamed(path_columns_, column.name))
          stored_.push_back({column.name, types::FromEngineType(column.EngineType())});
      }
    } else if (query_.is_load) {
      LeaveOutAbsentColumns();
    }
    if (stored_.empty() && !is_declared())
      return Refuse(sqlstate::kBadCopyFormat, "cannot infer columns from " + query_.path + ", which has no rows",
                    "Declare the columns in an external table.");
    if (is_declared()) files::RenumberStrictColumns(query_.columns, stored_, &table.options);
    table.columns = stored_;
    for (const TextColumn& column : path_columns_) table.partition_columns.push_back(column.name);
    return MarkFiles(engine::ToMetadata(table), /*has_ranges=*/true);
  }

  // If a name in the files is no column, fields are matched by position or the scan fails, and all columns stay.
  void LeaveOutAbsentColumns() {
    const auto is_column = [this](const files::Shape& field) { return HasColumnNamed(query_.columns, field.name); };
    if (!found_.has_names || found_.row.parts.empty() || options_.match == files::ColumnMatch::kByPosition ||
        !std::ranges::all_of(found_.row.parts, is_column))
      return;
    // A text scan gives NULL for an absent column itself, and rows beyond the samples may still have it.
    std::erase_if(stored_, [this](const TextColumn& column) {
      return (column.is_required || files::IsEngineFormat(found_.format)) && !HasColumnNamed(found_.row.parts, column.name);
    });
  }

  std::string ReadParquet(bool with_path_columns) const {
    std::string list;
    for (const files::ListedFile& file : files_)
      list += (list.empty() ? "" : ", ") + text::QuoteSqlString(query_.source + file.status.path);
    return "tusk_read_parquet([" + list + "], union_by_name = true, " +
           (ReadsBinaryAsString() ? "binary_as_string = true, " : "") +
           (with_path_columns ? std::string("hive_partitioning = true, hive_types_autocast = false, filename = ") +
                                    (options_.filename ? "true" : "false")
                              : "hive_partitioning = false") +
           ")";
  }

  // A load matches by position only if no name contradicts that, as with CSV.
  Result<std::string> LoadedParquetRows() {
    LeaveOutAbsentColumns();
    const auto unknown =
        std::ranges::find_if(parquet_columns_, [this](const TextColumn& c) { return !HasColumnNamed(query_.columns, c.name); });
    const std::string rows = ReadParquet(!path_columns_.empty());
    if (unknown == parquet_columns_.end()) return rows;
    std::string names;
    bool is_aligned = stored_.size() == parquet_columns_.size();
    for (size_t i = 0; is_aligned && i < stored_.size(); ++i) {
      const std::string& name = parquet_columns_[i].name;
      is_aligned = text::EqualsIgnoreCase(name, stored_[i].name) || !HasColumnNamed(query_.columns, name);
      names += (i == 0 ? "" : ", ") + text::QuoteSqlName(stored_[i].name);
    }
    for (size_t i = 0; is_aligned && i < stored_.size(); ++i)
      names_in_files_[stored_[i].name] = std::exchange(parquet_columns_[i].name, stored_[i].name);
    if (is_aligned) return rows + " AS renamed(" + names + ")";
    return Refuse(sqlstate::kBadCopyFormat, query_.path + ": there is no column for \"" + unknown->name + "\"",
                  "Add the column, or select the columns that you need with INSERT ... SELECT.");
  }

  // Partitioned files are read like those of a Delta table, which prunes partitions and divides them among tasks.
  Result<std::string> ParquetRows() {
    if (query_.is_load && !files_.empty()) return LoadedParquetRows();
    if (!is_declared()) {
      for (const TextColumn& column : parquet_columns_) {
        if (HasColumnNamed(path_columns_, column.name)) continue;
        // A table with inferred columns must not take wide decimals for doubles, as the engine does.
        stored_.push_back(
            {column.name, FindWideDecimals(column.name) != nullptr ? types::Type{types::oid::kNumeric} : column.type});
      }
    }
    // A misspelled column must not silently be NULL.
    for (const TextColumn& column : stored_) {
      if (found_.has_names && !options_.lenient && !HasColumnNamed(parquet_columns_, column.name))
        return Refuse(sqlstate::kUndefinedColumn, "the files in " + query_.path + " have no column \"" + column.name + "\"");
    }
    for (const TextColumn& field : parquet_columns_) {
      if (is_declared() && files::HasStrictFields(query_.options) && !HasColumnNamed(query_.columns, field.name))
        return Refuse(sqlstate::kBadCopyFormat, query_.path + ": there is no column for \"" + field.name + "\"",
                      "Add the column, or leave out strict_fields.");
    }
    const auto is_in_files = [this](const TextColumn& column) { return HasColumnNamed(parquet_columns_, column.name); };
    if (path_columns_.empty() && !files_.empty() && std::ranges::all_of(stored_, is_in_files)) return ReadParquet(false);
    tables::Metadata metadata;
    for (const TextColumn& column : stored_) {
      TUSK_ASSIGN(const engine::TypeFacts facts, engine_.Facts(types::EngineTypeOf(ParquetTypeOf(column))));
      const bool is_exact = !facts.delta.empty() && engine::EngineType(facts.delta) == facts.name;
      if (!is_exact && !files_.empty() && (facts.delta.empty() || !options_.partition_columns)) return ReadParquet(true);
      metadata.fields.push_back({column.name, facts.delta.empty() ? "string" : facts.delta});
    }
    for (const TextColumn& column : path_columns_) {
      metadata.fields.push_back({column.name, "string"});
      metadata.partition_columns.push_back(column.name);
    }
    metadata.configuration[engine::kPlainParquetKey] = ReadsBinaryAsString() ? "true" : "false";
    is_scanned_as_table_ = true;
    return MarkFiles(std::move(metadata), /*has_ranges=*/false);
  }

  engine::Engine& engine_;
  dfs::FileSystem& fs_;
  const FileQuery& query_;
  const MarkTable& mark_;
  files::FileOptions options_;
  std::vector<files::ListedFile> files_, unfinished_;
  files::FileColumns found_;
  engine::TypedColumns typed_;
  // The columns whose values are in the files, and those whose values are in their paths.
  std::vector<TextColumn> stored_, path_columns_;
  std::vector<TextColumn> parquet_columns_;
  std::vector<ParquetSchema> parquet_schemas_;
  // If a load matches Parquet's columns by position, this has their own names by the declared ones.
  std::map<std::string, std::string> names_in_files_;
  bool is_scanned_as_table_ = false;
};

}  // namespace

Result<std::string> PathOfLocation(const dfs::FileSystem& fs, std::string_view location) {
  const auto path = dfs::PathInCluster(dfs::ClusterNamesOf(fs), location);
  if (!path.ok()) return Refuse(sqlstate::kNotSupported, path.status().message());
  if (!path->starts_with('/'))
    return Refuse(sqlstate::kInvalidParameter, "'" + *path + "' is not an absolute path", "Write it like 'dfs:///path'.");
  return PathOfDfsUrl(*path);
}

std::string PathOfDfsUrl(std::string_view url) {
  url = dfs::SplitUri(url).path;
  while (url.starts_with("//")) url.remove_prefix(1);
  while (url.size() > 1 && url.ends_with('/')) url.remove_suffix(1);
  return url.empty() ? "/" : std::string(url);
}

void DeclareFileColumn(const std::string& name, const std::string& engine_type, const types::Type& type,
                       catalog::Definition* definition) {
  definition->columns.push_back({name, engine_type});
  const std::string type_text = types::TypeText(type);
  const bool has_modifier = type.modifier >= 0 || type.oid == types::oid::kBpchar;
  if (has_modifier && type_text != types::TypeText(types::FromEngineType(engine_type)))
    definition->options.emplace_back(std::string(files::kColumnTypePrefix) + name, type_text);
}

types::Type TypeOfDefinedColumn(const catalog::Definition& definition, const catalog::DefinedColumn& column) {
  const std::string key = std::string(files::kColumnTypePrefix) + column.name;
  for (const auto& [name, value] : definition.options) {
    std::optional<types::Type> type = name == key ? types::ParseTypeText(value) : std::nullopt;
    if (!type) continue;
    if (const int length = HiveLengthOf(definition.options, column.name); length > 0)
      type->modifier = types::LengthModifier(length);
    return *type;
  }
  return types::FromEngineType(column.type);
}

FileQuery FileQueryOf(const catalog::Definition& definition, const std::string& url) {
  FileQuery query{PathOfDfsUrl(url), url.substr(0, url.find('/', kDfsUrl.size())), files::FormatNamed(definition.format),
                  definition.options};
  for (const catalog::DefinedColumn& column : definition.columns) {
    query.columns.push_back({column.name, TypeOfDefinedColumn(definition, column)});
    // Hive also reads values that are too long.
    if (HiveLengthOf(definition.options, column.name) > 0) query.columns.back().type.modifier = -1;
  }
  return query;
}

Result<PlannedFileQuery> PlanFileQuery(engine::Engine& engine, dfs::FileSystem& fs, const FileQuery& query,
                                       const MarkTable& mark) {
  return FileQueryPlanner(engine, fs, query, mark).Plan();
}

}  // namespace tusk::sql::warehouse
