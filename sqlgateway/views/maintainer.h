// Keeps one continuous view current, one micro-batch at a time.
//
// Invariant:  one step of the NameNode commits the view's rows, its state and the positions of its inputs. Each commit has the
//             number of its micro-batch as a Delta transaction, so that of two maintainers only one can make it.
// Recovery:   there is none beyond opening the view again. What an unfinished micro-batch has written is never read.
// Errors:     kAborted if somebody else has changed the view or the definition of an input. After any error, the maintainer must
//             be replaced by a new one.
// Thread:     that of the warehouse.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "common/base/clock.h"
#include "sqlgateway/execution/warehouse/warehouse.h"
#include "sqlgateway/views/view_input.h"
#include "sqlgateway/views/view_waiters.h"

namespace tusk::sql::views {

class Maintainer {
 public:
  // The warehouse has the privileges of the view's owner, and outlives the maintainer. The passwords of another user's Kafka table
  // are read through `files_of`.
  static Result<std::unique_ptr<Maintainer>> Open(warehouse::Warehouse& warehouse, const dialect::Name& name,
                                                  IndexPolicy policy = {}, const Clock& clock = Clock::System(),
                                                  const warehouse::FilesOfUser& files_of = {});

  // This is like ClusterQueries::RunnerFor. Without it, no step runs as a job.
  using RunnerFor = std::function<warehouse::WriteRunner(warehouse::Context&, const std::string& time_zone, uint64_t bytes)>;
  void UseJobs(RunnerFor runner_for) { runner_for_ = std::move(runner_for); }

  // Commits a micro-batch if an input has changed, and returns whether it has. With `prefers_recomputation`, the micro-batch
  // reads all rows of the inputs, provided that they can all be read again.
  Result<bool> Step(bool prefers_recomputation = false);
  // These change no rows, and a failure does not end the maintainer. DeleteUnused also removes earlier generations.
  Status Compact();
  Status DeleteUnused();

  // A view that is not populated is paused.
  bool is_paused() const { return is_paused_; }
  // Whether the last step has failed while it computed rows, rather than while it polled or committed.
  bool has_failed_computing() const { return is_computing_; }
  // Such a view needs a step after this time, although no input has changed.
  bool reads_clock() const { return plan_.ReadsClock(); }
  static constexpr int64_t kTickMillis = 1000;
  const ViewOptions& options() const { return options_; }
  const ViewPosition& position() const { return position_; }
  const RowLookup& lookup() const { return lookup_; }
  // For tests, while no step has failed and no other maintainer has committed. It compares this one with what is stored.
  Status CheckInvariants() const;

 private:
  Maintainer(warehouse::Warehouse& warehouse, warehouse::Target view, ViewOptions options, IndexPolicy policy,
             const Clock& clock);

  Status Load(const std::string& text, const warehouse::FilesOfUser& files_of);
  Status LoadPosition();
  Status AdoptPlan(warehouse::Context& context);
  Status CheckDefinitions(warehouse::Context& context) const;
  Result<bool> CommitChanges(warehouse::Context& context, bool prefers_recomputation);
  Result<ViewPosition> PollInputs(warehouse::Context& context);
  Status Compute(warehouse::Context& context, bool recomputes, ViewPosition* next);
  Result<std::vector<InputRows>> ReadInputs(ViewQueries& queries, bool only_after);
  Status RunSteps(ViewQueries& queries, std::vector<InputRows> sources, bool rebuilds, ViewPosition* next);
  Status Commit(warehouse::Context& context, const ViewPosition& next);
  std::string PositionPath(int64_t batch) const;
  std::string StepDirectory() const;
  std::vector<std::string> Tables() const;

  warehouse::Warehouse& warehouse_;
  const Clock& clock_;
  warehouse::Target view_;
  const ViewOptions options_;
  const std::string directory_;
  bool is_paused_ = false, is_computing_ = false, has_new_plan_ = false;
  // When the clock was last applied, which is committed only if it has changed a row.
  int64_t ticked_ms_ = 0;
  ViewWaiters waiters_{directory_};
  RunnerFor runner_for_;
  ViewPlan plan_;
  RowLookup lookup_;
  std::vector<std::unique_ptr<ViewInput>> inputs_;
  // The number of the last micro-batch, which goes on from one generation to the next, and the position after it.
  int64_t batch_ = 0;
  ViewPosition position_;
};

}  // namespace tusk::sql::views
