#include "sqlgateway/execution/engine/formats/text_scan.h"

#include <algorithm>
#include <atomic>
#include <mutex>
#include <numeric>
#include <utility>

#include <duckdb/execution/partition_info.hpp>
#include <duckdb/function/table_function.hpp>
#include <duckdb/main/client_context.hpp>
#include <duckdb/main/extension/extension_loader.hpp>
#include "common/base/try.h"
#include "sqlgateway/execution/engine/errors.h"
#include "sqlgateway/execution/engine/formats/avro_export.h"
#include "sqlgateway/execution/engine/formats/text_export.h"
#include "sqlgateway/execution/engine/formats/text_rows.h"
#include "sqlgateway/execution/engine/formats/typed_scan.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"
#include "sqlgateway/execution/engine/scans/file_index.h"
#include "sqlgateway/execution/engine/scans/file_scan.h"
#include "sqlgateway/storage/files/read_notices.h"

namespace tusk::sql::engine {
namespace {

// DuckDB keeps rows in the order of their batch indexes, which must be below 10^13.
constexpr duckdb::idx_t kMaxBatchIndex = 9'000'000'000'000;

// A file that one or several threads read. The first of them opens it.
struct SharedTextFile {
  explicit SharedTextFile(size_t its_index) : index(its_index) {}
  const size_t index;
  std::mutex mutex;
  std::optional<ScannedFile> scanned;
  duckdb::idx_t blocks = 0;
  uint64_t counted_bytes = 0;
  std::atomic<bool> is_done = false, welcomes_threads = false;
};

class TextScanState final : public duckdb::GlobalTableFunctionState {
 public:
  explicit TextScanState(const FileScanBind& bind) : bind_(bind) {
    for (const tables::DataFile* file : bind.files) total_bytes_ += file->size;
  }

  duckdb::idx_t MaxThreads() const override { return bind_.files.size() + (total_bytes_ >> 20) + 1; }
  double percent() const {
    return total_bytes_ == 0 ? 100 : 100.0 * static_cast<double>(read_bytes_) / static_cast<double>(total_bytes_);
  }

  // Threads share a large plain file, since they spend most of their time parsing. A thread has a compressed file to itself, unless
  // no other file is left. A thread therefore never goes back to an earlier block.
  std::shared_ptr<SharedTextFile> NextFile() {
    const std::lock_guard lock(mutex_);
    const bool has_more = next_ < bind_.files.size();
    if (latest_ != nullptr && !latest_->is_done && (latest_->welcomes_threads || !has_more)) return latest_;
    return has_more ? latest_ = std::make_shared<SharedTextFile>(next_++) : nullptr;
  }

  // Returns the batch index of the block, or nullopt at the end of the file.
  Result<std::optional<duckdb::idx_t>> NextBlock(SharedTextFile& file, files::TextBlock* block) {
    const std::lock_guard lock(file.mutex);
    if (file.is_done) return std::optional<duckdb::idx_t>();
    const tables::DataFile& data = *bind_.files[file.index];
    const Result<bool> has_block = ReadBlock(data, file, block);
    file.is_done = !has_block.ok() || !*has_block;
    const uint64_t counted = file.is_done ? data.size : std::min(data.size, file.counted_bytes + block->text.size());
    read_bytes_ += counted - std::exchange(file.counted_bytes, counted);
    TUSK_TRY(has_block.status());
    if (file.is_done) return std::optional<duckdb::idx_t>();
    const duckdb::idx_t batches_per_file = kMaxBatchIndex / bind_.files.size();
    if (file.blocks >= batches_per_file)
      return Refuse(sqlstate::kTooComplex, data.path + " is too large to be read beside so many other files");
    return std::optional(file.index * batches_per_file + file.blocks++);
  }

 private:
  Result<bool> ReadBlock(const tables::DataFile& data, SharedTextFile& file, files::TextBlock* block) const {
    if (!file.scanned) {
      const std::string url = bind_.table.source + data.path;
      TUSK_TRY(bind_.source->CheckSymlinks(url));
      TUSK_ASSIGN(auto in, bind_.source->FilesFor(url)->Open(data.path));
      const FileRange range = RangeOf(data);
      if ((range.begin > 0 || range.end != UINT64_MAX) && in->file().inode.value() != range.inode)
        return Refuse(sqlstate::kSerialization, data.path + " was replaced while the query read it", "Run the query again.");
      if (in->length() == 0) return false;
      TUSK_ASSIGN(file.scanned, ScannedFile::Open(std::move(in), data.path, bind_.schema));
      TUSK_TRY(file.scanned->text->Restrict(range.begin, range.end));
      file.welcomes_threads = file.scanned->text->is_plain() && data.size > 2 * text::kSampleBytes;
    }
    return file.scanned->text->NextBlock(block);
  }

