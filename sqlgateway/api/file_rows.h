// Rows out of data files of a table, one after the other and always in the same order, by an engine of their own.
//
// Errors: those of the engine. Thread: one.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "sqlgateway/execution/engine/engine.h"

namespace tusk::sql {

class FileRows {
 public:
  static Result<std::unique_ptr<FileRows>> Make(std::shared_ptr<dfs::FileSystem> files);

  // Before the first row of a query, in which any name stands for `table`.
  Status Begin(engine::TableData table, const std::string& sql);
  Result<bool> Next();  // false: there are no more
  // As PostgreSQL's clients get it, binary; until the next call.
  std::string_view Row() const { return row_; }
  std::string ColumnName(size_t column) const;
  bool ends_chunk() const { return next_ == in_chunk_; }  // the next row takes the engine a while
  std::optional<double> Progress() { return engine_->Progress(); }

 private:
  explicit FileRows(std::unique_ptr<engine::Engine> engine) : engine_(std::move(engine)) {}

  // The table may be a query of its files.
  engine::Found table_, files_;
  const std::unique_ptr<engine::Engine> engine_;
  std::unique_ptr<engine::Rows> rows_;
  size_t in_chunk_ = 0, next_ = 0;
  std::string row_;
};

}  // namespace tusk::sql
