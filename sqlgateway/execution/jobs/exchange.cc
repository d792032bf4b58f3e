#include "sqlgateway/execution/jobs/exchange.h"

#include <glog/logging.h>

#include <algorithm>
#include <utility>

#include <duckdb/common/serializer/binary_deserializer.hpp>
#include <duckdb/common/serializer/binary_serializer.hpp>
#include <duckdb/common/serializer/memory_stream.hpp>
#include "common/base/byte_codec.h"

namespace tusk::sql::jobs {

using duckdb::DataChunk;
using duckdb::idx_t;

namespace {

// A chunk is sent when it reaches its share of all buffers, within these limits, or 2,048 rows.
constexpr size_t kMinFullChunkBytes = 4 << 10, kMaxFullChunkBytes = 1 << 20;

size_t RowsOfFullChunk(size_t columns, size_t buffer_bytes) {
  constexpr size_t kValueBytes = 16, kMinRows = 32;
  return std::clamp<size_t>(buffer_bytes / (std::max<size_t>(columns, 1) * kValueBytes), kMinRows, STANDARD_VECTOR_SIZE);
}

size_t EstimateValueBytes(const duckdb::RecursiveUnifiedVectorFormat& column, idx_t row) {
  using duckdb::UnifiedVectorFormat;
  const idx_t index = column.unified.sel->get_index(row);
  size_t bytes = sizeof(uint64_t);
  if (!column.unified.validity.RowIsValid(index)) return bytes;
  const duckdb::PhysicalType type = column.logical_type.InternalType();
  if (type == duckdb::PhysicalType::VARCHAR) {
    bytes += UnifiedVectorFormat::GetData<duckdb::string_t>(column.unified)[index].GetSize();
  } else if (type == duckdb::PhysicalType::LIST) {
    const auto list = UnifiedVectorFormat::GetData<duckdb::list_entry_t>(column.unified)[index];
    for (idx_t i = 0; i < list.length; ++i) bytes += EstimateValueBytes(column.children[0], list.offset + i);
  } else if (type == duckdb::PhysicalType::STRUCT) {
    for (const auto& field : column.children) bytes += EstimateValueBytes(field, index);
  }
  return bytes;
}

// The chunk must be flat. Columns of fixed size do not count, because the limit on rows bounds them.
std::vector<size_t> EstimateRowBytes(DataChunk& chunk) {
  std::vector<size_t> bytes(chunk.size(), 0);
  for (duckdb::Vector& vector : chunk.data) {
    if (duckdb::TypeIsConstantSize(vector.GetType().InternalType())) continue;
    duckdb::RecursiveUnifiedVectorFormat column;
    duckdb::Vector::RecursiveToUnifiedFormat(vector, column);
    for (idx_t row = 0; row < bytes.size(); ++row) bytes[row] += EstimateValueBytes(column, row);
  }
  return bytes;
}

}  // namespace

std::string ChunkKey::Encode() const {
  std::string bytes;
  for (const uint32_t part : {partition, fragment, task, number}) AppendBigEndian32(part, &bytes);
  return bytes;
}

ChunkKey ChunkKey::Decode(std::string_view bytes) {
  return {BigEndian32(bytes), BigEndian32(bytes.substr(4)), BigEndian32(bytes.substr(8)), BigEndian32(bytes.substr(12))};
}

std::string EncodeChunk(const DataChunk& chunk) {
  duckdb::MemoryStream stream;
  duckdb::BinarySerializer writer(stream);
  writer.Begin();
  chunk.Serialize(writer);
  writer.End();
  return {reinterpret_cast<const char*>(stream.GetData()), stream.GetPosition()};
}

std::unique_ptr<DataChunk> DecodeChunk(duckdb::ClientContext& context, std::string_view bytes) {
  // The stream reads only, but takes bytes that could be written.
  duckdb::MemoryStream stream(duckdb::data_ptr_cast(const_cast<char*>(bytes.data())), bytes.size());
  duckdb::BinaryDeserializer reader(stream);
  reader.Set<duckdb::ClientContext&>(context);
  auto chunk = std::make_unique<DataChunk>();
  reader.Begin();
  chunk->Deserialize(reader);
  reader.End();
  return chunk;
}

Status SendError(const BatchPlan& plan, uint32_t level, uint32_t task, const Status& error, const EmitChunk& emit) {
  if (error.ok()) return error;
  // What the data or the text has: classes of PostgreSQL's codes.
  const std::string code = FromStatus(error).code;
  constexpr std::string_view kOfTheQuery[] = {"0A", "21", "22", "23", "42", sqlstate::kOutOfMemory};
  if (std::ranges::none_of(kOfTheQuery, [&](std::string_view prefix) { return code.starts_with(prefix); })) return error;
  for (uint32_t partition = 0; partition < plan.TasksOf(level + 1); ++partition)
    emit({partition, ChunkKey::kError, task, 0}, error.message());
  return OkStatus();
}

ChunkSender::ChunkSender(const BatchPlan& plan, uint32_t fragment, uint32_t task, duckdb::vector<duckdb::LogicalType> types,
                         size_t memory_bytes, EmitChunk emit)
    : exchange_kind_(plan.fragments[fragment].exchange_kind),
      partitions_(exchange_kind_ == ExchangeKind::kGather ? 1 : plan.TasksOf(plan.fragments[fragment].level + 1)),
      fragment_(fragment),
      task_(task),
      emit_(std::move(emit)),
      types_(std::move(types)),
      turn_(task),
      numbers_(partitions_, 0),
      buffers_(exchange_kind_ == ExchangeKind::kRepartition ? partitions_ : 1),
      buffer_bytes_(memory_bytes / buffers_.size()),
      sent_bytes_(buffers_.size(), 0) {
  if (exchange_kind_ == ExchangeKind::kRepartition) types_.pop_back();
  if (task_ > 0) return;
  DataChunk none;
  none.Initialize(duckdb::Allocator::DefaultAllocator(), types_);
  const std::string bytes = EncodeChunk(none);
  for (uint32_t partition = 0; partition < partitions_; ++partition) SendTo(partition, bytes);
}

void ChunkSender::SendTo(uint32_t partition, std::string_view chunk) {
  CHECK_LT(partition, partitions_);
  emit_({partition, fragment_, task_, numbers_[partition]++}, chunk);
}

void ChunkSender::Flush(uint32_t buffer) {
  const std::string bytes = EncodeChunk(*buffers_[buffer].rows);
  buffers_[buffer].rows->Reset();
  buffers_[buffer].bytes = 0;
  sent_bytes_[buffer] += bytes.size();
  if (exchange_kind_ == ExchangeKind::kRepartition) return SendTo(buffer, bytes);
  for (uint32_t partition = 0; partition < partitions_; ++partition) SendTo(partition, bytes);
}

void ChunkSender::Append(uint32_t buffer, DataChunk& columns, const std::vector<size_t>& bytes) {
  const size_t full_rows = RowsOfFullChunk(types_.size(), buffer_bytes_);
  const size_t full_bytes = std::clamp(buffer_bytes_, kMinFullChunkBytes, kMaxFullChunkBytes);
  Buffer& waiting = buffers_[buffer];
  std::vector<duckdb::sel_t>& rows = waiting.selected;
  if (!waiting.rows) {
    waiting.rows = std::make_unique<DataChunk>();
    waiting.rows->Initialize(duckdb::Allocator::DefaultAllocator(), types_, full_rows);
  }
  for (size_t begin = 0, end = 0; begin < rows.size(); begin = end) {
    const size_t last = std::min<size_t>(rows.size(), begin + full_rows - waiting.rows->size());
    for (; end < last && waiting.bytes < full_bytes; ++end) waiting.bytes += bytes[rows[end]];
    waiting.rows->Append(columns, duckdb::SelectionVector(&rows[begin], end - begin), end - begin);
    if (waiting.bytes >= full_bytes || waiting.rows->size() == full_rows) Flush(buffer);
  }
  rows.clear();
}

void ChunkSender::Send(DataChunk& chunk) {
  chunk.Flatten();
  const auto* partition_of =
      exchange_kind_ == ExchangeKind::kRepartition ? duckdb::FlatVector::GetData<uint32_t>(chunk.data.back()) : nullptr;
  for (duckdb::sel_t row = 0; row < chunk.size(); ++row) {
    const uint32_t partition = partition_of == nullptr ? 0 : partition_of[row];
    if (partition == kEveryTask) {
      for (Buffer& buffer : buffers_) buffer.selected.push_back(row);
    } else if (partition == kAnyTask) {
      buffers_[turn_ % partitions_].selected.push_back(row);
      ++turn_;
    } else {
      CHECK_LT(partition, partitions_) << "a row must go to a task of the next stage";
      buffers_[partition].selected.push_back(row);
    }
  }
  DataChunk columns;  // without the partition
  columns.InitializeEmpty(types_);
  for (idx_t column = 0; column < types_.size(); ++column) columns.data[column].Reference(chunk.data[column]);
  columns.SetChildCardinality(chunk.size());
  const std::vector<size_t> bytes = EstimateRowBytes(columns);
  for (uint32_t buffer = 0; buffer < buffers_.size(); ++buffer) {
    if (!buffers_[buffer].selected.empty()) Append(buffer, columns, bytes);
  }
}

void ChunkSender::Finish() {
  for (uint32_t buffer = 0; buffer < buffers_.size(); ++buffer) {
    if (buffers_[buffer].rows && buffers_[buffer].rows->size() > 0) Flush(buffer);
  }
}

}  // namespace tusk::sql::jobs
