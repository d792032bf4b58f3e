// Chooses the rows of an incremental import, and its next position.
//
// Invariant: the position never passes a row that an open transaction may still commit, as far as the source shows those.
// Thread: one.
#pragma once

#include "ingest/databases/import/target.h"

namespace tusk::databases {

struct Horizon {
  // The greatest value of the check column, or an empty text if there is no row.
  std::string newest{};
  // False if a transaction from before that value is still open. Only an import with --merge-key then goes on.
  bool is_settled = true;
};

// This comes before the snapshot is taken, so that the snapshot has all rows up to the horizon.
Result<Horizon> FindHorizon(const ImportOptions& options, const Address& address);

// Restricts the source to the rows that the target lacks. It fails rather than skip or double a row. `of_job` is where the last
// run of a saved job has ended. Except in a merge, no earlier row is imported, also if the target is empty or another one.
Result<Position> ChooseNewRows(const ImportOptions& options, const Address& address, const Horizon& horizon,
                               const TargetProgress& progress, const std::optional<Position>& of_job, Source& source);

}  // namespace tusk::databases
