#include "sqlgateway/execution/engine/scans/file_scan.h"

#include <duckdb/main/client_context.hpp>
#include <duckdb/planner/operator/logical_get.hpp>

#include "sqlgateway/execution/engine/functions/scalar_functions.h"
#include "sqlgateway/execution/engine/pruning/file_pruning.h"
#include "sqlgateway/storage/tables/row_count.h"

namespace tusk::sql::engine {
namespace {

struct FileScanInfo final : duckdb::TableFunctionInfo {
  std::string name;
  std::shared_ptr<const FileSource> source;
  TableByNumber find;
};

duckdb::unique_ptr<duckdb::FunctionData> BindFileScan(duckdb::ClientContext& client, duckdb::TableFunctionBindInput& input,
                                                      duckdb::vector<duckdb::LogicalType>& types,
                                                      duckdb::vector<duckdb::Identifier>& names) {
  const auto& info = input.table_function.function_info->Cast<FileScanInfo>();
  auto bind = duckdb::make_uniq<FileScanBind>();
  bind->source = info.source;
  bind->table = info.find(std::strtoull(input.inputs.at(0).ToString().c_str(), nullptr, 10));
  const tables::Snapshot& snapshot = *bind->table.snapshot;
  if (ScanFunctionOf(bind->table) != info.name) Raise(sqlstate::kUndefinedFunction, "function " + info.name + " does not exist");
  TextScanSchema& schema = bind->schema;
  schema.table = TextTableOf(snapshot.metadata);
  schema.options = ValueOrRaise(files::ParseFileOptions(schema.table.format, schema.table.options));
  schema.declared = DeclaredColumnsOf(schema.table.columns);
  const CodecContext context(&client);
  for (const TextColumn& column : schema.table.columns) schema.types.push_back(ScanTypeOf(column.type, context));
  types.assign(schema.types.begin(), schema.types.end());
  types.resize(snapshot.metadata.fields.size(), duckdb::LogicalType::VARCHAR);
  for (const tables::Field& field : snapshot.metadata.fields) names.emplace_back(field.name);
  for (const tables::DataFile& file : snapshot.files) bind->files.push_back(&file);
  return bind;
}

// The filters stay in the plan.
void PruneFilePartitions(duckdb::ClientContext& client, duckdb::LogicalGet& get, duckdb::FunctionData* data,
                         duckdb::vector<duckdb::unique_ptr<duckdb::Expression>>& filters) {
  auto& bind = data->Cast<FileScanBind>();
  ScanFiles scanned = FilesOfScan(get).value();
  PruneFiles(client, ScanColumns::Of(get), filters, &scanned);
  bind.files.clear();
  for (const uint32_t place : scanned.places) bind.files.push_back(&bind.table.snapshot->files[place]);
}

}  // namespace

duckdb::TableFunction MakeFileScan(const std::string& name, duckdb::table_function_t scan,
                                   std::shared_ptr<const FileSource> source, TableByNumber find) {
  duckdb::TableFunction function(duckdb::Identifier(name), {duckdb::LogicalType::VARCHAR}, scan, BindFileScan);
  function.cardinality = [](duckdb::ClientContext&, const duckdb::FunctionData* data) {
    duckdb::idx_t rows = 1;
    for (const tables::DataFile* file : data->Cast<FileScanBind>().files) rows += tables::RowsOf(*file);
    return duckdb::make_uniq<duckdb::NodeStatistics>(rows);
  };
  function.to_string = [](duckdb::TableFunctionToStringInput& input) {
    duckdb::InsertionOrderPreservingMap<std::string> facts;
    const auto& bind = input.bind_data->Cast<FileScanBind>();
    facts["Location"] = bind.table.folder;
    facts["Files"] = std::to_string(bind.files.size()) + " of " + std::to_string(bind.table.snapshot->files.size());
    return facts;
  };
  function.pushdown_complex_filter = PruneFilePartitions;
  function.projection_pushdown = true;
  const auto info = duckdb::make_shared_ptr<FileScanInfo>();
  info->name = name;
  info->source = std::move(source);
  info->find = std::move(find);
  function.function_info = info;
  return function;
}

}  // namespace tusk::sql::engine
