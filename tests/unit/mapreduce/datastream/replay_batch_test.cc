// Committed batches that are run again make the same, also in another process.
#include "mapreduce/datastream/runtime/replay_batch.h"

#include <gmock/gmock.h>

#include "mapreduce/datastream/connectors/generator.h"
#include "mapreduce/datastream/runtime/driver.h"
#include "tests/unit/mapreduce/datastream/simulated_files.h"
#include "tests/unit/mapreduce/datastream/stream_run.h"

namespace tusk::stream {
namespace {

using ::testing::HasSubstr;

struct Dice {
  using Output = uint64_t;
  ValueState<uint64_t> last;
  template <class Self>
  static auto States(Self& self) {
    return std::tie(self.last);
  }
  void Process(const uint64_t& number, auto& context) {
    last.Set(number);
    if (number % 5 == 0) context(number * 1000 + context.Random() % 1000);
  }
};

// Numbers of three splits, of which one ends early for a while: windows, random numbers, a stamp of the clock.
void DefineDice(Environment& environment, uint64_t factor) {
  const auto numbers = environment.From(
      Generated<uint64_t>([](uint64_t number) { return number; }, {.count = 400, .rate = 1000, .splits = 3}), milliseconds(20));
  numbers.Map([factor](uint64_t number) { return number * factor; }).To({"files", {{"folder", "/ids"}}});
  const auto timed =
      numbers.WithTimestamps([](uint64_t number) { return static_cast<Time>(number); }, BoundedOutOfOrderness{milliseconds(5)});
  timed.KeyBy([](uint64_t number) { return number % 7; })
      .Window(Tumbling{milliseconds(20)})
      .Aggregate(Count())
      .Map([](const auto& count) { return std::pair(count.key, count.value); })
      .To({"files", {{"folder", "/counts"}}});
  numbers.KeyBy([](uint64_t number) { return number % 3; }).Process(Dice{}).To({"files", {{"folder", "/dice"}}});
}

uint64_t RunDice(uint32_t tasks, uint64_t snapshot_bytes, SimulatedFiles* files) {
  const Define define = [](Environment& environment) { DefineDice(environment, 1); };
  const auto group = LocalGroup::Make(define, tasks, NoArguments(), files, nullptr);
  const auto driver = Driver::Begin(files, group->get(), {.folder = "/stream", .snapshot_bytes = snapshot_bytes}, 1000);
  EXPECT_TRUE(driver.ok()) << driver.status();
  // The clock stands still for a while, so that splits become idle.
  for (Time clock = 1000; driver.ok(); clock += clock % 100 < 90 ? 3 : 40) {
    const auto step = (*driver)->Run(clock, {.records = 20});
    EXPECT_TRUE(step.ok()) << step.status();
    if (!step.ok() || step->ended) break;
  }
  EXPECT_TRUE((*driver)->Close().ok());
  return (*driver)->batch();
}

Result<Replay> Again(uint64_t batch, SimulatedFiles* files, uint64_t factor = 1) {
  return ReplayBatch(files, {"/stream", batch, [factor](Environment& environment) { DefineDice(environment, factor); },
                             &NoArguments(), nullptr});
}

TEST(Replay, MakesOfEachBatchWhatTheLogHas) {
  for (const uint32_t tasks : {1u, 3u}) {
    SimulatedFiles files(1);
    const uint64_t batches = RunDice(tasks, UINT64_MAX, &files);
    ASSERT_GT(batches, 10u);
    const std::string before = files.Parts("/ids") + files.Parts("/counts") + files.Parts("/dice");
    uint64_t records = 0;
    for (uint64_t batch = 1; batch <= batches; ++batch) {
      SCOPED_TRACE("batch " + std::to_string(batch) + " of " + std::to_string(tasks) + " tasks");
      const auto replay = Again(batch, &files);
      ASSERT_TRUE(replay.ok()) << replay.status();
      EXPECT_THAT(replay->differences, ::testing::IsEmpty());
      records += replay->records;
    }
    EXPECT_EQ(records, 400u);
    EXPECT_EQ(files.Parts("/ids") + files.Parts("/counts") + files.Parts("/dice"), before);
  }
}

TEST(Replay, TellsWhatAnotherProgramMakes) {
  SimulatedFiles files(1);
  const uint64_t batches = RunDice(1, UINT64_MAX, &files);
  const auto replay = Again(batches / 2, &files, 10);
  ASSERT_TRUE(replay.ok()) << replay.status();
  ASSERT_EQ(replay->differences.size(), 1u);
  EXPECT_THAT(replay->differences.front(), HasSubstr("(files /ids)"));
}

TEST(Replay, SaysWhichBatchesItCanRun) {
  SimulatedFiles files(1);
  const uint64_t batches = RunDice(1, 4000, &files);
  EXPECT_TRUE(Again(batches, &files).ok());
  const auto old = Again(1, &files);
  EXPECT_EQ(old.status().code(), Code::kNotFound);
  EXPECT_THAT(old.status().message(), HasSubstr(" to " + std::to_string(batches) + ", behind the last snapshot"));
  EXPECT_EQ(Again(batches + 1, &files).status().code(), Code::kNotFound);
}

}  // namespace
}  // namespace tusk::stream
