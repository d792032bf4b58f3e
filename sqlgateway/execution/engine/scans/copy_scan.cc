#include "sqlgateway/execution/engine/scans/copy_scan.h"

#include <algorithm>
#include <cstdlib>
#include <mutex>
#include <utility>

#include <duckdb/execution/execution_context.hpp>
#include <duckdb/execution/partition_info.hpp>
#include <duckdb/function/table_function.hpp>
#include <duckdb/main/extension/extension_loader.hpp>
#include "common/base/try.h"
#include "sqlgateway/execution/engine/codecs/codecs.h"
#include "sqlgateway/execution/engine/functions/scalar_functions.h"
#include "sqlgateway/execution/engine/plans/column_conditions.h"
#include "sqlgateway/execution/engine/plans/key_conditions.h"
#include "sqlgateway/values/protocol/copy_fields.h"
#include "sqlgateway/values/protocol/copy_splitter.h"
#include "sqlgateway/values/protocol/value_bytes.h"

namespace tusk::sql::engine {
namespace {

constexpr size_t kCopyBlockBytes = 2 << 20;

// Raises the error with the place in the data. `place` follows the number of the line.
[[noreturn]] void RaiseInCopy(const Status& status, const CopySource& source, uint64_t line, const std::string& place = {}) {
  SqlError error = FromStatus(status);
  if (!error.detail.empty()) error.detail += '\n';
  error.detail += source.is_foreign ? "foreign table " + source.table + ", row " : "COPY " + source.table + ", line ";
  error.detail += std::to_string(line) + place;
  Raise(ToStatus(error));
}

struct CopyScanInfo final : duckdb::TableFunctionInfo {
  std::function<std::shared_ptr<const CopySource>()> find;
};

struct CopyScanBind final : duckdb::TableFunctionData {
  bool SupportStatementCache() const override { return false; }

  std::shared_ptr<const CopySource> source;
};

class CopyInput final : public duckdb::GlobalTableFunctionState {
 public:
  explicit CopyInput(CopySource source) : source_(std::move(source)), splitter_(source_.format) {}

  const CopySource& source() const { return source_; }
  duckdb::idx_t MaxThreads() const override { return MAX_THREADS; }

  // Returns false at the end of the data. Blocks are numbered from 0.
  bool NextBlock(CopyBlock* block, size_t* number) {
    const std::lock_guard lock(mutex_);
    // If this call throws, the other threads must not read on.
    bool is_at_end = std::exchange(is_finished_, true);
    if (is_at_end) return false;
    while (!is_at_end && (splitter_.complete_bytes() < kCopyBlockBytes || !splitter_.has_records())) {
      std::string piece = source_.next();
      is_at_end = piece.empty();
      Status status = source_.format.encoding ? source_.format.encoding->ToUtf8(&piece) : OkStatus();
      if (status.ok()) status = splitter_.Feed(piece);
      if (!status.ok()) RaiseInCopy(status, source_, splitter_.line());
    }
    is_finished_ = is_at_end;
    *block = splitter_.TakeBlock();
    *number = blocks_++;
    return true;
  }

 private:
  const CopySource source_;
  std::mutex mutex_;
  CopySplitter splitter_;
  size_t blocks_ = 0;
  bool is_finished_ = false;
};

class CopyParser final : public duckdb::LocalTableFunctionState {
 public:
  CopyParser(const CopySource& source, duckdb::ClientContext& client)
      : source_(source), context_(&client), fields_(source.format) {
    for (const types::Type& type : source.types) codecs_.push_back(MakeCodec(type, context_));
  }

  void Scan(CopyInput& input, duckdb::DataChunk& output) {
    while (next_ == block_.records.size()) {
      if (!input.NextBlock(&block_, &block_number_)) return;
      next_ = 0;
      if (block_number_ == 0 && source_.format.header != CopyFormat::Header::kNone) SkipHeader();
    }
    const size_t count = std::min<size_t>(STANDARD_VECTOR_SIZE, block_.records.size() - next_);
    output.SetChildCardinality(count);
    std::vector<ValueOut> columns;
    for (duckdb::Vector& vector : output.data) columns.emplace_back(vector);
    for (size_t row = 0; row < count; ++row) {
      ReadRecord(block_.records[next_++], columns);
      for (ValueOut& column : columns) ++column.row;
    }
  }

