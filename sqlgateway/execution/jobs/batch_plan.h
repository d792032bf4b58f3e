// A query as fragments of SQL, each run by tasks of one MapReduce job, with shuffles between them.
//
// Fragments of level 0 run in the job's first maps, those of level N in its Nth reducers; a fragment's readers are at higher levels. In a fragment's SQL
// tusk_scan('N') is a table of the plan, and xN what fragment N has made for this task.
//
// Thread: values, pure functions.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/execution/engine/engine.h"

namespace tusk::sql::jobs {

// Which tasks of its reader get a fragment's rows.
enum class ExchangeKind : uint8_t {
  kGather,       // the first one: it is alone
  kRepartition,  // the one that the last column names, which is cut off
  kBroadcast,
};

// In that column, for rows of a join with a hot key (hot_keys.h): those of one side go to the tasks in turn, their partners to all of them.
inline constexpr uint32_t kAnyTask = UINT32_MAX, kEveryTask = UINT32_MAX - 1;

// With more, a task's rows for each partition would be too few to fetch efficiently.
inline constexpr uint32_t kMaxShufflePartitions = 10'000;

// What could change about an input of a join once its size is measured (replanner.h). Tasks get only `can_split`.
struct JoinInput {
  // The number of the operator, which is the same in each plan of a query.
  uint32_t op = 0;
  double estimated_bytes = 0;
  // These are set if both inputs are shuffled. A runtime filter hides the input's size.
  uint32_t other_fragment = 0;
  bool is_filtered = false, can_broadcast = false, can_split = false;
};

struct Fragment {
  std::string sql{};
  uint32_t level = 0;
  uint32_t tasks = 1;
  ExchangeKind exchange_kind = ExchangeKind::kGather;
  std::vector<uint32_t> inputs{};  // fragments
  // Tables that its tasks share out, each task reading all of the others. With a column: by ranges of these keys, where those of the next task begin.
  std::map<uint64_t, std::string> divided{};
  std::vector<int64_t> bounds{};
  std::string files{};  // where its rows go (CopyText); others get what DuckDB tells of the files
  std::optional<JoinInput> join_input{};
  // What it does, for people (stage_name.h). Tasks do not get it.
  std::string name{};
};

// The statement that writes a query's rows to files. `files` is what COPY (...) has behind it, with {attempt} where the names of files differ.
std::string CopyText(const std::string& sql, std::string files, const std::string& attempt);

struct BatchPlan {
  std::vector<Fragment> fragments;  // inputs before their readers; the last one makes the result
  std::map<uint64_t, engine::TableData> tables;
  std::string time_zone = "UTC";
  uint32_t partitions = 1;  // of each shuffle; tasks do not get it

  uint32_t levels() const { return fragments.back().level + 1; }
  // A level has as many as the fragment with the most; behind the last one is who asked.
  uint32_t TasksOf(uint32_t level) const;
};

// A task of level 0: of all these fragments, one after the other.
struct FirstTask {
  uint32_t fragment = 0, task = 0;
};
std::vector<FirstTask> FirstTasks(const BatchPlan& plan);

// For people, a line a fragment: "x2 (join, aggregate): level 1, 4 tasks: SELECT ...".
std::string PlanText(const BatchPlan& plan);

// Sets the level of each fragment: as late as its readers allow.
void SetLevels(std::vector<Fragment>& fragments);

// What each task should send to each task of the next stage, so that the pairs cost less than the data.
inline constexpr uint64_t kShuffleSegmentBytes = 256 << 10;

// How many tasks behind each shuffle suit tables of this size. What one gets should fit into its memory; and all take turns in the
// cluster's slots, so that the last turn should fill them, too. Small tables leave slots of a large cluster free.
uint32_t PartitionsFor(uint64_t bytes, uint64_t partition_bytes, uint32_t slots);

// A task writes a broadcast once for each reader, so the limit falls where there are many.
double MaxBroadcastBytes(uint64_t limit, uint32_t partitions);
// Returns whether copying so many bytes to all tasks of a join is less work than shuffling `shuffled_bytes`.
bool IsBroadcastCheaper(double bytes, double shuffled_bytes, uint32_t partitions, uint64_t limit);

// For the tasks of the same version of the program.
std::string EncodePlan(const BatchPlan& plan);
Result<BatchPlan> DecodePlan(std::string_view bytes);

}  // namespace tusk::sql::jobs
