// A few rows of text that are there already: SHOW, EXPLAIN. Thread: one.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "common/base/byte_codec.h"
#include "sqlgateway/execution/engine/engine.h"

namespace tusk::sql::worker {

class ListedRows final : public engine::Rows {
 public:
  ListedRows(std::vector<std::string> names, std::vector<std::vector<std::string>> rows) : rows_(std::move(rows)) {
    for (std::string& name : names) columns_.push_back({std::move(name), {}, "VARCHAR"});
  }
  const std::vector<engine::Column>& columns() const override { return columns_; }
  Result<size_t> Next() override { return std::exchange(given_, true) ? 0 : rows_.size(); }
  void SetFormats(std::vector<int16_t>) override {}  // a text is the same in both
  Status AppendRow(size_t row, std::string* out) override {
    for (const std::string& value : rows_[row]) {
      AppendBigEndian32(static_cast<uint32_t>(value.size()), out);
      *out += value;
    }
    return OkStatus();
  }
  bool AppendText(size_t row, size_t column, std::string* out) override {
    *out += rows_[row][column];
    return true;
  }

 private:
  std::vector<engine::Column> columns_;
  const std::vector<std::vector<std::string>> rows_;
  bool given_ = false;
};

}  // namespace tusk::sql::worker
