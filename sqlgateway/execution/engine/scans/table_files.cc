#include "sqlgateway/execution/engine/scans/table_files.h"

#include <algorithm>
#include <numeric>
#include <optional>
#include <utility>

#include <duckdb/common/type_visitor.hpp>
#include <duckdb/common/types/timestamp.hpp>
#include <duckdb/main/connection.hpp>
#include <duckdb/storage/statistics/node_statistics.hpp>
#include "sqlgateway/execution/engine/errors.h"
#include "sqlgateway/execution/engine/formats/file_values.h"
#include "sqlgateway/execution/engine/formats/parquet_calendar.h"
#include "sqlgateway/execution/engine/formats/parquet_columns.h"
#include "sqlgateway/execution/engine/pruning/file_pruning.h"
#include "sqlgateway/execution/engine/pruning/scaled_filters.h"
#include "sqlgateway/execution/engine/scans/deleted_rows.h"
#include "sqlgateway/execution/engine/scans/dfs_files.h"
#include "sqlgateway/execution/engine/scans/file_index.h"
#include "sqlgateway/execution/engine/scans/file_scan.h"
#include "sqlgateway/execution/engine/types.h"
#include "sqlgateway/storage/tables/added_columns.h"
#include "sqlgateway/storage/tables/path_text.h"
#include "sqlgateway/storage/tables/row_count.h"

namespace tusk::sql::engine {
namespace {

using duckdb::ClientContext;
using duckdb::Expression;
using duckdb::Identifier;
using duckdb::idx_t;
using duckdb::LogicalType;
using duckdb::MultiFileColumnDefinition;
using duckdb::MultiFileList;
using duckdb::MultiFileOptions;
using duckdb::OpenFileInfo;
using duckdb::Value;

struct TableScanInfo final : duckdb::TableFunctionInfo {
  explicit TableScanInfo(TableByNumber by_number) : find(std::move(by_number)) {}
  const TableByNumber find;
  FileIndexes indexes;
  duckdb::table_function_bind_t bind_parquet = nullptr;
};

class TableFiles final : public MultiFileList {
 public:
  using Choice = std::shared_ptr<const std::vector<uint32_t>>;  // indexes in the snapshot's files; null: all
  TableFiles(TableData table, std::shared_ptr<const FileIndex> index, Choice chosen = nullptr)
      : table_(std::move(table)), index_(std::move(index)), chosen_(std::move(chosen)) {}

  const tables::Snapshot& snapshot() const { return *table_.snapshot; }
  const std::string& folder() const { return table_.folder; }
  const FileIndex& index() const { return *index_; }
  size_t size() const { return chosen_ ? chosen_->size() : snapshot().files.size(); }
  uint32_t place(idx_t i) const { return chosen_ ? (*chosen_)[i] : static_cast<uint32_t>(i); }

  duckdb::FileExpandResult GetExpandResult() const override {
    return size() == 0   ? duckdb::FileExpandResult::NO_FILES
           : size() == 1 ? duckdb::FileExpandResult::SINGLE_FILE
                         : duckdb::FileExpandResult::MULTIPLE_FILES;
  }
  idx_t GetTotalFileCount() const override { return size(); }
  duckdb::unique_ptr<MultiFileList> Copy() const override { return duckdb::make_uniq<TableFiles>(table_, index_, chosen_); }
  duckdb::unique_ptr<duckdb::NodeStatistics> GetCardinality(ClientContext&) const override {
    idx_t rows = chosen_ ? 0 : index_->rows();
    if (chosen_) {
      for (const uint32_t i : *chosen_) rows += tables::RowsOf(snapshot().files[i]);
    }
    return duckdb::make_uniq<duckdb::NodeStatistics>(rows);
  }

  // The planner asks for this list several times, and uses none of it.
  duckdb::vector<OpenFileInfo> GetDisplayFileList(duckdb::optional_idx max_files) const override {
    return MultiFileList::GetDisplayFileList(max_files.IsValid() ? max_files : duckdb::optional_idx(1));
  }

  ScanFiles ToScanFiles() const {
    if (chosen_) return {table_, index_, *chosen_};
    FilePlaces all(size());
    std::iota(all.begin(), all.end(), 0u);
    return {table_, index_, std::move(all)};
  }

