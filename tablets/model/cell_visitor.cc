#include "tablets/model/cell_visitor.h"

#include "common/base/try.h"

namespace tusk::tablets {

CellStep StepOf(const wire::PausedRow& row) { return {static_cast<Skip>(row.skip()), row.qualifier()}; }

void SetStep(const CellStep& step, wire::PausedRow* row) {
  row->set_skip(static_cast<uint32_t>(step.skip));
  row->set_qualifier(std::string(step.qualifier));
}

void PendingSkip::Set(const Cell& from, const CellStep& step) {
  skip_ = step.skip;
  if (skip_ == Skip::kNothing) return;
  family_ = from.family;
  qualifier_ = skip_ == Skip::kToQualifier ? step.qualifier : from.qualifier;
}

bool PendingSkip::Covers(const Cell& later) const {
  if (skip_ == Skip::kNothing || skip_ == Skip::kRow) return skip_ == Skip::kRow;
  if (later.family != family_) return false;
  return skip_ == Skip::kFamily || (skip_ == Skip::kColumn ? later.qualifier == qualifier_ : later.qualifier < qualifier_);
}

Status VisitCells(const RowView& part, CellVisitor& visitor, PendingSkip* skip) {
  for (const Cell& cell : part.cells) {
    if (skip->Covers(cell)) continue;
    TUSK_ASSIGN(const CellStep step, visitor.Visit(part.key, cell));
    skip->Set(cell, step);
  }
  return OkStatus();
}

Result<bool> VisitRow(const RowView& row, CellVisitor& visitor) {
  if (row.cells.empty()) return true;
  PendingSkip skip;
  TUSK_TRY(VisitCells(row, visitor, &skip));
  return visitor.EndRow(row.key);
}

}  // namespace tusk::tablets
