// Cuts partitions that are much larger than the others, so that several reducers share their keys.
//
// Decided once, when the last map of a job is done, from what the maps said of their output. The rule is part of what the journal
// means: a replay must come to the same parts. Whoever changes it numbers it in the job's specification.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "mapreduce/jobtracker/state/job.h"

namespace tusk::mr::jobtracker {

// Where each partition that is too large is cut; a partition is not in it when no cut would help, as with a single key.
std::map<uint32_t, std::vector<std::string>> CutHotPartitions(const Job& job);

// The size of each partition of each map would take memory and log in proportion to maps times reducers. Of a large stage, only
// every so many maps keep these sizes, multiplied by this interval, so their sums are estimates. It is 1 for other stages.
uint32_t PartitionSampleInterval(const Job& job, size_t stage);
// Reduces a map's report to what the journal keeps of it. The numbers of records are never needed.
void SamplePartitionSizes(const Job& job, uint32_t map, TaskOutput* output);

}  // namespace tusk::mr::jobtracker
