#include "mapreduce/history/job_query.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "mapreduce/protocol/query_arguments.h"

namespace tusk::mr::history {

bool DescribesQuery(std::string_view argument) {
  return argument == kStatementArgument || argument.starts_with(kQueryStagePrefix);
}

JobQuery QueryOfJob(const JobSummary& job) {
  JobQuery query;
  for (const auto& [key, value] : job.arguments) {
    if (key == kStatementArgument) query.statement = value;
    if (!key.starts_with(kQueryStagePrefix)) continue;
    // Any job can have such an argument. Without a number, the stage has no tasks.
    QueryStage stage{.name = value.substr(value.find(' ') + 1)};
    std::from_chars(value.data(), value.data() + value.size(), stage.tasks);
    if (const auto done = job.counters.find(key.substr(kQueryStagePrefix.size())); done != job.counters.end())
      stage.tasks_done = static_cast<uint32_t>(std::clamp<int64_t>(done->second, 0, stage.tasks));
    query.stages.push_back(std::move(stage));
  }
  return query;
}

}  // namespace tusk::mr::history
