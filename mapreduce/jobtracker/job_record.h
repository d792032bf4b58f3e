// A job as the JobTracker knows it now, as the record that is kept in the history and shown on its page.
//
// Thread: jobtracker loop.
#pragma once

#include "mapreduce/history/record.h"
#include "mapreduce/jobtracker/engine.h"

namespace tusk::mr::jobtracker {

history::JobSummary SummaryOf(const Engine& engine, const Job& job);
history::JobRecord RecordOf(const Engine& engine, const Job& job);
// Returns nothing if the job is not known.
std::optional<history::JobRecord> RecordOf(const Engine& engine, const std::string& id);

}  // namespace tusk::mr::jobtracker