  // Returns the files that `prune` leaves to a scan of these columns, or null if those are all.
  duckdb::unique_ptr<MultiFileList> Pruned(const duckdb::vector<duckdb::column_t>& columns,
                                           const std::function<void(ScanFiles*)>& prune) const {
    // Late materialization joins two scans on the positions of their files, so both must keep the same list.
    if (std::ranges::count(columns, duckdb::MultiFileReader::COLUMN_IDENTIFIER_FILE_INDEX) > 0) return nullptr;
    ScanFiles left = ToScanFiles();
    prune(&left);
    if (left.places.size() == size()) return nullptr;
    return duckdb::make_uniq<TableFiles>(table_, index_, std::make_shared<const FilePlaces>(std::move(left.places)));
  }

 protected:
  OpenFileInfo GetFile(idx_t i) const override {
    if (i >= size()) return OpenFileInfo("");
    const tables::DataFile& data = snapshot().files[place(i)];
    OpenFileInfo info(table_.source + tables::AbsolutePath(table_.folder, data.path));
    info.extended_info = duckdb::make_shared_ptr<duckdb::ExtendedOpenFileInfo>();
    info.extended_info->options["file_size"] = Value::UBIGINT(data.size);
    info.extended_info->options["last_modified"] = Value::TIMESTAMP(duckdb::Timestamp::FromEpochMs(data.modified_ms));
    info.extended_info->options["tusk_index"] = Value::UBIGINT(place(i));
    return info;
  }

 private:
  const TableData table_;
  const std::shared_ptr<const FileIndex> index_;
  const Choice chosen_;
};

class TableReader final : public duckdb::MultiFileReader {
 public:
  explicit TableReader(duckdb::shared_ptr<duckdb::TableFunctionInfo> info, TableData table = {})
      : info_(std::move(info)), table_(std::move(table)) {}
  duckdb::unique_ptr<MultiFileReader> Copy() const override { return duckdb::make_uniq<TableReader>(info_, table_); }

  duckdb::shared_ptr<MultiFileList> CreateFileList(ClientContext&, const duckdb::vector<duckdb::string>& paths,
                                                   const duckdb::FileGlobInput&) override {
    auto& info = info_->Cast<TableScanInfo>();
    table_ = info.find(std::strtoull(paths.at(0).c_str(), nullptr, 10));
    return duckdb::make_shared_ptr<TableFiles>(table_, info.indexes.Of(table_.snapshot));
  }

  bool Bind(MultiFileOptions& options, MultiFileList&, duckdb::vector<LogicalType>& types, duckdb::vector<Identifier>& names,
            duckdb::MultiFileReaderBindData& bind) override {
    for (const tables::Field& field : table_.snapshot->metadata.fields) {
      const LogicalType type = FromDelta(field.type);
      if (type.id() == duckdb::LogicalTypeId::INVALID) {
        Raise(Refuse(sqlstate::kNotSupported, "column \"" + field.name + "\" of the table in " + table_.folder +
                                                  " has the type " + field.type + ", which cannot be read"));
      }
      names.emplace_back(field.name);
      types.push_back(type);
      bind.schema.push_back(DefinitionOfColumn(field, type));
    }
    bind.mapping = duckdb::MultiFileColumnMappingMode::BY_NAME;
    options.auto_detect_hive_partitioning = false;
    options.hive_partitioning = false;
    if (table_.row_places) {
      options.filename = true;
      options.filename_column = tables::PlaceColumnsOf(table_.snapshot->metadata).file;
      options.file_row_number = true;
    }
    return true;
  }

  // DuckDB has a fixed name for the row number, and refuses a column of that name. So it is not shown the names of the table.
  void BindOptions(MultiFileOptions& options, MultiFileList& files, duckdb::vector<LogicalType>& types,
                   duckdb::vector<Identifier>& names, duckdb::MultiFileReaderBindData& bind) override {
    if (!table_.row_places) return MultiFileReader::BindOptions(options, files, types, names, bind);
    duckdb::vector<Identifier> unnamed(names.size());
    MultiFileReader::BindOptions(options, files, types, unnamed, bind);
    names.insert(names.end(), unnamed.begin() + static_cast<std::ptrdiff_t>(names.size()), unnamed.end());
    names[bind.file_row_number_idx.GetIndex()] = Identifier(tables::PlaceColumnsOf(table_.snapshot->metadata).row);
  }

