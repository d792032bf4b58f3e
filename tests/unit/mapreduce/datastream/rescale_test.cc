// Streams that go on with another number of tasks, and are then started once more.
#include "tests/unit/mapreduce/datastream/stream_run.h"

namespace tusk::stream {
namespace {

// Counts of windows in the order in which they come. Each batch runs with so many tasks; 0: with those of the batch before, which are not started anew.
template <class Shape>
Lines CountsBehindRestarts(Shape shape, const std::vector<uint32_t>& plan) {
  constexpr uint64_t kBatchRecords = 20;
  std::vector<Events::Item> items;
  // In each batch some keys are new, and some of the older ones come again.
  for (uint64_t i = 0; i + 1 < plan.size() * kBatchRecords; ++i)
    items.push_back(At(1, 1, std::to_string(i % 2 == 0 ? i : i / 4 * 2)));
  Lines lines;
  const auto source = std::make_shared<Events>(std::move(items));
  const Define define = [&](Environment& environment) {
    environment.From(source).KeyBy(&KeyOf).Window(shape).Aggregate(Total{&ValueOf}).Each([&lines](const auto& result, Time) {
      lines.push_back(result.key + " " + Text(result));
    });
  };
  StateImage state;
  Tasks tasks;
  for (uint64_t number = 1; number <= plan.size(); ++number) {
    if (plan[number - 1] != 0) {
      tasks = BuildTasks(define, plan[number - 1]);
      for (auto& task : tasks) EXPECT_TRUE(task->Load(state).ok());
    }
    for (const std::string& changes : RunBatch(tasks, {number, 0, number}, kBatchRecords)) EXPECT_TRUE(state.Apply(changes));
  }
  EXPECT_FALSE(lines.empty());
  return lines;
}

TEST(Rescaling, LeavesResultsOfAWindowInAnOrderThatFurtherRestartsKeep) {
  for (const auto& [before, after] : {std::pair(1u, 3u), {3u, 1u}, {3u, 2u}}) {
    SCOPED_TRACE(std::to_string(before) + " tasks, then " + std::to_string(after));
    const auto check = [before = before, after = after](auto shape) {
      EXPECT_EQ(CountsBehindRestarts(shape, {before, 0, after, after, after}),
                CountsBehindRestarts(shape, {before, 0, after, 0, 0}));
    };
    check(Tumbling{milliseconds(10)});
    check(Sliding{milliseconds(10), milliseconds(1)});
  }
}

}  // namespace
}  // namespace tusk::stream
