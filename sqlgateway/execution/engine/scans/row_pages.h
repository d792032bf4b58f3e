// Small chunks of rows in a local file without a name.
//
// Errors: DuckDB's exceptions. Thread: one.
#pragma once

#include <cstdint>
#include <cstdio>
#include <vector>

#include <duckdb/common/serializer/memory_stream.hpp>
#include <duckdb/common/types/data_chunk.hpp>

namespace tusk::sql::engine {

class RowPages {
 public:
  // This also fails if the process has too many of these files.
  RowPages();
  ~RowPages();
  RowPages(const RowPages&) = delete;

  void Append(const duckdb::DataChunk& page);
  // It must be called before Read.
  void Finish();
  // Lets the disk read several pages at a time, if they have left the page cache.
  void Prefetch(size_t number) const;
  void Read(size_t number, duckdb::DataChunk& page) const;

 private:
  FILE* file_ = nullptr;
  // Where each page begins, and where the last one ends.
  std::vector<uint64_t> offsets_{0};
  duckdb::MemoryStream buffer_;
};

}  // namespace tusk::sql::engine
