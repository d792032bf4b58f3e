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
  const std::string code = FromStatus(error).code.substr(0, 2);
  constexpr std::string_view kOfTheQuery[] = {"0A", "21", "22", "23", "42"};
  if (std::find(std::begin(kOfTheQuery), std::end(kOfTheQuery), code) == std::end(kOfTheQuery)) return error;
  for (uint32_t partition = 0; partition < plan.TasksOf(level + 1); ++partition)
    emit({partition, ChunkKey::kError, task, 0}, error.message());
  return OkStatus();
}

ChunkSender::ChunkSender(const BatchPlan& plan, uint32_t fragment, uint32_t task, duckdb::vector<duckdb::LogicalType> types,
                         EmitChunk emit)
    : exchange_kind_(plan.fragments[fragment].exchange_kind),
      partitions_(exchange_kind_ == ExchangeKind::kGather ? 1 : plan.TasksOf(plan.fragments[fragment].level + 1)),
      fragment_(fragment),
      task_(task),
      emit_(std::move(emit)),
      types_(std::move(types)),
      numbers_(partitions_, 0) {
  if (exchange_kind_ == ExchangeKind::kRepartition) {
    types_.pop_back();
    waiting_.resize(partitions_);
  }
  if (task_ > 0) return;
  DataChunk none;
  none.Initialize(duckdb::Allocator::DefaultAllocator(), types_);
  const std::string bytes = EncodeChunk(none);
  for (uint32_t partition = 0; partition < partitions_; ++partition) SendTo(partition, bytes);
}

void ChunkSender::SendTo(uint32_t partition, std::string_view chunk) {
  DCHECK_LT(partition, partitions_);
  emit_({partition, fragment_, task_, numbers_[partition]++}, chunk);
}

void ChunkSender::Flush(uint32_t partition) {
  SendTo(partition, EncodeChunk(*waiting_[partition]));
  waiting_[partition]->Reset();
}

void ChunkSender::Send(DataChunk& chunk) {
  if (exchange_kind_ != ExchangeKind::kRepartition) {
    const std::string bytes = EncodeChunk(chunk);
    for (uint32_t partition = 0; partition < partitions_; ++partition) SendTo(partition, bytes);
    return;
  }
  DCHECK_EQ(chunk.ColumnCount(), types_.size() + 1) << "the last column holds the partition";
  chunk.Flatten();
  const auto* partition_of = duckdb::FlatVector::GetData<uint32_t>(chunk.data.back());
  std::vector<duckdb::SelectionVector> rows(partitions_);
  std::vector<idx_t> counts(partitions_, 0);
  const auto give = [&](idx_t row, uint32_t partition) {
    CHECK_LT(partition, partitions_) << "a row must go to a task of the next stage";
    if (counts[partition] == 0) rows[partition].Initialize(chunk.size());
    rows[partition].set_index(counts[partition]++, row);
  };
  for (idx_t row = 0; row < chunk.size(); ++row) {
    if (partition_of[row] == kEveryTask) {
      for (uint32_t partition = 0; partition < partitions_; ++partition) give(row, partition);
    } else {
      give(row, partition_of[row] == kAnyTask ? static_cast<uint32_t>(turn_++ % partitions_) : partition_of[row]);
    }
  }
  DataChunk columns;  // all but the last
  columns.InitializeEmpty(types_);
  for (idx_t column = 0; column < types_.size(); ++column) columns.data[column].Reference(chunk.data[column]);
  columns.SetChildCardinality(chunk.size());
  for (uint32_t partition = 0; partition < partitions_; ++partition) {
    if (counts[partition] == 0) continue;
    auto& waiting = waiting_[partition];
    if (!waiting) {
      waiting = std::make_unique<DataChunk>();
      waiting->Initialize(duckdb::Allocator::DefaultAllocator(), types_);
    }
    if (waiting->size() + counts[partition] > STANDARD_VECTOR_SIZE) Flush(partition);
    waiting->Append(columns, rows[partition], counts[partition]);
  }
}

void ChunkSender::Finish() {
  for (uint32_t partition = 0; partition < waiting_.size(); ++partition) {
    if (waiting_[partition] && waiting_[partition]->size() > 0) Flush(partition);
  }
}

}  // namespace tusk::sql::jobs