  size_t block_number() const { return block_number_; }

 private:
  void SkipHeader() {
    const std::string_view header = block_.records.empty() ? std::string_view() : block_.Text(block_.records[next_++]);
    Status status = CheckUtf8(header);
    if (status.ok() && source_.format.header == CopyFormat::Header::kMatch) status = fields_.MatchHeader(header);
    if (!status.ok()) RaiseInCopy(status, source_, 1);
  }

  void ReadRecord(const CopyBlock::Record& record, const std::vector<ValueOut>& columns) {
    const bool is_binary = source_.format.kind == CopyFormat::Kind::kBinary;
    const std::string_view text = block_.Text(record);
    if (const Status valid = is_binary ? OkStatus() : CheckUtf8(text); !valid.ok()) RaiseInCopy(valid, source_, record.line);
    if (const Status parsed = fields_.Parse(text); !parsed.ok())
      RaiseInCopy(parsed, source_, record.line, ": " + QuoteForError(text));
    for (size_t i = 0; i < columns.size(); ++i) {
      const Status read = ReadField(*codecs_[i], fields_.fields()[i], is_binary, columns[i]);
      if (!read.ok()) RaiseInCopy(read, source_, record.line, ", column " + source_.format.columns[i].name);
    }
  }

  Status ReadField(Codec& codec, const std::optional<std::string_view>& field, bool is_binary, const ValueOut& out) const {
    if (!field) return duckdb::FlatVector::SetNull(out.vector, out.row, true), OkStatus();
    if (is_binary) return codec.Receive(*field, out);
    if (fields_.has_byte_escapes()) TUSK_TRY(CheckUtf8(*field));
    return codec.Input(*field, out);
  }

  const CopySource& source_;
  const CodecContext context_;
  std::vector<std::unique_ptr<Codec>> codecs_;
  CopyFields fields_;
  CopyBlock block_;
  size_t block_number_ = 0;
  // The index of the first record of block_ that has not been read.
  size_t next_ = 0;
};

duckdb::unique_ptr<duckdb::FunctionData> BindCopyScan(duckdb::ClientContext& client, duckdb::TableFunctionBindInput& input,
                                                      duckdb::vector<duckdb::LogicalType>& column_types,
                                                      duckdb::vector<duckdb::Identifier>& names) {
  auto bind = duckdb::make_uniq<CopyScanBind>();
  bind->source = input.table_function.function_info->Cast<CopyScanInfo>().find();
  if (!bind->source) Raise(sqlstate::kUndefinedFunction, "function tusk_copy_rows does not exist");
  const CodecContext context(&client);
  for (const types::Type& type : bind->source->types) {
    names.emplace_back("c" + std::to_string(names.size()));
    column_types.push_back(MakeCodec(type, context)->EngineType());
  }
  return bind;
}

duckdb::unique_ptr<duckdb::GlobalTableFunctionState> BeginCopyScan(duckdb::ClientContext&,
                                                                   duckdb::TableFunctionInitInput& input) {
  return duckdb::make_uniq<CopyInput>(*input.bind_data->Cast<CopyScanBind>().source);
}

duckdb::unique_ptr<duckdb::LocalTableFunctionState> BeginCopyThread(duckdb::ExecutionContext& context,
                                                                    duckdb::TableFunctionInitInput&,
                                                                    duckdb::GlobalTableFunctionState* input) {
  return duckdb::make_uniq<CopyParser>(input->Cast<CopyInput>().source(), context.client);
}

void RunCopyScan(duckdb::ClientContext&, duckdb::TableFunctionInput& input, duckdb::DataChunk& output) {
  input.local_state->Cast<CopyParser>().Scan(input.global_state->Cast<CopyInput>(), output);
}

duckdb::OperatorPartitionData CopyScanPartition(duckdb::ClientContext&, duckdb::TableFunctionGetPartitionInput& input) {
  return duckdb::OperatorPartitionData(input.local_state->Cast<CopyParser>().block_number());
}

struct ForeignScanInfo final : duckdb::TableFunctionInfo {
  std::function<std::shared_ptr<const ForeignRows>(uint64_t)> find;
};

struct ForeignScanBind final : duckdb::TableFunctionData {
  bool SupportStatementCache() const override { return false; }

