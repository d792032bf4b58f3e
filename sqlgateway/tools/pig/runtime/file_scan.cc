#include "sqlgateway/tools/pig/runtime/file_scan.h"

#include <algorithm>
#include <atomic>
#include <utility>

#include <duckdb/execution/partition_info.hpp>
#include <duckdb/function/table_function.hpp>
#include <duckdb/main/extension/extension_loader.hpp>
#include "common/compress/format.h"
#include "mapreduce/io/line_reader.h"
#include "mapreduce/io/pinned_file.h"
#include "sqlgateway/execution/engine/formats/text_table.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"
#include "sqlgateway/execution/engine/types.h"
#include "sqlgateway/storage/tables/row_count.h"
#include "sqlgateway/tools/pig/runtime/vectors.h"

namespace tusk::sql::pig {
namespace {

constexpr char kScanSpecKey[] = "tusk.pig.scan", kFileLengthKey[] = "length", kFileNumberKey[] = "number", kFilePinKey[] = "pin";
constexpr uint64_t kThreadSplitBytes = 4 << 20, kMaxSearchedBytes = 256 << 20;

std::string EncodeScanSpec(const ScanSpec& spec) {
  ByteWriter out;
  PutStorage(spec.storage, spec.schema, out);
  out.Text(spec.header);
  out.Text(spec.uri);
  out.Text(spec.shown_as);
  for (const auto& [name, type] : spec.columns) {
    out.Text(name);
    out.Text(type);
  }
  return out.Take();
}

ScanSpec DecodeScanSpec(std::string_view bytes) {
  ByteReader in(bytes);
  ScanSpec spec;
  TakeStorage(in, &spec.storage, &spec.schema);
  spec.header = in.Text();
  spec.uri = in.Text();
  spec.shown_as = in.Text();
  while (in.ok() && in.left() > 0) spec.columns.push_back({std::string(in.Text()), std::string(in.Text())});
  return spec;
}

std::string EncodeFilePin(const mr::FilePin& pin) {
  ByteWriter out;
  mr::WritePin({}, pin, out);
  return out.Take();
}

mr::FilePin DecodeFilePin(std::string_view bytes) {
  ByteReader in(bytes);
  return mr::ReadPin({}, in);
}

struct PigScanInfo final : duckdb::TableFunctionInfo {
  explicit PigScanInfo(jobs::Database& its_database) : database(its_database) {}
  jobs::Database& database;
};

struct PigScanBind final : duckdb::TableFunctionData {
  // Adds the splits of the range of a file that this process reads.
  void AddSplits(const tables::DataFile& file) {
    const uint64_t length = std::stoull(*file.partition.at(kFileLengthKey)),
                   number = std::stoull(*file.partition.at(kFileNumberKey));
    engine::FileRange range = engine::RangeOf(file);
    const bool is_whole = compress::FormatOfFile(file.path) != nullptr || spec.storage.is_multiline;
    if (is_whole && range.begin > 0) return;
    range.end = is_whole ? length : std::min(range.end, length);
    const uint64_t step = is_whole || spec.storage.format == StorageFormat::kChunks ? length : kThreadSplitBytes;
    for (uint64_t begin = range.begin; begin < range.end; begin += step) {
      mr::InputSplit& split = splits.emplace_back(WholeFileSplit(file.path, length), number).first;
      split.pin = DecodeFilePin(*file.partition.at(kFilePinKey));
      split.offset = begin;
      split.length = std::min(step, range.end - begin);
    }
    rows += tables::RowsOf(file);
  }

