// The bytes of a COPY as a file of DuckDB, kStream: it can be read once, from its beginning to its end.
//
// Thread: one at a time, which DuckDB sees to.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include <duckdb/common/file_system.hpp>

namespace tusk::sql::engine {

// Each call gives some bytes, "" at the end.
struct StreamSource {
  std::function<std::string()> next;
};

duckdb::unique_ptr<duckdb::FileSystem> MakeCopyStream(std::shared_ptr<const StreamSource> source);

}  // namespace tusk::sql::engine
