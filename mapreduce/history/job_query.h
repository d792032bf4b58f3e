// The statement and the stages of a job that runs a query (protocol/query_arguments.h).
//
// Thread: values, pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "mapreduce/history/record.h"

namespace tusk::mr::history {

struct QueryStage {
  std::string name{};
  uint32_t tasks = 0, tasks_done = 0;
  bool operator==(const QueryStage&) const = default;
};

// Both are empty for other jobs.
struct JobQuery {
  std::string statement{};
  std::vector<QueryStage> stages{};
};

bool DescribesQuery(std::string_view argument);
JobQuery QueryOfJob(const JobSummary& job);

}  // namespace tusk::mr::history
