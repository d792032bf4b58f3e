// Intermediate results of a large step, in files that the tasks of a job can write and read. They live as long as this object.
//
// Errors: SQL errors, and those of the runner. Thread: that of the context.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "sqlgateway/execution/warehouse/rows/write_rows.h"

namespace tusk::sql::views {

struct KeptRows {
  // A FROM item of the engine.
  std::string from{};
  // The size of the files, or 0 for a temporary table.
  uint64_t bytes = 0;
};

class StagedRows {
 public:
  // Only the parent of the directory exists.
  StagedRows(warehouse::Context& context, std::string directory) : context_(context), directory_(std::move(directory)) {}
  ~StagedRows();
  StagedRows(const StagedRows&) = delete;

  // Returns nothing, without running the query, if a file would not keep the values of one of its columns as they are.
  Result<std::optional<KeptRows>> Write(const std::string& select, const warehouse::WriteRunner& runner);

 private:
  warehouse::Context& context_;
  const std::string directory_;
  bool has_directory_ = false;
};

}  // namespace tusk::sql::views
