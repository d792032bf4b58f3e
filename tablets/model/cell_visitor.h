// Takes the cells of rows one at a time, and says after each which of the following ones the reader can seek past.
//
// Thread: one at a time.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.h"
#include "tablets/model/row_page.h"
#include "tablets/protocol/messages.h"

namespace tusk::tablets {

// What to leave out after a cell: the rest of its column, its family up to a qualifier, or the rest of its family or row.
enum class Skip : uint8_t { kNothing, kColumn, kToQualifier, kFamily, kRow };

struct CellStep {
  Skip skip = Skip::kNothing;
  // It is greater than the cell's.
  std::string_view qualifier = {};
  // The read ends at this cell, and a later one goes on with the row as it is now.
  bool pauses = false;

  // Compares two steps from the same cell.
  bool IsShorterThan(const CellStep& other) const {
    return skip == other.skip ? skip == Skip::kToQualifier && qualifier < other.qualifier : skip < other.skip;
  }
};

CellStep StepOf(const wire::PausedRow& row);
void SetStep(const CellStep& step, wire::PausedRow* row);

class CellVisitor {
 public:
  virtual ~CellVisitor() = default;
  // The arguments are valid only during the call.
  virtual Result<CellStep> Visit(std::string_view row, const Cell& cell) = 0;
  // Follows the last cell of a row that had any. Returns whether another row is wanted.
  virtual Result<bool> EndRow(std::string_view row) = 0;
};

// A step that is taken over cells in memory. It keeps copies, so it outlives the cell.
class PendingSkip {
 public:
  void Set(const Cell& from, const CellStep& step);
  void Clear() { skip_ = Skip::kNothing; }
  // Whether the step leaves out this later cell of the same row.
  bool Covers(const Cell& later) const;
  // What is left of it, from the last cell that it has covered.
  CellStep step() const { return {skip_, qualifier_}; }

 private:
  Skip skip_ = Skip::kNothing;
  std::string family_, qualifier_;
};

// These two read from memory, and therefore never pause. The first takes a part of a row, and the second also ends the row.
Status VisitCells(const RowView& part, CellVisitor& visitor, PendingSkip* skip);
Result<bool> VisitRow(const RowView& row, CellVisitor& visitor);

}  // namespace tusk::tablets
