// The micro-batch of one step: it turns the changes of the sources into changes of the state and of the output, and adds these to
// the context's transaction. step_plan.h explains the parts of the plan.
//
// Errors: SQL errors. Thread: that of the ViewQueries.
#pragma once

#include <optional>
#include <vector>

#include "sqlgateway/views/joined_rows.h"
#include "sqlgateway/views/row_difference.h"
#include "sqlgateway/views/view_state.h"

namespace tusk::sql::views {

// A micro-batch updates these.
struct StepProgress {
  Watermark watermark_us{};
  int64_t late_rows = 0;
  bool was_recomputed = false;
};

// Returns about how many bytes the step has to read for the changes of its sources.
uint64_t BytesToApply(const ViewQueries& queries, const StepPlan& plan, const std::vector<InputRows>& sources);

class MicroBatch {
 public:
  // `state` is the table of the keyed state, if the plan has one.
  MicroBatch(ViewQueries& queries, RowLookup& lookup, const StepPlan& plan, const std::vector<InputRows>& sources,
             warehouse::Target output, std::optional<warehouse::Target> state, StepProgress* progress)
      : queries_(queries),
        lookup_(lookup),
        plan_(plan),
        rows_(queries, lookup, plan, sources),
        output_(std::move(output)),
        state_(std::move(state)),
        progress_(*progress) {}

  // Computes the step from all rows of its sources, without relying on what is stored.
  Status Rebuild();
  Status ApplyChanges();
  // Afterwards, this returns the output of a step that is not the last.
  Result<InputRows> AsSource();

 private:
  // Returns all rows, or all of the state if there is one.
  Result<Relation> ComputeAll();
  Result<Relation> StateInFiles(const std::vector<tables::DataFile>& files);
  Status Recompute();
  Result<Relation> StateOfKeys(const Relation& keys);
  Result<Relation> MergeState(const Relation& before, const std::optional<Relation>& delta,
                              const std::optional<Relation>& removed);
  // Returns the materialized partial states of the rows, with those of removed rows as retractions if the plan has them.
  Result<std::optional<Relation>> PartialStates(const Difference& rows);
  // Returns a condition that holds if the rows `a` and `b` have the same keys.
  std::string SameKeys() const;
  // Returns the materialized rows of the state that the change can affect, with their places.
  Result<Relation> AffectedState(const std::optional<Relation>& delta, const std::optional<Relation>& removed);
  Result<Relation> RecomputeStaleKeys(Relation merged, Relation removed);
  // Returns a query of the engine with the output that this version of the state stands for.
  Result<std::string> OutputOfState(const tables::Snapshot& state, Watermark watermark);
  // Returns a FROM item with the output before this micro-batch.
  Result<std::string> EarlierOutput();
  // The arguments are as for ApplyDifference.
  Status ChangeOutput(const std::string& added, const std::string& removed);
  bool IsSmall(const warehouse::Target& table) const;
  Status RewriteSmallState(const Relation& added);
  Result<tables::SnapshotPtr> WithOwnChanges(const warehouse::Target& table) {
    return queries_.context().transaction.See(table.relation.folder, table.snapshot);
  }
  Status ApplyToState(const Difference& rows, Watermark watermark);
  Status ApplyToOutput(const Difference& result);

  ViewQueries& queries_;
  RowLookup& lookup_;
  const StepPlan& plan_;
  JoinedRows rows_;
  const warehouse::Target output_;
  const std::optional<warehouse::Target> state_;
  StepProgress& progress_;
  const Watermark earlier_watermark_ = progress_.watermark_us;
  NetChange change_;
};

}  // namespace tusk::sql::views
