// The fragments of a query as maps and reducers of one job with stages (mapreduce/protocol/stages.h). The first maps run those of level 0; the reducers
// behind the Nth shuffle those of level N, and the maps after them only pass chunks on.
//
// Thread: as JobProgram.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "mapreduce/api/job.h"
#include "sqlgateway/execution/jobs/batch_plan.h"
#include "sqlgateway/execution/jobs/table_split.h"

namespace tusk::sql::jobs {

// The job's counter for what its tasks add to engine::rounded_value_count.
inline constexpr char kRoundedValuesCounter[] = "ROUNDED_VALUES";

// Names of the job's arguments.
inline constexpr std::string_view kPlanArgument = "plan";      // path of the PlanFile in the DFS
inline constexpr std::string_view kMemoryArgument = "memory";  // bytes that the engine of a task may use

// A deeper query is not run as a job.
inline constexpr uint32_t kMaxPlanLevels = 32;

class BatchProgram final : public mr::JobProgram {
 public:
  explicit BatchProgram(uint32_t stage) : stage_(stage) {}
  mr::ProgramTraits traits() const override;
  void Warm() const override;
  Status RunMap(mr::MapRun& run) const override;
  Status RunReduce(mr::ReduceRun& run) const override;

 private:
  const uint32_t stage_;  // how many shuffles are behind its maps
};

// One for each stage that a job may have; they live as long as the process.
const std::vector<const mr::JobProgram*>& BatchStages();

// Everything of the job but its name, its binary and its output.
mr::JobDescription DescribeBatch(const BatchPlan& plan, const PlanSplits& splits, const std::string& plan_path,
                                 uint64_t memory_bytes, uint64_t seed);

// The chunks in the files of a job's output, and between a reducer and the map behind it. `read` fills the span and answers how much of it, 0 at the end.
class ChunkReader {
 public:
  using Read = std::function<Result<size_t>(std::span<std::byte> out)>;
  explicit ChunkReader(Read read) : read_(std::move(read)) {}
  // False: there is no further one. Both are valid until the next call. kCorruption: cut off.
  Result<bool> Next(std::string_view* key, std::string_view* chunk);

 private:
  Result<size_t> Fill(std::string* out, size_t bytes);
  const Read read_;
  std::string head_, chunk_;
};

}  // namespace tusk::sql::jobs
