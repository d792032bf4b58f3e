// One step of a continuous view: it turns the changes of the inputs into changes of the state and of the view, and adds these to
// the context's transaction. view_plan.h explains the parts of the plan.
//
// Errors: SQL errors. Thread: that of the ViewQueries.
#pragma once

#include <optional>
#include <vector>

#include "sqlgateway/views/view_input.h"
#include "sqlgateway/views/view_state.h"

namespace tusk::sql::views {

class MicroBatch {
 public:
  // `state` is the table of the keyed state, if the plan has one. The watermark and the late rows of `position` are updated.
  MicroBatch(ViewQueries& queries, const ViewPlan& plan, std::vector<InputRows> inputs, const warehouse::Target& view,
             std::optional<warehouse::Target> state, ViewPosition* position)
      : queries_(queries), plan_(plan), inputs_(std::move(inputs)), view_(view), state_(std::move(state)), position_(*position) {}

  // Computes the view from all rows of its inputs.
  Status Recompute();
  Status ApplyChanges();

 private:
  struct Difference {
    std::optional<Relation> added{}, removed{};
  };
  struct StateChange {
    Relation before{}, after{};
  };

  void BindOccurrence(size_t occurrence, const std::string& rows);
  Result<Relation> AllRows();
  Result<Difference> ChangeOfRows();
  Status AddTerm(std::optional<Relation>* sum);
  Result<std::optional<Relation>> UnlessEmpty(const std::optional<Relation>& relation);
  // Returns the rows of `source` whose keys occur in `changed`.
  Result<Relation> WithKeysOf(Relation source, Relation changed);
  Result<StateChange> MergeChanges(const Difference& rows, const Relation& stored);
  Result<StateChange> RecomputeKeys(const Difference& rows, const Relation& stored);
  Status ApplyToState(const Difference& rows, Watermark watermark);
  Status ApplyToView(const Difference& result);

  ViewQueries& queries_;
  const ViewPlan& plan_;
  const std::vector<InputRows> inputs_;
  const warehouse::Target& view_;
  const std::optional<warehouse::Target> state_;
  ViewPosition& position_;
};

}  // namespace tusk::sql::views
