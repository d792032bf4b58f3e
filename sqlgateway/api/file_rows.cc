#include "sqlgateway/api/file_rows.h"

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/properties/numeric_scales.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql {
namespace {

constexpr std::string_view kFilesName = "tusk_files";

}  // namespace

Result<std::unique_ptr<FileRows>> FileRows::Make(std::shared_ptr<dfs::FileSystem> files) {
  TUSK_ASSIGN(auto engine, engine::Engine::Open({.memory_bytes = 512ull << 20, .threads = 1}));
  std::unique_ptr<FileRows> rows(new FileRows(std::move(engine)));
  rows->engine_->UseFiles(std::move(files));
  rows->engine_->UseTables([self = rows.get()](const std::string&, const std::string& name) -> engine::Found {
    return name == kFilesName ? self->files_ : self->table_;
  });
  return rows;
}

Status FileRows::Begin(engine::TableData table, const std::string& sql) {
  rows_.reset();
  in_chunk_ = next_ = 0;
  table_ = warehouse::ReadWithScales(std::move(table), [this](engine::TableData files) {
    files_ = std::move(files);
    return std::string(kFilesName);
  });
  TUSK_ASSIGN(rows_, engine_->Run(sql));
  rows_->SetFormats(std::vector<int16_t>(rows_->columns().size(), 1));
  return OkStatus();
}

Result<bool> FileRows::Next() {
  if (ends_chunk()) {
    TUSK_ASSIGN(in_chunk_, rows_->Next());
    next_ = 0;
    if (in_chunk_ == 0) return false;
  }
  row_.clear();
  TUSK_TRY(rows_->AppendRow(next_++, &row_));
  return true;
}

std::string FileRows::ColumnName(size_t column) const {
  return column < rows_->columns().size() ? rows_->columns()[column].name : "";
}

}  // namespace tusk::sql
