#include <gmock/gmock.h>

#include "mapreduce/datastream/connectors/generator.h"
#include "mapreduce/datastream/connectors/line_splitter.h"
#include "tests/unit/mapreduce/datastream/stream_run.h"

namespace tusk::stream {
namespace {

using testing::ElementsAre;

// Splits whose records are given while the test runs.
class Feed final : public Source<int64_t> {
 public:
  struct Part {
    std::vector<int64_t> values{};
    ReadEnd end = ReadEnd::kWaiting;  // behind the last of them
    uint32_t group = 0;
  };
  std::map<std::string, Part> parts;

  Result<std::vector<SplitName>> Splits() override {
    std::vector<SplitName> names;
    for (const auto& [name, part] : parts) names.push_back({name, part.group});
    return names;
  }
  Result<std::unique_ptr<SplitReader<int64_t>>> Open(const std::string& split, const std::string& position) override {
    return std::unique_ptr<SplitReader<int64_t>>(
        std::make_unique<Reader>(&parts[split], position.empty() ? 0 : std::stoull(position)));
  }

 private:
  class Reader final : public SplitReader<int64_t> {
   public:
    Reader(Part* part, size_t next) : part_(*part), next_(next) {}
    Result<ReadEnd> Read(uint64_t records, Time clock, Receiver<int64_t>& out) override {
      for (; records > 0 && next_ < part_.values.size(); --records) out.Take(part_.values[next_++], clock);
      return next_ < part_.values.size() ? ReadEnd::kMore : part_.end;
    }
    std::string position() const override { return std::to_string(next_); }

   private:
    Part& part_;
    size_t next_;
  };
};

// Notes of each split whether the stream began with it, when it is opened for the first time.
class Newcomers final : public Source<int64_t> {
 public:
  Newcomers(const Graph* graph, std::vector<std::string> splits, std::map<std::string, bool>* began)
      : graph_(*graph), splits_(std::move(splits)), began_(*began) {}
  Result<std::vector<SplitName>> Splits() override {
    std::vector<SplitName> names;
    for (const std::string& name : splits_) names.push_back({name, SpreadGroup(static_cast<uint32_t>(names.size()))});
    return names;
  }
  Result<std::unique_ptr<SplitReader<int64_t>>> Open(const std::string& split, const std::string& position) override {
    if (position.empty()) began_[split] = graph_.new_source;
    return std::unique_ptr<SplitReader<int64_t>>(std::make_unique<Silent>());
  }

 private:
  struct Silent final : SplitReader<int64_t> {
    Result<ReadEnd> Read(uint64_t, Time, Receiver<int64_t>&) override { return ReadEnd::kWaiting; }
    std::string position() const override { return "0"; }
  };
  const Graph& graph_;
  const std::vector<std::string> splits_;
  std::map<std::string, bool>& began_;
};

// A stream that counts in windows of 10, by the values as times.
struct Counting {
  std::shared_ptr<Feed> feed = std::make_shared<Feed>();
  Lines lines{};
  Tasks tasks{};
  Time clock = 1000;
  uint64_t number = 0;

