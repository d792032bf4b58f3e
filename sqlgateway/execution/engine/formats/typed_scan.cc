#include "sqlgateway/execution/engine/formats/typed_scan.h"

#include <algorithm>
#include <atomic>

#include <duckdb/execution/partition_info.hpp>
#include <duckdb/main/client_context.hpp>
#include <duckdb/main/extension/extension_loader.hpp>
#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/execution/engine/formats/field_conversion.h"
#include "sqlgateway/execution/engine/formats/typed_file.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"
#include "sqlgateway/execution/engine/scans/file_index.h"
#include "sqlgateway/execution/engine/scans/file_scan.h"

namespace tusk::sql::engine {
namespace {

// A thread takes this much of a file at a time. For each piece it opens the file and reads its header or footer.
constexpr uint64_t kTypedPieceBytes = 16 << 20;

struct TypedPiece {
  const tables::DataFile* file = nullptr;
  FileRange range{};
};

struct TypedScanState final : duckdb::GlobalTableFunctionState {
  explicit TypedScanState(const FileScanBind& bind) {
    for (const tables::DataFile* file : bind.files) {
      FileRange rest = RangeOf(*file);
      for (uint64_t left = file->size; left > kTypedPieceBytes; left -= kTypedPieceBytes, rest.begin += kTypedPieceBytes)
        pieces.push_back({file, {rest.inode, rest.begin, rest.begin + kTypedPieceBytes}});
      pieces.push_back({file, rest});
    }
  }
  duckdb::idx_t MaxThreads() const override { return std::max<size_t>(pieces.size(), 1); }

  std::vector<TypedPiece> pieces;
  std::atomic<size_t> next = 0, done = 0;
};

// Returns the index of each column's field, which is the number of fields if the file has none for it.
Result<std::vector<size_t>> MatchTypedFields(const TypedFile& file, const TextScanSchema& schema) {
  const TypedFields& fields = file.fields();
  const TextTable& table = schema.table;
  const auto is_named = [&fields](const TextColumn& column) { return FindTypedField(fields, column.name) < fields.size(); };
  const bool is_by_position = schema.options.match == files::ColumnMatch::kByPosition ||
                              (schema.options.match == files::ColumnMatch::kDetected && file.has_placeholder_names() &&
                               std::ranges::none_of(table.columns, is_named));
  std::vector<size_t> matches;
  for (const TextColumn& column : table.columns) {
    matches.push_back(is_by_position ? std::min(matches.size(), fields.size()) : FindTypedField(fields, column.name));
    if (column.is_required && matches.back() == fields.size() && !fields.empty()) {
      return Refuse(sqlstate::kBadCopyFormat, "it has no field for the column \"" + column.name + "\", which has a default",
                    "Load the files that lack the field with a statement of their own.");
    }
  }
  const bool has_match = std::ranges::any_of(matches, [&fields](size_t index) { return index < fields.size(); });
  if (table.origin == ColumnOrigin::kExternalTable && (has_match || matches.empty())) return matches;
  for (size_t index = 0; index < fields.size(); ++index) {
    const std::string& name = fields[index].first.GetIdentifierName();
    const auto is_partition = [&name](const std::string& key) { return text::EqualsIgnoreCase(key, name); };
    if (std::ranges::count(matches, index) > 0 || std::ranges::any_of(table.partition_columns, is_partition)) continue;
    return Refuse(sqlstate::kBadCopyFormat, "there is no column for its field \"" + name + "\"",
                  "Add the column, or set match_columns to position.");
  }
  return matches;
}

class TypedScanThread final : public duckdb::LocalTableFunctionState {
 public:
  TypedScanThread(duckdb::ClientContext& client, const FileScanBind& bind, duckdb::vector<duckdb::column_t> column_ids)
      : bind_(bind), context_(&client), column_ids_(std::move(column_ids)) {}

  size_t piece_index() const { return piece_index_; }

  // Leaves `output` empty at the end of the scan.
  Status Scan(TypedScanState& state, duckdb::DataChunk& output) {
    while (true) {
      context_.client()->InterruptCheck();
      const bool is_new = file_ == nullptr;
      const size_t index = is_new ? state.next++ : piece_index_;
      if (index >= state.pieces.size()) return OkStatus();
      piece_index_ = index;
      const TypedPiece& piece = state.pieces[index];
      Status status = is_new ? Open(piece) : OkStatus();
      if (status.ok() && file_ != nullptr) status = ReadChunk(*piece.file, output);
      if (!status.ok()) return files::WithFileName(piece.file->path, status);
      if (file_ != nullptr) return OkStatus();
      ++state.done;
    }
  }

 private:
  // A stored column of the result.
  struct Output {
    size_t position = 0;
    // The index of its field among those that are read. It has none if the file lacks the field.
    std::optional<size_t> source{};
    FieldConversion conversion;
  };

  Status Open(const TypedPiece& piece) {
    const std::string url = bind_.table.source + piece.file->path;
    TUSK_TRY(bind_.source->CheckSymlinks(url));
    TUSK_ASSIGN(auto in, bind_.source->FilesFor(url)->Open(piece.file->path));
    if ((piece.range.begin > 0 || piece.range.end != UINT64_MAX) && in->file().inode.value() != piece.range.inode)
      return Refuse(sqlstate::kSerialization, "it was replaced while the query read it", "Run the query again.");
    if (in->length() == 0) return OkStatus();
    TUSK_ASSIGN(file_, OpenTypedFile(std::move(in), bind_.schema.options));
    TUSK_ASSIGN(const std::vector<size_t> selected, PlanOutputs());
    duckdb::vector<duckdb::LogicalType> types;
    for (const size_t field : selected) types.push_back(file_->fields()[field].second);
    rows_.Destroy();
    if (!types.empty()) rows_.Initialize(*context_.client(), types);
    return file_->Select(selected, piece.range.begin, piece.range.end);
  }

