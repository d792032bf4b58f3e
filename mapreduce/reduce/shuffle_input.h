// Fetches a reducer's share of every map: follows the map events, asks trackers in parallel, tries again, tells who failed.
//
// A host that failed is left alone for 100 ms, doubled at each further failure up to 5 s, with jitter. Each failed fetch of a map
// after the second is reported: the JobTracker runs the map again when enough reducers say so or its tracker is gone, and the new
// event brings a new place. A map that was fetched is never fetched again, even when its output is lost later.
// With the news of the last map the JobTracker may say that the partition was cut: then all is fetched again, and only the
// reducer's part of it. Thread: Run on the reduce thread; it makes one thread for events and up to kFetchers for fetching and
// joins them.
#pragma once

#include "mapreduce/protocol/stages.h"
#include "mapreduce/records/progress.h"
#include "mapreduce/reduce/segment_store.h"
#include "mapreduce/task/environment.h"

namespace tusk::mr {

inline constexpr size_t kFetchers = 4;
inline constexpr size_t kMapsPerRequest = 64;

// Returns when the segments of all these maps are in the store, merging memory to disk as needed. `range`: what the task reads,
// as far as it is known; afterwards as it is.
Status FetchAll(const TaskEnvironment& env, MapRange maps, KeyRange* range, SegmentStore& store, TaskProgress& progress);

}  // namespace tusk::mr
