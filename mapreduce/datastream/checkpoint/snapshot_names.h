// The files in a stream's folder `state`, and which of them may go.
//
//   BATCH.CLOCK-TASK          a snapshot
//   held-BATCH.CLOCK-NUMBER   empty: a savepoint is copying the snapshots of this batch, which were complete at CLOCK
// A hold ends a day behind its clock, for its writer may have been killed.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "mapreduce/datastream/time.h"

namespace tusk::stream {

// `number` tells savepoints apart.
std::string HoldName(uint64_t batch, Time clock, uint64_t number);

// Those that nobody needs when the snapshots of `batch` are complete.
std::vector<std::string> ObsoleteSnapshots(const std::vector<std::string>& names, uint64_t batch, Time clock);

// Whether a stream gives this name to a snapshot or a hold. Files with other names are never deleted.
bool IsSnapshotName(const std::string& name);

}  // namespace tusk::stream
