// Runs a stream to its end in one process, however it is cut into batches and spread over tasks. Thread: one.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "mapreduce/datastream/connectors/collection.h"
#include "mapreduce/datastream/runtime/task.h"
#include "mapreduce/datastream/status/stream_arguments.h"
#include "mapreduce/datastream/stream.h"

namespace tusk::stream {

inline const mr::Context& NoArguments() {
  static const std::vector<std::pair<std::string, std::string>> none;
  static const mr::Context context({}, none);
  return context;
}
// Keyed state has no room in memory: between batches it lies on the disk.
inline const mr::Context& NoMemory() {
  static const std::vector<std::pair<std::string, std::string>> none = {{std::string(kMemoryArgument), "0"}};
  static const mr::Context context({}, none);
  return context;
}

struct Cut {
  uint64_t batch_records = 1000;
  std::vector<uint32_t> tasks = {
      1};  // with several numbers the stream stops after each batch and goes on with the next number of tasks
  Time clock = 0, clock_step = 1;
  const mr::Context* arguments = &NoArguments();
};

inline std::string Name(const Cut& cut) {
  std::string name = std::to_string(cut.batch_records) + " records a batch, tasks";
  for (const uint32_t tasks : cut.tasks) name += " " + std::to_string(tasks);
  return name;
}

using Tasks = std::vector<std::unique_ptr<Task>>;

inline Tasks BuildTasks(const Define& define, uint32_t count, const mr::Context& arguments = NoArguments()) {
  Tasks tasks;
  for (uint32_t i = 0; i < count; ++i) {
    auto task = Task::Build(define, {i, count}, arguments, nullptr);
    EXPECT_TRUE(task.ok()) << task.status().message();
    if (task.ok()) tasks.push_back(std::move(*task));
  }
  return tasks;
}

// What has changed, of each task.
inline std::vector<std::string> RunBatch(const Tasks& tasks, const Batch& batch, uint64_t records) {
  for (auto& task : tasks) EXPECT_TRUE(task->Begin(batch, {.records = records}).ok());
  for (uint32_t level = 1; level < tasks[0]->levels(); ++level) {
    std::vector<std::vector<std::string>> messages;
    for (auto& task : tasks) messages.push_back(task->Outgoing(level));
    for (size_t to = 0; to < tasks.size(); ++to) {
      std::vector<std::string_view> incoming;
      for (const auto& from : messages) incoming.push_back(from[to]);
      const Status status = tasks[to]->Continue(level, incoming);
      EXPECT_TRUE(status.ok()) << status.message();
    }
  }
  std::vector<std::string> changes;
  for (auto& task : tasks) changes.push_back(task->End().changes);
  return changes;
}

// The state that is left.
inline StateImage RunToEnd(const Define& define, const Cut& cut) {
  StateImage state;
  Tasks tasks;
  for (uint64_t number = 1; number < 10'000; ++number) {
    if (tasks.empty() || cut.tasks.size() > 1) {
      tasks = BuildTasks(define, cut.tasks[(number - 1) % cut.tasks.size()], *cut.arguments);
      if (tasks.empty()) return state;
      for (auto& task : tasks) EXPECT_TRUE(task->Load(state).ok());
    }
    const Batch batch{number, cut.clock + static_cast<Time>(number) * cut.clock_step, number};
    for (const std::string& changes : RunBatch(tasks, batch, cut.batch_records)) EXPECT_TRUE(state.Apply(changes));
    if (std::all_of(tasks.begin(), tasks.end(), [](const auto& task) { return task->ended(); })) return state;
  }
  ADD_FAILURE() << "the stream does not end";
  return state;
}

// One way after the other: the result must not depend on it.
inline void ForEachCut(const std::function<void(const Cut& cut)>& check) {
  for (const uint64_t records : {1, 2, 7, 1000}) {
    for (const std::vector<uint32_t>& tasks : {std::vector<uint32_t>{1}, {2}, {3}, {1, 3, 2}}) {
      const Cut cut{records, tasks};
      SCOPED_TRACE(Name(cut));
      check(cut);
    }
  }
}

using Events = Collection<std::pair<std::string, int64_t>>;  // key and value
using Lines = std::vector<std::string>;

inline Events::Item At(Time time, int64_t value = 1, std::string key = "k") { return {{{std::move(key), value}}, time}; }
inline Events::Item W(Time time) { return Events::Watermark(time); }

inline std::string KeyOf(const std::pair<std::string, int64_t>& event) { return event.first; }
inline int64_t ValueOf(const std::pair<std::string, int64_t>& event) { return event.second; }
using Total = SumOf<std::pair<std::string, int64_t>, decltype(&ValueOf)>;

template <class K, class V>
std::string Text(const WindowResult<K, V>& result) {
  return "[" + std::to_string(result.window.start) + "," + std::to_string(result.window.end) +
         ")=" + std::to_string(result.value);
}

// Sums by key in these windows, and "late TIME" for what comes too late, in the order in which they come.
template <class Shape>
Lines SumWindows(const Cut& cut, std::vector<Events::Item> items, Shape shape, milliseconds lateness = milliseconds(0),
                 size_t* state_left = nullptr) {
  Lines lines;
  const auto source = std::make_shared<Events>(std::move(items));
  const auto define = [&](Environment& environment) {
    const auto results =
        environment.From(source).KeyBy(&KeyOf).Window(shape).AllowedLateness(lateness).Aggregate(Total{&ValueOf});
    results.Each([&lines](const auto& result, Time time) {
      EXPECT_EQ(time, result.window.last());
      lines.push_back((result.key == "k" ? "" : result.key + " ") + Text(result));
    });
    results.Late().Each([&lines](const auto&, Time time) { lines.push_back("late " + std::to_string(time)); });
  };
  const StateImage state = RunToEnd(define, cut);
  if (state_left != nullptr) *state_left = state.size();
  return lines;
}

}  // namespace tusk::stream
