// One step of a continuous view: it turns the changes of the inputs into changes of the state and of the view, and adds these to
// the context's transaction. view_plan.h explains the parts of the plan.
//
// Errors: SQL errors. Thread: that of the ViewQueries.
#pragma once

#include <optional>
#include <vector>

#include "sqlgateway/views/joined_rows.h"
#include "sqlgateway/views/view_state.h"

namespace tusk::sql::views {

class MicroBatch {
 public:
  // `state` is the table of the keyed state, if the plan has one. The watermark and the late rows of `position` are updated.
  MicroBatch(ViewQueries& queries, RowLookup& lookup, const ViewPlan& plan, std::vector<InputRows> inputs,
             const warehouse::Target& view, std::optional<warehouse::Target> state, ViewPosition* position)
      : queries_(queries),
        lookup_(lookup),
        plan_(plan),
        rows_(queries, lookup, plan, std::move(inputs)),
        view_(view),
        state_(std::move(state)),
        position_(*position) {}

  // Computes the view from all rows of its inputs.
  Status Recompute();
  Status ApplyChanges();

 private:
  Result<std::optional<Relation>> UnlessEmpty(const std::optional<Relation>& relation);
  // Returns the materialized partial states of the rows, with those of removed rows as retractions if the plan has them.
  Result<std::optional<Relation>> PartialStates(const Difference& rows);
  // Returns a condition that holds if the rows `a` and `b` have the same keys.
  std::string SameKeys() const;
  // Returns the materialized rows of the state that the change can affect, with their places.
  Result<Relation> AffectedState(const std::optional<Relation>& delta, const std::optional<Relation>& removed);
  Result<Relation> RecomputeStaleKeys(Relation merged, Relation removed);
  Status ApplyToState(const Difference& rows, Watermark watermark);
  Status ApplyToView(const Difference& result);

  ViewQueries& queries_;
  RowLookup& lookup_;
  const ViewPlan& plan_;
  JoinedRows rows_;
  const warehouse::Target& view_;
  const std::optional<warehouse::Target> state_;
  ViewPosition& position_;
};

}  // namespace tusk::sql::views
