// Rows on their way from one fragment to the next: chunks of DuckDB as values of Tusk's shuffle, which has checksums and digests for them. Their keys order
// them, so that a reader gets the same rows in the same order from every attempt.
//
// The first chunk that a fragment sends to a task is empty: it tells the types. An error that would come again goes the same way, in the place of rows, so
// that nobody tries again. Errors: DuckDB's exceptions.
// Thread: one.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include <duckdb.hpp>
#include "sqlgateway/execution/jobs/batch_plan.h"

namespace tusk::sql::jobs {

struct ChunkKey {
  uint32_t partition = 0;                       // of the reader: its task
  uint32_t fragment = 0, task = 0, number = 0;  // who made it; its chunks, from 0

  std::string Encode() const;  // in order
  static ChunkKey Decode(std::string_view bytes);
  static constexpr size_t kBytes = 16;
  static constexpr uint32_t kError = UINT32_MAX;  // as the fragment: the chunk is the message of a Status
};

std::string EncodeChunk(const duckdb::DataChunk& chunk);
std::unique_ptr<duckdb::DataChunk> DecodeChunk(duckdb::ClientContext& context, std::string_view bytes);

using EmitChunk = std::function<void(const ChunkKey& key, std::string_view chunk)>;

// Ends a task of a level whose query has an error that another attempt would have, too: everybody behind it gets it. Any other is answered.
Status SendError(const BatchPlan& plan, uint32_t level, uint32_t task, const Status& error, const EmitChunk& emit);

// Sends the rows of a fragment's task to those who read them.
class ChunkSender {
 public:
  // `types`: the query's; with ExchangeKind::kRepartition the last column is the partition. `memory_bytes` is for all buffers.
  ChunkSender(const BatchPlan& plan, uint32_t fragment, uint32_t task, duckdb::vector<duckdb::LogicalType> types,
              size_t memory_bytes, EmitChunk emit);
  void Send(duckdb::DataChunk& chunk);
  void Finish();
  // Returns the bytes for each partition, or one number if all readers get the same rows.
  const std::vector<uint64_t>& sent_bytes() const { return sent_bytes_; }

 private:
  void SendTo(uint32_t partition, std::string_view chunk);
  // Appends its selected rows to a buffer, which is sent whenever it is full. `bytes` has the size of each row of `columns`.
  void Append(uint32_t buffer, duckdb::DataChunk& columns, const std::vector<size_t>& bytes);
  void Flush(uint32_t buffer);

  struct Buffer {
    std::unique_ptr<duckdb::DataChunk> rows;
    size_t bytes = 0;
    std::vector<duckdb::sel_t> selected;
  };

  const ExchangeKind exchange_kind_;
  const uint32_t partitions_;  // that get rows
  const uint32_t fragment_, task_;
  const EmitChunk emit_;
  duckdb::vector<duckdb::LogicalType> types_;
  uint64_t turn_;                  // of the next row for any task
  std::vector<uint32_t> numbers_;  // of the next chunk for each
  std::vector<Buffer> buffers_;    // kRepartition: one for each partition; otherwise one for all
  const size_t buffer_bytes_;
  std::vector<uint64_t> sent_bytes_;
};

}  // namespace tusk::sql::jobs
