#include <gmock/gmock.h>

#include <map>
#include <random>

#include "tests/unit/mapreduce/datastream/stream_run.h"

namespace tusk::stream {
namespace {

using std::chrono::milliseconds;
using testing::ElementsAre;

std::vector<Time> StartsOf(const WindowShape& shape, Time time) {
  std::vector<Time> starts;
  const auto around = shape.StartsAround(time);
  for (Time start = around->first; start <= around->second; start += shape.slide) starts.push_back(start);
  return starts;
}

TEST(Windows, TumblingOnesBeginAtTheirOffset) {
  const WindowShape shape{5000, 5000, 100, 0}, before{5000, 5000, -100, 0};
  EXPECT_THAT(StartsOf(shape, 99), ElementsAre(-4900));
  EXPECT_THAT(StartsOf(shape, 100), ElementsAre(100));
  EXPECT_THAT(StartsOf(shape, 5099), ElementsAre(100));
  EXPECT_THAT(StartsOf(shape, 5100), ElementsAre(5100));
  EXPECT_THAT(StartsOf(before, 0), ElementsAre(-100));
  EXPECT_THAT(StartsOf(before, 4899), ElementsAre(-100));
  EXPECT_THAT(StartsOf(before, 4900), ElementsAre(4900));
}

TEST(Windows, OfManySlicesHaveTheTotalsOfTheirRecords) {
  constexpr Time kSize = 100, kLateness = 50;
  const uint32_t seed = std::random_device()();
  SCOPED_TRACE("seed " + std::to_string(seed));
  std::mt19937 random(seed);
  std::vector<Events::Item> items;
  std::map<Time, int64_t> totals;  // by start
  for (Time now = 0; now < 400; ++now) {
    const Time time = now - static_cast<Time>(random() % kLateness);  // some come when their windows were given out
    const auto value = static_cast<int64_t>(random() % 100);
    items.push_back(At(time, value));
    if (random() % 4 == 0) items.push_back(W(now));
    for (Time start = time - kSize + 1; start <= time; ++start) totals[start] += value;
  }
  items.push_back(W(1000));
  ForEachCut([&](const Cut& cut) {
    std::map<std::string, std::string> last;
    for (const std::string& line :
         SumWindows(cut, items, Sliding{milliseconds(kSize), milliseconds(1)}, milliseconds(kLateness))) {
      const size_t equals = line.find('=');
      last[line.substr(0, equals)] = line.substr(equals + 1);
    }
    EXPECT_EQ(last.size(), totals.size());
    for (const auto& [start, total] : totals)
      EXPECT_EQ(last["[" + std::to_string(start) + "," + std::to_string(start + kSize) + ")"], std::to_string(total));
  });
}

TEST(Windows, SlidingOnesShareARecord) {
  const WindowShape shape{5000, 1000, 0, 0}, later{5000, 1000, 100, 0}, before{5000, 1000, -100, 0};
  EXPECT_THAT(StartsOf(shape, 0), ElementsAre(-4000, -3000, -2000, -1000, 0));
  EXPECT_THAT(StartsOf(shape, 4999), ElementsAre(0, 1000, 2000, 3000, 4000));
  EXPECT_THAT(StartsOf(shape, 5000), ElementsAre(1000, 2000, 3000, 4000, 5000));
  EXPECT_THAT(StartsOf(later, 5099), ElementsAre(100, 1100, 2100, 3100, 4100));
  EXPECT_THAT(StartsOf(before, 4899), ElementsAre(-100, 900, 1900, 2900, 3900));
}

TEST(Windows, OfImpossibleShapeAreRefusedBeforeAnythingRuns) {
  const auto refuses = [](const auto& shape) {
    const auto define = [&](Environment& environment) {
      environment.From(std::make_shared<Events>(std::vector<Events::Item>{})).KeyBy(&KeyOf).Window(shape).Aggregate(Count());
    };
    return Task::Build(define, {}, NoArguments(), nullptr).status().code() == Code::kInvalidArgument;
  };
  EXPECT_TRUE(refuses(Tumbling{milliseconds(0)}));
  EXPECT_TRUE(refuses(Tumbling{milliseconds(5), milliseconds(5)}));
  EXPECT_TRUE(refuses(Tumbling{milliseconds(5), milliseconds(-5)}));
  EXPECT_TRUE(refuses(Sliding{milliseconds(5), milliseconds(2), milliseconds(2)}));
  EXPECT_TRUE(refuses(Sessions{milliseconds(0)}));
  EXPECT_TRUE(refuses(Counted{0}));
  EXPECT_FALSE(refuses(Tumbling{milliseconds(5), milliseconds(-4)}));
}

TEST(Windows, FireWhenTheWatermarkReachesTheirLastMoment) {
  ForEachCut([](const Cut& cut) {
    EXPECT_THAT(SumWindows(cut, {At(0), W(-1), At(4999), W(4998), At(5000), W(4999)}, Tumbling{milliseconds(5000)}),
                ElementsAre("[0,5000)=2", "[5000,10000)=1"));
  });
}

TEST(Windows, KeepTheirContentForExactlyTheAllowedLateness) {
  ForEachCut([](const Cut& cut) {
    EXPECT_THAT(
        SumWindows(cut, {At(1, 1), W(2498), At(1, 2), W(2499), At(1, 4)}, Tumbling{milliseconds(2000)}, milliseconds(500)),
        ElementsAre("[0,2000)=1", "[0,2000)=3", "late 1"));
  });
}

TEST(Windows, GiveACorrectedResultForEachLateRecordThatTheyStillTake) {
  ForEachCut([](const Cut& cut) {
    EXPECT_THAT(SumWindows(cut, {At(1000, 1), W(4999), At(2000, 2), At(3000, 4), W(6998), At(4000, 8), W(6999), At(4500, 16)},
                           Tumbling{milliseconds(5000)}, milliseconds(2000)),
                ElementsAre("[0,5000)=1", "[0,5000)=3", "[0,5000)=7", "[0,5000)=15", "late 4500"));
  });
}

TEST(Windows, AtTheEndOfTimeAreKeptAndFire) {
  ForEachCut([](const Cut& cut) {
    EXPECT_THAT(SumWindows(cut, {At(kMaxTime - 1750), W(kMaxTime - 1500), W(9223372036854774999)}, Tumbling{milliseconds(1000)},
                           milliseconds(2000)),
                ElementsAre("[9223372036854774000,9223372036854775000)=1"));
  });
}

TEST(Windows, ThatSlideGiveEachRecordToAllOfTheirs) {
  ForEachCut([](const Cut& cut) {
    EXPECT_THAT(SumWindows(cut, {At(0, 1), At(2500, 2), W(2999), At(3000, 4)}, Sliding{milliseconds(3000), milliseconds(1000)}),
                ElementsAre("[-2000,1000)=1", "[-1000,2000)=1", "[0,3000)=3", "[1000,4000)=6", "[2000,5000)=6", "[3000,6000)=4"));
  });
}

TEST(Windows, WithGapsBetweenThemLeaveOutWhatFallsThere) {
  ForEachCut([](const Cut& cut) {
    EXPECT_THAT(SumWindows(cut, {At(0, 1), At(1500, 2), At(2000, 4)}, Sliding{milliseconds(1000), milliseconds(2000)}),
                ElementsAre("[0,1000)=1", "[2000,3000)=4"));
  });
}

TEST(Windows, LeaveNoStateButTheirWatermark) {
  size_t left = 0;
  SumWindows({1, {1}}, {At(0), At(5000), W(9999)}, Tumbling{milliseconds(5000)}, milliseconds(0), &left);
  EXPECT_EQ(left, 2u);  // and the source's position
}

TEST(Windows, BehindEachOtherGetWhatOneWatermarkFires) {
  ForEachCut([](const Cut& cut) {
    Lines lines;
    const auto source = std::make_shared<Events>(std::vector<Events::Item>{At(1000), At(6000), At(9999), W(9999)});
    RunToEnd(
        [&](Environment& environment) {
          environment.From(source)
              .KeyBy(&KeyOf)
              .Window(Tumbling{milliseconds(5000)})
              .Aggregate(Count())
              .KeyBy([](const auto& result) { return result.key; })
              .Window(Tumbling{milliseconds(10000)})
              .Aggregate(Count())
              .Each([&](const auto& result, Time) { lines.push_back(Text(result)); });
        },
        cut);
    EXPECT_THAT(lines, ElementsAre("[0,10000)=2"));
  });
}

TEST(Windows, WithoutRecordsGiveNothing) {
  ForEachCut([](const Cut& cut) {
    EXPECT_THAT(SumWindows(cut, {At(1000), At(21000), W(kMaxTime)}, Tumbling{milliseconds(5000)}),
                ElementsAre("[0,5000)=1", "[20000,25000)=1"));
  });
}

TEST(Windows, ByTheClockEndWithIt) {
  Lines lines;
  const auto source = std::make_shared<Events>(std::vector<Events::Item>{At(0), At(0), At(0), At(0)});
  RunToEnd(
      [&](Environment& environment) {
        environment.From(source)
            .KeyBy(&KeyOf)
            .Window(Tumbling{.size = milliseconds(20), .clock = Clock::kProcessing})
            .Aggregate(Count())
            .Each([&](const auto& result, Time) { lines.push_back(Text(result)); });
      },
      {.batch_records = 1, .tasks = {1}, .clock = 0, .clock_step = 10});
  // Records at 10, 20, 30 and 40; the last window has not ended when the stream does.
  EXPECT_THAT(lines, ElementsAre("[0,20)=1", "[20,40)=2"));
}

TEST(Windows, ByCountFireWithTheirLastRecord) {
  ForEachCut([](const Cut& cut) {
    Lines lines;
    const auto source = std::make_shared<Events>(std::vector<Events::Item>{At(1, 1), At(2, 2), At(3, 4), At(4, 8), At(5, 16)});
    RunToEnd(
        [&](Environment& environment) {
          environment.From(source)
              .KeyBy(&KeyOf)
              .Window(Counted{2})
              .Aggregate(Total{&ValueOf})
              .Each([&](const auto& result, Time time) {
                lines.push_back(std::to_string(result.value) + " at " + std::to_string(time));
              });
        },
        cut);
    EXPECT_THAT(lines, ElementsAre("3 at 2", "12 at 4"));
  });
}

}  // namespace
}  // namespace tusk::stream
