// WITH whose queries change data: as in PostgreSQL, all steps see the tables as they were before the first, and each runs once and to its end.
#include "common/base/try.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/row_changes.h"

namespace tusk::sql::worker {
namespace {

Result<Outcome> RunStep(Work& work, const dialect::Query& query) {
  if (!work.step->rows.empty()) {
    TUSK_TRY(KeepForSteps(work, query.sql));
    return Outcome();
  }
  if (query.into) return Run(work, query);
  // All rows now: an error undoes the changes, and these are still to be written.
  TUSK_ASSIGN(auto rows, work.engine.RunToEnd(query.sql, work.parameters));
  return Outcome{"SELECT", std::move(rows), true};
}

template <class Change>
Result<Outcome> RunStep(Work& work, const Change& change) {
  return Run(work, change);
}

}  // namespace

Result<Outcome> Run(Work& work, const dialect::Steps& steps) {
  PendingChanges gathered;
  // A single step only puts its change after its RETURNING, so the actions of foreign keys can follow as usual.
  const bool is_single = steps.steps.size() == 1;
  if (!is_single) work.names.KeepSnapshots();
  work.stages = nullptr;  // what a step gives is in this worker alone
  work.gathered = &gathered;
  Outcome last;
  for (const dialect::Step& step : steps.steps) {
    work.step = &step;
    TUSK_ASSIGN(last, std::visit([&work](const auto& body) { return RunStep(work, body); }, step.body));
  }
  work.gathered = nullptr;
  if (is_single) work.step = nullptr;
  TUSK_TRY(ApplyPendingChanges(work, gathered));
  return last;
}

}  // namespace tusk::sql::worker
