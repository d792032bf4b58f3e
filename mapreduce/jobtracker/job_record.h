// A job as the JobTracker knows it now, as the record that is kept in the history and shown on its page.
//
// Thread: jobtracker loop.
#pragma once

#include <vector>

#include "mapreduce/history/record.h"
#include "mapreduce/jobtracker/engine.h"

namespace tusk::mr::jobtracker {

history::Outcome OutcomeOf(JobPhase phase);
history::JobSummary SummaryOf(const Engine& engine, const Job& job);
// The loop waits for all tasks, so a job that may be large is read with a RecordReader instead.
history::JobRecord RecordOf(const Engine& engine, const Job& job);

// For each stage of maps, the bytes of its output in each partition. They are missing where they are not exactly known.
using PartitionSizes = std::vector<std::vector<uint64_t>>;
PartitionSizes PartitionSizesOf(const Job& job);
// Returns the tasks [begin, end), where the reducers are numbered after the maps.
std::vector<history::TaskRecord> TaskRecordsOf(const Engine& engine, const Job& job, const PartitionSizes& sizes, size_t begin,
                                               size_t end);

}  // namespace tusk::mr::jobtracker
