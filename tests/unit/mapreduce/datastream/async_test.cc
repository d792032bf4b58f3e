// Asynchronous look-ups.
#include <gmock/gmock.h>

#include <barrier>

#include "tests/unit/mapreduce/datastream/driven_stream.h"

namespace tusk::stream {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

TEST(MapAsync, RunsItsCapacityOfCallsAtOnceAndKeepsTheOrder) {
  DrivenStream stream;
  stream.fs->Put("/in/1", "1\n2\n3\n4\n5\n6\n");
  // No call returns before three are under way.
  const auto three = std::make_shared<std::barrier<>>(3);
  const auto square = [three](int64_t number) { return three->arrive_and_wait(), number * number; };
  ASSERT_TRUE(
      stream.Run([&](Environment& env) { NumbersInFiles(env).MapAsync(square, {.capacity = 3}).To(TextFiles("/out")); }).ok());
  EXPECT_THAT(stream.LinesIn(), ElementsAre("1", "4", "9", "16", "25", "36"));
}

// The look-up of a negative number times out, and that of 0 fails.
struct FakeFuture {
  int64_t number = 0;
  std::future_status wait_until(std::chrono::steady_clock::time_point) const {
    return number < 0 ? std::future_status::timeout : std::future_status::ready;
  }
  int64_t get() const { return number != 0 ? number : throw std::runtime_error("no such customer"); }
};
FakeFuture LookUp(int64_t number) { return {number}; }

TEST(MapAsync, LetsNoWatermarkOvertakeALookUp) {
  for (const bool times_come_first : {false, true}) {
    DrivenStream stream;
    stream.fs->Put("/in/1", "1\n2\n11\n21\n");
    stream.fs->Put("/in/2", "3\n12\n22\n");
    const Define define = [times_come_first](Environment& env) {
      const auto numbers = NumbersInFiles(env);
      (times_come_first ? numbers.WithTimestamps(&Itself).MapAsync(&LookUp) : numbers.MapAsync(&LookUp).WithTimestamps(&Itself))
          .WindowAll(Tumbling{milliseconds(10)})
          .Aggregate(Count())
          .To(TextFiles("/out"));
    };
    ASSERT_TRUE(stream.Run(define).ok());
    EXPECT_THAT(stream.LinesIn(), ElementsAre("0\t10\t3", "10\t20\t2"));
  }
}

TEST(MapAsync, FailsTheBatchOnAnErrorOrATimeoutWithoutAFallback) {
  DrivenStream stream;
  stream.fs->Put("/in/1", "1\n-2\n");
  EXPECT_THAT(stream.Run([](Environment& env) { NumbersInFiles(env).MapAsync(&LookUp).To(TextFiles("/out")); }).message(),
              HasSubstr("had no result after 60000 ms"));
  const Define with_fallback = [](Environment& env) {
    NumbersInFiles(env).MapAsync(&LookUp, {}, [](int64_t number) { return 10 * number; }).To(TextFiles("/out"));
  };
  ASSERT_TRUE(stream.Run(with_fallback).ok());
  stream.fs->Put("/in/2", "0\n");
  EXPECT_THAT(stream.Run(with_fallback).message(), HasSubstr("no such customer"));
  EXPECT_THAT(stream.LinesIn(), ElementsAre("1", "-20"));
}

}  // namespace
}  // namespace tusk::stream
