// A job's record as text: one JSON object a line, the job first, then each task. The first line alone says how the job went, so
// a list of jobs reads no more of each file; the format: docs/developing/formats/job-history.md.
//
// Fields that a reader does not know are passed over, and fields that are missing are empty: older and newer versions read each
// other's files. Errors: kCorruption names what is wrong; kUnimplemented: a later version. Thread: pure functions.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "mapreduce/history/record.h"

namespace tusk::mr::history {

// Messages are cut to this, so that no user code can make the history of a job large.
inline constexpr size_t kMaxMessageBytes = 4096;
inline constexpr size_t kMaxTasks = 1'200'000;

// The JobTracker's pages and replies have no record of each task of such a job, which would take gigabytes. Its file has them.
inline constexpr size_t kMaxShownTasks = 200'000;
inline bool HasTooManyTasksToShow(const JobSummary& job) { return size_t{job.maps} + job.reduces > kMaxShownTasks; }
// Says so, and what to use instead.
std::string TooManyTasksText(const JobSummary& job);

// Each with its LF.
std::string JobLine(const JobSummary& job);
std::string TaskLine(const TaskRecord& task);

// Without the LF.
Result<JobSummary> ParseJobLine(std::string_view line);
Result<TaskRecord> ParseTaskLine(std::string_view line);
// A whole file.
std::string RecordText(const JobRecord& record);
// A whole file. A last line without LF is not whole: kCorruption.
Result<JobRecord> ParseRecord(std::string_view text);

// The record as one object: the job's fields, and "tasks".
std::string RecordJson(const JobRecord& record);

}  // namespace tusk::mr::history
