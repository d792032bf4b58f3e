// Decides cell by cell what a Get or a Scan of HBase returns, and tells the reader where to seek.
//
// Thread: one at a time. Its filter keeps state from row to row.
#pragma once

#include <memory>

#include "tablets/hbase/filter.h"
#include "tablets/hbase/selection.h"
#include "tablets/model/row_buffer.h"

namespace tusk::tablets::hbase {

class Matcher final : public CellVisitor {
 public:
  // The filter may be null.
  Matcher(Selection selection, std::unique_ptr<Filter> filter);

  // The results get the cells that match, and the end of every row that has been read, even without a match. They may pause or
  // skip the rest of the row, and nothing else. Between two pauses they get at most kMaxRowBytes of a row.
  void SendTo(CellVisitor* results) { results_ = results; }
  Result<CellStep> Visit(std::string_view row, const Cell& cell) override;
  Result<bool> EndRow(std::string_view row) override;
  // Forgets the row that has not ended. The filter must allow that.
  void RepeatRow();
  // Forgets all rows. It takes a new filter that is like the first.
  void Restart(std::unique_ptr<Filter> filter);

  const Selection& selection() const { return selection_; }
  const Filter* filter() const { return filter_.get(); }
  bool needs_whole_row() const { return needs_whole_row_; }
  size_t held_bytes() const { return whole_row_.counted_bytes(); }
  bool IsDone() const { return filter_ != nullptr && filter_->IsDone(); }

 private:
  // Returns the step past a cell that the selection excludes.
  std::optional<CellStep> Exclude(const Cell& cell) const;
  void BeginRow(std::string_view row);
  // Takes a cell that the filter has included.
  Result<CellStep> Count(std::string_view row, const Cell& cell, const CellStep& filter_step);
  Result<CellStep> Send(std::string_view row, const Cell& cell, const CellStep& step);
  Status SendWholeRow();
  Status CheckFilter() const { return filter_ != nullptr && filter_->failure != nullptr ? *filter_->failure : OkStatus(); }

  Selection selection_;
  std::unique_ptr<Filter> filter_;
  bool needs_whole_row_;
  CellVisitor* results_ = nullptr;

  // The rest is about the present row. The two names are those of the last cell that was counted.
  bool has_begun_ = false, is_key_rejected_ = false;
  std::string family_, qualifier_;
  int64_t cells_of_family_ = 0, versions_ = 0;
  size_t sent_bytes_ = 0;
  RowBuffer whole_row_;
  MadeValues made_;
};

}  // namespace tusk::tablets::hbase
