// Local files into a table: what tells one load from another, where its state lies, and which line a refused row has come from.
//
// Thread: one.
#pragma once

#include "ingest/load/load_once.h"
#include "ingest/load/load_options.h"

namespace tusk::sql::load {

struct BadRow {
  std::string file;
  uint64_t line = 0;
  std::string message;
};

// With a failure `bad_rows` may have the first rows that do not fit.
Result<LoadResult> LoadFiles(const IngestClient& client, const std::string& table, const LoadOptions& options,
                             bool shows_progress, std::vector<BadRow>* bad_rows);

}  // namespace tusk::sql::load