  const FileScanBind& bind_;
  uint64_t total_bytes_ = 0;
  std::atomic<uint64_t> read_bytes_ = 0;
  std::mutex mutex_;
  size_t next_ = 0;
  std::shared_ptr<SharedTextFile> latest_;
};

struct TextScanThread final : duckdb::LocalTableFunctionState {
  TextScanThread(duckdb::ClientContext& client, const FileScanBind& bind, duckdb::vector<duckdb::column_t> ids)
      : column_ids(std::move(ids)), reader(client, bind.schema, StoredColumns(bind)) {}

  // The requested columns come first. Whether a row is skipped must not depend on the columns that a query uses.
  std::vector<size_t> StoredColumns(const FileScanBind& bind) const {
    const size_t stored = bind.schema.types.size();
    std::vector<size_t> columns;
    std::ranges::copy_if(column_ids, std::back_inserter(columns), [stored](duckdb::column_t id) { return id < stored; });
    for (size_t id = 0; id < stored && bind.schema.options.ignore_errors; ++id) {
      if (std::ranges::count(column_ids, id) == 0) columns.push_back(id);
    }
    return columns;
  }

  const duckdb::vector<duckdb::column_t> column_ids;
  TextRowReader reader;
  std::shared_ptr<SharedTextFile> file;
  duckdb::idx_t batch = 0;
};

// Returns false at the end of the scan.
bool BeginNextTextBlock(const FileScanBind& bind, TextScanState& state, TextScanThread& thread) {
  while (true) {
    if (thread.file == nullptr) thread.file = state.NextFile();
    if (thread.file == nullptr) return false;
    if (const auto batch = ValueOrRaise(state.NextBlock(*thread.file, &thread.reader.block()))) {
      thread.batch = *batch;
      thread.reader.Begin(*thread.file->scanned);
      if (thread.reader.has_assumed_latin())
        bind.source->notices.Add(files::AssumedLatinNotice(thread.file->scanned->text->path()));
      return true;
    }
    thread.file = nullptr;
  }
}

void ScanText(duckdb::ClientContext& client, duckdb::TableFunctionInput& input, duckdb::DataChunk& output) {
  const auto& bind = input.bind_data->Cast<FileScanBind>();
  auto& thread = input.local_state->Cast<TextScanThread>();
  size_t count = 0;
  while (thread.file == nullptr || (count = ValueOrRaise(thread.reader.Next())) == 0) {
    client.InterruptCheck();
    if (!BeginNextTextBlock(bind, input.global_state->Cast<TextScanState>(), thread)) return;
  }
  const std::vector<tables::Field>& fields = bind.table.snapshot->metadata.fields;
  for (size_t i = 0, stored = 0; i < thread.column_ids.size(); ++i) {
    const duckdb::column_t id = thread.column_ids[i];
    duckdb::Vector& vector = output.data[i];
    if (id < bind.schema.types.size()) {
      vector.Reference(thread.reader.rows().data[stored++]);
    } else {
      vector.Reference(id < fields.size() ? PartitionValue(*bind.files[thread.file->index], fields[id], vector.GetType())
                                          : duckdb::Value(vector.GetType()),
                       duckdb::count_t(count));
    }
  }
  output.CheckCardinality(count);
}

void AddTextScan(duckdb::DatabaseInstance& database, std::shared_ptr<const FileSource> source, TableByNumber find) {
  using GlobalState = duckdb::unique_ptr<duckdb::GlobalTableFunctionState>;
  using LocalState = duckdb::unique_ptr<duckdb::LocalTableFunctionState>;
  duckdb::TableFunction function = MakeFileScan("tusk_text_scan", ScanText, std::move(source), std::move(find));
  function.init_global = [](duckdb::ClientContext&, duckdb::TableFunctionInitInput& input) -> GlobalState {
    return duckdb::make_uniq<TextScanState>(input.bind_data->Cast<FileScanBind>());
  };
  function.init_local = [](duckdb::ExecutionContext& context, duckdb::TableFunctionInitInput& input,
                           duckdb::GlobalTableFunctionState*) -> LocalState {
    return duckdb::make_uniq<TextScanThread>(context.client, input.bind_data->Cast<FileScanBind>(), input.column_ids);
  };
  function.get_partition_data = [](duckdb::ClientContext&, duckdb::TableFunctionGetPartitionInput& input) {
    return duckdb::OperatorPartitionData(input.local_state->Cast<TextScanThread>().batch);
  };
  function.table_scan_progress = [](duckdb::ClientContext&, const duckdb::FunctionData*,
                                    const duckdb::GlobalTableFunctionState* state) {
    return state->Cast<TextScanState>().percent();
  };
  duckdb::ExtensionLoader(database, "tusk").RegisterFunction(std::move(function));
}

}  // namespace

void AddFileScans(duckdb::DatabaseInstance& database, std::shared_ptr<const FileSource> source, TableByNumber find) {
  AddTextScan(database, source, find);
  AddTypedScan(database, std::move(source), std::move(find));
  AddAvroExport(database);
  AddTextExport(database);
}

}  // namespace tusk::sql::engine
