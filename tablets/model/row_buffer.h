// Copies of the cells of one row.
//
// Thread: a value.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tablets/model/cell_visitor.h"

namespace tusk::tablets {

// What a cell counts toward kMaxRowBytes. It is more than its bytes, so that a row of empty cells is bounded too.
inline size_t CountedBytes(const Cell& cell) { return cell.qualifier.size() + cell.value.size() + 24; }
Status RowTooLarge(std::string_view key);

class RowBuffer final : public CellVisitor {
 public:
  // Errors: that of RowTooLarge.
  Status Add(std::string_view row, const Cell& cell);
  Result<CellStep> Visit(std::string_view row, const Cell& cell) override;
  Result<bool> EndRow(std::string_view) override { return false; }
  void Clear();
  size_t size() const { return stored_.size(); }
  size_t counted_bytes() const { return counted_bytes_; }
  // The result may be changed. It is valid until the buffer is changed or moved.
  RowView* View();

 private:
  // A cell whose family, qualifier and value are the next bytes of `bytes_`, which begins with the key.
  struct StoredCell {
    uint32_t family_bytes, qualifier_bytes;
    size_t value_bytes;
    int64_t timestamp;
  };

  std::string bytes_;
  size_t key_bytes_ = 0, counted_bytes_ = 0;
  std::vector<StoredCell> stored_;
  RowView view_;
};

}  // namespace tusk::tablets
