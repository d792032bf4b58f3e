#include "sqlgateway/server/worker/operations/convert_files.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/execution/warehouse/files/adopted_files.h"
#include "sqlgateway/execution/warehouse/files/file_tables.h"
#include "sqlgateway/execution/warehouse/files/parquet_footers.h"
#include "sqlgateway/execution/warehouse/names/analysis.h"
#include "sqlgateway/server/worker/run_query.h"
#include "sqlgateway/server/worker/table_parts.h"
#include "sqlgateway/storage/rowlog/dead_letters.h"
#include "sqlgateway/storage/tables/keys.h"

namespace tusk::sql::worker {
namespace {

constexpr std::string_view kFileInUse = "55006";

bool IsOptionOfNewTable(const std::string& name) {
  return name.starts_with("delta.") || name == "autovacuum_enabled" || name == tables::kEnforceKeysOption ||
         name == rowlog::kDeadLettersOption || name == rowlog::kRateOption;
}

class FileConversion {
 public:
  FileConversion(Work& work, const dialect::CreateTable& create) : work_(work), create_(create), table_(create) {}

  Result<Outcome> Run() {
    TUSK_TRY(ReadOptions());
    TUSK_ASSIGN(const std::string schema, work_.names.SchemaForNew(create_.name, create_.temporary));
    TUSK_ASSIGN(const auto existing, work_.names.Find({schema, create_.name.name}));
    if (existing) return CreateRelation(work_, table_, false);
    TUSK_TRY(CheckSource());
    TUSK_TRY(PlanRows());
    TUSK_TRY(ChoosePartitionColumns());

    const bool has_other_place = schema == catalog::kTemporary || !location_.empty();
    const bool is_in_place = in_place_.value_or(rows_.format == files::FileFormat::kParquet && !has_other_place);
    if (is_in_place && has_other_place) return warehouse::RefuseInPlace("the table is temporary, or has a location of its own");
    TUSK_TRY(is_in_place ? CheckInPlace() : CheckLocation());
    if (is_in_place) location_ = query_.path;
    if (!location_.empty()) table_.options.emplace_back("location", location_);
    TUSK_TRY(CreateRelation(work_, table_, /*ignores_files=*/true).status());

    TUSK_ASSIGN(const warehouse::Target target, warehouse::OpenTarget(work_, {schema, create_.name.name}));
    TUSK_ASSIGN(warehouse::Written written,
                is_in_place ? warehouse::AdoptParquetFiles(work_, target, rows_.files) : CopyRows(target));
    work_.Notice((is_in_place ? "converted " : "copied ") + std::to_string(written.rows) +
                 (written.rows == 1 ? " row of " : " rows of ") + query_.path + (is_in_place ? " in place" : ""));
    warehouse::AddChange(work_, target, std::move(written), {}, is_in_place ? "CONVERT" : "CREATE TABLE AS SELECT");
    return Outcome{"CREATE TABLE"};
  }

 private:
  // Each option describes either the files or the new table.
  Status ReadOptions() {
    if (create_.source || !create_.like.empty() || create_.partition_of || create_.is_partitioned_by_range)
      return Refuse(sqlstate::kNotSupported, "convert_from cannot be combined with AS, LIKE, PARTITION OF or RANGE");
    table_.options.clear();
    for (const auto& [name, value] : create_.options) {
      if (name == kConvertFromOption || name == "location") {
        TUSK_ASSIGN(const std::string given, warehouse::PathOfLocation(work_.catalog.files(), value));
        TUSK_ASSIGN(std::string path, dfs::NormalizePath(given));
        (name == "location" ? location_ : query_.path) = std::move(path);
      } else if (name == "in_place") {
        TUSK_ASSIGN(in_place_, files::ParseBooleanOption(name, value));
      } else if (name == "format") {
        if (value == "xlsx") query_.options.emplace_back("workbook", "true");
        query_.format = files::FormatNamed(value == "tsv" || value == "xlsx" ? "csv"
                                           : value == "sequencefile"         ? "sequence"
                                                                             : value);
        if (query_.format == files::FileFormat::kUnknown) {
          return Refuse(
              sqlstate::kUndefinedObject, "there is no file format \"" + value + "\"",
              "With convert_from, the format is that of the files: parquet, avro, orc, csv, json, text or sequencefile.");
        }
      } else {
        (IsOptionOfNewTable(name) ? table_.options : query_.options).emplace_back(name, value);
      }
    }
    return OkStatus();
  }

  Status CheckSource() {
    const auto status = work_.catalog.files().Stat(query_.path);
    if (status.status().code() == Code::kNotFound || (status.ok() && !status->is_directory) || query_.path == "/")
      return Refuse(sqlstate::kUndefinedFile, "convert_from must name a directory of files, and " + query_.path + " is none");
    TUSK_TRY(status.status());
    TUSK_ASSIGN(const bool has_log, work_.catalog.files().Exists(query_.path + "/_delta_log"));
    if (!has_log) return OkStatus();
    return Refuse(sqlstate::kWrongObjectType, query_.path + " is already a Delta table",
                  "To give it a name, use location instead of convert_from.");
  }

  Status Plan() {
    const warehouse::MarkTable mark = [this](engine::TableData data) { return work_.names.Mark(std::move(data)); };
    TUSK_ASSIGN(rows_, warehouse::PlanFileQuery(work_.engine, work_.catalog.files(), query_, mark));
    return OkStatus();
  }

