// Reads the rows of one split of an input into the engine's chunks.
//
// Errors: those of the file system; SQL errors that name the file and line.
// Thread: one.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include <duckdb/common/types/data_chunk.hpp>
#include "mapreduce/client/job_client.h"
#include "sqlgateway/tools/pig/runtime/storage.h"

namespace tusk::sql::pig {

// What the reader needs to know about a LOAD.
struct ScanSpec {
  Storage storage{};
  Schema schema{};
  // With kChunks, these are the engine's names and types of the columns.
  std::vector<std::pair<std::string, std::string>> columns{};
  // Lines that are equal to it are skipped, if the storage has a header.
  std::string header{};
  // What stands before a path in the field of -tagPath.
  std::string uri{};
  // What messages call the files, if not by their paths.
  std::string shown_as{};
};

class SplitReader {
 public:
  // `columns` are the numbers of the wanted columns, where the one after the schema's last is `pos`. `file_number` is the place of
  // the file in its input. The first four arguments must outlive the reader.
  static std::unique_ptr<SplitReader> Open(duckdb::ClientContext& client, dfs::FileSystem& files, const ScanSpec& spec,
                                           const std::vector<size_t>& columns, mr::InputSplit split, uint64_t file_number);
  // It adds the split's warnings to those of the process.
  virtual ~SplitReader() = default;
  // Returns the number of rows, which is 0 at the end.
  virtual Result<size_t> Read(duckdb::DataChunk& out) = 0;
};

}  // namespace tusk::sql::pig