  dfs::FileSystem* files = nullptr;
  ScanSpec spec;
  std::vector<std::pair<mr::InputSplit, uint64_t>> splits;
  uint64_t rows = 1;
};

struct PigScanState final : duckdb::GlobalTableFunctionState {
  explicit PigScanState(size_t its_splits) : splits(its_splits) {}
  duckdb::idx_t MaxThreads() const override { return std::max<size_t>(splits, 1); }
  const size_t splits;
  std::atomic<size_t> next = 0, done = 0;
};

// The reader is destroyed first, and uses nothing of the bind data then.
struct PigScanThread final : duckdb::LocalTableFunctionState {
  std::vector<size_t> columns;
  size_t split = 0;
  std::unique_ptr<SplitReader> reader;
};

duckdb::unique_ptr<duckdb::FunctionData> BindPigScan(duckdb::ClientContext& client, duckdb::TableFunctionBindInput& input,
                                                     duckdb::vector<duckdb::LogicalType>& types,
                                                     duckdb::vector<duckdb::Identifier>& names) {
  jobs::Database& database = input.table_function.function_info->Cast<PigScanInfo>().database;
  const tables::Snapshot& table = *database.tables.at(std::stoull(input.inputs.at(0).ToString())).snapshot;
  auto bind = duckdb::make_uniq<PigScanBind>();
  bind->files = &database.files();
  bind->spec = DecodeScanSpec(table.metadata.configuration.at(kScanSpecKey));
  for (const tables::DataFile& file : table.files) bind->AddSplits(file);
  const auto add = [&](const std::string& name, duckdb::LogicalType type) {
    names.emplace_back(name);
    types.push_back(std::move(type));
  };
  for (const auto& [name, type] : bind->spec.columns) add(name, engine::ParseType(client, type));
  if (bind->spec.storage.format == StorageFormat::kChunks) return bind;
  for (const Field& field : bind->spec.schema) add("c" + std::to_string(names.size()), EngineTypeOf(field));
  if (names.empty()) add("r", EngineTypeOf({.type = TypeKind::kTuple}));
  add("pos", duckdb::LogicalType::BIGINT);
  return bind;
}

void ScanPigFiles(duckdb::ClientContext& client, duckdb::TableFunctionInput& input, duckdb::DataChunk& output) {
  const auto& bind = input.bind_data->Cast<PigScanBind>();
  auto& state = input.global_state->Cast<PigScanState>();
  auto& thread = input.local_state->Cast<PigScanThread>();
  while (thread.reader == nullptr || engine::ValueOrRaise(thread.reader->Read(output)) == 0) {
    client.InterruptCheck();
    if (std::exchange(thread.reader, nullptr) != nullptr) {
      const Status unchanged = mr::CheckPinAfterReading(*bind.files, bind.splits[thread.split].first);
      if (!unchanged.ok()) engine::Raise(unchanged);
      ++state.done;
    }
    const size_t next = state.next++;
    if (next >= bind.splits.size()) return;
    thread.split = next;
    thread.reader =
        SplitReader::Open(client, *bind.files, bind.spec, thread.columns, bind.splits[next].first, bind.splits[next].second);
    output.Reset();
  }
}

}  // namespace

engine::TableData DescribeFiles(const ScanSpec& spec, const std::vector<ScannedFile>& files) {
  auto snapshot = std::make_shared<tables::Snapshot>();
  snapshot->metadata = engine::ToMetadata({});
  snapshot->metadata.configuration[kScanSpecKey] = EncodeScanSpec(spec);
  for (const ScannedFile& file : files) {
    // The planner changes a file's size to that of its range, but passes the values of partition columns on.
    snapshot->files.push_back({.path = file.path,
                               .partition = {{kFileLengthKey, std::to_string(file.length)},
                                             {kFileNumberKey, std::to_string(snapshot->files.size())},
                                             {kFilePinKey, EncodeFilePin(file.pin)}},
                               .size = file.length});
  }
  return {.snapshot = std::move(snapshot), .folder = "/"};
}

bool IsFileScan(const engine::TableData& table) { return engine::IsTextTable(table.snapshot->metadata); }

InputLine FindField(dfs::FileSystem& files, const engine::TableData& table, std::string_view value) {
  if (!IsFileScan(table)) return {};
  const ScanSpec spec = DecodeScanSpec(table.snapshot->metadata.configuration.at(kScanSpecKey));
  if (spec.storage.format == StorageFormat::kChunks) return {};
  uint64_t read = 0;
  for (const tables::DataFile& file : table.snapshot->files) {
    mr::TaskProgress progress;
    mr::LineReader lines(files, WholeFileSplit(file.path, file.size), progress);
    while (lines.Next()) {
      if ((read += lines.line().size() + 1) > kMaxSearchedBytes) return {};
      if (lines.line().find(value) == value.npos) continue;
      std::vector<std::string_view> fields;
      std::string buffer;
      if (spec.storage.format == StorageFormat::kCsv) SplitCsv(lines.line(), spec.storage.delimiter, &buffer, &fields);
      SplitDelimited(lines.line(), spec.storage.delimiter, SIZE_MAX, &fields);
      if (std::ranges::count(fields, value) > 0) return {file.path, 0, lines.records(), spec.shown_as};
    }
  }
  return {};
}

void AddFileScan(jobs::Database& database) {
  using GlobalState = duckdb::unique_ptr<duckdb::GlobalTableFunctionState>;
  using LocalState = duckdb::unique_ptr<duckdb::LocalTableFunctionState>;
  duckdb::TableFunction function(duckdb::Identifier(kFileScan), {duckdb::LogicalType::VARCHAR}, ScanPigFiles, BindPigScan);
  function.function_info = duckdb::make_shared_ptr<PigScanInfo>(database);
  function.projection_pushdown = true;
  function.cardinality = [](duckdb::ClientContext&, const duckdb::FunctionData* data) {
    return duckdb::make_uniq<duckdb::NodeStatistics>(data->Cast<PigScanBind>().rows);
  };
  function.init_global = [](duckdb::ClientContext&, duckdb::TableFunctionInitInput& input) -> GlobalState {
    return duckdb::make_uniq<PigScanState>(input.bind_data->Cast<PigScanBind>().splits.size());
  };
  function.init_local = [](duckdb::ExecutionContext&, duckdb::TableFunctionInitInput& input,
                           duckdb::GlobalTableFunctionState*) -> LocalState {
    auto thread = duckdb::make_uniq<PigScanThread>();
    thread->columns.assign(input.column_ids.begin(), input.column_ids.end());
    return thread;
  };
  function.get_partition_data = [](duckdb::ClientContext&, duckdb::TableFunctionGetPartitionInput& input) {
    return duckdb::OperatorPartitionData(input.local_state->Cast<PigScanThread>().split);
  };
  function.table_scan_progress = [](duckdb::ClientContext&, const duckdb::FunctionData*,
                                    const duckdb::GlobalTableFunctionState* global) {
    const auto& state = global->Cast<PigScanState>();
    return 100.0 * static_cast<double>(state.done) / static_cast<double>(state.MaxThreads());
  };
  duckdb::ExtensionLoader(database.instance(), "tusk").RegisterFunction(std::move(function));
}

}  // namespace tusk::sql::pig