  std::shared_ptr<const ForeignRows> rows;
  KeyRanges keys = KeyRanges(1);
  std::vector<ColumnCondition> conditions;
};

duckdb::unique_ptr<duckdb::FunctionData> BindForeignScan(duckdb::ClientContext& client, duckdb::TableFunctionBindInput& input,
                                                         duckdb::vector<duckdb::LogicalType>& column_types,
                                                         duckdb::vector<duckdb::Identifier>& names) {
  auto bind = duckdb::make_uniq<ForeignScanBind>();
  const uint64_t number = std::strtoull(input.inputs[0].ToString().c_str(), nullptr, 10);
  bind->rows = input.table_function.function_info->Cast<ForeignScanInfo>().find(number);
  if (!bind->rows) Raise(sqlstate::kUndefinedFunction, "function tusk_foreign_rows does not exist");
  const CodecContext context(&client);
  for (const types::Type& type : bind->rows->types) {
    names.emplace_back("c" + std::to_string(names.size()));
    column_types.push_back(MakeCodec(type, context)->EngineType());
  }
  return bind;
}

void PushDownForeignConditions(duckdb::ClientContext&, duckdb::LogicalGet& scan, duckdb::FunctionData* data,
                               duckdb::vector<duckdb::unique_ptr<duckdb::Expression>>& conditions) {
  ForeignScanBind& bind = data->Cast<ForeignScanBind>();
  for (const auto& condition : conditions) AddColumnConditions(*condition, scan, &bind.conditions);
  if (bind.rows->key_columns.empty()) return;
  for (const auto& condition : conditions) bind.keys = NarrowKeys(bind.keys, *condition, scan, bind.rows->key_columns);
}

// The function has no virtual columns, so a query that needs no column gets the first one.
duckdb::unique_ptr<duckdb::GlobalTableFunctionState> BeginForeignScan(duckdb::ClientContext&,
                                                                      duckdb::TableFunctionInitInput& input) {
  const ForeignScanBind& bind = input.bind_data->Cast<ForeignScanBind>();
  const std::vector<size_t> columns(input.column_ids.begin(), input.column_ids.end());
  WantedRows wanted{bind.keys};
  for (ColumnCondition condition : bind.conditions) {
    condition.column = static_cast<size_t>(std::ranges::find(columns, condition.column) - columns.begin());
    if (condition.column < columns.size()) wanted.conditions.push_back(std::move(condition));
  }
  Result<CopySource> source = bind.rows->open(columns, wanted);
  if (!source.ok()) Raise(source.status());
  return duckdb::make_uniq<CopyInput>(std::move(*source));
}

}  // namespace

void AddForeignScan(duckdb::DatabaseInstance& database, std::function<std::shared_ptr<const ForeignRows>(uint64_t)> find) {
  duckdb::TableFunction function(duckdb::Identifier("tusk_foreign_rows"), {duckdb::LogicalType::VARCHAR}, RunCopyScan,
                                 BindForeignScan, BeginForeignScan, BeginCopyThread);
  function.get_partition_data = CopyScanPartition;
  function.projection_pushdown = true;
  function.pushdown_complex_filter = PushDownForeignConditions;
  function.verify_serialization = false;
  const auto info = duckdb::make_shared_ptr<ForeignScanInfo>();
  info->find = std::move(find);
  function.function_info = info;
  duckdb::ExtensionLoader(database, "tusk").RegisterFunction(std::move(function));
}

void AddCopyScan(duckdb::DatabaseInstance& database, std::function<std::shared_ptr<const CopySource>()> find) {
  duckdb::TableFunction function(duckdb::Identifier("tusk_copy_rows"), duckdb::vector<duckdb::LogicalType>(), RunCopyScan,
                                 BindCopyScan, BeginCopyScan, BeginCopyThread);
  function.get_partition_data = CopyScanPartition;
  const auto info = duckdb::make_shared_ptr<CopyScanInfo>();
  info->find = std::move(find);
  function.function_info = info;
  duckdb::ExtensionLoader(database, "tusk").RegisterFunction(std::move(function));
}

}  // namespace tusk::sql::engine