  void FinalizeBind(duckdb::MultiFileReaderData& reader, const MultiFileOptions& options,
                    const duckdb::MultiFileReaderBindData& bind, const duckdb::vector<MultiFileColumnDefinition>& columns,
                    const duckdb::vector<duckdb::ColumnIndex>& column_ids, ClientContext& context,
                    duckdb::optional_ptr<duckdb::MultiFileReaderGlobalState> state) override {
    MultiFileReader::FinalizeBind(reader, options, bind, columns, column_ids, context, state);
    const OpenFileInfo& opened = reader.reader->file;
    const auto& metadata = table_.snapshot->metadata;
    const auto& file = table_.snapshot->files[opened.extended_info->options.at("tusk_index").GetValue<uint64_t>()];
    reader.reader->deletion_filter = ReadDeletionFilter(context, table_.source, table_.folder, file);
    for (idx_t i = 0; i < column_ids.size(); ++i) {
      const idx_t id = column_ids[i].GetPrimaryIndex();
      if (duckdb::IsVirtualColumn(id) || id >= metadata.fields.size()) continue;
      const tables::Field& field = metadata.fields[id];
      if (!IsPartitionColumn(metadata, field.name)) continue;
      reader.constant_map.Add(duckdb::MultiFileGlobalIndex(i), PartitionValue(file, field, columns[id].type));
    }
  }

  using MultiFileReader::CreateMapping;
  duckdb::ReaderInitializeType CreateMapping(ClientContext& context, duckdb::MultiFileReaderData& reader,
                                             const ColumnDefinitions& columns,
                                             const duckdb::vector<duckdb::ColumnIndex>& column_ids,
                                             duckdb::optional_ptr<duckdb::TableFilterSet> filters, MultiFileList& list,
                                             const duckdb::MultiFileReaderBindData& bind,
                                             const duckdb::virtual_column_map_t& virtual_columns,
                                             duckdb::MultiFileColumnMappingMode mode) override {
    const FileMatch match = MatchFileColumns(table_.snapshot->metadata, columns, *reader.reader);
    for (const duckdb::ColumnIndex& column : column_ids) {
      const idx_t id = column.GetPrimaryIndex();
      if (id < table_.snapshot->metadata.fields.size() &&
          (match.columns[id].type.IsTemporal() || match.columns[id].type.IsNested()))
        RefuseJulianDates(context, *reader.reader, match.columns[id].GetIdentifierName());
    }
    // A cast keeps the time zone of the connection that binds it.
    std::optional<duckdb::Connection> in_utc;
    if (match.converts_timestamps) {
      in_utc.emplace(*context.db).Query("SET TimeZone = 'UTC'")->ThrowIfError();
      in_utc->BeginTransaction();
    }
    return MultiFileReader::CreateMapping(in_utc ? *in_utc->context : context, reader, match.columns, column_ids, filters, list,
                                          bind, virtual_columns, mode);
  }

  // Files in which no row can match are left out, before anybody asks the DFS for them.
  duckdb::unique_ptr<MultiFileList> ComplexFilterPushdown(ClientContext& context, MultiFileList& list, const MultiFileOptions&,
                                                          duckdb::MultiFilePushdownInfo& info,
                                                          duckdb::vector<duckdb::unique_ptr<Expression>>& filters) override {
    if (filters.empty()) return nullptr;
    for (auto& filter : filters) CompareStoredDecimals(filter);
    return list.Cast<TableFiles>().Pruned(info.column_ids, [&](ScanFiles* left) {
      PruneFiles(context, ScanColumns{info.table_index, info.column_ids}, filters, left);
    });
  }
  duckdb::unique_ptr<MultiFileList> DynamicFilterPushdown(const MultiFileList& list,
                                                          duckdb::MultiFileDynamicPushdownInfo& info) override {
    return list.Cast<TableFiles>().Pruned(
        info.column_ids, [&](ScanFiles* left) { PruneFiles(info.context, info.column_ids, info.filters, left); });
  }

