// Brings the state of a restore point to the operators of a graph that has just been built.
//
// A task reads the log behind the snapshot, the snapshots that have keys of its groups, and the begin of the others.
// Errors: kCorruption: bytes that are no state, or not that of this program; those of the files.
// Thread: the task's.
#pragma once

#include "common/base/status.h"
#include "mapreduce/datastream/checkpoint/progress_log.h"
#include "mapreduce/datastream/checkpoint/stream_files.h"
#include "mapreduce/datastream/graph.h"

namespace tusk::stream {

Status LoadState(StreamFiles* files, const RestorePoint& from, Graph* graph);

}  // namespace tusk::stream
