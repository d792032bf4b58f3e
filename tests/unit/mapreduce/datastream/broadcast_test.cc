// Broadcast state, and windows over all records.
#include <gmock/gmock.h>

#include "tests/unit/mapreduce/datastream/driven_stream.h"

namespace tusk::stream {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::UnorderedElementsAre;

// A positive rule adds a divisor, and a negative one removes it. Emits each number with the divisors that it has.
struct Divisors {
  using Output = std::string;
  BroadcastState<int64_t, std::string> divisors{"divisors"};
  template <class Self>
  static auto States(Self& self) {
    return std::tie(self.divisors);
  }
  void ProcessBroadcast(int64_t rule, auto&) {
    rule > 0 ? divisors.Set(rule, "/" + std::to_string(rule)) : divisors.Remove(-rule);
  }
  void Process(int64_t number, auto& context) {
    if (number == 0) divisors.Clear();
    std::string text = std::to_string(number);
    divisors.Each([&](int64_t divisor, const std::string& label) { text += number % divisor == 0 ? label : ""; });
    context(text);
  }
};

TEST(BroadcastState, IsTheSameInAllTasksThroughRescalingAndSnapshots) {
  for (const bool is_keyed : {false, true}) {
    for (const uint64_t snapshot_bytes : {1, 1 << 20}) {
      DrivenStream stream;
      stream.options.snapshot_bytes = snapshot_bytes;
      const Define define = [is_keyed](Environment& env) {
        const auto numbers = NumbersInFiles(env);
        const auto rules = NumbersInFiles(env, "/rules").Broadcast();
        is_keyed ? numbers.KeyBy(&Itself).Connect(rules).Process(Divisors{}).To(TextFiles("/out"))
                 : numbers.Connect(rules).Process(Divisors{}).To(TextFiles("/out"));
      };
      const auto run = [&](uint32_t tasks, const std::string& rules, int first) {
        stream.fs->Put("/rules/" + std::to_string(first), rules);
        for (int i = first; i < first + 3; ++i) stream.fs->Put("/in/" + std::to_string(i), std::to_string(i) + "\n");
        const Status ran = stream.Run(define, tasks);
        EXPECT_TRUE(ran.ok()) << ran;
      };
      run(2, "2\n3\n", 4);
      run(3, "-2\n5\n", 8);
      run(1, "", 14);
      run(4, "", 29);
      EXPECT_THAT(stream.LinesIn(),
                  UnorderedElementsAre("4/2", "5", "6/2/3", "8", "9/3", "10/5", "14", "15/3/5", "16", "29", "30/3/5", "31"));
    }
  }
}

TEST(BroadcastState, CannotBeChangedByOtherRecords) {
  DrivenStream stream;
  stream.fs->Put("/in/1", "0\n");
  const Define define = [](Environment& env) {
    NumbersInFiles(env).Connect(NumbersInFiles(env, "/rules").Broadcast()).Process(Divisors{});
  };
  EXPECT_THAT(stream.Run(define).message(), HasSubstr("can be changed only in ProcessBroadcast"));
}

// Emits each number when the watermark has reached it, with the number of rules that are known then.
struct WaitForRules {
  using Output = std::pair<int64_t, uint64_t>;
  ValueState<int64_t> waiting;
  BroadcastState<int64_t, bool> rules;
  template <class Self>
  static auto States(Self& self) {
    return std::tie(self.waiting, self.rules);
  }
  void ProcessBroadcast(int64_t rule, auto&) { rules.Set(rule, true); }
  void Process(int64_t number, auto& context) {
    waiting.Set(number);
    context.SetTimer(number);
  }
  void OnTimer(Time, auto& context) { context({waiting.Get(), rules.size()}); }
};

TEST(BroadcastStream, HoldsTheWatermarkOnlyIfItHasEventTimes) {
  for (const bool is_timed : {false, true}) {
    DrivenStream stream;
    stream.fs->Put("/in/1", "10\n20\n");
    stream.fs->Put("/rules/1", "1\n2\n3\n4\n30\n");
    const Define define = [is_timed](Environment& env) {
      const auto numbers = NumbersInFiles(env).WithTimestamps(&Itself).KeyBy(&Itself);
      const auto rules = NumbersInFiles(env, "/rules");
      numbers.Connect((is_timed ? rules.WithTimestamps(&Itself) : rules).Broadcast())
          .Process(WaitForRules{})
          .To(TextFiles("/out"));
    };
    for (int run = 0; run < 4; ++run) ASSERT_TRUE(stream.Run(define, 1, 1, 2).ok());
    EXPECT_EQ(stream.LinesIn().at(0), is_timed ? "10\t5" : "10\t2");
  }
}

TEST(WindowAll, HasTheRecordsOfAllKeys) {
  ForEachCut([](const Cut& cut) {
    Lines sums, sizes, counted;
    const auto source = std::make_shared<Events>(std::vector{At(1, 1, "a"), At(2, 2, "b"), W(9), At(3, 4, "c"), At(12, 8, "d")});
    const Define define = [&](Environment& env) {
      const auto events = env.From(source);
      const auto totals = events.WindowAll(Tumbling{milliseconds(10)}).Aggregate(Total{&ValueOf});
      totals.Each(
          [&](const auto& sum, Time) { sums.push_back(std::to_string(sum.window.start) + "=" + std::to_string(sum.value)); });
      totals.Late().Each([&](const auto& event, Time) { sums.push_back("late " + event.first); });
      events.WindowAll(Tumbling{milliseconds(10)})
          .AllowedLateness(milliseconds(5))
          .Process<uint64_t>([](Window, const auto& records, auto out) { out(records.size()); })
          .Each([&](uint64_t size, Time) { sizes.push_back(std::to_string(size)); });
      events.WindowAll(Counted{2}).Aggregate(Total{&ValueOf}).Each([&](int64_t sum, Time) {
        counted.push_back(std::to_string(sum));
      });
    };
    RunToEnd(define, cut);
    EXPECT_THAT(sums, ElementsAre("0=3", "late c", "10=8"));
    EXPECT_THAT(sizes, ElementsAre("2", "3", "1"));
    EXPECT_THAT(counted, ElementsAre("3", "12"));
  });
}

}  // namespace
}  // namespace tusk::stream
