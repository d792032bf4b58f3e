// Shows the cells of a tablet's rows to a visitor. It leaves out expired versions and dropped families, and seeks past what its
// plan or the visitor excludes.
//
// Errors: those of the visitor and of the store.
// Thread: one at a time.
#pragma once

#include <optional>
#include <string>

#include "tablets/model/cell_key.h"
#include "tablets/model/cell_visitor.h"
#include "tablets/model/read_plan.h"
#include "tablets/model/table.h"
#include "tablets/store/checked_iterator.h"

namespace tusk::tablets {

// How far a row has been read.
struct RowPosition {
  std::string key, row_prefix, column_prefix;
  // The column's versions that have been passed, those of them that were shown, and the row's cells that were shown.
  uint64_t passed_versions = 0, shown_versions = 0, shown_cells = 0;
  // After a pause: whether the iterator still stands at the cell that was shown last.
  bool is_at_shown_cell = false;
};

class RowReader {
 public:
  // The visitor's step if the read has paused. Otherwise the iterator stands after the row.
  using Pause = std::optional<CellStep>;

  // It pauses by itself once it has scanned `max_bytes` of one row.
  RowReader(const Table& table, int64_t now_us, const ReadPlan& plan, uint64_t max_bytes = UINT64_MAX)
      : table_(table), now_us_(now_us), plan_(plan), max_bytes_(max_bytes) {}

  // Reads the row at which the iterator stands. The caller ends the row.
  Result<Pause> Read(CheckedIterator& cells, CellVisitor& visitor);
  // Goes on after another reader's pause.
  Result<Pause> Resume(CheckedIterator& cells, CellVisitor& visitor, RowPosition position, const CellStep& step);
  const RowPosition& position() const { return at_; }
  uint64_t bytes_scanned() const { return bytes_scanned_; }

 private:
  Result<Pause> ReadRest(CheckedIterator& cells, CellVisitor& visitor);
  // Returns nothing for a damaged key.
  std::optional<CellKeyParts> Split(const CheckedIterator& cells);
  Cell ToCell(const CellKeyParts& parts, std::string_view value);
  // Moves on from a cell that has been shown.
  void TakeStep(CheckedIterator& cells, const CellKeyParts& cell, const CellStep& step);
  void Next(CheckedIterator& cells);
  // Moves to the first key that is not less than the two parts together. The present key is less, and begins with the first.
  void SkipTo(CheckedIterator& cells, std::string_view prefix, std::string_view rest);

  const Table& table_;
  const int64_t now_us_;
  const ReadPlan& plan_;
  const uint64_t max_bytes_;
  RowPosition at_;
  // That of the cell which was split last, or null if it has been dropped.
  const Family* family_ = nullptr;
  uint64_t bytes_scanned_ = 0, deletions_before_row_ = 0;
  std::string qualifier_;
};

// The error for a key that this program cannot have written.
Status DamagedKey(std::string_view key);

}  // namespace tusk::tablets
