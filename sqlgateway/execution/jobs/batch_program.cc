#include "sqlgateway/execution/jobs/batch_program.h"

#include <malloc.h>

#include <algorithm>
#include <memory>
#include <set>
#include <utility>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "common/storage/disk.h"
#include "common/text/encoding.h"
#include "mapreduce/protocol/host_reuse.h"
#include "mapreduce/protocol/query_arguments.h"
#include "sqlgateway/execution/engine/rounded_values.h"
#include "sqlgateway/execution/jobs/exchange.h"
#include "sqlgateway/execution/jobs/fragment_runner.h"
#include "sqlgateway/execution/jobs/plan_file.h"
#include "sqlgateway/execution/jobs/stage_counters.h"
#include "sqlgateway/execution/jobs/stage_name.h"
#include "sqlgateway/execution/jobs/stage_profiles.h"
#include "sqlgateway/execution/jobs/table_split.h"

namespace tusk::sql::jobs {
namespace {

// In files: how long the chunk is, its key, the chunk.
constexpr size_t kHeadBytes = 4 + ChunkKey::kBytes;

// The job's argument from which each task derives its seed for random().
constexpr std::string_view kRandomSeedArgument = "seed";

using ChunkOut = mr::Out<std::string_view, std::string_view>;

Result<DatabaseOptions> OptionsOf(const mr::Context& context, const BatchPlan& plan) {
  DatabaseOptions options;
  TUSK_ASSIGN(const int64_t memory, context.GetInteger(kMemoryArgument, static_cast<int64_t>(options.memory_bytes)));
  options.memory_bytes = static_cast<uint64_t>(memory);
  options.spill_folder =
      context.task().directory + ".spill";  // beside the task's own, as later tasks use it; it goes with the job's
  options.time_zone = plan.time_zone;
  return options;
}

void CountRoundedValues(mr::Context& context) {
  const uint64_t count = engine::rounded_value_count.exchange(0);
  if (count > 0) context.Count(kRoundedValuesCounter, static_cast<int64_t>(count));
}

Status RunFragment(FragmentRunner& runner, mr::Context& context, dfs::FileSystem& files, uint32_t fragment, uint32_t task,
                   const TaskSplits& splits, const EmitChunk& emit) {
  const std::string& attempt = context.task().attempt;
  TUSK_ASSIGN(const int64_t seed, context.GetInteger(kRandomSeedArgument, 0));
  StageOutput output;
  Status done = ProfileTask(files, context.Get(kProfileArgument), fragment, task, attempt, [&] {
    return runner.Run(fragment, task, splits, attempt, static_cast<uint64_t>(seed), emit, &output);
  });
  output.is_out_of_memory = !done.ok() && FromStatus(done).code == sqlstate::kOutOfMemory;
  for (const auto& [name, value] : StageCounters(fragment, output)) context.Count(name, value);
  return done;
}

// What a reducer made for the map behind it.
Status PassOn(mr::MapRun& run) {
  TUSK_ASSIGN(const auto file, run.split.disk->Open(run.split.path, storage::OpenMode::kRead));
  uint64_t position = 0;
  ChunkReader chunks([&](std::span<std::byte> out) -> Result<size_t> {
    TUSK_ASSIGN(const size_t read, file->ReadAt(position, out));
    position += read;
    return read;
  });
  ChunkOut out(run.emitter);
  std::string_view key, chunk;
  while (!run.emitter.failed()) {
    TUSK_ASSIGN(const bool more, chunks.Next(&key, &chunk));
    if (!more) break;
    out(key, chunk);
    ++run.counts.records;
    run.counts.bytes += chunk.size();
  }
  return run.emitter.status();
}

}  // namespace

mr::ProgramTraits BatchProgram::traits() const {
  mr::ProgramTraits traits;
  traits.output.framing = mr::Framing::kRaw;
  traits.lazy_output = true;
  traits.numbered = true;
  return traits;
}

void BatchProgram::Warm() const {
  // What an operator frees, the next one takes: given back to the system, each page would be cleared anew.
  constexpr int kHeapBytes = 1 << 30;
  ::mallopt(M_MMAP_THRESHOLD, 32 << 20);
  ::mallopt(M_TRIM_THRESHOLD, kHeapBytes);
  ::mallopt(M_TOP_PAD, 16 << 20);
  FragmentRunner::Prepare();
}

Status BatchProgram::RunMap(mr::MapRun& run) const {
  if (stage_ > 0) return PassOn(run);
  TUSK_ASSIGN(const PlanFile file, PlanFile::Open(run.fs, run.context.Get(kPlanArgument)));
  const BatchPlan& plan = file.plan();
  TUSK_ASSIGN(const DatabaseOptions options, OptionsOf(run.context, plan));
  const auto [fragment, task] = FirstTasks(plan).at(run.context.task().index);
  TUSK_ASSIGN(const TaskSplits splits, file.ReadSplits(fragment, task));
  ChunkOut out(run.emitter);
  FragmentRunner runner(plan, run.fs, options, run.progress);
  TUSK_TRY(runner.Receive([](ChunkKey*, std::string_view*) { return false; }));
  runner.SetShare(0, 1);
  const EmitChunk emit = [&](const ChunkKey& key, std::string_view chunk) { out(key.Encode(), chunk); };
  TUSK_TRY(
      SendError(plan, 0, run.context.task().index, RunFragment(runner, run.context, run.fs, fragment, task, splits, emit), emit));
  CountRoundedValues(run.context);
  return run.emitter.status();
}

Status BatchProgram::RunReduce(mr::ReduceRun& run) const {
  TUSK_ASSIGN(const PlanFile file, PlanFile::Open(run.fs, run.context.Get(kPlanArgument)));
  const BatchPlan& plan = file.plan();
  const uint32_t task = run.context.task().index;
  std::vector<uint32_t> mine;
  std::set<uint32_t> read_now{ChunkKey::kError}, read_later;
  for (uint32_t i = 0; i < plan.fragments.size(); ++i) {
    const Fragment& fragment = plan.fragments[i];
    if (fragment.level <= stage_ || task >= fragment.tasks) continue;
    const bool runs_now = fragment.level == stage_ + 1;
    if (runs_now) mine.push_back(i);
    for (const uint32_t input : fragment.inputs) {
      if (plan.fragments[input].level <= stage_) (runs_now ? read_now : read_later).insert(input);
    }
  }
  if (mine.empty() && read_later.empty()) return OkStatus();
  TUSK_ASSIGN(const DatabaseOptions options, OptionsOf(run.context, plan));
  ChunkOut out(run.emitter);
  const EmitChunk emit = [&](const ChunkKey& key, std::string_view chunk) {
    std::string head;
    AppendBigEndian32(static_cast<uint32_t>(chunk.size()), &head);
    out(head + key.Encode(), chunk);
  };
  FragmentRunner runner(plan, run.fs, options, run.progress);
  Status done = runner.Receive([&](ChunkKey* key, std::string_view* chunk) {
    while (run.groups.NextGroup() && run.groups.NextValue()) {
      *key = ChunkKey::Decode(run.groups.key());
      *chunk = run.groups.value();
      // A chunk reaches a later level through the tasks with the same number.
      if (read_later.contains(key->fragment)) emit(*key, *chunk);
      if (read_now.contains(key->fragment)) return true;
    }
    return false;
  });
  TUSK_TRY(run.groups.status());
  constexpr double kFetched = 0.5;  // what of the work is behind when the rows are there
  for (size_t i = 0; i < mine.size() && done.ok(); ++i) {
    const double each = (1 - kFetched) / static_cast<double>(mine.size());
    runner.SetShare(kFetched + each * static_cast<double>(i), each);
    TUSK_ASSIGN(const TaskSplits splits, file.ReadSplits(mine[i], task));
    done = RunFragment(runner, run.context, run.fs, mine[i], task, splits, emit);
  }
  TUSK_TRY(SendError(plan, stage_ + 1, task, done, emit));
  CountRoundedValues(run.context);
  return run.emitter.status();
}

const std::vector<const mr::JobProgram*>& BatchStages() {
  static const auto programs = [] {
    std::vector<std::unique_ptr<BatchProgram>> made;
    for (uint32_t stage = 0; stage < kMaxPlanLevels; ++stage) made.push_back(std::make_unique<BatchProgram>(stage));
    return made;
  }();
  static const auto stages = [] {
    std::vector<const mr::JobProgram*> all;
    for (const auto& program : programs) all.push_back(program.get());
    return all;
  }();
  return stages;
}

mr::JobDescription DescribeBatch(const BatchPlan& plan, const PlanSplits& splits, const std::string& plan_path,
                                 uint64_t memory_bytes, uint64_t seed) {
  mr::JobDescription job;
  job.arguments = {{std::string(kPlanArgument), plan_path}, {std::string(kMemoryArgument), std::to_string(memory_bytes)}};
  for (const auto& [fragment, task] : FirstTasks(plan)) {
    mr::InputSplit& split = job.splits.emplace_back();
    split.path = plan_path;
    for (const auto& [table, of_table] : splits[fragment][task]) split.length += of_table.bytes;
  }
  job.reducers = plan.TasksOf(plan.levels() - 1);
  // Level 0 is in the first maps, the last one in the reducers; between them lie stages of both.
  for (uint32_t stage = 1; stage + 1 < plan.levels(); ++stage) {
    job.inner_reducers.push_back(plan.TasksOf(stage));
    for (uint32_t partition = 0; partition < plan.TasksOf(stage); ++partition) {
      mr::InputSplit& split = job.splits.emplace_back();
      split.stage = static_cast<uint16_t>(stage);
      split.offset = partition;
    }
  }
  for (uint32_t i = 0; i < plan.fragments.size(); ++i) {
    const Fragment& fragment = plan.fragments[i];
    job.arguments.push_back(
        mr::StageArgument(FinishedTasksCounter(i), fragment.tasks, text::RepairUtf8(StageLabel(i, fragment))));
  }
  job.combine = false;
  job.arguments.emplace_back(kRandomSeedArgument, std::to_string(seed >> 1));
  job.arguments.emplace_back(mr::kReuseHostArgument, "1");
  return job;
}

Result<size_t> ChunkReader::Fill(std::string* out, size_t bytes) {
  out->resize(bytes);
  size_t done = 0;
  while (done < bytes) {
    TUSK_ASSIGN(const size_t read, read_(std::as_writable_bytes(std::span(*out).subspan(done))));
    if (read == 0) break;
    done += read;
  }
  return done;
}

Result<bool> ChunkReader::Next(std::string_view* key, std::string_view* chunk) {
  TUSK_ASSIGN(const size_t head, Fill(&head_, kHeadBytes));
  if (head == 0) return false;
  const size_t bytes = head == kHeadBytes ? BigEndian32(head_) : 0;
  TUSK_ASSIGN(const size_t body, Fill(&chunk_, bytes));
  if (head != kHeadBytes || body != bytes)
    return Corruption("rows between two steps of a query are cut off; run the query again");
  *key = std::string_view(head_).substr(4);
  *chunk = chunk_;
  return true;
}

}  // namespace tusk::sql::jobs