  // Declared columns are filled as by COPY, which refuses to lose a field of the files.
  Status PlanRows() {
    query_.is_load = !table_.columns.empty();
    if (!query_.is_load) TUSK_TRY(InferColumns());
    for (dialect::ColumnDefinition& column : table_.columns) {
      TUSK_ASSIGN(column, ResolveColumn(work_, column));
      types::Type type = types::BaseOf(column.resolved);
      type.user = nullptr;
      query_.columns.push_back({column.name, std::move(type), !column.default_text.empty() || column.numbers.has_value()});
    }
    TUSK_TRY(Plan());
    const auto open = std::ranges::find_if(rows_.files, [](const auto& file) { return file.status.under_construction; });
    if (open == rows_.files.end()) return OkStatus();
    return Refuse(kFileInUse, open->status.path + " is still being written",
                  "Stop the programs that write to the directory, and run the statement again.");
  }

  Result<std::vector<warehouse::ParquetSchema>> ReadSchemas() const {
    std::vector<std::string> urls;
    for (const files::ListedFile& file : rows_.files) {
      if (rows_.format == files::FileFormat::kParquet) urls.push_back(query_.source + file.status.path);
    }
    return warehouse::ReadParquetSchemas(work_.engine, urls);
  }

  Status InferColumns() {
    TUSK_TRY(Plan());
    TUSK_ASSIGN(const auto schemas, ReadSchemas());
    for (const engine::TextColumn& column : rows_.shown) {
      const bool is_instant = column.type.Is(types::oid::kTimestamp) && warehouse::HasInt96Column(schemas, column.name);
      TUSK_ASSIGN(table_.columns.emplace_back(),
                  analyzer::ColumnDefinitionOf(column.name, is_instant ? types::Type{types::oid::kTimestampTz} : column.type));
    }
    return OkStatus();
  }

  // The values in the names of the directories must not be lost.
  Status ChoosePartitionColumns() {
    for (const files::ListedFile& file : rows_.files) {
      for (const auto& [key, value] : files::PartitionValuesOf(file.status.path.substr(query_.path.size()))) {
        const auto has_key = [&wanted = key](const auto& column) { return text::EqualsIgnoreCase(column.name, wanted); };
        const auto column = std::ranges::find_if(table_.columns, has_key);
        if (column == table_.columns.end()) {
          return Refuse(sqlstate::kUndefinedColumn,
                        "the table has no column for the partition key \"" + key + "\" of " + file.status.path,
                        "Declare the column, and move every file into a directory with that key.");
        }
        if (std::ranges::count(keys_, column->name) == 0) keys_.push_back(column->name);
      }
    }
    // A key in the path above the directory is a column too, unless the declaration leaves it out.
    for (const std::string& name : rows_.path_columns) {
      if (name != "filename" && std::ranges::count(keys_, name) == 0) keys_.push_back(name);
    }
    for (const files::ListedFile& file : rows_.files) {
      for (const std::string& key : keys_) {
        if (std::ranges::none_of(file.partition, [&key](const auto& own) { return text::EqualsIgnoreCase(own.first, key); }))
          return Refuse(sqlstate::kBadCopyFormat,
                        file.status.path + " is not in a directory of the partition column \"" + key + "\"");
      }
    }
    if (table_.partition_by.empty()) table_.partition_by = keys_;
    return OkStatus();
  }

  Status CheckInPlace() const {
    if (rows_.format != files::FileFormat::kParquet) return warehouse::RefuseInPlace("the files are not Parquet");
    for (const auto& [name, value] : query_.options) {
      if (name != "partition_columns")
        return warehouse::RefuseInPlace("a Delta table cannot apply the option " + name + " to its files");
    }
    if (!std::ranges::is_permutation(table_.partition_by, keys_))
      return warehouse::RefuseInPlace("PARTITION BY differs from the directories of the files");
    const auto constrains = [](const dialect::ColumnDefinition& column) {
      return column.not_null || column.numbers || column.resolved.user != nullptr;
    };
    if (table_.checks.empty() && table_.keys.empty() && table_.foreign_keys.empty() &&
        std::ranges::none_of(table_.columns, constrains))
      return OkStatus();
    return warehouse::RefuseInPlace("the rows are not read, so no constraint, enum or domain can be checked",
                                    "Add it afterwards with ALTER TABLE");
  }

  // VACUUM would take files that are already in the location for leftovers of the new table.
  Status CheckLocation() const {
    if (location_.empty()) return OkStatus();
    const auto page = work_.catalog.files().ListFrom(location_, "", 1);
    if (page.status().code() != Code::kNotFound) TUSK_TRY(page.status());
    if ((!page.ok() || page->entries.empty()) && !location_.starts_with(query_.path + "/")) return OkStatus();
    return Refuse(sqlstate::kInvalidTableDefinition, "cannot copy the rows of " + query_.path + " to " + location_,
                  "Choose a new or empty directory outside of it.");
  }

  Result<warehouse::Written> CopyRows(const warehouse::Target& target) {
    const warehouse::LoadQuery load = warehouse::PlanLoad(work_, target, rows_.columns, "(" + rows_.sql + ")");
    // This tells the runner how large the files are.
    TUSK_TRY(work_.engine.Describe(rows_.sql).status());
    return warehouse::WriteRows(work_, target, load.select, warehouse::kLoadOptions, ClusterRunner(work_));
  }

  Work& work_;
  const dialect::CreateTable& create_;
  // The statement that creates the empty table.
  dialect::CreateTable table_;
  std::string location_;
  std::optional<bool> in_place_;
  warehouse::FileQuery query_;
  warehouse::PlannedFileQuery rows_;
  // The columns that name the directories.
  std::vector<std::string> keys_;
};

}  // namespace

Result<Outcome> ConvertFiles(Work& work, const dialect::CreateTable& create) { return FileConversion(work, create).Run(); }

}  // namespace tusk::sql::worker