  explicit Counting(uint32_t count = 1, int64_t keys = 1) {
    tasks = BuildTasks(
        [this, keys](Environment& environment) {
          const auto windows = environment.From(feed, std::chrono::milliseconds(500))
                                   .WithTimestamps([](int64_t value) { return value; })
                                   .KeyBy([keys](int64_t value) { return value % keys; })
                                   .Window(Tumbling{milliseconds(10)})
                                   .Aggregate(Count());
          windows.Each([this](const auto& result, Time) { lines.push_back(Text(result)); });
          windows.Late().Each([this](int64_t value, Time) { lines.push_back("late " + std::to_string(value)); });
        },
        count);
  }
  void Run(Time later) {
    clock += later;
    RunBatch(tasks, {++number, clock, 0}, 1000);
  }
};

TEST(Sources, WaitForASplitThatIsSilentUntilItCountsAsIdle) {
  Counting counting;
  counting.feed->parts = {{"fast", {{5, 15, 25}}}, {"silent", {{7}}}};
  counting.Run(1);
  EXPECT_THAT(counting.lines, ElementsAre());
  counting.Run(499);
  EXPECT_THAT(counting.lines, ElementsAre());
  counting.Run(1000);
  EXPECT_THAT(counting.lines, ElementsAre("[0,10)=2", "[10,20)=1"));
}

TEST(Sources, WaitForASplitWhoseRecordsAreOnTheirWay) {
  Counting counting;
  counting.feed->parts = {{"fast", {{5, 15, 25}}}, {"slow", {{}, ReadEnd::kComing}}};
  counting.Run(1);
  counting.Run(10'000);
  EXPECT_THAT(counting.lines, ElementsAre());
  counting.feed->parts["slow"] = {{7, 16}, ReadEnd::kWaiting};
  counting.Run(1);
  EXPECT_THAT(counting.lines, ElementsAre("[0,10)=2"));
}

TEST(Sources, DoNotWaitForASplitThatNobodyWrites) {
  Counting counting;
  counting.feed->parts = {{"done", {{5}, ReadEnd::kEnded}}, {"goes on", {{6, 15}}}, {"rests", {{7}, ReadEnd::kResting}}};
  counting.Run(1);
  EXPECT_THAT(counting.lines, ElementsAre("[0,10)=3"));
  // More may come, also in splits that are new: the stream has not ended.
  counting.feed->parts["new"] = {{16, 25}, ReadEnd::kEnded};
  counting.feed->parts["goes on"].values.push_back(26);
  counting.Run(1000);
  EXPECT_THAT(counting.lines, ElementsAre("[0,10)=3", "[10,20)=2"));
}

TEST(Sources, KnowWhichSplitsTheStreamBeganWith) {
  std::map<std::string, bool> began;
  StateImage state;
  Time clock = 0;
  const auto run = [&](const std::vector<std::vector<std::string>>& sources, uint32_t count) {
    const Tasks tasks = BuildTasks(
        [&](Environment& environment) {
          for (const auto& splits : sources)
            environment.From(std::make_shared<Newcomers>(&environment.graph(), splits, &began)).Each([](int64_t, Time) {});
        },
        count);
    for (const auto& task : tasks) EXPECT_TRUE(task->Load(state).ok());
    for (const std::string& changes : RunBatch(tasks, {1, clock += 1000, 0}, 10)) EXPECT_TRUE(state.Apply(changes));
  };
  run({{"a0"}}, 1);
  // The second task has had nothing of the first source.
  run({{"a0", "a1"}, {"b0", "b1"}}, 2);
  run({{"a0", "a1"}, {"b0", "b1", "b2"}}, 2);
  EXPECT_THAT(began, ElementsAre(testing::Pair("a0", true), testing::Pair("a1", false), testing::Pair("b0", true),
                                 testing::Pair("b1", true), testing::Pair("b2", false)));
}

TEST(Sources, StoreOnceWhereASplitRests) {
  const auto feed = std::make_shared<Feed>();
  feed->parts = {{"a", {{5}}}};
  const Tasks tasks = BuildTasks(
      [&](Environment& environment) { environment.From(feed, std::chrono::milliseconds(500)).Each([](int64_t, Time) {}); }, 1);
  std::vector<Time> stored;
  for (const Time clock : {1000, 1001, 1400, 1600, 3000}) {
    if (!RunBatch(tasks, {1, clock, 0}, 1000)[0].empty()) stored.push_back(clock);
  }
  EXPECT_THAT(stored, ElementsAre(1000, 1600));
}

TEST(Sources, OfSeveralTasksWaitForEachOtherWhenAllHaveRested) {
  for (const bool first_is_later : {false, true}) {
    Counting counting(2, 20);
    counting.feed->parts = {{"a", {{5}, ReadEnd::kEnded, 0}}, {"b", {{6}, ReadEnd::kEnded, 127}}};
    counting.Run(1);
    // One task gets older records than the other, in the same batch; each has some for both.
    Feed::Part older{{}, ReadEnd::kEnded, first_is_later ? 127u : 0u}, later{{}, ReadEnd::kEnded, first_is_later ? 0u : 127u};
    for (int64_t value = 20; value < 60; ++value) older.values.push_back(value), later.values.push_back(value + 40);
    counting.feed->parts["c"] = older;
    counting.feed->parts["d"] = later;
    counting.Run(1000);
    EXPECT_THAT(counting.lines, testing::Not(testing::Contains(testing::HasSubstr("late"))));
    EXPECT_EQ(counting.lines.size(), 72u);  // each value a key and window of its own; the last window has not ended
  }
}

TEST(Sources, ShareNumberedSplitsEvenlyAmongAnyNumberOfTasks) {
  for (uint32_t tasks = 1; tasks <= 8; ++tasks) {
    std::vector<int> splits(tasks);
    for (uint32_t split = 0; split < 64; ++split) ++splits[TaskOfGroup(SpreadGroup(split), tasks)];
    EXPECT_LE(*std::max_element(splits.begin(), splits.end()) - *std::min_element(splits.begin(), splits.end()), 2)
        << tasks << " tasks";
  }
}

TEST(Generator, GivesItsNumbersAtItsRateOverRestarts) {
  const auto source = Generated<uint64_t>([](uint64_t number) { return number; }, {.count = 10, .rate = 1000, .splits = 2});
  for (const std::vector<uint32_t>& tasks : {std::vector<uint32_t>{1}, {2, 1}}) {
    std::vector<uint64_t> numbers;
    RunToEnd(
        [&](Environment& environment) {
          environment.From(source).Each([&](uint64_t number, Time) { numbers.push_back(number); });
        },
        {.batch_records = 1000, .tasks = tasks, .clock = 5000, .clock_step = 3});
    std::sort(numbers.begin(), numbers.end());
    EXPECT_THAT(numbers, ElementsAre(0, 1, 2, 3, 4, 5, 6, 7, 8, 9));
  }
}

TEST(LineSplitter, CutsWhereverThePiecesEnd) {
  const std::string text = "one\r\n\ntwo\nthree";
  for (size_t piece = 1; piece <= text.size(); ++piece) {
    LineSplitter splitter;
    Lines lines;
    std::string_view line;
    for (size_t at = 0; at < text.size(); at += piece) {
      const std::string_view bytes = std::string_view(text).substr(at, piece);
      std::copy(bytes.begin(), bytes.end(), splitter.Room(bytes.size()));
      splitter.Filled(bytes.size());
      while (splitter.Next(&line)) lines.emplace_back(line);
    }
    lines.emplace_back(splitter.Rest());
    EXPECT_THAT(lines, ElementsAre("one", "", "two", "three")) << piece << " bytes at a time";
  }
}

}  // namespace
}  // namespace tusk::stream