  // Returns the fields to read.
  Result<std::vector<size_t>> PlanOutputs() {
    const TextScanSchema& schema = bind_.schema;
    const TypedFields& fields = file_->fields();
    TUSK_ASSIGN(const std::vector<size_t> matches, MatchTypedFields(*file_, schema));
    std::vector<size_t> selected;
    for (const duckdb::column_t id : column_ids_) {
      if (id < matches.size() && matches[id] < fields.size() && std::ranges::count(selected, matches[id]) == 0)
        selected.push_back(matches[id]);
    }
    std::ranges::sort(selected);
    outputs_.clear();
    for (size_t position = 0; position < column_ids_.size(); ++position) {
      const duckdb::column_t id = column_ids_[position];
      if (id >= matches.size()) continue;
      const auto source = std::ranges::find(selected, matches[id]);
      const TextColumn& column = schema.table.columns[id];
      auto conversion = FieldConversion::Make(
          source == selected.end() ? duckdb::LogicalType(duckdb::LogicalTypeId::SQLNULL) : fields[*source].second, column.type,
          schema.types[id], {context_, schema.table.origin, schema.options.lenient});
      if (!conversion.ok()) return WithFieldName(column.name, conversion.status());
      outputs_.push_back({position, source == selected.end() ? std::nullopt : std::optional<size_t>(source - selected.begin()),
                          std::move(*conversion)});
    }
    return selected;
  }

  // Closes the file at its end.
  Status ReadChunk(const tables::DataFile& data, duckdb::DataChunk& output) {
    rows_.Reset();
    TUSK_ASSIGN(const size_t count, file_->Read(rows_));
    if (count == 0) return file_.reset(), OkStatus();
    rows_.SetChildCardinality(count);
    for (auto& [position, source, conversion] : outputs_) {
      duckdb::Vector& vector = output.data[position];
      const Result<duckdb::Vector> values =
          source ? conversion.Convert(rows_.data[*source], count) : MakeNullVector(vector.GetType(), count);
      if (!values.ok()) return WithFieldName(bind_.schema.table.columns[column_ids_[position]].name, values.status());
      vector.Reference(*values);
    }
    const std::vector<tables::Field>& fields = bind_.table.snapshot->metadata.fields;
    for (size_t position = 0; position < column_ids_.size(); ++position) {
      const duckdb::column_t id = column_ids_[position];
      duckdb::Vector& vector = output.data[position];
      if (id < bind_.schema.types.size()) continue;
      vector.Reference(id < fields.size() ? PartitionValue(data, fields[id], vector.GetType()) : duckdb::Value(vector.GetType()),
                       duckdb::count_t(count));
    }
    output.CheckCardinality(count);
    return OkStatus();
  }

  const FileScanBind& bind_;
  const CodecContext context_;
  const duckdb::vector<duckdb::column_t> column_ids_;
  size_t piece_index_ = 0;
  std::unique_ptr<TypedFile> file_;
  duckdb::DataChunk rows_;
  std::vector<Output> outputs_;
};

void ScanTypedFiles(duckdb::ClientContext& /*client*/, duckdb::TableFunctionInput& input, duckdb::DataChunk& output) {
  RaiseIfError(input.local_state->Cast<TypedScanThread>().Scan(input.global_state->Cast<TypedScanState>(), output));
}

}  // namespace

void AddTypedScan(duckdb::DatabaseInstance& database, std::shared_ptr<const FileSource> source, TableByNumber find) {
  using GlobalState = duckdb::unique_ptr<duckdb::GlobalTableFunctionState>;
  using LocalState = duckdb::unique_ptr<duckdb::LocalTableFunctionState>;
  duckdb::TableFunction function = MakeFileScan("tusk_typed_scan", ScanTypedFiles, std::move(source), std::move(find));
  function.init_global = [](duckdb::ClientContext&, duckdb::TableFunctionInitInput& input) -> GlobalState {
    return duckdb::make_uniq<TypedScanState>(input.bind_data->Cast<FileScanBind>());
  };
  function.init_local = [](duckdb::ExecutionContext& context, duckdb::TableFunctionInitInput& input,
                           duckdb::GlobalTableFunctionState*) -> LocalState {
    return duckdb::make_uniq<TypedScanThread>(context.client, input.bind_data->Cast<FileScanBind>(), input.column_ids);
  };
  function.get_partition_data = [](duckdb::ClientContext&, duckdb::TableFunctionGetPartitionInput& input) {
    return duckdb::OperatorPartitionData(input.local_state->Cast<TypedScanThread>().piece_index());
  };
  function.table_scan_progress = [](duckdb::ClientContext&, const duckdb::FunctionData*,
                                    const duckdb::GlobalTableFunctionState* state) {
    const auto& scan = state->Cast<TypedScanState>();
    return scan.pieces.empty() ? 100 : 100.0 * static_cast<double>(scan.done) / static_cast<double>(scan.pieces.size());
  };
  duckdb::ExtensionLoader(database, "tusk").RegisterFunction(std::move(function));
}

}  // namespace tusk::sql::engine