 private:
  const duckdb::shared_ptr<duckdb::TableFunctionInfo> info_;
  TableData table_;
};

duckdb::unique_ptr<duckdb::MultiFileReader> MakeReader(const duckdb::BoundTableFunction& function) {
  return duckdb::make_uniq<TableReader>(function.function_info);
}

// Other writers leave NaN out of the bounds of a row group, so that it must not be skipped by its largest value.
duckdb::unique_ptr<duckdb::FunctionData> BindTableScan(ClientContext& context, duckdb::TableFunctionBindInput& input,
                                                       duckdb::vector<LogicalType>& types, duckdb::vector<Identifier>& names) {
  // The option is not kept, because a job finds the scan in its plan by its text.
  const duckdb::named_argument_map_t given = input.named_parameters;
  input.named_parameters[Identifier("can_have_nan")] = Value::BOOLEAN(true);
  const auto& info = input.info->Cast<TableScanInfo>();
  const TableData table = info.find(std::strtoull(input.inputs.at(0).ToString().c_str(), nullptr, 10));
  const tables::Metadata& metadata = table.snapshot->metadata;
  if (const auto plain = metadata.configuration.find(kPlainParquetKey);
      metadata.id.empty() && plain != metadata.configuration.end())
    input.named_parameters[Identifier("binary_as_string")] = Value::BOOLEAN(plain->second == "true");
  auto bound = info.bind_parquet(context, input, types, names);
  input.named_parameters = given;
  return bound;
}

// A field that is read by itself would be converted in the session's time zone, see CreateMapping.
bool CanReadFieldAlone(const duckdb::FunctionData& bound, const duckdb::LogicalIndex& column) {
  const LogicalType& type = bound.Cast<duckdb::MultiFileBindData>().columns[column.index].type;
  return type.id() == duckdb::LogicalTypeId::STRUCT &&
         !duckdb::TypeVisitor::Contains(type, duckdb::LogicalTypeId::TIMESTAMP_TZ) &&
         !duckdb::TypeVisitor::Contains(type, duckdb::LogicalTypeId::TIMESTAMP);
}

duckdb::unique_ptr<duckdb::BaseStatistics> StatisticsOfScan(ClientContext&, duckdb::TableFunctionGetStatisticsInput& input) {
  const duckdb::ColumnIndex& column = input.column_index;
  const auto* const files = dynamic_cast<const TableFiles*>(input.bind_data->Cast<duckdb::MultiFileBindData>().file_list.get());
  if (files == nullptr || column.IsVirtualColumn() || column.HasChildren()) return nullptr;
  return files->index().StatisticsOf(files->snapshot(), column.GetPrimaryIndex());
}

duckdb::InsertionOrderPreservingMap<duckdb::string> DescribeScan(duckdb::TableFunctionToStringInput& input) {
  duckdb::InsertionOrderPreservingMap<duckdb::string> details;
  const auto* const files = dynamic_cast<const TableFiles*>(input.bind_data->Cast<duckdb::MultiFileBindData>().file_list.get());
  if (files == nullptr) return details;
  details["Location"] = files->folder();
  const size_t all = files->snapshot().files.size();
  if (files->size() < all) details["Files"] = std::to_string(files->size()) + " of " + std::to_string(all);
  return details;
}

}  // namespace

std::optional<ScanFiles> FilesOfScan(const duckdb::LogicalOperator& op) {
  if (op.type != duckdb::LogicalOperatorType::LOGICAL_GET) return std::nullopt;
  const auto& get = op.Cast<duckdb::LogicalGet>();
  if (get.function.GetName() == "tusk_scan")
    return dynamic_cast<const TableFiles&>(*get.bind_data->Cast<duckdb::MultiFileBindData>().file_list).ToScanFiles();
  const auto* const bind = dynamic_cast<const FileScanBind*>(get.bind_data.get());
  if (bind == nullptr) return std::nullopt;
  const tables::Snapshot& snapshot = *bind->table.snapshot;
  FilePlaces places;
  for (const tables::DataFile* file : bind->files) places.push_back(static_cast<uint32_t>(file - snapshot.files.data()));
  return ScanFiles{bind->table, std::make_shared<const FileIndex>(snapshot), std::move(places)};
}

duckdb::TableFunctionSet MakeTableScan(const duckdb::TableFunctionSet& scan, TableByNumber find, bool with_statistics) {
  duckdb::TableFunctionSet set = scan;
  set.SetName(Identifier("tusk_scan"));
  const auto info = duckdb::make_shared_ptr<TableScanInfo>(std::move(find));
  set.ApplyToFunctions([&](duckdb::TableFunction& function) {
    function.SetName(Identifier("tusk_scan"));
    function.get_multi_file_reader = MakeReader;
    function.function_info = info;
    info->bind_parquet = std::exchange(function.bind, BindTableScan);
    function.supports_pushdown_extract = CanReadFieldAlone;
    // What DuckDB would learn from the first file does not hold for the table.
    function.statistics = nullptr;
    function.statistics_extended = with_statistics ? StatisticsOfScan : nullptr;
    function.get_partition_stats = nullptr;
    function.to_string = DescribeScan;
    function.serialize = nullptr;
    function.deserialize = nullptr;
  });
  return set;
}

}  // namespace tusk::sql::engine
